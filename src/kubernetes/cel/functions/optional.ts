import {
  CelDuration,
  CelError,
  CelList,
  CelMap,
  CelOptional,
  CelUint,
  type Value,
  ValueList,
  type CelFunction,
} from '../values/value.ts';

const unwrap: CelFunction = ([list]) => {
  if (!(list instanceof CelList)) return undefined;
  const values: Value[] = [];
  for (const value of list.toArray()) {
    if (!(value instanceof CelOptional)) return new CelError('value is not optional');
    if (value.value !== undefined) values.push(value.value);
  }
  return new ValueList(values);
};

/** Functions of optional values. Kubernetes: cel-go cel.OptionalTypes. */
export const optionalFunctions: Readonly<Record<string, CelFunction>> = {
  'optional.of': ([value]) => new CelOptional(value as Value),
  'optional.ofNonZeroValue': ([value]) => (isZero(value as Value) ? CelOptional.none : new CelOptional(value as Value)),
  'optional.none': () => CelOptional.none,
  value: ([optional]) => {
    if (!(optional instanceof CelOptional)) return undefined;
    return optional.value === undefined ? new CelError('optional.none() dereference') : optional.value;
  },
  hasValue: ([optional]) => (optional instanceof CelOptional ? optional.value !== undefined : undefined),
  first: ([list]) => (list instanceof CelList ? optionalAt(list, 0) : undefined),
  last: ([list]) => (list instanceof CelList ? optionalAt(list, list.size - 1) : undefined),
  'optional.unwrap': unwrap,
  unwrapOpt: unwrap,
};

const optionalAt = (list: CelList, index: number) =>
  list.size === 0 ? CelOptional.none : new CelOptional(list.get(index));

function isZero(value: Value): boolean {
  if (value === null || value === false || value === 0n || value === 0 || value === '') return true;
  if (value instanceof CelUint) return value.value === 0n;
  if (value instanceof CelDuration) return value.nanoseconds === 0n;
  if (value instanceof CelList || value instanceof CelMap) return value.size === 0;
  return value instanceof Uint8Array ? value.length === 0 : value instanceof CelOptional && value.value === undefined;
}
