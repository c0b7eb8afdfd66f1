import { validatingAdmissionPolicies } from '../../api/index.ts';
import { DisposableStore } from '../../base/index.ts';
import { RateLimitedQueue, reconciled, type ReconcileResult } from '../../client/index.ts';
import type { StartController } from '../shared/context.ts';
import type { ServedResources } from '../shared/served-resources.ts';
import { typeWarnings } from './type-checks.ts';

const workers = 5;

/** Writes type errors in a policy's expressions into its status. Kubernetes: validatingadmissionpolicystatus. */
export const policyStatusController =
  (resources: ServedResources): StartController =>
  ({ client, clock, informers, runWorkers }) => {
    const disposables = new DisposableStore();
    const queue = new RateLimitedQueue<string>(clock);
    const informer = informers.informer(validatingAdmissionPolicies);
    disposables.add(
      informer.addEventHandler({
        onAdd: (policy) => queue.add(policy.metadata.name),
        onUpdate: (_old, policy) => queue.add(policy.metadata.name),
        onDelete: () => undefined,
      }),
    );
    disposables.add(runWorkers({ queue, concurrency: workers, reconcile }));
    return disposables;

    async function reconcile(name: string): Promise<ReconcileResult> {
      const policy = informer.lister.getByKey(name);
      const { generation = 0 } = policy?.metadata ?? {};
      if (policy === undefined || generation <= (policy.status?.observedGeneration ?? 0)) return reconciled;
      // The types need unique names. Upstream uses the clock's nanoseconds.
      const expressionWarnings = typeWarnings(policy, resources.all(), String((clock.nowMs() % 1000) * 1_000_000));
      const typeChecking = expressionWarnings.length === 0 ? {} : { expressionWarnings };
      await client
        .resource(validatingAdmissionPolicies)
        .updateStatus({ ...policy, status: { ...policy.status, observedGeneration: generation, typeChecking } });
      return reconciled;
    }
  };
