import { jsonEqual, ownValue } from '../../../base/index.ts';
import { isJsonObject, type JsonObject, setOwn } from '../json-object.ts';
import { applyMergePatch } from './merge-patch.ts';

/** Creates the JSON merge patch (RFC 7386) from `before` to `after`. Returns {} if they are equal. */
export function createMergePatch(before: JsonObject, after: JsonObject): JsonObject {
  const patch: Record<string, unknown> = {};
  for (const key in after) {
    const [old, value] = [ownValue(before, key), after[key]];
    if (isJsonObject(old) && isJsonObject(value)) {
      const inner = createMergePatch(old, value);
      if (Object.keys(inner).length > 0) setOwn(patch, key, inner);
    } else if (old === undefined || !jsonEqual(old, value)) setOwn(patch, key, value);
  }
  for (const key in before) if (ownValue(after, key) === undefined) setOwn(patch, key, null);
  return patch;
}

/** Three versions of an object: as last applied (original), as wanted now (modified), and as stored (current). */
export interface ThreeWays {
  readonly original: JsonObject;
  readonly modified: JsonObject;
  readonly current: JsonObject;
}

/**
 * Creates the JSON merge patch from `current` to `modified`. It deletes only fields that are in `original`, so fields
 * of other writers stay. Kubernetes: apimachinery/pkg/util/jsonmergepatch, CreateThreeWayJSONMergePatch.
 */
export function createThreeWayMergePatch({ original, modified, current }: ThreeWays): JsonObject {
  const changes = pick(createMergePatch(current, modified), false);
  const deletions = pick(createMergePatch(original, modified), true);
  return applyMergePatch(deletions, changes);
}

/** Picks either only the deletions of a patch (its nulls), or everything else. */
function pick(patch: JsonObject, deletions: boolean): JsonObject {
  const picked: Record<string, unknown> = {};
  for (const key in patch) {
    const value = patch[key];
    if (isJsonObject(value) && Object.keys(value).length > 0) {
      const inner = pick(value, deletions);
      if (Object.keys(inner).length > 0) setOwn(picked, key, inner);
    } else if ((value === null) === deletions) setOwn(picked, key, value);
  }
  return picked;
}
