import { expect, it } from 'vitest';
import type { PodEventType, PodRecord } from '../../../src/formats/messages/index.ts';
import type { TrialEvidence } from '../../../src/why/trial/evidence.ts';
import { findGaps } from '../../../src/why/trial/losses.ts';

const workload = { kind: 'Deployment', name: 'shop', namespace: 'default' };
const serving = { listening: 0, ready: 0, routed: 0 };

const podOf = (uid: string, times: Partial<Record<PodEventType, number>>): PodRecord => ({
  uid,
  name: uid,
  workload,
  events: Object.entries(times)
    .map(([type, atMs]) => ({ type: type as PodEventType, atMs }))
    .sort((a, b) => a.atMs - b.atMs),
});

it.each([
  ['the only pod, which the Service still uses', 'no-pod', 5100, 4990, []],
  ['the only pod, long after it has left the Service', 'cut', 3000, 2900, []],
  ['one of two pods', 'still-routed', 5100, 4990, [podOf('other', serving)]],
])('a request that is open at the stop of %s has the gap %s', (_, type, unrouted, atMs, others) => {
  const old = podOf('old', { ...serving, deleting: 1000, signalled: 5000, closed: 5000, unrouted });
  const request = { target: 0, atMs, durationMs: 5010 - atMs, result: 'cut', isLost: true, pod: 'old' } as const;
  const record = { key: { kind: 'drain' }, durationMs: 9000, requests: [request], pods: [old, ...others], actions: [] };
  const evidence = { record, targets: [] } as unknown as TrialEvidence;
  expect(findGaps(evidence, workload, request)[0]?.type).toBe(type);
});
