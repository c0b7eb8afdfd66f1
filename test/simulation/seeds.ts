import { expect, it } from 'vitest';
import { type Scenario, simulate } from './simulate.ts';

const only = process.env['SEED'];

export const scenarioOf = (seed: number): Scenario => ({
  actions: 30,
  hasFaults: seed % 5 !== 0,
  withAllKinds: seed % 7 > 1,
});

/** Adds a test that runs this many seeds. SEEDS sets another number, FIRST_SEED where to begin, and SEED runs only that seed. */
export function testSeeds(defaultCount: number, defaultFirst = 1): void {
  const firstSeed = Number(process.env['FIRST_SEED'] ?? defaultFirst);
  const seedCount = Number(process.env['SEEDS'] ?? defaultCount);
  it(`keeps its promises whatever users and faults do (${only === undefined ? `${seedCount} seeds` : `seed ${only}`})`, {
    timeout: 3_600_000,
  }, async () => {
    const failures: string[] = [];
    const seeds =
      only === undefined ? Array.from({ length: seedCount }, (_, index) => index + firstSeed) : [Number(only)];
    for (const seed of seeds) {
      const failure = await failureOf(seed);
      if (failure !== undefined) failures.push(failure);
    }
    expect(failures.join('\n\n')).toBe('');
  });
}

/** Runs one seed; what is wrong with it, with the command that shows it again. */
async function failureOf(seed: number): Promise<string | undefined> {
  const { violations, trace } = await simulate(seed, scenarioOf(seed));
  if (only !== undefined) console.log(trace.join('\n'));
  if (violations.length === 0) return undefined;
  return [
    `SEED=${seed} npx vitest run test/simulation/simulation.test.ts`,
    ...violations.slice(0, 10),
    '… the last it did:',
    ...trace.slice(-25),
  ].join('\n');
}
