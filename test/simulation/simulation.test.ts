// @module-tag cpu-bound
import { describe, expect, it } from 'vitest';
import { scenarioOf, testSeeds } from './seeds.ts';
import { simulate } from './simulate.ts';

describe('A whole cluster in virtual time', () => {
  testSeeds(3); // test/long/seeds.test.ts runs more

  it('is decided by its seed alone', async () => {
    for (const seed of [2, 3, 5]) {
      const [first, second] = [await simulate(seed, scenarioOf(seed)), await simulate(seed, scenarioOf(seed))];
      expect({ seed, fingerprint: second.fingerprint, trace: second.trace }).toEqual({
        seed,
        fingerprint: first.fingerprint,
        trace: first.trace,
      });
    }
  });
});
