import { hash } from 'node:crypto';
import { mkdirSync, readdirSync, readFileSync, rmSync, statSync, writeFileSync } from 'node:fs';
import path from 'node:path';

/** The files and folders that a step has read and written, relative to the checkout or absolute. */
export interface StepFiles {
  readonly inputs: readonly string[];
  readonly outputs: readonly string[];
}

export interface CachedStep {
  /** Runs a step, unless all its files are as its last run has left them. */
  (name: string, run: () => Promise<StepFiles>): Promise<StepFiles>;
  /** True if the step would not run. */
  isCurrent(name: string): boolean;
}

interface FileState {
  readonly file: string;
  readonly size: number;
  readonly changedMs: number;
}

/** A change of one of `sharedInputs` repeats every step. Deleting .vscode-test/build does so too. */
export function openBuildCache(checkout: string, sharedInputs: readonly string[]): CachedStep {
  const folder = path.join(checkout, '.vscode-test', 'build');
  const statesOf = (files: readonly string[]): FileState[] =>
    files.flatMap((file) => stateOf(path.resolve(checkout, file)));
  const stampOf = ({ inputs, outputs }: StepFiles): string =>
    hash('sha256', JSON.stringify(statesOf([...sharedInputs, ...inputs, ...outputs])));
  const recordOf = (name: string): string => path.join(folder, `${hash('sha256', name).slice(0, 16)}.json`);
  const readCurrent = (name: string): StepFiles | undefined => {
    const saved = readRecord(recordOf(name));
    return saved !== undefined && saved.stamp === stampOf(saved) ? saved : undefined;
  };
  const step = async (name: string, run: () => Promise<StepFiles>): Promise<StepFiles> => {
    const saved = readCurrent(name);
    if (saved !== undefined) return saved;
    const record = recordOf(name);
    mkdirSync(folder, { recursive: true });
    writeFileSync(record, '');
    const startMs = statSync(record).ctimeMs; // by the disk's clock
    const files = await run();
    const wasEdited = statesOf([...sharedInputs, ...files.inputs]).some(({ changedMs }) => changedMs > startMs);
    const isWhole = statesOf(files.outputs).every(({ size }) => size >= 0);
    if (isWhole && !wasEdited) writeFileSync(record, JSON.stringify({ ...files, stamp: stampOf(files) }));
    return files;
  };
  return Object.assign(step, { isCurrent: (name: string) => readCurrent(name) !== undefined });
}

/** Deletes all that is in a folder and is not one of these absolute paths, nor below one. */
export function removeAllBut(folder: string, kept: ReadonlySet<string>): void {
  for (const entry of readdirSync(folder, { withFileTypes: true })) {
    const file = path.join(folder, entry.name);
    if (kept.has(file)) continue;
    if (entry.isDirectory()) removeAllBut(file, kept);
    else rmSync(file);
  }
}

/** A folder stands for its files. A missing file has the size -1. */
function stateOf(file: string): FileState[] {
  const stat = statSync(file, { throwIfNoEntry: false });
  if (stat?.isDirectory()) return readdirSync(file).flatMap((name) => stateOf(path.join(file, name)));
  return [{ file, size: stat?.size ?? -1, changedMs: stat?.ctimeMs ?? 0 }];
}

function readRecord(file: string): (StepFiles & { readonly stamp: string }) | undefined {
  try {
    return JSON.parse(readFileSync(file, 'utf8'));
  } catch {
    return undefined; // the step has never ended
  }
}
