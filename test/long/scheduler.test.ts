import { it } from 'vitest';
import { compareOnCluster } from '../control-plane/scheduler/reference/compare.ts';
import { firstSeedOf, shareOf } from './sample.ts';

it('the scheduler finds the same nodes and scores as a naive reference, on many random clusters', () => {
  for (let index = 0; index < shareOf(10_000); index++) compareOnCluster(firstSeedOf(10_000) + index);
}, 300_000);
