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

/** How many seeds, rounds or minutes to take: a fifth in a sample. */
export const shareOf = (count: number): number => (takesAll ? count : Math.ceil(count / 5));
