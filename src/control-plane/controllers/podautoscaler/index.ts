import { type HorizontalPodAutoscaler, horizontalPodAutoscalers, pods } from '../../../kubernetes/api/index.ts';
import { objectKey, reconciled, type ReconcileResult } from '../../../kubernetes/client/index.ts';
import type { StartController } from '../shared/context.ts';
import { ControlLoop } from '../shared/control-loop.ts';
import type { ServedResources } from '../shared/served-resources.ts';
import { type Memory, Pass, type PassContext } from './reconcile.ts';

/** Kubernetes: --horizontal-pod-autoscaler-sync-period. */
const syncMs = 15_000;

/** Changes the number of pods of workloads by their metrics. Kubernetes: pkg/controller/podautoscaler. */
export function podAutoscaler(resources: ServedResources): StartController {
  return (context) => {
    const { informers, onError } = context;
    const loop = new ControlLoop(context);
    const autoscalers = informers.informer(horizontalPodAutoscalers);
    const podInformer = informers.informer(pods);
    const memories = new Map<string, Memory>();
    const passContext: PassContext = {
      ...context,
      resources,
      podsOf: (namespace, selector) => [
        ...podInformer.lister.listNamespace(namespace, ({ metadata }) => selector.matches(metadata.labels)),
      ],
      autoscalersOf: (namespace, selected) =>
        Array.from(autoscalers.lister.listNamespace(namespace), objectKey)
          .filter((key) => selected.some(({ metadata }) => memories.get(key)?.selector?.matches(metadata.labels)))
          .sort(),
    };

    const onAdd = (autoscaler: HorizontalPodAutoscaler) => loop.queue.addAfter(objectKey(autoscaler), syncMs);
    const onDelete = (autoscaler: HorizontalPodAutoscaler) => void memories.delete(objectKey(autoscaler));
    loop.on(autoscalers, { onAdd, onDelete });
    return loop.run(reconcile, { concurrency: 5 });

    async function reconcile(key: string): Promise<ReconcileResult> {
      await podInformer.waitForSync();
      const autoscaler = autoscalers.lister.getByKey(key);
      if (autoscaler === undefined) return reconciled;
      const memory = memories.get(key) ?? { recommendations: [], changes: [] };
      memories.set(key, memory);
      // A failed pass is not repeated sooner: the pods would be changed twice for the same metrics.
      await new Pass(passContext, autoscaler, memory).run().catch((error: unknown) => onError(key, error));
      return { requeueAfterMs: syncMs };
    }
  };
}
