import {
  type AuthenticationV1TokenRequest,
  type KubernetesObject,
  type Node,
  type PersistentVolumeClaim,
  type Pod,
  type ResourceSlice,
  apiReferenceOf,
} from '../../../../kubernetes/api/index.ts';
import { aggregateText, jsonEqual } from '../../../../base/index.ts';
import type { Authorize } from '../../attributes.ts';
import type { AdmissionCall } from '../../call.ts';
import { newNotFound } from '../../errors.ts';
import type { ResourceCache } from '../../watchcache/index.ts';
import { mirrorPod, nodeLeases, nodePrefix, nodesGroup } from '../../well-known-users.ts';
import type { AdmissionPlugin } from '../chain.ts';
import { forbidEarly } from '../forbidden.ts';
import { forbiddenLabels } from './labels.ts';
import { podWantsAudience, type VolumeSources } from './token-audience.ts';

export interface NodeRestrictionSources extends VolumeSources {
  readonly pods: ResourceCache;
  readonly nodes: ResourceCache;
  readonly authorize: Authorize;
}

/** A request from a kubelet. object and old are as in the admission chain. */
interface NodeRequest {
  readonly node: string;
  readonly call: AdmissionCall;
  readonly object: KubernetesObject | undefined;
  readonly old: KubernetesObject | undefined;
  readonly sources: NodeRestrictionSources;
}

/** Why a request is refused, or undefined if it is allowed. */
type Refusal = string | undefined;
type Rule = (request: NodeRequest) => Refusal;

/** By resource, with its group. */
const rules = new Map<string, readonly [group: string, Rule]>([
  ['pods', ['', checkPods]],
  ['nodes', ['', checkNode]],
  ['persistentvolumeclaims', ['', checkClaim]],
  ['serviceaccounts', ['', checkServiceAccount]],
  ['podcertificaterequests', ['certificates.k8s.io', () => 'PodCertificateRequest feature gate is disabled']],
  ['leases', ['coordination.k8s.io', checkLease]],
  ['csinodes', ['storage.k8s.io', checkCsiNode]],
  ['resourceslices', ['resource.k8s.io', checkResourceSlice]],
]);

/** A kubelet may write only its own Node, its pods, and what belongs to them. Kubernetes: admission/noderestriction. */
export function nodeRestriction(sources: NodeRestrictionSources): AdmissionPlugin {
  return {
    name: 'NodeRestriction',
    handles: (definition, operation) =>
      operation !== 'CONNECT' && rules.get(definition.resource)?.[0] === definition.group,
    admit(call, object, old) {
      const { user, definition } = call;
      if (!user.name.startsWith(nodePrefix) || !user.groups.includes(nodesGroup)) return object;
      const node = user.name.slice(nodePrefix.length);
      if (node === '') throw forbidEarly(call, `could not determine node from user ${quote(user.name)}`);
      const why = rules.get(definition.resource)?.[1]({ node, call, object, old, sources });
      if (why !== undefined) throw forbidEarly(call, why);
      return object;
    },
  };
}

const quote = (text: string): string => JSON.stringify(text);

function checkPods(request: NodeRequest): Refusal {
  const { subresource } = request.call;
  if (subresource === undefined) return checkPod(request);
  if (subresource === 'status') return checkPodStatus(request);
  if (subresource === 'eviction') return checkEviction(request);
  return `unexpected pod subresource ${quote(subresource)}, only 'status' and 'eviction' are allowed`;
}

function checkPod(request: NodeRequest): Refusal {
  const { node, call } = request;
  if (call.operation === 'CREATE') return checkMirrorPod(request, request.object as Pod);
  if (call.operation !== 'DELETE')
    return `unexpected operation ${quote(call.operation)}, node ${quote(node)} can only create and delete mirror pods`;
  if ((request.old as Pod).spec.nodeName === node) return undefined;
  return `node ${quote(node)} can only delete pods with spec.nodeName set to itself`;
}

function checkMirrorPod({ node, sources }: NodeRequest, pod: Pod): Refusal {
  const name = quote(node);
  const { annotations = {}, ownerReferences = [] } = pod.metadata;
  if (!Object.hasOwn(annotations, mirrorPod))
    return `pod does not have ${quote(mirrorPod)} annotation, node ${name} can only create mirror pods`;
  if (pod.spec.nodeName !== node) return `node ${name} can only create pods with spec.nodeName set to itself`;
  if (ownerReferences.length > 1)
    return `node ${name} can only create pods with a single owner reference set to itself`;
  const [owner] = ownerReferences;
  if (owner?.apiVersion !== 'v1' || owner.kind !== 'Node' || owner.name !== node)
    return `node ${name} can only create pods with an owner reference set to itself`;
  if (owner.controller !== true)
    return `node ${name} can only create pods with a controller owner reference set to itself`;
  if (owner.blockOwnerDeletion === true) return `node ${name} must not set blockOwnerDeletion on an owner reference`;
  const uid = sources.nodes.objects.get('', node)?.object.metadata.uid;
  if (uid === undefined) throw newNotFound({ group: '', resource: 'node' }, node);
  if (owner.uid !== uid) return `node ${node} UID mismatch: expected ${owner.uid} got ${uid}`;
  const reference = apiReferenceOf(pod);
  if (reference === undefined) return undefined;
  return 'error' in reference
    ? `error checking mirror pod for API references: ${reference.error}`
    : `node ${name} can not create pods that reference ${reference.resource}`;
}

function checkPodStatus(request: NodeRequest): Refusal {
  const { node, call } = request;
  if (call.operation !== 'UPDATE') return `unexpected operation ${quote(call.operation)}`;
  const old = request.old as Pod;
  const pod = request.object as Pod;
  const name = quote(node);
  if (old.spec.nodeName !== node)
    return `node ${name} can only update pod status for pods with spec.nodeName set to itself`;
  if (!sameOrEmpty(old.metadata.labels, pod.metadata.labels))
    return `node ${name} cannot update labels through pod status`;
  if (!sameOrEmpty(old.status?.resourceClaimStatuses, pod.status?.resourceClaimStatuses))
    return `node ${name} cannot update resource claim statues`;
  if (!sameOrEmpty(old.status?.extendedResourceClaimStatus, pod.status?.extendedResourceClaimStatus))
    return `node ${name} cannot update extended resource claim status`;
  return undefined;
}

/** A missing value, an empty map and an empty list count as equal. */
function sameOrEmpty(a: object | undefined, b: object | undefined): boolean {
  return a === b || jsonEqual(a ?? {}, b ?? {}) || (isEmpty(a) && isEmpty(b));
}

const isEmpty = (value: object | undefined): boolean => value === undefined || Object.keys(value).length === 0;

function checkEviction({ node, call, sources }: NodeRequest): Refusal {
  if (call.operation !== 'CREATE') return `unexpected operation ${call.operation}`;
  const pod = existingPod(sources, call.namespace, call.objectName);
  if (pod.spec.nodeName !== node) return `node ${node} can only evict pods with spec.nodeName set to itself`;
  return undefined;
}

/** Throws NotFound with the resource in the singular, as upstream's lister does. */
function existingPod(sources: NodeRestrictionSources, namespace: string, name: string): Pod {
  const pod = sources.pods.objects.get(namespace, name)?.object as Pod | undefined;
  if (pod === undefined) throw newNotFound({ group: '', resource: 'pod' }, name);
  return pod;
}

function checkNode(request: NodeRequest): Refusal {
  const { node, call } = request;
  if (call.objectName !== node) return `node ${quote(node)} is not allowed to modify node ${quote(call.objectName)}`;
  if (call.operation === 'DELETE') return undefined;
  const next = request.object as Node;
  if (call.operation === 'CREATE') {
    if (next.spec?.configSource !== undefined)
      return `node ${quote(node)} is not allowed to create pods with a non-nil configSource`;
    const labels = forbiddenLabels(next.metadata.labels);
    if (labels.length > 0)
      return `node ${quote(node)} is not allowed to set the following labels: ${labels.join(', ')}`;
    return undefined;
  }
  const old = request.old as Node;
  if (next.spec?.configSource !== undefined && !jsonEqual(next.spec.configSource, old.spec?.configSource))
    return `node ${quote(node)} is not allowed to update configSource to a new non-nil configSource`;
  if (!sameOrEmpty(next.spec?.taints, old.spec?.taints)) return `node ${quote(node)} is not allowed to modify taints`;
  if (!sameOrEmpty(next.metadata.ownerReferences, old.metadata.ownerReferences))
    return `node ${quote(node)} is not allowed to modify ownerReferences`;
  const labels = forbiddenLabels(next.metadata.labels, old.metadata.labels);
  return labels.length === 0 ? undefined : `is not allowed to modify labels: ${labels.join(', ')}`;
}

function checkClaim(request: NodeRequest): Refusal {
  const { node, call } = request;
  if (call.subresource !== 'status') return 'may only update PVC status';
  if (call.operation !== 'UPDATE') return `unexpected operation ${quote(call.operation)}`;
  if (
    jsonEqual(
      withoutQuantity(request.object as PersistentVolumeClaim),
      withoutQuantity(request.old as PersistentVolumeClaim),
    )
  )
    return undefined;
  return `node ${quote(node)} is not allowed to update fields other than status.quantity and status.conditions`;
}

/** The claim without the fields that a node may change. */
function withoutQuantity(claim: PersistentVolumeClaim): object {
  const { resourceVersion: _resourceVersion, managedFields: _managedFields, ...metadata } = claim.metadata;
  const {
    capacity: _capacity,
    conditions: _conditions,
    allocatedResources: _allocated,
    allocatedResourceStatuses: _statuses,
    ...status
  } = claim.status ?? {};
  return { ...claim, metadata, status };
}

function checkServiceAccount(request: NodeRequest): Refusal {
  const { node, call, sources } = request;
  if (call.operation !== 'CREATE' || call.subresource !== 'token') return undefined;
  const { spec } = request.object as AuthenticationV1TokenRequest;
  const reference = spec.boundObjectRef;
  if (reference?.apiVersion !== 'v1' || reference.kind !== 'Pod' || !reference.name)
    return 'node requested token not bound to a pod';
  if (!reference.uid) return 'node requested token with a pod binding without a uid';
  const pod = existingPod(sources, call.namespace, reference.name);
  if (reference.uid !== pod.metadata.uid)
    return `the UID in the bound object reference (${reference.uid}) does not match the UID in record. The object might have been deleted and then recreated`;
  if (pod.spec.nodeName !== node) return 'node requested token bound to a pod scheduled on a different node';
  return checkAudience(request, pod, spec.audiences ?? []);
}

/** Kubernetes: validateNodeServiceAccountAudience. */
function checkAudience({ call, sources }: NodeRequest, pod: Pod, audiences: readonly string[]): Refusal {
  if (audiences.length > 1) return 'node may only request 0 or 1 audiences';
  const audience = audiences[0] ?? '';
  const { found, errors } = podWantsAudience(pod, audience, sources);
  if (found) return undefined;
  if (errors.length > 0) return `error validating audience ${quote(audience)}: ${aggregateText(errors)}`;
  const asked = {
    verb: 'request-serviceaccounts-token-audience',
    group: '',
    resource: audience,
    namespace: call.namespace,
    name: call.objectName,
  };
  if (sources.authorize(call.user, asked).allowed) return undefined;
  return `audience ${quote(audience)} not found in pod spec volume, ${call.user.name} is not authorized to request tokens for this audience`;
}

function checkLease(request: NodeRequest): Refusal {
  if (request.call.namespace !== nodeLeases)
    return `can only access leases in the ${quote(nodeLeases)} system namespace`;
  return checkOwnName(request, 'can only access node lease with the same name as the requesting node');
}

function checkOwnName({ call, node, object }: NodeRequest, why: string): Refusal {
  const name = call.operation === 'CREATE' ? object?.metadata.name : call.objectName;
  return name === node ? undefined : why;
}

function checkCsiNode(request: NodeRequest): Refusal {
  return checkOwnName(request, 'can only access CSINode with the same name as the requesting node');
}

function checkResourceSlice(request: NodeRequest): Refusal {
  const { call, node } = request;
  if (call.operation === 'UPDATE') return undefined;
  const slice = (call.operation === 'CREATE' ? request.object : request.old) as ResourceSlice;
  if (slice.spec.nodeName === node) return undefined;
  return `can only ${call.operation === 'CREATE' ? 'create' : 'delete'} ResourceSlice with the same NodeName as the requesting node`;
}
