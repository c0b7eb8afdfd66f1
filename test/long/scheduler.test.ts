import { it } from 'vitest';
import { compareOnCluster } from '../control-plane/scheduler/reference/compare.ts';

it('the scheduler finds the same nodes and scores as a naive reference, on 10,000 more random clusters', () => {
  for (let seed = 10_001; seed <= 20_000; seed++) compareOnCluster(seed);
}, 300_000);
