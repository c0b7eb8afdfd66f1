import { ownValue } from '../../../base/index.ts';
import { checkMergePatch } from './refusals.ts';
import { isJsonObject, type JsonObject, setOwn } from '../json-object.ts';

/** Applies an RFC 7386 merge patch. Shares unchanged parts with the object. Throws 400 if the patch is not an object. */
export function applyMergePatch<T extends object>(object: T, patch: unknown): T {
  checkMergePatch(patch);
  return merge(object as unknown as JsonObject, patch) as T;
}

function merge(object: JsonObject, patch: JsonObject): JsonObject {
  let result: Record<string, unknown> | undefined;
  for (const key in patch) {
    const change = patch[key];
    const before = ownValue(object, key);
    if (change === null || change === undefined) {
      if (before === undefined) continue;
      result ??= { ...object };
      delete result[key];
      continue;
    }
    const after = isJsonObject(change) ? merge(isJsonObject(before) ? before : empty, change) : change;
    // An empty object in the patch still replaces a value that is not an object.
    const value = after === empty ? {} : after;
    if (value === before) continue;
    result ??= { ...object };
    setOwn(result, key, value);
  }
  return result ?? object;
}

const empty: JsonObject = Object.freeze({});
