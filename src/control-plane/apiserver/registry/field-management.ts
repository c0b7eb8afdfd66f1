import {
  applyServerSide,
  invalid,
  type KubernetesObject,
  newInvalidError,
  required,
  trackUpdate,
} from '../../../kubernetes/api/index.ts';
import type { Call } from '../call.ts';
import { newConflict } from '../errors.ts';
import type { RegistryDeps } from './deps.ts';
import { newUnsupportedPatch } from './patch-body.ts';

const applyPatch = 'application/apply-patch+yaml';

/** A new object with managedFields for its writer. Components in this process have no field manager. */
export function noteCreate(deps: RegistryDeps, call: Call, object: KubernetesObject): KubernetesObject {
  const { schema } = call.endpoint;
  const { fieldManager } = call.query;
  if (fieldManager === undefined || schema === undefined || isApply(call)) return object;
  return trackUpdate(undefined, object, options(deps, call, schema, fieldManager));
}

/**
 * The new state with managedFields for its writer. If the object has managedFields already, they are kept up to date
 * for every writer. The exception is status: nobody applies it, and components write it all the time.
 */
export function noteUpdate(
  deps: RegistryDeps,
  call: Call,
  next: KubernetesObject,
  old: KubernetesObject,
): KubernetesObject {
  const { schema } = call.endpoint;
  // In upstream, a binding changes the pod in the storage directly, without managedFields.
  if (schema === undefined || isApply(call) || call.subresource === 'binding') return next;
  const { fieldManager } = call.query;
  if (fieldManager === undefined && (old.metadata.managedFields === undefined || call.subresource === 'status'))
    return next;
  return trackUpdate(old, next, options(deps, call, schema, fieldManager ?? managerOf(call)));
}

/** Applies a configuration to the live object, or creates an object. Kubernetes: handlers/patch.go, applyPatcher. */
export function applied(deps: RegistryDeps, call: Call, live: KubernetesObject | undefined): KubernetesObject {
  const { schema, definition } = call.endpoint;
  const { fieldManager, force } = call.query;
  if (schema === undefined) throw newUnsupportedPatch();
  if (fieldManager === undefined) {
    throw newInvalidError('meta.k8s.io', 'PatchOptions', '', [required('fieldManager', 'is required for apply patch')]);
  }
  const configuration = call.body;
  const uid = (configuration as Partial<KubernetesObject> | undefined)?.metadata?.uid;
  if (live === undefined && uid) {
    throw newConflict(
      definition,
      call.name,
      `uid mismatch: the provided object specified uid ${uid}, and no existing object was found`,
    );
  }
  return applyServerSide(live, configuration, { ...options(deps, call, schema, fieldManager), force: force === true });
}

/** True if the call is a server-side apply. */
export function isApply(call: Call): boolean {
  return call.patchType === applyPatch;
}

/** Kubernetes: unicode.IsPrint. */
const unprintablePattern = /[^\p{L}\p{M}\p{N}\p{P}\p{S} ]/u;

function options(deps: RegistryDeps, call: Call, schema: Parameters<typeof trackUpdate>[2]['schema'], manager: string) {
  const kind = { create: 'CreateOptions', update: 'UpdateOptions' }[call.verb as string] ?? 'PatchOptions';
  if (manager.length > 128) {
    throw newInvalidError('meta.k8s.io', kind, '', [
      { type: 'TooLong', field: 'fieldManager', value: '', detail: 'may not be more than 128 bytes' },
    ]);
  }
  const unprintable = unprintablePattern.exec(manager);
  if (unprintable !== null) {
    const code = (manager.codePointAt(unprintable.index) ?? 0).toString(16).toUpperCase().padStart(4, '0');
    throw newInvalidError('meta.k8s.io', kind, '', [
      invalid('fieldManager', manager, `invalid character U+${code} (at position ${unprintable.index})`),
    ]);
  }
  const subresource = call.subresource ?? call.writtenThrough;
  const resetFields = call.definition.resetFields?.[subresource ?? ''];
  return {
    schema,
    manager,
    apiVersion: call.endpoint.apiVersion,
    nowMs: deps.clock.nowMs(),
    ...(subresource === undefined ? {} : { subresource }),
    ...(resetFields === undefined ? {} : { resetFields }),
  };
}

/** The field manager of a component is its user's name, for example kube-scheduler or deployment-controller. */
function managerOf(call: Call): string {
  return call.user.name.slice(call.user.name.lastIndexOf(':') + 1) || 'unknown';
}
