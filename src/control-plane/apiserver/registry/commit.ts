import { deepFreeze } from '../../../base/index.ts';
import { type KubernetesObject, newStatusError, type StatusError } from '../../../kubernetes/api/index.ts';
import {
  type KeyValue,
  type Operation,
  type Store,
  StoreError,
  type TxnRequest,
  type TxnResult,
} from '../../etcd/index.ts';
import type { Call } from '../call.ts';
import { storeFailure } from '../store-errors.ts';
import { type ResourceCache, toStoredValue, Unreadable, withRevision } from '../watchcache/index.ts';
import type { RegistryDeps } from './deps.ts';

/** The operation that stores an object. The object must be new: it gets its resourceVersion and is frozen. */
export function putOperation(key: string, object: KubernetesObject): Operation {
  return { type: 'put', key, value: (revision) => toStoredValue(seal(object, revision)) };
}

/** The operation that removes an object. Watchers get last, with the revision of the deletion. */
export function deleteOperation(key: string, last: KubernetesObject): Operation {
  return {
    type: 'delete',
    key,
    previous: (revision) =>
      toStoredValue(revision === 0 ? withoutRevision(last) : deepFreeze(withRevision(last, revision))),
  };
}

function seal(object: KubernetesObject, revision: number): KubernetesObject {
  if (revision === 0) return withoutRevision(object);
  if (Object.isFrozen(object) || Object.isFrozen(object.metadata)) {
    return deepFreeze({ ...object, metadata: { ...object.metadata, resourceVersion: String(revision) } });
  }
  (object.metadata as { resourceVersion: string }).resourceVersion = String(revision);
  return deepFreeze(object);
}

/** For a store that does not know the revision yet. Upstream stores all objects so. */
function withoutRevision(object: KubernetesObject): KubernetesObject {
  const { resourceVersion: _resourceVersion, ...metadata } = object.metadata;
  return deepFreeze({ ...object, metadata }) as KubernetesObject;
}

/** A state of an object in the store. */
export interface Existing {
  readonly key: string;
  readonly object: KubernetesObject;
  readonly modRevision: number;
}

/** A change of a key that must still have modRevision (0: it must not exist). */
export interface Write {
  readonly type: 'put' | 'delete';
  readonly key: string;
  readonly modRevision: number;
  /** The new state, or the last one that watchers get. */
  readonly object: KubernetesObject;
}

export type CommitResult =
  /** object is undefined after a deletion. */
  | { readonly done: true; readonly object: KubernetesObject | undefined; readonly revision: number }
  /** Somebody else has written first. current is the new state of the key. */
  | { readonly done: false; readonly current: Existing | undefined };

/** Writes to the store. When it resolves, this server's caches have the write. Rejects with a StatusError. */
export function commit(deps: RegistryDeps, call: Call, write: Write): Promise<CommitResult> {
  return commitThen(deps, call, write, (result) => result);
}

/** Like commit(…).then(next), with one promise less. */
export function commitThen<T>(
  deps: RegistryDeps,
  call: Call,
  write: Write,
  next: (result: CommitResult) => T | Promise<T>,
): Promise<T> {
  const { type, key, modRevision, object } = write;
  const request = {
    compare: [{ key, modRevision }],
    operations: [type === 'put' ? putOperation(key, object) : deleteOperation(key, object)],
  };
  const { store, freshness } = deps;
  if (call.deadline?.expired === true) return Promise.reject(newExpired());
  deps.onWrite?.(key, modRevision, call.user, call.command);
  return (freshness.isShared ? sendShared(deps, call, write, request) : store.txn(request)).then(
    (result) => next(resultOf(deps, call, write, result)),
    (error: unknown) => {
      if (error instanceof StoreError && error.code === 'unavailable') writeFailures.set(store, error.message);
      throw storeFailure(error);
    },
  );
}

function resultOf(deps: RegistryDeps, call: Call, { type, object }: Write, result: TxnResult): CommitResult {
  const { cache } = call.endpoint;
  if (writeFailures.size > 0) writeFailures.delete(deps.store);
  if (!result.succeeded) return { done: false, current: existingOf(cache, result.current[0]) };
  const { revision, puts } = result;
  const { note } = call;
  note.storedMs = deps.clock.elapsedMs();
  note.name = object.metadata.name;
  note.revision = revision;
  note.prefix = cache.prefix;
  if (type === 'delete') return { done: true, object: undefined, revision };
  const stored = deps.freshness.isShared ? cached(cache, object, revision) : puts[0]?.value.object;
  return { done: true, object: stored as KubernetesObject, revision };
}

function sendShared(deps: RegistryDeps, call: Call, write: Write, request: TxnRequest): Promise<TxnResult> {
  const { store, freshness, watchCache, hooks } = deps;
  const send = async (whole: TxnRequest) => {
    if (call.deadline?.expired === true || watchCache.isStopped) throw newExpired();
    const result = await freshness.untilStopped(store.txn(whole));
    await freshness.reach(result.revision);
    return result;
  };
  const hook = write.type === 'put' ? hooks.get(call.endpoint.cache.prefix) : undefined;
  return hook?.sendShared?.(write.object, request, send) ?? send(request);
}

/** The cache's own object for a write, unless a later write has replaced it already. */
function cached(cache: ResourceCache, object: KubernetesObject, revision: number): KubernetesObject {
  const entry = cache.objects.get(object.metadata.namespace ?? '', object.metadata.name);
  return entry?.modRevision === revision ? entry.object : deepFreeze(withRevision(object, revision));
}

function existingOf(cache: ResourceCache, keyValue: KeyValue | undefined): Existing | undefined {
  if (keyValue === undefined) return undefined;
  const object = cache.keys.read(keyValue);
  if (object instanceof Unreadable) throw object.refusal();
  return { key: keyValue.key, object, modRevision: keyValue.modRevision };
}

/** The answer to a request whose deadline has passed. */
export function newExpired(): StatusError {
  return newStatusError(504, 'Timeout', 'request did not complete within the allotted timeout');
}

/** The errors of stores whose last write has failed. */
const writeFailures = new Map<Store, string>();

/** Why the store takes no writes, or undefined if its last write worked. */
export function writeFailureOf(store: Store): string | undefined {
  return writeFailures.get(store);
}

/** Must be called when the server stops. Otherwise the store stays in memory. */
export function forgetWriteFailure(store: Store): void {
  writeFailures.delete(store);
}
