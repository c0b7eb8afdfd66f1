import { apiVersionOf } from '../../../kubernetes/api/index.ts';
import { DisposableStore } from '../../../base/index.ts';
import { RateLimitedQueue, reconciled, type ReconcileResult } from '../../../kubernetes/client/index.ts';
import type { StartController } from '../shared/context.ts';
import { preferredResources, type ServedResource, type ServedResources } from '../shared/served-resources.ts';
import { createCollector } from './collector.ts';
import { type GraphNode, OwnerGraph } from './graph.ts';

/** Kubernetes: --concurrent-gc-syncs. */
const concurrency = 20;
/** Watching all kinds takes a while. A cluster that starts has more urgent things to do, and nothing to collect yet. */
const startDelayMs = 100;

/** Deletes objects that have lost all their owners. Kubernetes: pkg/controller/garbagecollector. */
export function garbageCollector(resources: ServedResources): StartController {
  return (context) => {
    const { clock, informers } = context;
    const disposables = new DisposableStore();
    const deleteQueue = new RateLimitedQueue<GraphNode>(clock);
    const orphanQueue = new RateLimitedQueue<GraphNode>(clock);
    const graph = new OwnerGraph({ delete: (node) => deleteQueue.add(node), orphan: (node) => orphanQueue.add(node) });
    const watched = new Set<string>();
    let byKind = new Map<string, ServedResource>();

    const watchAll = () => {
      byKind = new Map(resources.all().map((resource) => [`${apiVersionOf(resource)}/${resource.kind}`, resource]));
      for (const resource of preferredResources(resources)) {
        const key = `${resource.group}/${resource.resource}`;
        if (watched.has(key) || !isCollected(resource)) continue;
        watched.add(key);
        disposables.add(
          informers.informer(resource).addEventHandler({
            onAdd: (object) => graph.set(resource, undefined, object),
            onUpdate(old, object) {
              const [before, now] = [old.metadata, object.metadata];
              // Most updates change only a status, which does not matter here.
              if (
                before.ownerReferences === now.ownerReferences &&
                before.finalizers === now.finalizers &&
                before.deletionTimestamp === now.deletionTimestamp
              )
                return;
              graph.set(resource, old, object);
            },
            onDelete: (object) => graph.remove(object.metadata.uid),
          }),
        );
      }
    };
    const collector = createCollector({
      context,
      graph,
      findResource: (apiVersion, kind) => byKind.get(`${apiVersion}/${kind}`),
      enqueue: (node) => deleteQueue.add(node),
    });
    const onError = (node: GraphNode, error: unknown) =>
      context.onError(`${node.kind} ${node.namespace ?? ''}/${node.name}`, error);
    const work = (queue: RateLimitedQueue<GraphNode>, attempt: (node: GraphNode) => Promise<ReconcileResult>) => {
      // A node that was removed from the graph meanwhile needs no more work.
      const reconcile = (node: GraphNode) => (graph.get(node.uid) === node ? attempt(node) : reconciled);
      disposables.add(context.runWorkers({ queue, concurrency, onError, reconcile }));
    };
    // The workers start only after every kind is watched. Before that, they would miss dependents.
    disposables.add(
      clock.schedule(startDelayMs, () => {
        watchAll();
        disposables.add(resources.onChange(watchAll));
        work(deleteQueue, collector.attemptToDelete);
        work(orphanQueue, collector.attemptToOrphan);
      }),
    );
    return disposables;
  };
}

/** There are many of these, and they own nothing. Kubernetes: DefaultIgnoredResources. */
const ignored = ['events', 'packettraces', 'trafficgenerators'];

function isCollected(resource: ServedResource): boolean {
  return (
    !ignored.includes(resource.resource) && ['list', 'watch', 'delete'].every((verb) => resource.verbs.includes(verb))
  );
}
