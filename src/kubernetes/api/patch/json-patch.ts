import { jsonEqual, ownValue } from '../../../base/index.ts';
import { newStatusError } from '../meta.ts';
import { checkPatchDepth, undecodable, unprocessable } from './refusals.ts';
import { isJsonObject, jsonLength, setOwn } from '../json-object.ts';

/** One operation of RFC 6902. */
export interface JsonPatchOperation {
  readonly op: 'add' | 'remove' | 'replace' | 'move' | 'copy' | 'test';
  readonly path: string;
  readonly from?: string;
  readonly value?: unknown;
}

/** The most operations in one patch, as upstream, so that a patch can't block the server. */
const jsonPatchOperationsMax = 10_000;

/**
 * How many bytes the copy operations of a patch may add. Copies of copies grow fast.
 * Kubernetes: JSONPatchMaxCopyBytes.
 */
const copiedBytesMax = 3 * 1024 * 1024;

/**
 * Applies a JSON patch. The result shares unchanged parts with the object. Throws upstream's errors: 400 for an invalid
 * patch, 413 for too many operations, and 422 if an operation fails (a failed test, a missing path). It uses no
 * library, because libraries modify the object itself. Kubernetes: apiserver/pkg/endpoints/handlers, jsonPatcher.
 */
export function applyJsonPatch<T extends object>(object: T, patch: unknown): T {
  if (!Array.isArray(patch)) undecodable(patch, '[]handlers.jsonPatchOp');
  if (patch.length > jsonPatchOperationsMax) {
    throw newStatusError(
      413,
      'RequestEntityTooLarge',
      `Request entity too large: The allowed maximum operations in a JSON patch is ${jsonPatchOperationsMax}, got ${patch.length}`,
    );
  }
  checkPatchDepth(patch);
  const state: PatchState = { owned: new Set(), copiedBytes: 0 };
  let result: unknown = object;
  for (const operation of patch) result = applyOperation(result, operation as JsonPatchOperation, state);
  if (!isJsonObject(result)) unprocessable();
  // Copies of copies may nest deeper than each single operation.
  if (patch.length > 1) checkPatchDepth(result);
  return result as T;
}

interface PatchState {
  /** Objects and lists that this patch created and uses only once. Later operations may modify them directly. */
  readonly owned: Set<object>;
  /** The size of the JSON that copy operations have added. */
  copiedBytes: number;
}

function applyOperation(document: unknown, operation: JsonPatchOperation, state: PatchState): unknown {
  if (!isJsonObject(operation)) unprocessable();
  const { owned } = state;
  const path = parsePointer(operation.path);
  switch (operation.op) {
    case 'add':
      return change(document, path, 0, 'add', requireValue(operation), owned);
    case 'replace':
      return change(document, path, 0, 'replace', requireValue(operation), owned);
    case 'remove':
      return change(document, path, 0, 'remove', undefined, owned);
    case 'move': {
      const from = parsePointer(operation.from);
      const value = valueAt(document, from);
      if (value === undefined) unprocessable();
      return change(change(document, from, 0, 'remove', undefined, owned), path, 0, 'add', value, owned);
    }
    case 'copy': {
      const value = valueAt(document, parsePointer(operation.from));
      if (value === undefined) unprocessable();
      state.copiedBytes += jsonLength(value, copiedBytesMax);
      if (state.copiedBytes > copiedBytesMax) unprocessable();
      // The copied value is now used in two places, so it must not be modified.
      owned.clear();
      return change(document, path, 0, 'add', value, owned);
    }
    case 'test': {
      if (!jsonEqual(valueAt(document, path) ?? null, operation.value ?? null)) unprocessable();
      return document;
    }
    default:
      return unprocessable();
  }
}

function requireValue(operation: JsonPatchOperation): unknown {
  if (operation.value === undefined) unprocessable();
  return operation.value;
}

function parsePointer(pointer: unknown): readonly string[] {
  if (typeof pointer !== 'string') unprocessable();
  if (pointer === '') return [];
  if (!pointer.startsWith('/')) unprocessable();
  return pointer
    .slice(1)
    .split('/')
    .map((part) => part.replaceAll('~1', '/').replaceAll('~0', '~'));
}

function valueAt(document: unknown, path: readonly string[]): unknown {
  let value = document;
  for (const key of path) {
    if (Array.isArray(value)) value = value[listIndex(key, value.length)];
    else if (isJsonObject(value)) value = ownValue(value, key);
    else return undefined;
  }
  return value;
}

function change(
  document: unknown,
  path: readonly string[],
  depth: number,
  how: 'add' | 'replace' | 'remove',
  value: unknown,
  owned: Set<object>,
): unknown {
  const key = path[depth];
  if (key === undefined) return how === 'remove' ? unprocessable() : value;
  const last = depth === path.length - 1;
  if (Array.isArray(document)) {
    const items: readonly unknown[] = document;
    const adds = last && how === 'add';
    const index = adds && key === '-' ? items.length : listIndex(key, items.length + (adds ? 1 : 0));
    if (adds ? index > items.length : index >= items.length) unprocessable();
    const after = last ? value : change(items[index], path, depth + 1, how, value, owned);
    const result = own(document as unknown[], owned);
    if (adds) result.splice(index, 0, value);
    else if (last && how === 'remove') result.splice(index, 1);
    else result[index] = after;
    return result;
  }
  if (!isJsonObject(document)) return unprocessable();
  const before = ownValue(document, key);
  // Unlike RFC 6902, upstream's library can replace a missing value.
  if (before === undefined && !(last && how !== 'remove')) unprocessable();
  const after = last ? value : change(before, path, depth + 1, how, value, owned);
  const result = own(document as Record<string, unknown>, owned);
  if (last && how === 'remove') delete result[key];
  else setOwn(result, key, after);
  return result;
}

/** Returns a container that may be modified. A patch with many operations copies each container only once. */
function own<T extends Record<string, unknown> | unknown[]>(container: T, owned: Set<object>): T {
  if (owned.has(container)) return container;
  const copy = (Array.isArray(container) ? container.slice() : { ...container }) as T;
  owned.add(copy);
  return copy;
}

/** Parses an index. As in upstream's library, negative ones count from the end. */
function listIndex(key: string, length: number): number {
  if (!/^-?(0|[1-9]\d*)$/.test(key)) unprocessable();
  const index = Number(key);
  if (index >= 0) return index;
  if (index < -length) unprocessable();
  return length + index;
}
