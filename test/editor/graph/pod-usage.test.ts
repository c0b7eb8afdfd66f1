import { expect, it } from 'vitest';
import type { PodMetrics } from '../../../src/kubernetes/api/index.ts';
import { cpuOf, toPodUsage } from '../../../src/editor/graph/index.ts';
import { pod } from './items.ts';

const containers = ['45000000n', '15m'].map((cpu) => ({ name: cpu, usage: { cpu } }));
const use = toPodUsage([{ metadata: { namespace: 'default', name: 'shop' }, containers } as unknown as PodMetrics]);

it.each([
  [100, 'CPU 60%', 60],
  [25, 'CPU 240%', 100],
  [0, 'CPU 60m', 0],
])('holds what all containers use against a request of %im', (cpuMilli, text, fillPercent) => {
  expect(cpuOf(pod('shop', { cpuMilli }), use)).toEqual({ text, fillPercent });
});

it('says nothing of a pod that was not measured', () => {
  expect(cpuOf(pod('shop', { namespace: 'other' }), use)).toBeUndefined();
});
