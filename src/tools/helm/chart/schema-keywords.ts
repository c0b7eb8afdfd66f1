import { formatCheck } from '../../../kubernetes/api/index.ts';
import { compileRegex, ownValue } from '../../../base/index.ts';
import { formatText, type GoValue, printText, sortedKeys } from '../../../formats/template/index.ts';
import { identityOf } from '../functions/logic.ts';
import type { Spend } from './work-limit.ts';
import { jsonText } from '../functions/json-and-yaml.ts';
import type { Values } from './chart.ts';
import { isTable } from './tables.ts';

type Inner = Schema | boolean;
type Named<T> = Readonly<Record<string, T>>;
type Limit =
  | `${'min' | 'max'}${'Properties' | 'Items' | 'Length' | 'Contains' | 'imum'}`
  | `exclusive${'Min' | 'Max'}imum`
  | 'multipleOf';
type Single =
  | 'not'
  | 'if'
  | 'then'
  | 'else'
  | 'contains'
  | 'propertyNames'
  | `additional${'Items' | 'Properties'}`
  | 'unevaluatedProperties';

/** The keywords of JSON Schema that can refuse a value. */
export interface Schema
  extends Partial<Record<Limit, number>>,
    Partial<Record<Single, Inner>>,
    Partial<Record<'allOf' | 'anyOf' | 'oneOf' | 'prefixItems', readonly Inner[]>>,
    Partial<Record<'properties' | 'patternProperties' | 'dependentSchemas', Named<Inner>>>,
    Partial<Record<'$schema' | '$ref' | 'format' | 'pattern', string>> {
  readonly type?: string | readonly string[];
  readonly const?: GoValue;
  readonly enum?: readonly GoValue[];
  readonly required?: readonly string[];
  readonly items?: Inner | Inner[];
  readonly uniqueItems?: boolean;
  readonly dependencies?: Named<Inner | string[]>;
  readonly dependentRequired?: Named<string[]>;
}

export interface Problem {
  /** A JSON pointer. */
  readonly at: string;
  readonly text: string;
  readonly causes?: readonly Problem[];
}

/** Checks a value against a schema. */
export type Check = (schema: Inner, value: GoValue, at: string, seen?: Set<string>) => Problem[];

/** One value with one schema. */
interface Case {
  readonly schema: Schema;
  readonly value: GoValue;
  readonly at: string;
  readonly seen: Set<string>;
  readonly check: Check;
  readonly spend: Spend;
}

/** A problem at the value itself can be only its text. */
type Found = Iterable<Problem | string>;

const typeOrder = ['null', 'boolean', 'number', 'integer', 'string', 'array', 'object'];

/** Puts several problems below one. */
export const asOne = (causes: Problem[], at: string): Problem[] =>
  causes.length > 1 ? [{ at, text: 'validation failed', causes }] : causes;

/** A text in single quotes. */
export const quoted = (text: string): string =>
  `'${formatText('%q', [text]).slice(1, -1).replaceAll('\\"', '"').replaceAll("'", "\\'")}'`;
const shown = (value: GoValue) =>
  typeof value === 'string' ? quoted(value) : value === null ? '<nil>' : jsonText(value);
const isNested = (value: GoValue) => typeof value === 'object' && value !== null;
const allQuoted = (names: readonly string[]) => names.map(quoted).join(', ');

/** The problems after which no other keyword is checked. Only old drafts check formats. */
export function firstProblem(schema: Schema, value: GoValue, checksFormat: boolean): string | undefined {
  const type = value === null ? 'null' : Array.isArray(value) ? 'array' : typeof value;
  const types = typeOrder.filter((name) => [schema.type].flat().includes(name));
  if (schema.type !== undefined && types.length === 0)
    throw new Error(`values.schema.json is not valid: unknown type ${JSON.stringify(schema.type)}`);
  if (types.length > 0 && !types.includes(type) && !(types.includes('integer') && Number.isInteger(value)))
    return `got ${type}, want ${types.join(' or ')}`;
  for (const [keyword, allowed] of [
    ['const', schema.const === undefined ? undefined : [schema.const]],
    ['enum', schema.enum],
  ] as const) {
    if (allowed === undefined || allowed.map((item) => jsonText(item)).includes(jsonText(value))) continue;
    return allowed.some(isNested)
      ? `'${keyword}' failed`
      : `value must be ${allowed.length > 1 ? 'one of ' : ''}${allowed.map(shown).join(', ')}`;
  }
  const { format = '' } = schema;
  const isChecked =
    checksFormat && typeof value === 'string' && /^(uri|email|hostname|ipv[46]|uuid|date|date-time)$/.test(format);
  return isChecked && formatCheck(format)?.(value) === false ? `${quoted(value)} is not valid ${format}` : undefined;
}

/** The problems that all other keywords find, in Helm's order. */
export function keywordProblems(given: Case): Problem[] {
  const { value, at } = given;
  const own = isTable(value) ? ofObject(given, value) : Array.isArray(value) ? ofList(given, value) : ofScalar(given);
  return [...own, ...ofConditions(given)].map((found) => (typeof found === 'string' ? { at, text: found } : found));
}

function* ofSize(schema: Schema, what: 'Properties' | 'Items' | 'Length', size: number): Found {
  const { [`min${what}` as const]: least = 0, [`max${what}` as const]: most = size } = schema;
  if (size < least) yield `min${what}: got ${numberText(size)}, want ${numberText(least)}`;
  if (size > most) yield `max${what}: got ${numberText(size)}, want ${numberText(most)}`;
}

/** Helm writes numbers here for readers of English: 65,535 and 1×10⁰⁶. */
function numberText(value: number): string {
  const [digits = '', power] = printText([value]).split('e');
  const raised = power?.replace('+', '').replace(/./g, (sign) => '⁰¹²³⁴⁵⁶⁷⁸⁹'[Number(sign)] ?? '⁻');
  return raised ? `${digits}×10${raised}` : digits.replace(/(?<!\.\d*)\B(?=(\d{3})+(?!\d))/g, ',');
}

function* ofScalar({ schema, value, spend }: Case): Found {
  if (typeof value === 'string') {
    yield* ofSize(schema, 'Length', [...value].length);
    if (schema.pattern !== undefined && !matches(schema.pattern, value, spend))
      yield `${quoted(value)} does not match pattern ${quoted(schema.pattern)}`;
  }
  if (typeof value !== 'number') return;
  const tests: Named<(limit: number) => boolean> = {
    minimum: (limit) => value >= limit,
    maximum: (limit) => value <= limit,
    exclusiveMinimum: (limit) => value > limit,
    exclusiveMaximum: (limit) => value < limit,
    multipleOf: (limit) => Number.isInteger(Number((value / limit).toPrecision(15))),
  };
  for (const [keyword, holds] of Object.entries(tests)) {
    const limit = schema[keyword as Limit];
    if (typeof limit === 'number' && !holds(limit))
      yield `${keyword}: got ${numberText(value)}, want ${numberText(limit)}`;
  }
}

function matches(pattern: string, text: string, spend: Spend): boolean {
  const regex = compileRegex(pattern);
  spend((regex.size * (text.length + 1)) / 8);
  return regex.test(text);
}

const below = (at: string, key: string | number) => `${at}/${String(key).replaceAll('~', '~0').replaceAll('/', '~1')}`;

function* ofObject({ schema, at, seen, check, spend }: Case, table: Values): Found {
  const keys = sortedKeys(table);
  spend(keys.length * 4);
  const lacking = (names: readonly string[]) => names.filter((name) => !Object.hasOwn(table, name));
  yield* ofSize(schema, 'Properties', keys.length);
  const missing = lacking(Array.isArray(schema.required) ? schema.required : []);
  if (missing.length > 0) yield `missing ${missing.length > 1 ? 'properties' : 'property'} ${allQuoted(missing)}`;
  function* ofDependencies(all: Schema['dependencies']): Found {
    for (const [key, needs] of Object.entries(all ?? {})) {
      if (!Object.hasOwn(table, key)) continue;
      if (!Array.isArray(needs)) yield* check(needs, table, at, seen);
      else if (lacking(needs).length > 0)
        yield `properties ${allQuoted(lacking(needs))} required, if ${quoted(key)} exists`;
    }
  }
  yield* ofDependencies(schema.dependencies);
  const extra: string[] = [];
  for (const key of keys) {
    const patterned = Object.entries(schema.patternProperties ?? {}).filter(([pattern]) =>
      matches(pattern, key, spend),
    );
    const schemas = [ownValue(schema.properties ?? {}, key) ?? [], patterned.map(([, inner]) => inner)].flat();
    if (schemas.length === 0 && schema.additionalProperties === false) extra.push(key);
    else if (schemas.length === 0 && schema.additionalProperties !== undefined)
      schemas.push(schema.additionalProperties);
    if (schemas.length > 0) seen.add(key);
    for (const inner of schemas) yield* check(inner, table[key], below(at, key));
  }
  if (extra.length > 0) yield `additional properties ${allQuoted(extra)} not allowed`;
  for (const key of schema.propertyNames === undefined ? [] : keys) {
    const causes = check(schema.propertyNames ?? true, key, '');
    if (causes.length > 0) yield { at: '', text: `invalid propertyName ${quoted(key)}`, causes };
  }
  yield* ofDependencies({ ...schema.dependentSchemas, ...schema.dependentRequired });
}

function* ofList({ schema, at, check, spend }: Case, list: readonly GoValue[]): Found {
  yield* ofSize(schema, 'Items', list.length);
  const firstPlaces = new Map<string, number>();
  for (const [index, item] of schema.uniqueItems ? list.entries() : []) {
    const identity = identityOf(item, spend);
    if (firstPlaces.has(identity)) {
      yield `items at ${firstPlaces.get(identity)} and ${index} are equal`;
      break;
    }
    firstPlaces.set(identity, index);
  }
  const { items, prefixItems = [], contains, minContains, maxContains = list.length } = schema;
  const [leading, others = true] = Array.isArray(items) ? [items, schema.additionalItems] : [prefixItems, items];
  const extra = Array.isArray(items) && others === false ? Math.max(0, list.length - leading.length) : 0;
  for (const [index, item] of list.slice(0, list.length - extra).entries())
    yield* check(leading[index] ?? others, item, below(at, index));
  if (extra > 0) yield `last ${extra} additionalItem(s) not allowed`;
  if (contains === undefined) return;
  const results = list.map((item, index) => check(contains, item, below(at, index)));
  const found = results.flatMap((problems, index) => (problems.length === 0 ? [index] : []));
  const rest = `items required to match contains schema, but ${found.length === 0 ? 'none matched' : `matched ${found.length} items at ${found.join(' ')}`}`;
  const text = minContains === undefined ? 'no items match contains schema' : `min ${minContains} ${rest}`;
  if (found.length < (minContains ?? 1)) yield { at, text, causes: results.flat() };
  if (found.length > maxContains) yield `max ${maxContains} ${rest}`;
}

function* ofConditions({ schema, value, at, seen, check }: Case): Found {
  const here = (inner: Inner) => asOne(check(inner, value, at, seen), at);
  if (schema.not !== undefined && check(schema.not, value, at).length === 0) yield "'not' failed";
  const causes = schema.allOf?.flatMap(here) ?? [];
  if (causes.length > 0) yield { at, text: "'allOf' failed", causes };
  const options = schema.anyOf?.map(here);
  if (options?.every(({ length }) => length > 0)) yield { at, text: "'anyOf' failed", causes: options.flat() };
  const choices = schema.oneOf?.map(here);
  const [first, second] = choices?.flatMap(({ length }, index) => (length === 0 ? [index] : [])) ?? [];
  if (choices !== undefined && first === undefined)
    yield { at, text: "'oneOf' failed, none matched", causes: choices.flat() };
  if (second !== undefined) yield `'oneOf' failed, subschemas ${first}, ${second} matched`;
  if (schema.if !== undefined)
    yield* check((here(schema.if).length === 0 ? schema.then : schema.else) ?? true, value, at, seen);
  if (schema.unevaluatedProperties === undefined || !isTable(value)) return;
  for (const key of sortedKeys(value).filter((name) => !seen.has(name))) {
    yield* check(schema.unevaluatedProperties, value[key], below(at, key));
    seen.add(key);
  }
}
