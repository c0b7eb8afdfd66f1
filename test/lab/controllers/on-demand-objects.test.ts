import { expect, it } from 'vitest';
import type { KubernetesObject } from '../../../src/kubernetes/api/index.ts';
import { OnDemandObjects } from '../../../src/lab/controllers/on-demand-objects.ts';
import type { Clock } from '../../../src/platform/index.ts';

it('computes nothing and sets no timer unless somebody watches', () => {
  const timers = new Set<() => void>();
  const schedule = (_: number, run: () => void) => {
    timers.add(run);
    return { dispose: () => timers.delete(run) };
  };
  let count = 0;
  const objects = new OnDemandObjects();
  objects.connect({ schedule } as unknown as Clock, () => [
    { metadata: { name: 'a', generation: ++count } } as KubernetesObject,
  ]);
  objects.invalidate();
  expect([count, timers.size]).toEqual([0, 0]);

  const seen: unknown[] = [];
  const watch = objects.watch((events) => seen.push(...events.map(({ object }) => object.metadata.generation)));
  [...timers][0]?.();
  expect(seen).toEqual([2]);

  objects.invalidate();
  watch.dispose();
  expect([count, timers.size]).toEqual([2, 0]);
});
