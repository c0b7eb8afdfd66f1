import { expect, it } from 'vitest';
import type { KubernetesObject } from '../../../src/kubernetes/api/index.ts';
import { PolledObjects } from '../../../src/lab/cluster/polled-objects.ts';
import type { Clock } from '../../../src/platform/index.ts';

it('computes nothing and sets no timer unless somebody watches', () => {
  const timers = new Set<() => void>();
  const schedule = (_: number, run: () => void) => {
    timers.add(run);
    return { dispose: () => timers.delete(run) };
  };
  let count = 0;
  const objects = new PolledObjects({ schedule } as unknown as Clock, () => [
    { metadata: { name: 'a', generation: ++count } } as KubernetesObject,
  ]);
  objects.refreshSoon();
  expect([count, timers.size]).toEqual([0, 0]);

  const seen: unknown[] = [];
  const watch = objects.watch((events) => seen.push(...events.map(({ object }) => object.metadata.generation)));
  const [poll] = timers;
  timers.clear();
  poll?.();
  expect(seen).toEqual([1]);

  objects.refreshSoon();
  watch.dispose();
  expect([count, timers.size]).toEqual([1, 0]);
});
