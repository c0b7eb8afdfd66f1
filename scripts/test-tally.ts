import { existsSync, readFileSync } from 'node:fs';
import path from 'node:path';
import { stripVTControlCharacters } from 'node:util';

/** The result of some tests. Every failure has a name, because the failures are counted by their names. */
export interface Tally {
  readonly passed: number;
  readonly failures: readonly string[];
  readonly skips: readonly string[];
  /** The CPU time of each test file, by its path. */
  readonly cpuMs?: Readonly<Record<string, number>>;
}

/** How a program has ended: its exit code, or a signal. */
export type ExitStatus = number | string;

const lineLengthMax = 600;

/** vitest's arguments that make it write a tally to a file, besides its usual output. */
export const tallyArguments = (file: string): readonly string[] => [
  '--reporter=default',
  `--reporter=${path.join(import.meta.dirname, 'test-reporter.ts')}`,
  `--outputFile.tally=${file}`,
];

/** Reads the file of tallyArguments. */
export function tallyOfVitest(name: string, file: string, status: ExitStatus): Tally {
  if (!existsSync(file))
    return { passed: 0, failures: [`${name}: ended with ${status} and wrote no results`], skips: [] };
  const tally = JSON.parse(readFileSync(file, 'utf8')) as Tally;
  if (status === 0 || tally.failures.length > 0) return tally;
  return { ...tally, failures: [`${name}: ended with ${status} outside any test`] };
}

/** Reads the extension host's output: `  ✖ NAME` for a failure, `skipped: NAME` for a skip, and at last `N passed, N failed, N skipped`. */
export function tallyOfMocha(name: string, stdout: string, stderr: string, status: ExitStatus): Tally {
  const counted = [...stdout.matchAll(/^(\d+) passed, (\d+) failed, (\d+) skipped$/gm)].at(-1);
  const [passed = 0, failed = 0, skipped = 0] = (counted ?? []).slice(1).map(Number);
  const named = (pattern: RegExp, count: number) => {
    const found = [...stdout.matchAll(pattern)];
    return Array.from(
      { length: Math.max(count, found.length) },
      (_, at) => `${name}: ${found[at]?.[1] ?? 'a test, see above'}`,
    );
  };
  const failures = named(/^ {2}✖ (.*(?:\n {6}.*)*)/gm, failed);
  if (counted === undefined || (status !== 0 && failures.length === 0)) {
    const cause = stderr.match(/^\S*Error\b.*/gm)?.at(-1) ?? (stderr || stdout).slice(-400);
    failures.push(`${name}: ended with ${status} outside any test: ${cause}`);
  }
  return { passed, failures, skips: named(/^skipped: (.*)$/gm, skipped) };
}

/** The last lines of a run: one for each skip, one for each failure, and the sum. A long output is often cut before them. */
export function formatTallies(tallies: readonly Tally[]): string {
  const skips = tallies.flatMap((tally) => tally.skips.map((line) => `skipped: ${line}`));
  const failures = tallies.flatMap((tally) => tally.failures.map((line) => `failed: ${line}`));
  const passed = tallies.reduce((sum, tally) => sum + tally.passed, 0);
  const lines = [...skips, ...failures].map((line) =>
    stripVTControlCharacters(line).replace(/\s+/g, ' ').trim().slice(0, lineLengthMax),
  );
  return [...lines, '', `${passed} passed, ${failures.length} failed, ${skips.length} skipped`, ''].join('\n');
}

/** Prints the last lines, and exits only when a pipe has taken them. */
export function exitWithTallies(tallies: readonly Tally[]): void {
  process.stdout.write(formatTallies(tallies), () =>
    process.exit(tallies.some(({ failures }) => failures.length > 0) ? 1 : 0),
  );
}
