import { mkdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import path from 'node:path';
import type { Tally } from './test-tally.ts';

/** A test file or a walk. It is repeated as a whole, because its tests may build on each other. */
export interface Part {
  readonly name: string;
  /** The test files that it starts from. */
  readonly entries?: readonly string[];
  /** What it can't share with another part: the computer's fixed ports, or the whole machine. */
  readonly needs?: 'ports' | 'machine' | undefined;
  run(): Promise<Tally>;
}

export interface RunOptions {
  /** Gets a file for each part as soon as it has passed. */
  readonly folder: string;
  readonly resumes: boolean;
  /** How many parts may run at the same time. */
  readonly laneCount: number;
  /** Reads the source tree. A part's saved result counts only while its string stays the same. */
  readFingerprints(): (part: Part) => string;
  readonly signal: AbortSignal;
  log(line: string): void;
}

/**
 * Runs parts in their order, as many at once as there are lanes. The tallies include those of the parts that a resumed
 * run leaves out.
 */
export async function runParts(parts: readonly Part[], options: RunOptions): Promise<Tally[]> {
  const fingerprintOf = options.readFingerprints(); // of the tree that is built at the start
  const waiting = [...parts];
  const running = new Map<Part, Promise<void>>();
  const tallies = new Map<Part, Tally>();
  const mayStart = ({ needs }: Part): boolean =>
    running.size < options.laneCount && [...running.keys()].every((other) => mayOverlap(needs, other.needs));
  mkdirSync(options.folder, { recursive: true });

  while (waiting.length > 0 && !options.signal.aborted) {
    const part = waiting.find(mayStart);
    if (part === undefined) {
      await Promise.race(running.values());
      continue;
    }
    waiting.splice(waiting.indexOf(part), 1);
    const title = `[${parts.length - waiting.length}/${parts.length}] ${part.name}`;
    const ended = runPart(part, title, fingerprintOf(part), options).then((tally) => {
      tallies.set(part, tally);
      running.delete(part);
    });
    running.set(part, ended);
  }

  await Promise.all(running.values());
  const interruption = waiting
    .slice(0, 1)
    .map(({ name }) => failure(`interrupted before ${name}; go on with --resume`));
  return [...parts.flatMap((part) => tallies.get(part) ?? []), ...interruption];
}

function mayOverlap(one: Part['needs'], other: Part['needs']): boolean {
  return one !== 'machine' && other !== 'machine' && !(one === 'ports' && other === 'ports');
}

async function runPart(part: Part, title: string, fingerprint: string, options: RunOptions): Promise<Tally> {
  const { folder, resumes, log } = options;
  const file = path.join(folder, `${encodeURIComponent(part.name)}.json`);
  const saved = resumes ? readSavedTally(file, fingerprint) : undefined;
  log(saved === undefined ? title : `${title}: passed before`);
  if (saved !== undefined) return saved;

  rmSync(file, { force: true });
  const startMs = performance.now();
  const tally = await part.run().catch((error: unknown) => failure(`${part.name}: ${String(error)}`));
  log(`${part.name} took ${Math.round((performance.now() - startMs) / 1000)} s`);

  if (tally.failures.length > 0 || tally.passed === 0) return tally;
  if (options.readFingerprints()(part) === fingerprint) writeFileSync(file, JSON.stringify({ fingerprint, tally }));
  else log('The source has changed during this run, so this result is not saved.');
  return tally;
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
