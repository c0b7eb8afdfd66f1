import {
  claimNamesOf,
  parseFieldSelector,
  type PersistentVolume,
  type PersistentVolumeClaim,
  type Pod,
  requiredValue,
  type ResourceSlice,
  type VolumeAttachment,
} from '../../../kubernetes/api/index.ts';
import type { AuthorizationAttributes, AuthorizationDecision, UserInfo } from '../attributes.ts';
import { nodeRules } from '../bootstrap/rbac/cluster-roles.ts';
import type { ResourceCache } from '../watchcache/index.ts';
import { nodeLeases, nodePrefix, nodesGroup } from '../well-known-users.ts';
import { decisionKey, mayRemember } from './decision-key.ts';
import { podRefersTo, type ReferredResource, volumeRefersTo } from './pod-references.ts';
import { ruleAllows } from './rule-allows.ts';

const allowed: AuthorizationDecision = Object.freeze({ allowed: true, reason: '' });
const silent: AuthorizationDecision = Object.freeze({ allowed: false, reason: '' });
const decisionsMax = 1000;

/** The caches that show which objects a node needs. */
export interface NodeSources {
  readonly pods: ResourceCache;
  readonly claims: ResourceCache;
  readonly volumes: ResourceCache;
  readonly attachments: ResourceCache;
  readonly slices: ResourceCache;
}

/** The groups of the resources for which the node matters. The others are in the core group. */
const groupsOf: ReadonlyMap<string, string> = new Map([
  ['resourceclaims', 'resource.k8s.io'],
  ['resourceslices', 'resource.k8s.io'],
  ['volumeattachments', 'storage.k8s.io'],
  ['csinodes', 'storage.k8s.io'],
  ['leases', 'coordination.k8s.io'],
  ['podcertificaterequests', 'certificates.k8s.io'],
]);

/** The question of a kubelet, with all parts filled in. */
type Asked = Required<
  Pick<AuthorizationAttributes, 'verb' | 'group' | 'resource' | 'subresource' | 'namespace' | 'name'>
> &
  Pick<AuthorizationAttributes, 'fieldSelector'>;

/**
 * Allows kubelets what they need, without any binding. The base is the rules of system:node. In addition, an object
 * must belong to the node: its own Node, Lease and CSINode, its pods, and what those use. Kubernetes:
 * plugin/pkg/auth/authorizer/node.
 */
export class NodeAuthorizer {
  private readonly sources: NodeSources;
  private readonly decisions = new Map<string, AuthorizationDecision>();

  constructor(sources: NodeSources) {
    this.sources = sources;
  }

  /** Returns undefined if the user is not a node. If it refuses, other authorizers may still allow the request. */
  authorize(user: UserInfo, attributes: AuthorizationAttributes): AuthorizationDecision | undefined {
    if (!user.name.startsWith(nodePrefix) || !user.groups.includes(nodesGroup)) return undefined;
    const node = user.name.slice(nodePrefix.length);
    if (node === '') return refuse(`unknown node for user ${JSON.stringify(user.name)}`);
    if (attributes.path !== undefined) return silent;
    const { verb, group = '', resource = '', subresource = '', namespace = '', name = '', fieldSelector } = attributes;
    const asked: Asked = { verb, group, resource, subresource, namespace, name, fieldSelector };
    return this.narrowed(node, asked) ?? this.byRules(asked);
  }

  private byRules(asked: Asked): AuthorizationDecision {
    const key = decisionKey(asked);
    let decision = this.decisions.get(key);
    if (decision === undefined) {
      decision = nodeRules.some((rule) => ruleAllows(rule, asked)) ? allowed : silent;
      if (this.decisions.size >= decisionsMax) this.decisions.clear();
      if (mayRemember(key)) this.decisions.set(key, decision);
    }
    return decision;
  }

  /** Decides about resources for which the node matters. Returns undefined for all others. */
  private narrowed(node: string, asked: Asked): AuthorizationDecision | undefined {
    if (asked.group !== (groupsOf.get(asked.resource) ?? '')) return undefined;
    switch (asked.resource) {
      case 'secrets':
      case 'configmaps':
        return this.readNamespaced(node, asked);
      case 'persistentvolumeclaims':
        return asked.subresource === 'status' ? this.updateStatus(node, asked) : this.getOne(node, asked);
      case 'persistentvolumes':
      case 'resourceclaims':
      case 'volumeattachments':
        return this.getOne(node, asked);
      case 'serviceaccounts':
        return asked.verb === 'get' && asked.subresource === ''
          ? this.readNamespaced(node, asked)
          : this.createToken(node, asked);
      case 'leases':
        return ofLease(node, asked);
      case 'csinodes':
        return ofCsiNode(node, asked);
      case 'resourceslices':
        return this.ofSlice(node, asked);
      case 'nodes':
        return ofNode(node, asked);
      case 'pods':
        return this.ofPod(node, asked);
      case 'podcertificaterequests':
        return silent; // this is an alpha feature upstream
      default:
        return undefined;
    }
  }

  private readNamespaced(node: string, asked: Asked): AuthorizationDecision {
    if (!['get', 'list', 'watch'].includes(asked.verb)) return refuse('can only read resources of this type');
    if (asked.subresource !== '') return refuse('cannot read subresource');
    return asked.namespace === '' ? refuse('can only read namespaced object of this type') : this.related(node, asked);
  }

  private updateStatus(node: string, asked: Asked): AuthorizationDecision {
    return asked.verb === 'update' || asked.verb === 'patch'
      ? this.related(node, asked)
      : refuse('can only get/update/patch this type');
  }

  private getOne(node: string, asked: Asked): AuthorizationDecision {
    if (asked.verb !== 'get') return refuse('can only get individual resources of this type');
    return asked.subresource === '' ? this.related(node, asked) : refuse('cannot get subresource');
  }

  private createToken(node: string, asked: Asked): AuthorizationDecision {
    if (asked.verb !== 'create' || asked.name === '')
      return refuse('can only create tokens for individual service accounts');
    return asked.subresource === 'token'
      ? this.related(node, asked)
      : refuse('can only create token subresource of serviceaccount');
  }

  private ofSlice(node: string, asked: Asked): AuthorizationDecision {
    if (asked.subresource !== '') return refuse('cannot authorize ResourceSlice subresources');
    switch (asked.verb) {
      case 'create':
        return allowed; // the admission plugin NodeRestriction checks the owner
      case 'get':
      case 'update':
      case 'patch':
      case 'delete':
        return this.related(node, asked);
      case 'watch':
      case 'list':
      case 'deletecollection':
        return selects(asked, 'spec.nodeName', node)
          ? allowed
          : refuse('can only list/watch/deletecollection resourceslices with nodeName field selector');
      default:
        return refuse(
          'only the following verbs are allowed for a ResourceSlice: get, watch, list, create, update, patch, delete, deletecollection',
        );
    }
  }

  private ofPod(node: string, asked: Asked): AuthorizationDecision {
    const { verb, subresource } = asked;
    if (subresource === 'status') return verb === 'update' || verb === 'patch' ? allowed : silent;
    if (subresource === 'eviction') return verb === 'create' ? allowed : silent;
    if (subresource !== '') return silent;
    if (verb === 'create' || verb === 'delete') return allowed; // this is for mirror pods; NodeRestriction checks that
    if (verb === 'get') return this.getOne(node, asked);
    if (verb !== 'list' && verb !== 'watch') return silent;
    if (selects(asked, 'spec.nodeName', node)) return allowed;
    return asked.name === ''
      ? refuse('can only list/watch pods with spec.nodeName field selector')
      : this.related(node, asked);
  }

  private related(node: string, { resource, namespace, name }: Asked): AuthorizationDecision {
    if (name === '') return refuse('No Object name found');
    return this.isRelated(node, resource, namespace, name)
      ? allowed
      : refuse(`no relationship found between node '${node}' and this object`);
  }

  private isRelated(node: string, resource: string, namespace: string, name: string): boolean {
    const { pods, attachments, slices, volumes } = this.sources;
    switch (resource) {
      case 'pods':
        return (pods.objects.get(namespace, name)?.object as Pod | undefined)?.spec.nodeName === node;
      case 'volumeattachments':
        return (attachments.objects.get('', name)?.object as VolumeAttachment | undefined)?.spec.nodeName === node;
      case 'resourceslices':
        return (slices.objects.get('', name)?.object as ResourceSlice | undefined)?.spec.nodeName === node;
      case 'persistentvolumes': {
        const claim = (volumes.objects.get('', name)?.object as PersistentVolume | undefined)?.spec.claimRef;
        return (
          claim !== undefined &&
          this.hasPod(node, claim.namespace ?? '', (pod) =>
            podRefersTo(pod, 'persistentvolumeclaims', claim.name ?? ''),
          )
        );
      }
      case 'secrets':
        return (
          this.hasPod(node, namespace, (pod) => podRefersTo(pod, 'secrets', name)) ||
          this.hasPod(node, undefined, (pod) =>
            this.volumesOf(pod).some((volume) => volumeRefersTo(volume, namespace, name)),
          )
        );
      default:
        return this.hasPod(node, namespace, (pod) => podRefersTo(pod, resource as ReferredResource, name));
    }
  }

  private hasPod(node: string, namespace: string | undefined, refers: (pod: Pod) => boolean): boolean {
    for (const entry of this.sources.pods.objects.withValue('spec.nodeName', node)) {
      if ((namespace === undefined || entry.namespace === namespace) && refers(entry.object as Pod)) return true;
    }
    return false;
  }

  /** The volumes that are bound to the pod's claims, in both directions. */
  private volumesOf(pod: Pod): readonly PersistentVolume[] {
    const { namespace = '' } = pod.metadata;
    return claimNamesOf(pod).flatMap((claimName) => {
      const claim = this.sources.claims.objects.get(namespace, claimName)?.object as PersistentVolumeClaim | undefined;
      const volume =
        claim?.spec.volumeName === undefined
          ? undefined
          : (this.sources.volumes.objects.get('', claim.spec.volumeName)?.object as PersistentVolume | undefined);
      const { claimRef } = volume?.spec ?? {};
      return volume !== undefined && claimRef?.namespace === namespace && claimRef.name === claimName ? [volume] : [];
    });
  }
}

function refuse(reason: string): AuthorizationDecision {
  return { allowed: false, reason };
}

function ofLease(node: string, { verb, namespace, name }: Asked): AuthorizationDecision {
  if (!['get', 'create', 'update', 'patch', 'delete'].includes(verb))
    return refuse('can only get, create, update, patch, or delete a node lease');
  if (namespace !== nodeLeases) return refuse(`can only access leases in the "${nodeLeases}" system namespace`);
  return verb === 'create' || name === node
    ? allowed
    : refuse('can only access node lease with the same name as the requesting node');
}

function ofCsiNode(node: string, { verb, subresource, name }: Asked): AuthorizationDecision {
  if (!['get', 'create', 'update', 'patch', 'delete'].includes(verb))
    return refuse('can only get, create, update, patch, or delete a CSINode');
  if (subresource !== '') return refuse('cannot authorize CSINode subresources');
  return verb === 'create' || name === node
    ? allowed
    : refuse('can only access CSINode with the same name as the requesting node');
}

function ofNode(node: string, { verb, subresource, name }: Asked): AuthorizationDecision {
  if (subresource === 'status') return verb === 'update' || verb === 'patch' ? allowed : silent;
  if (subresource !== '') return silent;
  // The admission plugin NodeRestriction checks the owner.
  if (verb === 'create' || verb === 'update' || verb === 'patch') return allowed;
  if (verb !== 'get' && verb !== 'list' && verb !== 'watch') return silent;
  if (name === node) return allowed;
  return refuse(
    name === ''
      ? `node '${node}' cannot read all nodes, only its own Node object`
      : `node '${node}' cannot read '${name}', only its own Node object`,
  );
}

/** True if a list or watch selects only this value of a field. */
function selects({ fieldSelector }: Asked, field: string, value: string): boolean {
  if (fieldSelector === undefined || fieldSelector === '') return false;
  try {
    return requiredValue(parseFieldSelector(fieldSelector), field) === value;
  } catch {
    return false; // the list itself will report the mistake
  }
}
