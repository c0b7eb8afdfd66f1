import {
  type KubernetesObject,
  newInvalidError,
  type ReplicaSet,
  type Scale,
  scaleOf,
  withReplicas,
} from '../../../../kubernetes/api/index.ts';
import type { Call } from '../../call.ts';
import { newMethodNotAllowed } from '../../errors.ts';
import { checkName, objectFromBody } from '../body.ts';
import { type ComputedResource, getComputed } from './computed.ts';
import { isApply } from '../field-management.ts';
import { patchedObject } from '../patch.ts';
import { checkSize } from '../object-size.ts';
import { wantedScale } from '../subresources/scale.ts';

/**
 * PUT and PATCH of a computed object. It needs no store, and so no admission, which may read one. The last writer wins:
 * the status changes all the time, so the resourceVersion is not compared. A server-side apply replaces the spec.
 */
export function updateComputed(resource: ComputedResource, call: Call, name: string): Promise<KubernetesObject> {
  const old = getComputed(resource, call, name);
  const isWhole = call.verb === 'update' || isApply(call);
  const wanted = isWhole ? objectFromBody(call, call.body) : patchedObject(call, name, old);
  checkName(name, wanted);
  checkSize(wanted);
  return write(resource, call, wanted, old);
}

/** The subresource scale of a computed object that has spec.replicas. */
export async function scaleComputed(resource: ComputedResource, call: Call, name: string): Promise<Scale> {
  const old = getComputed(resource, call, name) as ReplicaSet;
  if (call.verb === 'get') return scaleOf(old);
  return scaleOf((await write(resource, call, withReplicas(old, wantedScale(call, scaleOf(old))), old)) as ReplicaSet);
}

async function write(resource: ComputedResource, call: Call, wanted: KubernetesObject, old: KubernetesObject) {
  const { definition } = call.endpoint;
  const { strategy } = definition;
  if (resource.update === undefined) throw newMethodNotAllowed(definition, call.verb);
  const { labels, annotations } = wanted.metadata;
  const { labels: _labels, annotations: _annotations, ...identity } = old.metadata;
  const metadata = { ...identity, ...(labels && { labels }), ...(annotations && { annotations }) };
  const next = strategy.prepareForUpdate(strategy.defaults({ ...wanted, metadata }), old);
  const errors = strategy.validateUpdate(next, old);
  if (errors.length > 0) throw newInvalidError(definition.group, definition.kind, metadata.name, errors);
  return resource.update(next, call.dryRun);
}
