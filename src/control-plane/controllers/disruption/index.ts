import {
  formatTime,
  observedGenerationOf,
  hasReason,
  isPodTerminal,
  type LabelSelector,
  parseTime,
  type Pod,
  podCondition,
  type PodDisruptionBudget,
  podDisruptionBudgets,
  pods,
  resolveIntOrPercent,
  selectorOf,
} from '../../../kubernetes/api/index.ts';
import { messageOf } from '../../../base/index.ts';
import {
  objectKey,
  objectReference,
  reconciled,
  type ReconcileResult,
  unlessGone,
} from '../../../kubernetes/client/index.ts';
import type { StartController } from '../shared/context.ts';
import { ControlLoop } from '../shared/control-loop.ts';
import { goSelectorText } from '../shared/selector-text.ts';
import type { ServedResources } from '../shared/served-resources.ts';
import { ScaleFinder } from './scale.ts';
import { countHealthyPods, disruptionsOf, withCounts, withSyncFailure } from './status.ts';

/** A pod that still exists so long after its eviction is no target any more. Kubernetes: stalePodDisruptionTimeout. */
const staleMs = 120_000;

/** Counts the healthy pods of each PodDisruptionBudget, for evictions. Kubernetes: pkg/controller/disruption. */
export function disruptionController(resources: ServedResources): StartController {
  return (context) => {
    const { client, clock, informers, recorder } = context;
    const loop = new ControlLoop(context);
    const staleLoop = loop.add(new ControlLoop(context));
    const budgetClient = client.resource(podDisruptionBudgets);
    const podClient = client.resource(pods);
    const budgets = informers.informer(podDisruptionBudgets);
    const podInformer = informers.informer(pods);
    const scales = new ScaleFinder(client, informers, resources);

    loop.onWrite(budgets, loop.enqueue);
    loop.on(podInformer, { onAdd: onPod, onUpdate: (_old, pod) => onPod(pod), onDelete: enqueueBudgetOf });
    staleLoop.run(clearStale, { concurrency: 1 });
    return loop.run(reconcile, { concurrency: 1 });

    function onPod(pod: Pod): void {
      enqueueBudgetOf(pod);
      const waitMs = staleAfterMs(pod, clock.nowMs());
      if (waitMs !== undefined) staleLoop.queue.addAfter(objectKey(pod), waitMs);
    }

    function enqueueBudgetOf(pod: Pod): void {
      const { namespace = '', name, labels = {} } = pod.metadata;
      const found = [
        ...budgets.lister.listNamespace(namespace, ({ spec }) => selectorOf(spec.selector).matches(labels)),
      ];
      const [first] = found;
      if (first === undefined) return;
      if (found.length > 1) {
        const text = `Pod ${JSON.stringify(namespace)}/${JSON.stringify(name)} matches multiple PodDisruptionBudgets.  Chose ${JSON.stringify(first.metadata.name)} arbitrarily.`;
        recorder.event(objectReference(pods, pod), 'Warning', 'MultiplePodDisruptionBudgets', text);
      }
      loop.enqueue(first);
    }

    async function reconcile(key: string): Promise<ReconcileResult> {
      await Promise.all([podInformer.waitForSync(), scales.waitForSync()]);
      const budget = budgets.lister.getByKey(key);
      if (budget === undefined) return reconciled;
      try {
        return await sync(key, budget);
      } catch (error) {
        // Somebody else, for example an eviction, has written the budget first. The count itself did not fail.
        if (hasReason(error, 'Conflict')) throw error;
        await unlessGone(
          budgetClient.updateStatus(withSyncFailure(budget, messageOf(error), formatTime(clock.nowMs()))),
        );
        return reconciled;
      }
    }

    async function sync(key: string, budget: PodDisruptionBudget): Promise<ReconcileResult> {
      const reference = objectReference(podDisruptionBudgets, budget);
      const selector = selectorOf(budget.spec.selector);
      const covered = [
        ...podInformer.lister.listNamespace(budget.metadata.namespace ?? '', (pod) =>
          selector.matches(pod.metadata.labels ?? {}),
        ),
      ];
      if (covered.length === 0) recorder.event(reference, 'Normal', 'NoPods', 'No matching pods found');
      const { expectedPods, desiredHealthy, hasUnmanaged } = await expected(budget, covered).catch((error: unknown) => {
        const message = `Failed to calculate the number of expected pods: ${messageOf(error)}`;
        recorder.event(reference, 'Warning', 'CalculateExpectedPodCountFailed', message);
        throw error;
      });
      if (hasUnmanaged) recorder.event(reference, 'Warning', 'UnmanagedPods', unmanagedText(budget.spec.selector));
      const nowMs = clock.nowMs();
      const disruptions = disruptionsOf(covered, budget, nowMs);
      for (const pod of disruptions.overdue) {
        const { namespace } = budget.metadata;
        const message = `Pod was expected by PDB ${namespace}/${namespace} to be deleted but it wasn't`;
        recorder.event(objectReference(pods, pod), 'Warning', 'NotDeleted', message);
      }
      const currentHealthy = countHealthyPods(covered, disruptions.pods, nowMs);
      const next = withCounts(
        budget,
        { currentHealthy, desiredHealthy, expectedPods, disruptedPods: disruptions.pods },
        formatTime(nowMs),
      );
      if (next !== undefined) await unlessGone(budgetClient.updateStatus(next));
      // An eviction is overdue only after its end time, not at it. So one millisecond is added.
      if (disruptions.recheckMs !== undefined) loop.queue.addAfter(key, disruptions.recheckMs - nowMs + 1);
      return reconciled;
    }

    /** Kubernetes: getExpectedPodCount. */
    async function expected(
      { spec }: PodDisruptionBudget,
      covered: readonly Pod[],
    ): Promise<{ expectedPods: number; desiredHealthy: number; hasUnmanaged: boolean }> {
      const { maxUnavailable, minAvailable } = spec;
      if (maxUnavailable === undefined && typeof minAvailable !== 'string') {
        return {
          expectedPods: minAvailable === undefined ? 0 : covered.length,
          desiredHealthy: minAvailable ?? 0,
          hasUnmanaged: false,
        };
      }
      const { count, hasUnmanaged } = await scales.of(covered);
      const desiredHealthy =
        maxUnavailable === undefined
          ? resolveIntOrPercent(minAvailable ?? 0, count, 'up')
          : Math.max(0, count - resolveIntOrPercent(maxUnavailable, count, 'up'));
      return { expectedPods: count, desiredHealthy, hasUnmanaged };
    }

    /** Kubernetes: syncStalePodDisruption. */
    async function clearStale(key: string): Promise<ReconcileResult> {
      const pod = podInformer.lister.getByKey(key);
      const nowMs = clock.nowMs();
      const waitMs = pod === undefined ? undefined : staleAfterMs(pod, nowMs);
      if (pod === undefined || waitMs === undefined) return reconciled;
      if (waitMs > 0) return { requeueAfterMs: waitMs };
      const cleared = {
        type: 'DisruptionTarget',
        status: 'False',
        lastTransitionTime: formatTime(nowMs),
        ...observedGenerationOf(pod),
      };
      const conditions = (pod.status?.conditions ?? []).map((condition) =>
        condition.type === cleared.type ? cleared : condition,
      );
      await unlessGone(podClient.updateStatus({ ...pod, status: { ...pod.status, conditions } }));
      return reconciled;
    }
  };
}

/** Milliseconds until the pod's DisruptionTarget condition is stale, or undefined if there is none to remove. */
function staleAfterMs(pod: Pod, nowMs: number): number | undefined {
  if (pod.metadata.deletionTimestamp !== undefined || isPodTerminal(pod)) return undefined;
  const condition = podCondition(pod, 'DisruptionTarget');
  if (condition?.status !== 'True' || condition.reason === 'TerminationByKubelet') return undefined;
  const sinceMs = condition.lastTransitionTime ? parseTime(condition.lastTransitionTime) : 0;
  return Math.max(0, sinceMs + staleMs - nowMs);
}

function unmanagedText(selector: LabelSelector | undefined): string {
  return (
    `Pods selected by this PodDisruptionBudget (selector: ${goSelectorText(selector)}) were found to be unmanaged. As a result, the status of the PDB cannot be calculated correctly, ` +
    'which may result in undefined behavior. To account for these pods please set ".spec.minAvailable" field of the PDB to an integer value.'
  );
}
