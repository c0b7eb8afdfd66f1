import {
  finalizerKubernetes,
  type Namespace,
  namespaces,
  parseOptionalTime,
  pods,
  sameValue,
} from '../../../kubernetes/api/index.ts';
import { reconciled, type ReconcileResult, retryLater, unlessGone } from '../../../kubernetes/client/index.ts';
import type { StartController } from '../shared/context.ts';
import { ControlLoop } from '../shared/control-loop.ts';
import type { ServedResources } from '../shared/served-resources.ts';
import { deletionConditions } from './conditions.ts';
import { deleteContent } from './content.ts';

const concurrency = 10;

/**
 * How long the controller waits after a namespace was deleted. Creations that were admitted before may not be stored
 * yet, and the controller would miss them. deletionTimestamp has whole seconds, so the real wait is at least one
 * second.
 * Kubernetes: namespaceDeletionGracePeriod, 5 s, because there may be several API servers.
 */
const graceMs = 2_000;

/** Empties namespaces that are being deleted, and then removes them. Kubernetes: pkg/controller/namespace. */
export function namespaceController(resources: ServedResources): StartController {
  return (context) => {
    const { client, clock, informers } = context;
    const loop = new ControlLoop(context);
    const resource = client.resource(namespaces);
    const informer = informers.informer(namespaces);
    const enqueue = (namespace: Namespace) => {
      const deletedMs = parseOptionalTime(namespace.metadata.deletionTimestamp);
      if (deletedMs !== undefined)
        loop.queue.addAfter(namespace.metadata.name, Math.max(0, deletedMs + graceMs - clock.nowMs()));
    };
    loop.onWrite(informer, enqueue);
    loop.on(informers.informer(pods), {
      // The wait below only estimates when the pods will be gone. Here they really are.
      onDelete(pod) {
        const namespace = informer.lister.getByKey(pod.metadata.namespace ?? '');
        if (namespace !== undefined) enqueue(namespace);
      },
    });
    return loop.run(reconcile, { concurrency });

    async function reconcile(name: string): Promise<ReconcileResult> {
      const known = informer.lister.getByKey(name);
      if (known?.metadata.deletionTimestamp === undefined) return reconciled;
      // Read from the API server: the last pass may have changed it, and the watch may not have shown that yet.
      let namespace = await unlessGone(resource.get({ name }));
      if (namespace?.metadata.deletionTimestamp === undefined || (namespace.spec.finalizers ?? []).length === 0)
        return reconciled;
      if (namespace.status?.phase !== 'Terminating') {
        namespace = await resource.updateStatus({
          ...namespace,
          status: { ...namespace.status, phase: 'Terminating' },
        });
      }
      const outcome = await deleteContent(client, resources, name);
      const conditions = deletionConditions(namespace.status?.conditions ?? [], outcome, clock.nowMs());
      if (!sameValue(conditions, namespace.status?.conditions)) {
        const updated = await unlessGone(
          resource.updateStatus({ ...namespace, status: { ...namespace.status, conditions } }),
        );
        if (updated === undefined) return reconciled;
        namespace = updated;
      }
      if (outcome.errors.length > 0) return retryLater(outcome.errors[0]);
      if (outcome.remaining.size > 0) return { requeueAfterMs: (outcome.estimateSeconds / 2 + 1) * 1000 };
      const finalizers = (namespace.spec.finalizers ?? []).filter((finalizer) => finalizer !== finalizerKubernetes);
      await unlessGone(
        resource.updateSubresource({ ...namespace, spec: { ...namespace.spec, finalizers } }, 'finalize'),
      );
      return reconciled;
    }
  };
}
