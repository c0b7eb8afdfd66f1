import {
  apiVersionOf,
  finalizerForeground,
  finalizerOrphan,
  type KubernetesObject,
  type OwnerReference,
} from '../../../kubernetes/api/index.ts';
import { isDeletionCandidate } from '../shared/finalizers.ts';
import type { ServedResource } from '../shared/served-resources.ts';

/** An object in the graph of owners and dependents. */
export interface GraphNode {
  readonly uid: string;
  /** Known from the watch or, for a virtual node, from a dependent's reference. */
  readonly apiVersion: string;
  readonly kind: string;
  readonly name: string;
  readonly namespace: string | undefined;
  /** Undefined while the node is virtual. */
  resource: ServedResource | undefined;
  owners: readonly OwnerReference[];
  /** Most objects have none, and share noDependents. */
  dependents: Set<GraphNode>;
  isBeingDeleted: boolean;
  /** The object waits until its dependents are gone (foreground deletion). */
  isDeletingDependents: boolean;
  /** No watch has shown the object yet; only a dependent refers to it. */
  isVirtual: boolean;
}

/** Receives the nodes that the collector must check after a change. */
export interface GraphWork {
  /** The object may have lost its owners, or its own deletion may continue. */
  delete(node: GraphNode): void;
  /** The object is being deleted, and its dependents must stay. */
  orphan(node: GraphNode): void;
}

/**
 * Who owns whom, built from watches of all kinds. The graph only says which objects to check. Before the collector
 * deletes an object, it asks the API server. Kubernetes: garbagecollector/graph_builder.go.
 */
export class OwnerGraph {
  private readonly nodes = new Map<string, GraphNode>();
  private readonly work: GraphWork;
  /** Uids of owners that no longer exist. A uid comes back only if etcd is restored. The number is limited. */
  private readonly absent = new Set<string>();

  constructor(work: GraphWork) {
    this.work = work;
  }

  get(uid: string): GraphNode | undefined {
    return this.nodes.get(uid);
  }

  isAbsent(uid: string): boolean {
    return this.absent.has(uid);
  }

  markAbsent(uid: string): void {
    this.absent.add(uid);
    if (this.absent.size > absentMax)
      for (const oldest of this.absent) {
        this.absent.delete(oldest);
        return;
      }
  }

  /** Takes an object that is new, or that changed from old. */
  set(resource: ServedResource, old: KubernetesObject | undefined, object: KubernetesObject): void {
    const { metadata } = object;
    const known = this.nodes.get(metadata.uid);
    const owners = metadata.ownerReferences ?? noOwners;
    let node: GraphNode;
    if (known === undefined || known.isVirtual) {
      this.absent.delete(metadata.uid);
      node = this.insert(resource, object, known);
      this.link(node, owners);
    } else {
      node = known;
      if (node.owners !== owners) this.relink(node, owners);
    }
    node.isBeingDeleted = metadata.deletionTimestamp !== undefined;
    if (starts(old, object, finalizerOrphan)) this.work.orphan(node);
    if (!node.isDeletingDependents && starts(old, object, finalizerForeground)) {
      node.isDeletingDependents = true;
      for (const dependent of node.dependents) this.work.delete(dependent);
      this.work.delete(node);
    }
  }

  /** Removes an object that no longer exists. */
  remove(uid: string): void {
    const node = this.nodes.get(uid);
    if (node === undefined) return;
    this.nodes.delete(uid);
    this.unlink(node, node.owners);
    this.markAbsent(uid);
    for (const dependent of node.dependents) {
      if (this.nodes.has(dependent.uid)) this.work.delete(dependent);
    }
    for (const owner of node.owners) {
      const ownerNode = this.nodes.get(owner.uid);
      if (ownerNode?.isDeletingDependents === true) this.work.delete(ownerNode);
    }
  }

  /** The dependents that must go before the node can go, because they have blockOwnerDeletion. */
  blockingDependents(node: GraphNode): readonly GraphNode[] {
    return [...node.dependents].filter((dependent) =>
      dependent.owners.some((owner) => owner.uid === node.uid && owner.blockOwnerDeletion === true),
    );
  }

  private insert(resource: ServedResource, object: KubernetesObject, virtual: GraphNode | undefined): GraphNode {
    const { uid, name, namespace } = object.metadata;
    const node: GraphNode = {
      uid,
      name,
      namespace,
      kind: resource.kind,
      resource,
      apiVersion: apiVersionOf(resource),
      owners: noOwners,
      dependents: virtual === undefined ? noDependents : new Set(virtual.dependents),
      isBeingDeleted: false,
      isDeletingDependents: false,
      isVirtual: false,
    };
    this.nodes.set(uid, node);
    // If a reference had the wrong name or namespace, its dependent must be checked again.
    if (virtual !== undefined && (virtual.namespace !== namespace || virtual.name !== name))
      for (const dependent of node.dependents) this.work.delete(dependent);
    return node;
  }

  private link(node: GraphNode, owners: readonly OwnerReference[]): void {
    node.owners = owners;
    for (const reference of owners) {
      let owner = this.nodes.get(reference.uid);
      if (owner === undefined) {
        owner = {
          uid: reference.uid,
          apiVersion: reference.apiVersion,
          kind: reference.kind,
          name: reference.name,
          namespace: node.namespace,
          resource: undefined,
          owners: noOwners,
          dependents: new Set(),
          isBeingDeleted: false,
          isDeletingDependents: false,
          isVirtual: true,
        };
        this.nodes.set(reference.uid, owner);
        this.work.delete(owner); // the collector finds out whether it exists
      } else if (!owner.isVirtual && owner.namespace !== undefined && owner.namespace !== node.namespace)
        this.work.delete(node);
      if (owner.dependents === noDependents) owner.dependents = new Set();
      owner.dependents.add(node);
    }
  }

  private unlink(node: GraphNode, owners: readonly OwnerReference[]): void {
    for (const reference of owners) {
      const owner = this.nodes.get(reference.uid);
      if (owner === undefined) continue;
      owner.dependents.delete(node);
      if (owner.isVirtual && owner.dependents.size === 0) this.nodes.delete(owner.uid);
    }
  }

  private relink(node: GraphNode, owners: readonly OwnerReference[]): void {
    const before = node.owners;
    this.unlink(
      node,
      before.filter((old) => !owners.some((owner) => owner.uid === old.uid)),
    );
    this.link(node, owners);
    for (const old of before) {
      const now = owners.find((owner) => owner.uid === old.uid);
      const unblocks = old.blockOwnerDeletion === true && now?.blockOwnerDeletion !== true;
      const owner = this.nodes.get(old.uid);
      if (unblocks && owner?.isDeletingDependents === true) this.work.delete(owner);
    }
    // The new owner may be gone, or may wait for its dependents: then the collector must decide about this object now.
    if (owners.some((owner) => this.absent.has(owner.uid) || this.nodes.get(owner.uid)?.isDeletingDependents === true))
      this.work.delete(node);
  }
}

const noDependents = new Set<GraphNode>();
const noOwners: readonly OwnerReference[] = [];
/** Kubernetes: absentOwnerCache, with 500. Here it is larger, because it contains only uids. */
const absentMax = 2_000;

/** True if this change started the object's deletion with this finalizer. */
function starts(old: KubernetesObject | undefined, object: KubernetesObject, finalizer: string): boolean {
  return isDeletionCandidate(object, finalizer) && (old === undefined || !isDeletionCandidate(old, finalizer));
}
