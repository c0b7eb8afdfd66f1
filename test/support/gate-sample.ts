import { it } from 'vitest';
import { firstSeedOf, sampleOf, shareOf } from '../long/sample.ts';

/*
 * Repetition belongs in npm run test:long. The other suites run a sample of it, which is the same in every run.
 * A file that uses these needs the tag `also-long`.
 */

/** A recording has to write every case. */
const takesAll = ['LONG', 'UPDATE', 'RECORD'].some((name) => process.env[name] === '1');

/** Every `stride`-th row of a table, beginning with the first. In the long suite, all of them. */
export const everyNth = <T>(stride: number, rows: readonly T[]): T[] =>
  rows.filter((_, index) => takesAll || index % stride === 0);

/** Whether a case runs now. In the long suite, all do. */
export const isSampled = (name: string, sample: readonly string[]): boolean => takesAll || sample.includes(name);

/** The cases of a sweep that is too large for the long suite too, which takes about `countMax` more than the gate. */
export function sweepOf<T>(what: string, cases: readonly T[], inGate: readonly T[], countMax: number): readonly T[] {
  const drawn = takesAll ? sampleOf(what, cases, countMax) : [];
  return cases.filter((one) => inGate.includes(one) || drawn.includes(one));
}

/** How many seeds or random cases to try. */
export const countOf = (inGate: number, whole: number): number =>
  takesAll ? Math.max(inGate, shareOf(whole)) : inGate;

/**
 * The seeds to try, of the first `whole` from 0 on. The long suite's sample adds its share to those of the gate.
 * SEEDS=100 takes the first 100.
 */
export function seedsOf(inGate: number, whole: number): number[] {
  const { SEEDS } = process.env;
  if (SEEDS) return [...Array(Number(SEEDS)).keys()];
  const first = firstSeedOf(whole) - 1;
  const isDrawn = (seed: number): boolean => takesAll && seed >= first && seed < first + shareOf(whole);
  return [...Array(whole).keys()].filter((seed) => seed < inGate || isDrawn(seed));
}

/** Adds a test only in the long suite. It is for a further variant of what the file's other tests show. */
export function itIfLong(title: string, run: () => Promise<void>): void {
  if (takesAll) it(title, run);
}
