import {
  formatText,
  type GoValue,
  goFunction,
  isTrue,
  mapOf,
  sortedKeys,
  typeName,
  typeOf,
} from '../../../formats/template/index.ts';
import { type Functions, kindOf } from './go-types.ts';
import { type Spend, spendOnAll } from '../chart/work-limit.ts';
import { jsonText } from './json-and-yaml.ts';

/** Defaults, conditions and the types of values. */
export function logicFunctions(spend: Spend): Functions {
  const typeText = (value: GoValue) => formatText('%T', [value]);
  return {
    default: goFunction(['any', '...any'], (fallback, value) => (isTrue(value) ? value : fallback)),
    empty: goFunction(['any'], (value) => !isTrue(value)),
    coalesce: goFunction(['...any'], (...values) => values.find(isTrue) ?? null),
    all: goFunction(['...any'], (...values) => values.every(isTrue)),
    any: goFunction(['...any'], (...values) => values.some(isTrue)),
    ternary: goFunction(['any', 'any', 'bool'], (yes, no, condition) => (condition ? yes : no)),
    typeOf: goFunction(['any'], typeText),
    typeIs: goFunction(['string', 'any'], (type, value) => typeText(value) === type),
    typeIsLike: goFunction(['string', 'any'], (type, value) => [type, `*${type}`].includes(typeText(value))),
    kindOf: goFunction(['any'], kindOf),
    kindIs: goFunction(['string', 'any'], (kind, value) => kindOf(value) === kind),
    deepEqual: goFunction(['any', 'any'], (one, other) => identityOf(one, spend) === identityOf(other, spend)),
  };
}

/** A text that two values share only if they have the same types and contents. Go: reflect.DeepEqual. */
export function identityOf(whole: GoValue, spend: Spend): string {
  spendOnAll(whole, spend);
  const write = (value: GoValue): string => {
    const map = mapOf(value);
    const type = typeName(value ?? null) + (typeOf(value)?.isNil ? '!' : '');
    if (Array.isArray(value)) return `${type}[${value.map(write)}]`;
    if (map !== undefined) return `${type}{${sortedKeys(map).map((key) => JSON.stringify(key) + write(map[key]))}}`;
    return `${type}(${typeof value === 'number' ? value : typeof value === 'string' ? JSON.stringify(value) : jsonText(value)})`;
  };
  return write(whole);
}
