import {
  CelError,
  CelList,
  type CelType,
  compile,
  dyn,
  type Environment,
  fromJson,
  listType,
  mapType,
  objectType,
  programOf,
  string,
  type Value,
} from '../../../../kubernetes/cel/index.ts';

const userType = objectType('kubernetes.UserInfo');
const userFields: ReadonlyMap<string, CelType> = new Map([
  ['username', string],
  ['uid', string],
  ['groups', listType(string)],
  ['extra', mapType(string, listType(string))],
]);
const claims: Environment = { variables: new Map([['claims', mapType(string, dyn)]]) };
const user: Environment = {
  variables: new Map([['user', userType]]),
  struct: (name) => (name === userType.name ? { field: (field) => userFields.get(field) } : undefined),
};

/** The types that an expression may return. Undefined allows all. Kubernetes: authentication/cel, ReturnTypes. */
const returnTypes = { mapping: undefined, validation: ['bool'] } as const;

/** An expression that reads a token's claims or a user. */
export interface JwtExpression {
  readonly source: string;
  /** Throws an Error that says what went wrong. */
  evaluate(json: object): Value;
}

/** Compiles an expression, or returns what is wrong with it. Kubernetes: authentication/cel, compiler.compile. */
export function compileJwtExpression(
  source: string,
  about: 'claims' | 'user',
  purpose: keyof typeof returnTypes,
): JwtExpression | string {
  const checked = compile(source, about === 'claims' ? claims : user);
  if (typeof checked === 'string') return `compilation failed: ${checked}`;
  const returns: readonly string[] | undefined = returnTypes[purpose];
  if (returns !== undefined && !returns.includes(checked.type.name)) return `must evaluate to ${returns[0]}`;
  const program = programOf(checked);
  if (typeof program === 'string') return `program instantiation failed: ${program}`;
  return {
    source,
    evaluate(json) {
      const value = fromJson(json);
      const outcome = program.evaluate((name) => (name === about ? value : undefined));
      if (outcome.value instanceof CelError)
        throw new Error(`expression '${source}' resulted in error: ${outcome.value.message}`);
      return outcome.value;
    },
  };
}

/** Makes a list without empty texts. Throws an Error for other values. Kubernetes: convertCELValueToStringList. */
export function stringList(value: Value): readonly string[] {
  if (value === null) return [];
  if (typeof value === 'string') return value === '' ? [] : [value];
  if (!(value instanceof CelList)) throw new Error('expression must return a string or a list of strings');
  const texts: string[] = [];
  for (let index = 0; index < value.size; index++) {
    const item = value.get(index);
    if (typeof item !== 'string') throw new Error('expression must return a string or a list of strings');
    if (item !== '') texts.push(item);
  }
  return texts;
}
