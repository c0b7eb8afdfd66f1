import { execFile } from 'node:child_process';
import { stat } from 'node:fs/promises';
import path from 'node:path';
import { type Disposable, toDisposable } from '../../base/index.ts';
import type { RepoServer } from '../repo-server.ts';

const runSecondsMax = 30;
const heapMiBMax = 512;
const answerBytesMax = 8 * 1024 * 1024;
const lookEveryMs = 1000;

/** What the program prints. */
export interface RepoServerOutput {
  readonly value: unknown;
  /** The files on which the answer depends, each with its stamp from before it was read. */
  readonly stamps: readonly (readonly [file: string, stamp: string])[];
}

/** A text that changes when the file or the list of a folder does, and when it comes or goes. */
export async function stampOf(file: string): Promise<string> {
  const facts = await stat(file).catch(() => undefined);
  return facts === undefined ? '' : `${facts.ino} ${facts.size} ${facts.mtimeMs}`;
}

/** Starts the program at entryPath anew for each request, so it needs no memory in between. */
export function createRepoServer(entryPath: string): RepoServer {
  return {
    async ask(request, onChange) {
      const { value, stamps } = JSON.parse(await run(entryPath, JSON.stringify(request))) as RepoServerOutput;
      return { value, ...whenChanged(stamps, onChange) };
    },
  };
}

function run(entryPath: string, input: string): Promise<string> {
  const options = {
    cwd: path.dirname(entryPath), // Windows looks for git in this folder first
    env: { ...process.env, ELECTRON_RUN_AS_NODE: '1' },
    timeout: runSecondsMax * 1000,
    killSignal: 'SIGKILL',
    maxBuffer: answerBytesMax,
    windowsHide: true,
  } as const;
  return new Promise((resolve, reject) => {
    const child = execFile(
      process.execPath,
      [`--max-old-space-size=${heapMiBMax}`, entryPath],
      options,
      (error, out) => {
        if (error === null) return resolve(out);
        const limits = `${runSecondsMax} seconds and ${heapMiBMax} MiB of memory, and may give ${answerBytesMax >> 20} MiB`;
        reject(new Error(`Making the manifests ended early. It may take ${limits}. Does a template loop without end?`));
      },
    );
    child.stdin?.on('error', () => undefined).end(input);
  });
}

/**
 * Looks at the stamps, and starts no program for that. The system's own notifications would hold the folder open on
 * Windows, miss a repository that is made anew, and fail on shared drives.
 */
function whenChanged(stamps: RepoServerOutput['stamps'], onChange: () => void): Disposable {
  let timer: NodeJS.Timeout | undefined;
  const look = async () => {
    const now = await Promise.all(stamps.map(([file]) => stampOf(file)));
    if (timer === undefined) return;
    if (stamps.some(([, stamp], index) => stamp !== now[index])) onChange();
    else timer.refresh();
  };
  if (stamps.length > 0) timer = setTimeout(look, lookEveryMs).unref();
  const { dispose } = toDisposable(() => {
    clearTimeout(timer);
    timer = undefined;
  });
  return { dispose };
}
