import {
  type Counter,
  type DisposableStore,
  exponentialBounds,
  type Histogram,
  type MetricsRegistry,
} from '../../base/index.ts';
import type { Pod } from '../../kubernetes/api/index.ts';
import type { SchedulerState } from './event-handlers.ts';
import { schedulerNameOf } from './events-and-conditions.ts';

/** Upstream's names of causes in /metrics, where they differ from ours. */
const causeNames: Readonly<Record<string, string>> = {
  PodAdd: 'UnschedulablePodAdd',
  PodUpdate: 'UnschedulablePodUpdate',
  NodeAllocatable: 'NodeUpdateNodeAllocatable',
  NodeLabel: 'NodeUpdateNodeLabel',
  NodeTaint: 'NodeUpdateNodeTaint',
};

/** Counts the scheduler's work for /metrics. Kubernetes: pkg/scheduler/metrics. */
export function countScheduling(registry: MetricsRegistry, state: SchedulerState, disposables: DisposableStore) {
  const { queue, table } = state;
  const countIn = (name: string) => [...queue.all()].filter((queued) => queued.state === name).length;
  const attempts = registry.counter('scheduler_schedule_attempts_total', 'Attempts to schedule a pod, by result.');
  const attemptsPerPod = registry
    .histogram('scheduler_pod_scheduling_attempts', 'Attempts until a pod got its node.', exponentialBounds(1, 2, 5))
    .with({});
  const preemptions = registry.counter('scheduler_preemption_attempts_total', 'Searches for pods to evict.').with({});
  const victims = registry.histogram(
    'scheduler_preemption_victims',
    'Pods evicted for one pod.',
    exponentialBounds(1, 2, 7),
  );
  const durations = registry.histogram(
    'scheduler_scheduling_attempt_duration_seconds',
    'How long an attempt took, with its binding.',
    exponentialBounds(0.001, 2, 15),
  );
  const decisions = registry
    .histogram(
      'scheduler_scheduling_algorithm_duration_seconds',
      'How long it took to filter and score nodes.',
      exponentialBounds(0.001, 2, 15),
    )
    .with({});
  const waits = registry.histogram(
    'scheduler_pod_scheduling_sli_duration_seconds',
    'How long a pod waited for its node, without the time behind gates.',
    exponentialBounds(0.01, 2, 20),
  );
  const incoming = registry.counter('scheduler_queue_incoming_pods_total', 'Pods that entered a queue, by cause.');
  const entries = (name: string, cause: string) => incoming.with({ event: causeNames[cause] ?? cause, queue: name });
  // Most pods enter once and get their node at once. They should cost no look-up.
  const newPods = entries('active', 'PodAdd');
  const firstWaits = waits.with({ attempts: '1' });
  const byProfile = () => new Map<string, readonly [Counter, Histogram]>();
  const known = { scheduled: byProfile(), unschedulable: byProfile(), error: byProfile() };
  disposables.add(
    registry.gauge('scheduler_pending_pods', 'Pods that wait for a node, by queue.', () =>
      ['active', 'backoff', 'gated', 'unschedulable'].map((name) => [{ queue: name }, countIn(name)]),
    ),
  );
  disposables.add(
    registry.gauge('scheduler_cache_size', 'Nodes and pods that the scheduler knows.', () => [
      [{ type: 'nodes' }, table.nodeCount],
      [{ type: 'pods' }, table.placedCount],
      [{ type: 'assumed_pods' }, countIn('assumed')],
    ]),
  );
  return {
    entered(name: string, cause: string): void {
      (cause === 'PodAdd' ? newPods : entries(name, cause)).value++;
    },
    decided: (tookMs: number): void => decisions.observe(tookMs / 1000),
    attempted(pod: Pod, result: 'scheduled' | 'unschedulable' | 'error', tookMs: number): void {
      const profile = schedulerNameOf(pod);
      const both = known[result].get(profile) ?? [
        attempts.with({ profile, result }),
        durations.with({ profile, result }),
      ];
      known[result].set(profile, both);
      both[0].value++;
      both[1].observe(tookMs / 1000);
    },
    bound(attemptCount: number, waitedMs: number): void {
      attemptsPerPod.observe(attemptCount);
      const attempts = attemptCount < 15 ? String(attemptCount) : '15+';
      (attemptCount === 1 ? firstWaits : waits.with({ attempts })).observe(waitedMs / 1000);
    },
    triedPreemption(victimCount: number): void {
      preemptions.value++;
      if (victimCount > 0) victims.with({}).observe(victimCount);
    },
  };
}
