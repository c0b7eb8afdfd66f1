import {
  finalizerForeground,
  finalizerOrphan,
  type KubernetesObject,
  type OwnerReference,
} from '../../../kubernetes/api/index.ts';
import { reconciled, type ReconcileResult, type ResourceClient, unlessGone } from '../../../kubernetes/client/index.ts';
import type { ControllerContext } from '../shared/context.ts';
import { isDeletionCandidate } from '../shared/finalizers.ts';
import type { ServedResource } from '../shared/served-resources.ts';
import type { GraphNode, OwnerGraph } from './graph.ts';
import { deleteObject, patchOutFinalizer, removeOwners, unblockOwners } from './writes.ts';

/** Finds the resource of a kind, or undefined if the API does not serve it. */
export type FindResource = (apiVersion: string, kind: string) => ServedResource | undefined;

export interface CollectorOptions {
  readonly context: ControllerContext;
  readonly graph: OwnerGraph;
  readonly findResource: FindResource;
  /** Makes the collector check a node again. */
  readonly enqueue: (node: GraphNode) => void;
}

interface OwnerVerdict {
  readonly solid: readonly OwnerReference[];
  readonly dangling: readonly OwnerReference[];
  /** Owners that wait until their dependents are gone. */
  readonly waiting: readonly OwnerReference[];
}

/** If the kind of an owner is not served, the owner is looked for again after this time. */
const unknownKindMs = 30_000;

/** Decides what happens to one node at a time. Kubernetes: garbagecollector.go. */
export function createCollector({ context, graph, findResource, enqueue }: CollectorOptions) {
  const { client, recorder } = context;

  return { attemptToDelete, attemptToOrphan };

  /** Kubernetes: attemptToDeleteItem. */
  async function attemptToDelete(node: GraphNode): Promise<ReconcileResult> {
    if (node.isBeingDeleted && !node.isDeletingDependents) return reconciled;
    const resource = node.resource ?? findResource(node.apiVersion, node.kind);
    // If the owner's kind is not served, nobody can know whether the owner exists. So nothing is deleted.
    if (resource === undefined) return node.isVirtual ? { requeueAfterMs: unknownKindMs } : reconciled;
    const objects = client.resource(resource);
    const latest = await unlessGone(objects.get(targetOf(node)));
    if (latest === undefined || latest.metadata.uid !== node.uid) {
      if (graph.get(node.uid) === node) graph.remove(node.uid); // this enqueues its dependents
      return reconciled;
    }
    if (node.isVirtual) return reconciled; // it exists; the watch will show it
    if (node.isDeletingDependents) return deleteDependents(node, objects, latest);
    const owners = latest.metadata.ownerReferences ?? [];
    if (owners.length === 0) return reconciled;
    const { solid, dangling, waiting } = await classify(node, latest, owners);
    if (solid.length > 0) {
      if (dangling.length + waiting.length > 0)
        await removeOwners(objects, latest.metadata, owners, [...dangling, ...waiting]);
      return reconciled;
    }
    if (waiting.length > 0 && node.dependents.size > 0) {
      // Otherwise two objects that block each other would wait forever.
      if ([...node.dependents].some((dependent) => dependent.isDeletingDependents))
        await unblockOwners(objects, latest);
      await deleteObject(objects, latest, 'Foreground');
      return reconciled;
    }
    await deleteObject(objects, latest, policyOf(latest));
    return reconciled;
  }

  /** Kubernetes: processDeletingDependentsItem. */
  async function deleteDependents(
    node: GraphNode,
    objects: ResourceClient<KubernetesObject>,
    latest: KubernetesObject,
  ): Promise<ReconcileResult> {
    const blocking = graph.blockingDependents(node);
    if (blocking.length === 0) await patchOutFinalizer(objects, latest, finalizerForeground);
    for (const dependent of blocking) if (!dependent.isDeletingDependents) enqueue(dependent);
    return reconciled;
  }

  /** Kubernetes: attemptToOrphanWorker. */
  async function attemptToOrphan(node: GraphNode): Promise<ReconcileResult> {
    const { resource } = node;
    if (resource === undefined) return reconciled;
    await Promise.all(
      [...node.dependents].map(async (dependent) => {
        if (dependent.resource === undefined) return;
        await removeOwners(client.resource(dependent.resource), targetOf(dependent), dependent.owners, [node]);
      }),
    );
    const objects = client.resource(resource);
    const latest = await unlessGone(objects.get(targetOf(node)));
    if (latest?.metadata.uid === node.uid) await patchOutFinalizer(objects, latest, finalizerOrphan);
    return reconciled;
  }

  async function classify(
    node: GraphNode,
    latest: KubernetesObject,
    owners: readonly OwnerReference[],
  ): Promise<OwnerVerdict> {
    const solid: OwnerReference[] = [];
    const dangling: OwnerReference[] = [];
    const waiting: OwnerReference[] = [];
    for (const reference of owners) {
      const owner = await findOwner(node, latest, reference);
      if (owner === undefined) dangling.push(reference);
      else if (isDeletionCandidate(owner, finalizerForeground)) waiting.push(reference);
      else solid.push(reference);
    }
    return { solid, dangling, waiting };
  }

  /** Reads the owner from the API server. Returns undefined if it no longer exists. Kubernetes: isDangling. */
  async function findOwner(
    node: GraphNode,
    latest: KubernetesObject,
    reference: OwnerReference,
  ): Promise<KubernetesObject | undefined> {
    if (graph.isAbsent(reference.uid)) return undefined;
    const resource = findResource(reference.apiVersion, reference.kind);
    if (resource === undefined) throw new Error(`no resource for owner ${reference.apiVersion} ${reference.kind}`);
    // A cluster-scoped object can't have an owner in a namespace.
    if (resource.namespaced && node.namespace === undefined) return undefined;
    const owner = await unlessGone(client.resource(resource).get({ ...targetOf(node), name: reference.name }));
    if (owner !== undefined && owner.metadata.uid === reference.uid) return owner;
    const seen = graph.get(reference.uid);
    if (seen !== undefined && !seen.isVirtual && seen.namespace !== node.namespace && resource.namespaced) {
      const { apiVersion, kind, namespace } = node;
      const involved = { apiVersion, kind, ...targetOf(node), resourceVersion: latest.metadata.resourceVersion };
      const message = `ownerRef [${reference.apiVersion}/${reference.kind}, namespace: ${namespace}, name: ${reference.name}, uid: ${reference.uid}] does not exist in namespace "${namespace}"`;
      recorder.event(involved, 'Warning', 'OwnerRefInvalidNamespace', message);
      return undefined;
    }
    graph.markAbsent(reference.uid);
    return undefined;
  }
}

function targetOf({ name, uid, namespace }: GraphNode) {
  return { name, uid, ...(namespace === undefined ? {} : { namespace }) };
}

/** The propagation policy that the object's finalizers ask for. */
function policyOf({ metadata: { finalizers = [] } }: KubernetesObject): string {
  if (finalizers.includes(finalizerOrphan)) return 'Orphan';
  return finalizers.includes(finalizerForeground) ? 'Foreground' : 'Background';
}
