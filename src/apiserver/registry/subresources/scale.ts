import {
  type Deployment,
  type KubernetesObject,
  newInvalidError,
  type ReplicaSet,
  type ReplicationController,
  type Scale,
  scaleOf,
  schemaOf,
  validateScale,
  withReplicas,
} from '../../../api/index.ts';
import type { Call } from '../../call.ts';
import { newBadRequest, newConflict, newNotFound, newPreconditionFailed, optimisticLockText } from '../../errors.ts';
import { admitted, validated } from '../admit.ts';
import { bodyOfKind, checkName, decoded } from '../body.ts';
import type { RegistryDeps } from '../deps.ts';
import { present } from '../endpoint.ts';
import type { SubresourceHandler } from '../handlers.ts';
import { newUnsupportedPatch, patched } from '../patch-body.ts';
import { getNow, whenReadable } from '../read.ts';
import { guaranteedUpdate, rulesAfterAdmission } from '../update.ts';

const scaleSchema = 'io.k8s.api.autoscaling.v1.Scale';

type Scalable = Deployment | ReplicaSet | ReplicationController;

/** The subresource scale of everything that has replicas, as autoscaling/v1. Kubernetes: the ScaleREST of each kind. */
export const scale: SubresourceHandler = {
  get: async (deps, call, name) => {
    await whenReadable(deps, call);
    return scaleOf(getNow(call, name) as Scalable);
  },
  update: writeScale,
  patch: writeScale,
};

/** The Scale that a PUT or PATCH asks for. */
export function wantedScale(call: Call, current: Scale): Scale {
  const { verb, patchType, body } = call;
  if (verb === 'update') return bodyOfKind<Scale>(call, scaleSchema);
  if (patchType === undefined) throw newUnsupportedPatch();
  const schema = schemaOf(scaleSchema);
  const next = patched(current as KubernetesObject, schema, patchType, body);
  return (call.untrusted && schema !== undefined ? decoded(call, next, schema, undefined) : next) as Scale;
}

async function writeScale(deps: RegistryDeps, call: Call, name: string): Promise<object> {
  const { definition, cache } = call.endpoint;
  const existing = cache.objects.get(call.namespace, name);
  if (existing === undefined) throw newNotFound(definition, name);
  const first = present(call.endpoint, existing.object);
  const scale = await admittedScale(
    deps,
    call,
    name,
    wantedScale(call, scaleOf(first as Scalable)),
    scaleOf(first as Scalable),
  );
  // The write is then a normal write of the resource, with all its checks.
  const own: Call = { ...call, subresource: undefined, writtenThrough: 'scale' };
  const object = await guaranteedUpdate(
    deps,
    own,
    name,
    existing,
    (current) => {
      // If another writer was faster, the scale is computed again, but admission does not check it again.
      const wanted = current === first ? scale : wantedScale(call, scaleOf(current as Scalable));
      checkScale(call, name, wanted, current);
      return withReplicas(current as Scalable, wanted);
    },
    rulesAfterAdmission(own),
  );
  return scaleOf(object as Scalable);
}

/** Admission gets the Scale, not the object that is scaled. */
export async function admittedScale(
  deps: RegistryDeps,
  call: Call,
  name: string,
  wanted: Scale,
  old: Scale,
): Promise<Scale> {
  const scale = await admitted(deps, call, 'UPDATE', name, wanted as KubernetesObject, old as KubernetesObject);
  await validated(deps, call, 'UPDATE', name, scale, old as KubernetesObject);
  return scale as Scale;
}

/** A Scale may contain a uid and a resourceVersion. They must match the object. */
export function checkPreconditions(call: Call, name: string, wanted: Scale, current: KubernetesObject): void {
  const { definition, cache } = call.endpoint;
  if (wanted.kind !== undefined && wanted.kind !== 'Scale')
    throw newBadRequest(`wrong object passed to Scale update: ${JSON.stringify(wanted)}`);
  if (wanted.metadata?.name) checkName(name, wanted as KubernetesObject);
  const { resourceVersion, uid } = wanted.metadata ?? {};
  if (uid && uid !== current.metadata.uid) {
    throw newPreconditionFailed(
      definition,
      name,
      cache.keyOf(call.namespace, name),
      `UID in precondition: ${uid}, UID in object meta: ${current.metadata.uid}`,
    );
  }
  if (resourceVersion && resourceVersion !== current.metadata.resourceVersion)
    throw newConflict(definition, name, optimisticLockText);
}

function checkScale(call: Call, name: string, wanted: Scale, current: KubernetesObject): void {
  checkPreconditions(call, name, wanted, current);
  const { name: ownName, namespace } = current.metadata;
  const errors = validateScale({
    ...wanted,
    metadata: { ...wanted.metadata, name: ownName, ...(namespace === undefined ? {} : { namespace }) },
  });
  if (errors.length > 0) throw newInvalidError('autoscaling', 'Scale', name, errors);
}
