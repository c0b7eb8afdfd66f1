/** What becomes of the values that a user has given to a release, when its chart is applied again. */
import { jsonEqual } from '../../base/index.ts';
import { isJsonObject, type JsonObject } from '../../kubernetes/api/index.ts';
import { mergeValues, type Release, type StoredValuesFile, type Values } from '../../tools/helm/index.ts';

/** The supplied values of a revision, and the files that have given some of them. */
export type Supplied = Pick<Release, 'config' | 'values_files'>;

/** The keys that lead to a value. */
export type ValuePath = readonly string[];

/** A value that two tables have differently. Undefined: that table lacks it. */
export interface ValueDifference {
  readonly path: ValuePath;
  readonly before: unknown;
  readonly after: unknown;
}

/**
 * Merges three ways: what was added, edited or removed in the listed files since the release has read them changes its
 * values. All others stay, whether they came from `--set` or from other files. A file that the release does not know,
 * as after the real Helm, counts as new.
 */
export function applyValuesFiles({ config = {}, values_files = [] }: Supplied, listed: readonly StoredValuesFile[]) {
  const isListed = (file: StoredValuesFile): boolean => listed.some(({ name }) => name === file.name);
  const others = values_files.filter((file) => !isListed(file));
  const edits = differencesOf(mergedValues(values_files.filter(isListed)), mergedValues(listed));
  const ofOthers = mergedValues(others);

  // Removals come first, because a table may have become a single value.
  let values = config;
  for (const { path, before, after } of edits)
    if (after === undefined && jsonEqual(valueAt(values, path), before))
      values = withValue(values, path, valueAt(ofOthers, path));
  const written = edits.filter(({ after }) => after !== undefined);
  for (const { path, after } of written)
    if (!isJsonObject(after) || !isJsonObject(valueAt(values, path))) values = withValue(values, path, after);

  // What another file has lost here counts as new when that file is listed again.
  const paths = written.map(({ path }) => path);
  const rest = withoutValues({ values_files: others }, paths).values_files;
  return { config: values, values_files: [...rest, ...listed] };
}

/** Forgets some supplied values, so that those of the chart count again. */
export function withoutValues({ config = {}, values_files = [] }: Supplied, paths: readonly ValuePath[]) {
  const without = (table: JsonObject): JsonObject =>
    paths.reduce((rest, path) => withValue(rest, path, undefined), table);
  return {
    config: without(config),
    values_files: values_files.map(({ name, values }) => ({ name, values: without(values) })),
  };
}

/** An edit of values.yaml that has no effect, because a supplied value wins. */
export interface HiddenEdit {
  readonly path: ValuePath;
  readonly edited: unknown;
  readonly supplied: unknown;
}

/** Compares the defaults that a release has stored with those of values.yaml. */
export function findHiddenEdits(stored: JsonObject, defaults: JsonObject, config: JsonObject): readonly HiddenEdit[] {
  return differencesOf(stored, defaults).flatMap(({ path, after: edited }) => {
    if (edited === undefined || edited === null || isJsonObject(edited)) return [];
    const hiding = path.findIndex((_, at) => !isJsonObject(valueAt(config, path.slice(0, at + 1))));
    const own = hiding < 0 ? path : path.slice(0, hiding + 1);
    const supplied = valueAt(config, own);
    if (supplied === undefined || jsonEqual(supplied, edited)) return [];
    return [{ path: own, edited: valueAt(defaults, own), supplied }];
  });
}

/**
 * The values for the templates. A release stores all numbers alike, but `--set` gives integers, which templates print
 * and compare differently from the numbers of a file.
 */
export function valuesToRender({ config = {}, values_files = [] }: Supplied): Values {
  let values = config;
  for (const { path, after } of differencesOf(mergedValues(values_files), config))
    if (after !== undefined && !isJsonObject(after)) values = withValue(values, path, withIntegers(after));
  return values as Values;
}

function withIntegers(value: unknown): unknown {
  if (Array.isArray(value)) return value.map(withIntegers);
  if (!isJsonObject(value)) return Number.isSafeInteger(value) ? BigInt(value as number) : value;
  return Object.fromEntries(Object.entries(value).map(([key, inner]) => [key, withIntegers(inner)]));
}

/** The single values in which two tables differ. A list and an empty table are single values. */
export function differencesOf(before: unknown, after: unknown, path: ValuePath = []): readonly ValueDifference[] {
  if (jsonEqual(before, after)) return [];
  const keysOf = (value: unknown): readonly string[] => (isJsonObject(value) ? Object.keys(value) : []);
  const keys = [...new Set([...keysOf(before), ...keysOf(after)])].sort();
  const inner = keys.flatMap((key) => differencesOf(valueAt(before, [key]), valueAt(after, [key]), [...path, key]));
  const [old, now] = [before, after].map((value) => (keysOf(value).length > 0 ? undefined : value));
  const isOwn = path.length > 0 && (old !== undefined || now !== undefined);
  return isOwn ? [{ path, before: old, after: now }, ...inner] : inner;
}

/** The values of files together. The last one wins. */
export const mergedValues = (files: readonly StoredValuesFile[]): JsonObject =>
  files.reduce<Values>((all, { values }) => mergeValues(all, values as Values), {}) as JsonObject;

/** Undefined if the table has nothing there. */
export const valueAt = (table: unknown, path: ValuePath): unknown =>
  path.reduce((at, key) => (isJsonObject(at) && Object.hasOwn(at, key) ? at[key] : undefined), table);

/** A copy with one value changed. Undefined removes it, and the tables that this leaves empty. */
function withValue(table: JsonObject, [key = '', ...rest]: ValuePath, value: unknown): JsonObject {
  const old = valueAt(table, [key]);
  if (value === undefined && valueAt(old, rest) === undefined) return table;
  const inner = rest.length === 0 ? value : withValue(isJsonObject(old) ? old : {}, rest, value);
  const entries = new Map<string, unknown>(Object.entries(table)).set(key, inner);
  if (value === undefined && (rest.length === 0 || jsonEqual(inner, {}))) entries.delete(key);
  return Object.fromEntries(entries) as JsonObject;
}
