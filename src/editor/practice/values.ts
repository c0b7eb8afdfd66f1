import { encodeBase64, encodeText, ownValue, withParticles } from '../../base/index.ts';

export type Value = string | number;
export type Values = Readonly<Record<string, Value>>;
/** For each name, the values that a seed chooses from: a list, or whole numbers. */
export type Choices = Readonly<Record<string, readonly Value[] | { readonly from: number; readonly to: number }>>;

/** `{{name}}`, or `{{function name}}`. */
const placeholder = /\{\{(?:(\w+) )?(\w+)\}\}/g;
const onlyPlaceholder = new RegExp(`^${placeholder.source}$`);

const functions: Readonly<Record<string, (value: Value) => Value>> = {
  string: String,
  base64: (value) => encodeBase64(encodeText(String(value))),
  next: (value) => Number(value) + 1,
  upper: (value) => String(value).replace(/[a-z]/, (letter) => letter.toUpperCase()),
  /** Swaps two neighbours after the first letter of the last word, before any tag or file extension. */
  typo: (value) => String(value).replace(/(?<=[a-z])([a-z])(?!\1)([a-z])(?=[a-z]*(?:[:.][^/]*|[^a-z/]*)$)/i, '$2$1'),
};

/** 32 bits from a string: FNV-1a with MurmurHash3's last step. Codes depend on it, so it must never change. */
export function hashOf(text: string): number {
  let hash = 0x811c9dc5;
  for (let index = 0; index < text.length; index++) hash = Math.imul(hash ^ text.charCodeAt(index), 0x01000193);
  hash = Math.imul(hash ^ (hash >>> 16), 0x85ebca6b);
  hash = Math.imul(hash ^ (hash >>> 13), 0xc2b2ae35);
  return (hash ^ (hash >>> 16)) >>> 0;
}

/** Each value depends only on the seed and its name, so a new name changes no other value. */
export function chooseValues(choices: Choices, seed: number): Values {
  const entries = Object.entries(choices).map(([name, list]) => {
    const hash = hashOf(`${seed} ${name}`);
    return [name, 'from' in list ? list.from + (hash % (list.to - list.from + 1)) : list[hash % list.length]];
  });
  return Object.fromEntries(entries);
}

/**
 * Replaces the placeholders in all strings and keys. A string that is only a placeholder gets the value's type. Throws
 * at an unknown name.
 */
export function fillTemplate<T>(template: T, values: Values): T {
  const resolve = (functionName: string | undefined, name: string): Value => {
    const value = ownValue(values, name);
    const apply = functionName === undefined ? (same: Value) => same : ownValue(functions, functionName);
    if (value === undefined || apply === undefined) throw new Error(`there is no {{${functionName ?? ''} ${name}}}`);
    return apply(value);
  };
  const fillString = (text: string) =>
    withParticles(text.replace(placeholder, (_, functionName, name) => String(resolve(functionName, name))));
  const fill = (value: unknown): unknown => {
    if (typeof value === 'string') {
      const [, functionName, name] = onlyPlaceholder.exec(value) ?? [];
      return name === undefined ? fillString(value) : resolve(functionName, name);
    }
    if (Array.isArray(value)) return value.map(fill);
    if (typeof value !== 'object' || value === null) return value;
    return Object.fromEntries(Object.entries(value).map(([key, item]) => [fillString(key), fill(item)]));
  };
  return fill(template) as T;
}
