import { hash } from 'node:crypto';
import { type Need, needs } from '../support/needs.ts';

/*
 * A whole run of the long suite sets SAMPLE to a number that it takes from the commit, and each sweep then runs a part.
 * Without that number, as in a run by name, a sweep runs whole.
 */
const sampleSeed = Number(process.env['SAMPLE']);
const takesAll = Number.isNaN(sampleSeed);

/** For a test that draws its own cases. */
export const seed: number = Number(process.env['SEED'] ?? (takesAll ? 1 : sampleSeed));

/** A number below `count`. Each `what` draws its own, so that two samples in one test meet in all combinations. */
const draw = (what: string, count: number): number =>
  Number.parseInt(hash('sha256', `${sampleSeed} ${what}`).slice(0, 8), 16) % count;

/** At most `countMax` of the items, spread evenly. */
export function sampleOf<T>(what: string, items: readonly T[], countMax: number): readonly T[] {
  if (takesAll) return items;
  const stride = Math.ceil(items.length / countMax);
  const first = draw(what, stride);
  const sample = items.filter((_, index) => index % stride === first);
  console.log(`${what}: ${sample.length} of ${items.length}. SAMPLE=${sampleSeed} repeats this sample`);
  return sample;
}

const shareCount = 20;

/** How many seeds, rounds or minutes to take: a twentieth in a sample. */
export const shareOf = (count: number): number => (takesAll ? count : Math.ceil(count / shareCount));

/** Where a share of the seeds 1 to `count` begins. */
export function firstSeedOf(count: number): number {
  return takesAll ? 1 : 1 + draw('seeds', count - shareOf(count) + 1);
}

/** For tests that take minutes each. Returns the options of each test, with which a sample runs one and skips the others. */
export function inTurns<const Name extends string>(names: readonly Name[]): (name: Name) => Need {
  const drawn = names[draw(names.join(), names.length)];
  return (name) => needs(takesAll || name === drawn, `a run by name, since this sample has drawn ${drawn}`);
}

/** A soak shows nothing if it is short, so the soaks take turns. */
export const asSoak: (name: 'memory' | 'mixed' | 'saves') => Need = inTurns(['memory', 'mixed', 'saves']);

/** One size in a sample, and another in a run by name. */
export const sizeOf = (inSample: number, whole: number): number => (takesAll ? whole : inSample);
