import { describe, expect, it } from 'vitest';
import { scenarioOf, testSeeds } from '../simulation/seeds.ts';
import { simulate } from '../simulation/simulate.ts';
import { firstSeedOf, shareOf } from './sample.ts';

// SEEDS=1000 npm run test:long seeds
describe('A whole cluster in virtual time', () => {
  testSeeds(shareOf(300), firstSeedOf(300));

  it.each([702, 709])('passes seed %i, which has found a fault', async (seed) => {
    expect((await simulate(seed, scenarioOf(seed))).violations).toEqual([]);
  });
});
