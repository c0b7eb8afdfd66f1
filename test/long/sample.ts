import { type Need, needs } from '../support/needs.ts';

/*
 * A whole run of the long suite sets SAMPLE to a number that it takes from the commit, and each sweep then runs a part.
 * Without that number, as in a run by name, a sweep runs whole.
 */
const sampleSeed = Number(process.env['SAMPLE']);
const takesAll = Number.isNaN(sampleSeed);

/** For a test that draws its own cases. */
export const seed: number = Number(process.env['SEED'] ?? (takesAll ? 1 : sampleSeed));

/** At most `countMax` of the items, spread evenly. Consecutive numbers in SAMPLE go through all of them. */
export function sampleOf<T>(what: string, items: readonly T[], countMax: number): readonly T[] {
  if (takesAll) return items;
  const stride = Math.ceil(items.length / countMax);
  const sample = items.filter((_, index) => index % stride === sampleSeed % stride);
  console.log(`${what}: ${sample.length} of ${items.length}. SAMPLE=${sampleSeed} repeats this sample`);
  return sample;
}

const shareCount = 20;

/** How many seeds, rounds or minutes to take: a twentieth in a sample. */
export const shareOf = (count: number): number => (takesAll ? count : Math.ceil(count / shareCount));

/** Where a share of the seeds 1 to `count` begins. Consecutive numbers in SAMPLE go through all of them. */
export const firstSeedOf = (count: number): number => (takesAll ? 1 : 1 + (sampleSeed % shareCount) * shareOf(count));

const soaks = ['memory', 'mixed', 'saves'] as const;

/** A soak shows nothing if it is short, so a sample takes only one of them. Returns the options of its test. */
export const asSoak = (name: (typeof soaks)[number]): Need =>
  needs(
    takesAll || soaks[sampleSeed % soaks.length] === name,
    `its turn among the soaks, or npm run test:long long/${name}`,
  );

/** One size in a sample, and another in a run by name. */
export const sizeOf = (inSample: number, whole: number): number => (takesAll ? whole : inSample);
