import { addTo } from '../../../base/index.ts';
import { conversions } from '../values/convert.ts';
import { CelError, type CelFunction, typeNameOf, type Value } from '../values/value.ts';
import { authorizerFunctions } from './authorizer.ts';
import { formatFunctions } from './named-formats.ts';
import { addressFunctions } from './ip-address.ts';
import { listFunctions } from './lists.ts';
import { operators } from './operators.ts';
import { optionalFunctions } from './optional.ts';
import { quantityFunctions } from './quantity.ts';
import { semverFunctions } from './semver.ts';
import { stringFunctions } from './strings.ts';
import { timeFunctions } from './time-parts.ts';
import { urlFunctions } from './urls.ts';

/** Several tables can have a function of the same name. The first one that accepts the arguments is used. */
const tables: readonly Readonly<Record<string, CelFunction>>[] = [
  operators,
  stringFunctions,
  listFunctions,
  optionalFunctions,
  timeFunctions,
  quantityFunctions,
  urlFunctions,
  addressFunctions,
  formatFunctions,
  semverFunctions,
  authorizerFunctions,
];

/** Functions whose error message does not list the types of the arguments. */
const unguarded: ReadonlySet<string> = new Set(['startsWith', 'endsWith', 'contains', 'matches']);

const functions = new Map<string, CelFunction[]>();
for (const [name, convert] of Object.entries(conversions)) functions.set(name, [([value]) => convert(value as Value)]);
for (const [name, implementation] of tables.flatMap((table) => Object.entries(table)))
  addTo(functions, name, implementation);

/** Calls a function. The arguments must not be errors. */
export function callFunction(name: string, args: readonly Value[]): Value {
  for (const implementation of functions.get(name) ?? []) {
    const result = implementation(args);
    if (result !== undefined) return result;
  }
  return new CelError(
    name in operators || unguarded.has(name)
      ? 'no such overload'
      : `no such overload: ${name}(${args.map(typeNameOf).join(', ')})`,
  );
}

/** True if the second argument is a pattern. A constant pattern is checked before the program runs. */
export function isRegexFunction(name: string): boolean {
  return name === 'matches' || name === 'find' || name === 'findAll';
}
