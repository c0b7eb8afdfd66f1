import { it } from 'vitest';
import { compareOnCluster } from '../control-plane/scheduler/reference/compare.ts';
import { shareOf } from './sample.ts';

it('the scheduler finds the same nodes and scores as a naive reference, on many random clusters', () => {
  for (let seed = 1; seed <= shareOf(10_000); seed++) compareOnCluster(seed);
}, 300_000);
