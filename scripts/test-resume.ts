import { mkdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import path from 'node:path';
import type { Tally } from './test-tally.ts';

/** A test file or a walk. It is repeated as a whole, because its tests may build on each other. */
export interface Part {
  readonly name: string;
  /** The test files that it starts from. */
  readonly entries?: readonly string[];
  run(): Promise<Tally>;
}

export interface RunOptions {
  /** Gets a file for each part as soon as it has passed. */
  readonly folder: string;
  readonly resumes: boolean;
  /** Reads the source tree. A part's saved result counts only while its string stays the same. */
  readFingerprints(): (part: Part) => string;
  readonly signal: AbortSignal;
  log(line: string): void;
}

/** Runs parts one at a time. The tallies include those of the parts that a resumed run leaves out. */
export async function runParts(parts: readonly Part[], options: RunOptions): Promise<Tally[]> {
  const { folder, resumes, signal, log } = options;
  const fingerprints = parts.map(options.readFingerprints()); // of the tree that is built at the start
  const tallies: Tally[] = [];
  mkdirSync(folder, { recursive: true });
  for (const [index, part] of parts.entries()) {
    const { name, run } = part;
    const fingerprint = fingerprints[index] ?? '';
    if (signal.aborted) return [...tallies, failure(`interrupted before ${name}; go on with --resume`)];
    const file = path.join(folder, `${encodeURIComponent(name)}.json`);
    const saved = resumes ? readSavedTally(file, fingerprint) : undefined;
    log(`[${index + 1}/${parts.length}] ${name}${saved === undefined ? '' : ': passed before'}`);
    if (saved !== undefined) {
      tallies.push(saved);
      continue;
    }
    rmSync(file, { force: true });
    const startMs = performance.now();
    const tally = await run().catch((error: unknown) => failure(`${name}: ${String(error)}`));
    log(`${name} took ${Math.round((performance.now() - startMs) / 1000)} s`);
    tallies.push(tally);
    if (tally.failures.length > 0 || tally.passed === 0) continue;
    if (options.readFingerprints()(part) === fingerprint) writeFileSync(file, JSON.stringify({ fingerprint, tally }));
    else log('The source has changed during this run, so this result is not saved.');
  }
  return tallies;
}

function readSavedTally(file: string, fingerprint: string): Tally | undefined {
  try {
    const saved = JSON.parse(readFileSync(file, 'utf8')) as { fingerprint: string; tally: Tally };
    return saved.fingerprint === fingerprint ? saved.tally : undefined;
  } catch {
    return undefined; // missing, or cut off by a kill
  }
}

function failure(line: string): Tally {
  return { passed: 0, failures: [line], skips: [] };
}
