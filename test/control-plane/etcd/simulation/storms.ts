import { expect, it } from 'vitest';

const only = process.env['SEED'];

/**
 * Adds a test that runs so many seeds. SEEDS sets another number, and SEED runs only that seed. A run throws if a
 * promise is broken, and returns how many writes got through: a storm in which nothing happens would prove nothing.
 */
export function testStorms(
  name: string,
  defaultCount: number,
  run: (seed: number) => number | Promise<number>,
  firstSeed = 1,
): void {
  const count = Number(process.env['SEEDS'] ?? defaultCount);
  const seeds = only === undefined ? Array.from({ length: count }, (_, index) => index + firstSeed) : [Number(only)];
  it(`${name} (${seeds.length} seeds)`, { timeout: 3_600_000 }, async () => {
    const failures: string[] = [];
    let writeCount = 0;
    for (const seed of seeds) {
      try {
        writeCount += await run(seed);
      } catch (error) {
        failures.push(
          `SEED=${seed} npx vitest run test/control-plane/etcd/simulation -t '${name}'\n${(error as Error).stack}`,
        );
      }
    }
    expect(failures.slice(0, 10).join('\n\n')).toBe('');
    if (only === undefined) expect(writeCount / count).toBeGreaterThan(20);
  });
}
