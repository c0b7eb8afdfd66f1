import { expect, it } from 'vitest';
import { type Event, findStopWait, ignoredStopConditionPrefix, type Pod } from '../../../src/kubernetes/api/index.ts';

const at = (seconds: number): string => new Date(seconds * 1000).toISOString().replace('.000', '');

function podOf(ignoresSignal: boolean, deletion: object = {}): Pod {
  const condition = { type: `${ignoredStopConditionPrefix}a`, status: 'True', lastTransitionTime: at(10) };
  const container = {
    name: 'a',
    livenessProbe: { terminationGracePeriodSeconds: 120 },
    startupProbe: { terminationGracePeriodSeconds: 3 },
  };
  return {
    metadata: { name: 'web', ...deletion },
    spec: { terminationGracePeriodSeconds: 40, containers: [container] },
    status: {
      conditions: ignoresSignal ? [condition] : [],
      containerStatuses: [{ name: 'a', state: { running: { startedAt: at(5) } } }],
    },
  } as unknown as Pod;
}

const killing = (message: string, seconds: number): Event =>
  ({
    reason: 'Killing',
    message,
    lastTimestamp: at(seconds),
    involvedObject: { fieldPath: 'spec.containers{a}' },
  }) as Event;

const liveness = 'Container a failed liveness probe, will be restarted';

it.each([
  [liveness, 10, 120],
  ['Container a failed startup probe, will be restarted', 10, 3],
  ['Container a definition changed, will be restarted', 10, 40],
])('after "%s" at second %d, the grace period is %d s', (message, seconds, graceSeconds) => {
  const events = [killing(liveness, 1), killing(message, seconds)];
  expect([true, false].map((ignoresSignal) => findStopWait(podOf(ignoresSignal), events, false))).toEqual([
    { cause: 'no-handler', graceSeconds, askedMs: 10_000 },
    { cause: 'slow', graceSeconds, askedMs: 10_000 },
  ]);
});

it.each([
  [40, { graceSeconds: 40, askedMs: 20_000 }],
  [600, { graceSeconds: 120, askedMs: 10_000 }],
])("a deletion with %d s can only shorten a probe's grace period", (seconds, wait) => {
  const pod = podOf(true, { deletionTimestamp: at(20 + seconds), deletionGracePeriodSeconds: seconds });
  expect(findStopWait(pod, [killing(liveness, 10)], false)).toEqual({ cause: 'no-handler', ...wait });
});
