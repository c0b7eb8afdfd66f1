import { jsonEqual, listOf, valueAtField } from '../../../../base/index.ts';
import { isJsonObject, type JsonObject, type KubernetesObject } from '../../../../kubernetes/api/index.ts';
import { applyJsonSteps } from '../../resources/json-steps.ts';
import { type FieldPath, type FoundOrigin, Origins, withSteps } from './origins.ts';

/** A value, and where its fields are written. */
interface WithOrigins<T> {
  readonly value: T;
  readonly origins: Origins;
}

/** A user's file can't have NUL, so these begin no key of it. */
const tags = { object: '\0object', patch: '\0patch' };

/**
 * The origins after a merge patch. To learn which items were paired, it merges once more, with a key in each map that
 * tells the map's path. isIgnored: for the fields of the patch that only select the object.
 */
export function mergedOrigins(
  object: WithOrigins<KubernetesObject>,
  patch: WithOrigins<JsonObject>,
  merge: (object: KubernetesObject, patch: JsonObject) => unknown,
  isIgnored: (path: FieldPath) => boolean,
): Origins {
  let merged: unknown;
  return new Origins((path) => {
    merged ??= mergeTagged();
    const old = sourcePath(merged, path, object.value, tags.object);
    const given = isIgnored(path) ? undefined : sourcePath(merged, path, patch.value, tags.patch);
    const value = valueAtField(merged, path);
    const before = old && object.origins.get(old);
    if (given === undefined) return isSameScalar(value, old && valueAtField(object.value, old)) ? before : undefined;
    // A map or a list that was merged still begins where it did.
    const isMerged = old !== undefined && pathsIn(Array.isArray(value) ? value.at(-1) : value, tags.object).length > 0;
    const origin = patch.origins.get(given);
    return isMerged ? before && withSteps(before, origin) : origin && withSteps(origin, before);
  });

  function mergeTagged(): unknown {
    try {
      return merge(tagged(object.value, tags.object, []), tagged(patch.value, tags.patch, []));
    } catch {
      // `$retainKeys` refuses further keys.
      return {};
    }
  }
}

const isSameScalar = (a: unknown, b: unknown): boolean => a !== undefined && (typeof a === 'object' || a === b);

function tagged<T>(value: T, tag: string, path: FieldPath): T {
  if (Array.isArray(value)) return value.map((item, index) => tagged(item, tag, [...path, index])) as T;
  // An item that has only this directive is no item.
  if (!isJsonObject(value) || jsonEqual(value, { $patch: 'replace' })) return value;
  const fields = Object.entries(value).map(([key, field]) => [key, tagged(field, tag, [...path, key])]);
  return Object.fromEntries([...fields, [tag + JSON.stringify(path), true]]);
}

/** The paths of the maps of one side that were merged into a map, the last one first. */
function pathsIn(map: unknown, tag: string): readonly FieldPath[] {
  const keys = isJsonObject(map) ? Object.keys(map).filter((key) => key.startsWith(tag)) : [];
  return keys.map((key) => JSON.parse(key.slice(tag.length)) as FieldPath).toReversed();
}

/** The path in one side of the merge that stands for a path of its result. Undefined if that side has no such field. */
function sourcePath(merged: unknown, path: FieldPath, side: unknown, tag: string): FieldPath | undefined {
  const step = path.at(-1);
  if (step === undefined) return [];
  const parent = valueAtField(merged, path.slice(0, -1));
  const value = valueAtField(parent, [step]);
  if (Array.isArray(parent) && isJsonObject(value)) return pathsIn(value, tag)[0];
  const outer = sourcePath(merged, path.slice(0, -1), side, tag);
  if (Array.isArray(parent)) {
    const items = listOf(outer && valueAtField(side, outer));
    const first = items.indexOf(value);
    // A merge keeps only the first of repeated items, and may add as many as it drops.
    const hasStayed = typeof value === 'object' || (items[Number(step)] === value && parent[first] === value);
    const index = items.length === parent.length && hasStayed ? Number(step) : first;
    return outer && index >= 0 ? [...outer, index] : undefined;
  }
  // A map that the patch has replaced has lost the object's tag.
  return [...pathsIn(parent, tag), ...(outer ? [outer] : [])]
    .map((map) => [...map, step])
    .find((field) => valueAtField(side, field) !== undefined);
}

/** The origins after a JSON patch that applies. */
export function patchedOrigins(object: WithOrigins<KubernetesObject>, patch: WithOrigins<readonly unknown[]>): Origins {
  let edits: readonly Edit[] | undefined;
  /** The origin of a field after the first so many edits. */
  const find = (all: readonly Edit[], count: number, field: FieldPath): FoundOrigin | undefined => {
    let path = field.map(String);
    for (let index = count - 1; index >= 0; index--) {
      const { at, shift, source } = all[index] as Edit;
      const depth = at.length - 1;
      if (source !== undefined && at.every((step, level) => step === path[level])) {
        const rest = path.slice(at.length);
        const origin = 'step' in source ? patch.origins.get([source.step, 'value', ...rest]) : undefined;
        if ('from' in source) return find(all, source.count, [...source.from, ...rest]);
        return origin && withSteps(origin, shift === 0 ? find(all, index, path) : undefined);
      }
      const isInList = shift !== 0 && at.slice(0, depth).every((step, level) => step === path[level]);
      if (isInList && Number(path[depth]) >= Number(at[depth]))
        path = path.with(depth, String(Number(path[depth]) - shift));
    }
    return object.origins.get(path);
  };
  return new Origins((path) => {
    edits ??= editsOf(object.value, patch.value);
    return find(edits, edits.length, path);
  });
}

/** One change of a JSON patch. A move is two. */
interface Edit {
  /** With a real index in place of `-` or a negative one. */
  readonly at: readonly string[];
  /** By how much the later items of a list move. */
  readonly shift: number;
  /** The step that has the new value, or the field that had it after so many edits. Undefined: it is removed. */
  readonly source?: { readonly step: number } | { readonly from: readonly string[]; readonly count: number };
}

function editsOf(start: KubernetesObject, steps: readonly unknown[]): readonly Edit[] {
  const edits: Edit[] = [];
  let object = start;
  for (const [index, step] of steps.entries()) {
    const { op, path, from } = step as { readonly op: string; readonly path: string; readonly from: string };
    const isCopied = op === 'move' || op === 'copy';
    const source = isCopied ? { from: resolvePointer(object, from, 0).at, count: edits.length } : { step: index };
    if (op === 'move') edits.push(resolvePointer(object, from, -1));
    const base = op === 'move' ? applyJsonSteps(object, [{ op: 'remove', path: from }]) : object;
    if (op === 'remove') edits.push(resolvePointer(base, path, -1));
    else if (op !== 'test') edits.push({ ...resolvePointer(base, path, op === 'replace' ? 0 : 1), source });
    object = applyJsonSteps(object, [step]);
  }
  return edits;
}

/** growth: by how much the edit changes the length of a list. */
function resolvePointer(object: unknown, pointer: string, growth: number): Edit {
  const keys = pointer.split('/').slice(1);
  const at: string[] = [];
  let shift = 0;
  for (const [depth, key] of keys.entries()) {
    const parent = valueAtField(object, at);
    shift = Array.isArray(parent) && depth === keys.length - 1 ? growth : 0;
    const index = key === '-' ? -1 : Number(key);
    if (!Array.isArray(parent)) at.push(key.replaceAll('~1', '/').replaceAll('~0', '~'));
    else at.push(String(index < 0 ? parent.length + Math.max(shift, 0) + index : index));
  }
  return { at, shift };
}
