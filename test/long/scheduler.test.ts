import { it } from 'vitest';
import { compareOnCluster } from '../control-plane/scheduler/reference/compare.ts';

it('the scheduler finds the same nodes and scores as a naive reference, on 10,000 random clusters', () => {
  for (let seed = 1; seed <= 10_000; seed++) compareOnCluster(seed);
}, 300_000);
