import { deepFreeze, jsonEqual, toDisposable } from '../../../base/index.ts';
import { type FieldError, type KubernetesObject, newInvalidError } from '../../../kubernetes/api/index.ts';
import { type Call, warn } from '../call.ts';
import { validated } from './admit.ts';
import { commitThen, type Existing, type Write } from './commit.ts';
import type { RegistryDeps } from './deps.ts';
import { present } from './endpoint.ts';
import { noteUpdate } from './field-management.ts';

/** An object that is ready to be checked and stored: it has its defaults, admission's changes and its identity. */
export interface Change {
  readonly object: KubernetesObject;
  /** What it replaces. Undefined for a new object. */
  readonly existing: Existing | undefined;
  /** The existing object in the version of the call's endpoint. */
  readonly old: KubernetesObject | undefined;
  validate(object: KubernetesObject): readonly FieldError[];
  /** Admission has already checked another object: the Binding or Eviction that changes the pod. */
  readonly admissionDone: boolean;
  /** Called if somebody else has written first, with what the key holds now. Tries again, or throws. */
  onConflict(current: Existing | undefined): Promise<KubernetesObject>;
}

/**
 * Checks and stores an object: the second half of every create, update and patch. It waits only for what is a promise,
 * so nothing can come between the checks and the write unless a webhook is called. Throws or rejects with a StatusError.
 * Kubernetes: apiserver/pkg/registry/generic/registry, Store.Create and Store.Update.
 */
export function write(deps: RegistryDeps, call: Call, change: Change): Promise<KubernetesObject> {
  const { object, old } = change;
  call.note.mutatedMs = deps.clock.elapsedMs();
  const hook = call.subresource === undefined ? deps.hooks.get(call.endpoint.cache.prefix) : undefined;
  const hooked = old === undefined ? hook?.create(object, call) : hook?.update?.(object, old, call);
  if (hooked === undefined) return checkAndStore(deps, call, change);
  return writeAndRelease(deps, call, { ...change, object: hooked.object }, hooked.release);
}

/** Writes, and gives back what a hook has reserved: after the write, or before it is tried again. */
async function writeAndRelease(deps: RegistryDeps, call: Call, change: Change, release: (() => void) | undefined) {
  const reserved = toDisposable(() => release?.());
  const onConflict = (current: Existing | undefined) => {
    reserved.dispose();
    return change.onConflict(current);
  };
  try {
    return await checkAndStore(deps, call, { ...change, onConflict });
  } finally {
    reserved.dispose();
  }
}

function checkAndStore(deps: RegistryDeps, call: Call, change: Change): Promise<KubernetesObject> {
  const { object, old } = change;
  const name = (old ?? object).metadata.name ?? '';
  checkValid(call, name, object, change);
  const operation = old === undefined ? 'CREATE' : 'UPDATE';
  const waiting = change.admissionDone ? undefined : validated(deps, call, operation, name, object, old);
  return waiting === undefined
    ? convertAndStore(deps, call, change)
    : waiting.then(() => convertAndStore(deps, call, change));
}

/** Adds the server's notes, and brings the object into the version that is stored. Ends here if nothing has changed. */
function convertAndStore(deps: RegistryDeps, call: Call, change: Change): Promise<KubernetesObject> {
  const { cache, conversion } = call.endpoint;
  const { existing, old } = change;
  call.note.validatedMs = deps.clock.elapsedMs();
  let { object } = change;
  let removes = false;
  if (existing !== undefined && old !== undefined) {
    object = noteUpdate(deps, call, object, old);
    removes = losesLastFinalizer(object, old);
    if (jsonEqual(object, old) && !cache.keys.stale.has(existing.key) && (!removes || call.dryRun))
      return Promise.resolve(old);
  }
  const remote = conversion?.remote;
  if (remote === undefined) return store(deps, call, change, conversion?.toStored(object) ?? object, removes);
  if (call.dryRun) return store(deps, call, change, object, removes);
  return remote.toStored(object).then((stored) => store(deps, call, change, stored, removes));
}

/** The last step. removes: the object has lost its last finalizer, so its key is deleted. */
function store(deps: RegistryDeps, call: Call, change: Change, object: KubernetesObject, removes: boolean) {
  const { endpoint, namespace } = call;
  const { cache, conversion } = endpoint;
  const { existing } = change;
  const name = change.object.metadata.name ?? '';
  const taken = existing === undefined ? cache.objects.get(namespace, name) : undefined;
  if (taken !== undefined && deps.watchCache.isFresh()) return change.onConflict(taken);
  if (call.dryRun) {
    if (existing === undefined) call.code = 201;
    deepFreeze(object);
    return Promise.resolve(conversion?.remote === undefined ? present(endpoint, object) : object);
  }
  const key = existing?.key ?? cache.keyOf(namespace, name);
  const modRevision = existing?.modRevision ?? 0;
  // For a removal, watchers get the stored object, which still has its last finalizer.
  const sent: Write =
    removes && existing !== undefined
      ? { type: 'delete', key, modRevision, object: existing.object }
      : { type: 'put', key, modRevision, object };
  return commitThen(deps, call, sent, (result) => {
    if (!result.done) return change.onConflict(result.current);
    if (existing === undefined) call.code = 201;
    return present(endpoint, result.object ?? deepFreeze(object));
  });
}

/** Throws 422 if the object breaks the rules of its kind. Users from outside also get its warnings. */
function checkValid(call: Call, name: string, object: KubernetesObject, change: Change): void {
  const { group, kind, strategy } = call.definition;
  const errors = change.validate(object);
  if (errors.length > 0) throw newInvalidError(group, kind, name, errors);
  if (!call.untrusted) return;
  const { old } = change;
  if (call.subresource === undefined) for (const text of strategy.warnings?.(object, old) ?? []) warn(call, text);
  else if (call.subresource === 'status' && old !== undefined)
    for (const text of strategy.statusWarnings?.(object, old) ?? []) warn(call, text);
}

/** True if a deleted object has nothing left to wait for. Kubernetes: registry.ShouldDeleteDuringUpdate. */
function losesLastFinalizer(next: KubernetesObject, old: KubernetesObject): boolean {
  const { deletionTimestamp, deletionGracePeriodSeconds } = old.metadata;
  if (deletionTimestamp === undefined || (deletionGracePeriodSeconds ?? 0) !== 0) return false;
  if ((next.metadata.finalizers ?? []).length > 0) return false;
  const { spec } = next as KubernetesObject & { readonly spec?: { readonly finalizers?: readonly string[] } };
  return next.kind !== 'Namespace' || (spec?.finalizers ?? []).length === 0;
}
