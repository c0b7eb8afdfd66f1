import { expect, it } from 'vitest';
import type { Node, Pod } from '../../../src/kubernetes/api/index.ts';
import { NodeTable } from '../../../src/control-plane/scheduler/cache/node-table.ts';
import { podInfoOf } from '../../../src/control-plane/scheduler/cache/pod-info.ts';
import { decide } from '../../../src/control-plane/scheduler/filter-and-score.ts';
import { defaultProfile } from '../../../src/control-plane/scheduler/framework/plugins-and-weights.ts';
import { createSimulatedWorld } from '../../../src/platform/simulated/index.ts';

it.each([30, 500])('each of %i nodes can be chosen, except the full ones', (count) => {
  const table = new NodeTable();
  const isFull = (row: number) => row % 3 === 0;
  for (let row = 0; row < count; row++) {
    const status = { allocatable: { cpu: '4', memory: '8Gi', pods: isFull(row) ? '0' : '110' } };
    table.setNode({ metadata: { name: `node-${row}` }, spec: {}, status } as unknown as Node);
  }
  const info = podInfoOf({ metadata: { namespace: 'a', name: 'b' }, spec: { containers: [] } } as unknown as Pod);
  const profile = defaultProfile({ defaultSelector: () => undefined, namespaceLabels: () => undefined });
  const [state, { random }] = [{ nextStart: 0 }, createSimulatedWorld(1)];
  const chosen = Array.from({ length: 20 * count }, () => decide(table, info, profile, state, random).row);
  expect(new Set(chosen)).toEqual(new Set(table.rows.filter((row) => !isFull(row))));
});
