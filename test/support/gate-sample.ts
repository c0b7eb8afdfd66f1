import { it } from 'vitest';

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

/** How many seeds or random cases to try. */
export const countOf = (inGate: number, inLongSuite: number): number => (takesAll ? inLongSuite : inGate);

/** Adds a test only in the long suite. It is for a further variant of what the file's other tests show. */
export function itIfLong(title: string, run: () => Promise<void>): void {
  if (takesAll) it(title, run);
}
