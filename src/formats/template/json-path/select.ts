import { compareText, encodeText } from '../../../base/index.ts';
import { fromJson, typeName } from '../values.ts';
import { NumberConstant, plainValue, type Slice } from './syntax-tree.ts';

/** The error for a path that can't be followed. */
export class PathError extends Error {
  /**
   * The values that were found before the error. Like upstream, a filter such as `?(@.name)` is true if there are any.
   */
  readonly found: readonly unknown[];

  constructor(message: string, found: readonly unknown[]) {
    super(message);
    this.found = found;
  }
}

const isMap = (value: unknown): value is Readonly<Record<string, unknown>> =>
  typeof value === 'object' && value !== null && !Array.isArray(value) && !(value instanceof NumberConstant);

/** Collects the field from all values that have it. */
export function selectField(input: readonly unknown[], name: string, allowMissingKeys: boolean): readonly unknown[] {
  const found = input.flatMap((value) => (isMap(value) && Object.hasOwn(value, name) ? [value[name]] : []));
  if (found.length === 0 && input.length > 0 && !allowMissingKeys) throw new PathError(`${name} is not found`, []);
  return found;
}

/** Collects the elements in the range of the slice from each list. */
export function selectSlice(input: readonly unknown[], slice: Slice): readonly unknown[] {
  const found: unknown[] = [];
  for (const value of input) {
    if (value === null || value === undefined) continue;
    if (!Array.isArray(value)) {
      const type = value instanceof NumberConstant ? value.type : typeName(fromJson(value));
      throw new PathError(`${type} is not array or slice`, input);
    }
    const [start, end] = boundsOf(slice, value.length);
    // Like upstream, stops at the first list where the slice is empty.
    if (start === end) return found;
    const problem = problemOf(start, end, value.length, slice.step ?? 1);
    if (problem !== undefined) throw new PathError(problem, input);
    for (let at = start; at < end; at += slice.step ?? 1) found.push(value[at]);
  }
  return found;
}

function boundsOf({ start = 0, end, isSingle }: Slice, length: number): readonly [number, number] {
  const last = end ?? length;
  return [start < 0 ? start + length : start, last < 0 || (last === 0 && isSingle) ? last + length : last];
}

function problemOf(start: number, end: number, length: number, step: number): string | undefined {
  const outside = start >= length || start < 0 ? start : end > length || end < 0 ? end - 1 : undefined;
  if (outside !== undefined) return `array index out of bounds: index ${outside}, length ${length}`;
  if (start > end) return `starting index ${start} is greater than ending index ${end}`;
  return step <= 0 ? 'step must be > 0' : undefined;
}

/** The direct children of a value: a map's fields in the order of their names, a list's elements, or a text's bytes. */
export function childrenOf(value: unknown): readonly unknown[] {
  if (Array.isArray(value)) return value;
  if (typeof value === 'string') return [...encodeText(value)];
  if (!isMap(value)) return [];
  return Object.keys(value)
    .sort(compareText)
    .map((key) => value[key]);
}

/** A value and everything inside it, except numbers, booleans, and empty texts, lists and maps. */
export function descendantsOf(value: unknown): readonly unknown[] {
  if (typeof value === 'string') return value === '' ? [] : [value];
  const children = childrenOf(value);
  return children.length === 0 ? [] : [value, ...children.flatMap(descendantsOf)];
}

type Kind = 'bool' | 'whole' | 'real' | 'string';

function kindOf(value: unknown): Kind {
  if (value instanceof NumberConstant) return value.type === 'int' ? 'whole' : 'real';
  if (typeof value === 'number') return Number.isInteger(value) ? 'whole' : 'real';
  if (typeof value === 'string') return 'string';
  if (typeof value === 'boolean') return 'bool';
  throw new Error('invalid type for comparison');
}

/** Compares two values with a filter's operator. Returns undefined if the operator is unknown. */
export function compareValues(left: unknown, operator: string, right: unknown): boolean | undefined {
  switch (operator) {
    case '==':
      return isEqual(left, right);
    case '!=':
      return !isEqual(left, right);
    case '<':
      return isLess(left, right);
    case '>':
      return !(isLess(left, right) || isEqual(left, right));
    case '<=':
      return isLess(left, right) || isEqual(left, right);
    case '>=':
      return !isLess(left, right);
    default:
      return undefined;
  }
}

function checkKinds(left: unknown, right: unknown): Kind {
  const kind = kindOf(left);
  if (kind !== kindOf(right)) throw new Error('incompatible types for comparison');
  return kind;
}

function isEqual(left: unknown, right: unknown): boolean {
  checkKinds(left, right);
  return plainValue(left) === plainValue(right);
}

function isLess(left: unknown, right: unknown): boolean {
  const kind = checkKinds(left, right);
  if (kind === 'bool') throw new Error('invalid type for comparison');
  if (kind === 'string') return compareText(left as string, right as string) < 0;
  return (plainValue(left) as number) < (plainValue(right) as number);
}
