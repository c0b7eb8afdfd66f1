import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { formatTime, type HorizontalPodAutoscalerSpec, type Pod } from '../../../src/kubernetes/api/index.ts';
import { type History, normalize, remember } from '../../../src/control-plane/controllers/podautoscaler/behavior.ts';
import {
  replicasForAverage,
  replicasForShare,
  replicasForUtilization,
  replicasForValue,
} from '../../../src/control-plane/controllers/podautoscaler/replica-calculator.ts';

const nowMs = Date.parse('2026-01-01T01:00:00Z');
const ago = (seconds: number) => formatTime(nowMs - seconds * 1000);

/** The phase, the seconds since the start, if it is ready, and the seconds since that changed. */
const states: Readonly<Record<string, readonly [string, number, string, number]>> = {
  '': ['Running', 600, 'True', 600],
  deleted: ['Running', 600, 'True', 600],
  failed: ['Failed', 600, 'False', 60],
  pending: ['Pending', 5, 'False', 5],
  starting: ['Running', 60, 'False', 60],
  justReady: ['Running', 60, 'True', 10],
  neverReady: ['Running', 600, 'False', 590],
  onceReady: ['Running', 600, 'False', 60],
};

/** Each word is a pod that requests one CPU: its use in percent, or ? if it has no metric, and its state. */
function workloadOf(text: string, replicas?: number) {
  const words = text.split(' ').map((word, index) => [`pod-${index}`, ...word.split(':')] as const);
  const pods = words.map(([name, , state = '']) => {
    const [phase, startSeconds = 0, status, changeSeconds = 0] = states[state] ?? [];
    return {
      metadata: { name, ...(state === 'deleted' && { deletionTimestamp: ago(1) }) },
      spec: { containers: [{ name: 'app', resources: { requests: { cpu: '1' } } }] },
      status: {
        phase,
        startTime: ago(startSeconds),
        conditions: [{ type: 'Ready', status, lastTransitionTime: ago(changeSeconds) }],
      },
    } as unknown as Pod;
  });
  const samples = new Map(
    words.flatMap(([name, use]) =>
      use === '?' ? [] : [[name, { value: Number(use) * 10, timeMs: nowMs, windowMs: 15_000 }]],
    ),
  );
  return [{ replicas: replicas ?? pods.length, pods, tolerance: { up: 0.1, down: 0.1 }, nowMs }, samples] as const;
}

describe('the replica calculator', () => {
  it.each<[string, pods: string, targetPercent: number, wanted: number, replicas?: number]>([
    ['scales up in proportion', '30 50 70', 30, 5],
    ['scales down in proportion', '10 30 50 25 25', 50, 3],
    ['tolerates a tenth more', '55 55', 50, 2],
    ['tolerates no more than that', '56 56', 50, 3],
    ['tolerates a tenth less', Array(10).fill(45).join(' '), 50, 10],
    ['counts starting pods as idle on the way up', '30:starting 50 70', 30, 4],
    ['does not scale up if that turns the direction', '40 50:starting 70:starting', 30, 3],
    ['counts pending pods as idle on the way up', '90 ?:pending ?:pending', 30, 3],
    ['leaves starting pods out on the way down', '10 30 50 90:starting 90:starting', 50, 2],
    ['does not trust a window that began before the pod was ready', '50 900:justReady', 50, 2],
    ['does not trust a pod that was never ready', '50 900:neverReady', 50, 2],
    ['trusts an old pod that was ready once', '50 250:onceReady', 50, 6],
    ['ignores failed and deleted pods', '50 70 900:failed 900:deleted', 30, 4, 2],
    ['counts pods without metrics as idle on the way up', '400 ?', 100, 4],
    ['counts them as full on the way down', '10 10 10 ?', 50, 3],
    ['counts them as the target if that is above the request', '20 20 20 ?', 300, 2],
    ['does not scale down if that turns the direction', '40 ?', 50, 2],
    ['does not grow on low use because a rollout has made more pods', '10 10 10 ?', 50, 2, 2],
  ])('%s', (_name, pods, target, wanted, replicas) => {
    expect(replicasForUtilization(...workloadOf(pods, replicas), { name: 'cpu' }, target).replicas).toBe(wanted);
  });

  it.each([
    ['?:pending', { name: 'cpu' }, 'did not receive metrics for targeted pods (pods might be unready)'],
    ['10', { name: 'memory' }, 'missing request for memory in container app of Pod pod-0'],
    ['10', { name: 'cpu', container: 'other' }, 'container other not found in Pod pod-0'],
  ])('refuses %s for %o', (pods, resource, message) => {
    expect(() => replicasForUtilization(...workloadOf(pods), resource, 50)).toThrow(message);
  });

  it('reports only what ready pods use', () => {
    const found = replicasForUtilization(...workloadOf('30:starting 50 70'), { name: 'cpu' }, 30);
    expect(found).toEqual({ replicas: 4, percent: 60, average: 600 });
  });

  it('waits for starting pods only if the metric is CPU', () => {
    const replicas = (isCpu: boolean) => replicasForAverage(...workloadOf('50 150:starting'), 500, isCpu).replicas;
    expect([replicas(true), replicas(false)]).toEqual([2, 4]);
  });

  it('multiplies the ready pods for a single value, and divides a shared one', () => {
    const [workload] = workloadOf('? ? ?:starting');
    expect([2000, 1050, 400].map((value) => replicasForValue(workload, value, 1000))).toEqual([4, 3, 1]);
    expect([7000, 3200, 900].map((value) => replicasForShare(workload, 3, value, 1000).replicas)).toEqual([7, 3, 1]);
  });
});

describe('the behavior of an autoscaler', () => {
  const rules = fc.record({
    stabilizationWindowSeconds: fc.constantFrom(0, 20, 100),
    selectPolicy: fc.constantFrom('Max', 'Min', 'Disabled'),
    policies: fc.array(
      fc.record({
        type: fc.constantFrom('Pods', 'Percent'),
        value: fc.integer({ min: 1, max: 120 }),
        periodSeconds: fc.constantFrom(15, 40, 60),
      }),
      { minLength: 1, maxLength: 3 },
    ),
  });
  const wishes = fc.array(fc.oneof(fc.nat(30), fc.nat(2 ** 31)), { minLength: 10, maxLength: 40 });

  it('keeps its bounds, windows and policies, and never moves away from the wish', async () => {
    await fc.assert(
      fc.property(rules, rules, fc.integer({ min: 2, max: 200 }), wishes, (scaleUp, scaleDown, maxReplicas, all) => {
        const spec = {
          minReplicas: 2,
          maxReplicas,
          behavior: { scaleUp, scaleDown },
        } as unknown as HorizontalPodAutoscalerSpec;
        let history: History = { recommendations: [], changes: [] };
        const sizes = [2];
        all.forEach((wish, step) => {
          const [timeMs, current = 0] = [step * 15_000, sizes[step]];
          const { replicas } = normalize(spec, history, current, wish, timeMs);
          history = {
            recommendations: remember(history.recommendations, wish, timeMs),
            changes: remember(history.changes, replicas - current, timeMs),
          };
          sizes.push(replicas);
          expect(replicas >= 2 && replicas <= maxReplicas).toBe(true);
          if (replicas === current) return;
          const sign = Math.sign(replicas - current);
          const { stabilizationWindowSeconds, selectPolicy, policies } = sign > 0 ? scaleUp : scaleDown;
          const firstStepOf = (seconds: number) => Math.max(0, step + 1 - Math.max(1, Math.ceil(seconds / 15)));
          const recent = all.slice(firstStepOf(stabilizationWindowSeconds), step + 1);
          expect(recent.filter((each) => sign * (replicas - each) > 0)).toEqual([]);
          const kept = policies.map(({ type, value, periodSeconds }) => {
            const start = sizes[firstStepOf(periodSeconds)] ?? 0;
            // A percentage is rounded to the next whole pod.
            return sign * (replicas - start) < (type === 'Pods' ? value + 1 : (start * value) / 100 + 1.000001);
          });
          expect(selectPolicy === 'Max' ? kept.includes(true) : selectPolicy === 'Min' && !kept.includes(false)).toBe(
            true,
          );
        });
      }),
      { seed: 1, numRuns: 300 },
    );
  });

  it('without rules doubles, or grows to four', () => {
    const spec = { maxReplicas: 30 } as HorizontalPodAutoscalerSpec;
    const next = (current: number) => normalize(spec, { recommendations: [], changes: [] }, current, 99, 0);
    expect([1, 4, 20].map(next).map(({ replicas, limit }) => `${replicas} ${limit}`)).toEqual([
      '4 ScaleUpLimit',
      '8 ScaleUpLimit',
      '30 TooManyReplicas',
    ]);
  });
});
