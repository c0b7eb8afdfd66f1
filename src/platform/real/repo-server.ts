import { execFile } from 'node:child_process';
import { stat } from 'node:fs/promises';
import path from 'node:path';
import { type Disposable, toDisposable } from '../../base/index.ts';
import type { RepoServer } from '../repo-server.ts';
import { realClock } from './clock.ts';

const runSecondsMax = 30;
const heapMiBMax = 512;
const answerBytesMax = 8 * 1024 * 1024;
const lookEveryMs = 1000;

/**
 * The files on which an answer depends, each with its stamp from before it was read. The program prints them as a line of
 * JSON, and then the answer. So the commit that mends an endless template is noticed, too.
 */
export type Stamps = readonly (readonly [file: string, stamp: string])[];

/** A text that changes when the file or the list of a folder does, and when it comes or goes. */
export async function stampOf(file: string): Promise<string> {
  const facts = await stat(file).catch(() => undefined);
  return facts === undefined ? '' : `${facts.ino} ${facts.size} ${facts.mtimeMs}`;
}

/** Starts the program at entryPath anew for each request, so it needs no memory in between. */
export function createRepoServer(entryPath: string): RepoServer {
  return {
    async ask(request, onChange) {
      const [stamps, value] = (await run(entryPath, JSON.stringify(request))).split('\n').slice(0, -1);
      const limits = `${runSecondsMax} seconds and ${heapMiBMax} MiB of memory, and may give ${answerBytesMax >> 20} MiB`;
      const problem = `Making the manifests ended early. It may take ${limits}. Does a template loop without end?`;
      return { value: value ? JSON.parse(value) : { problem }, ...whenChanged(JSON.parse(stamps ?? '[]'), onChange) };
    },
  };
}

/** Resolves with what the program has printed, however it ends. */
function run(entryPath: string, input: string): Promise<string> {
  const options = {
    cwd: path.dirname(entryPath), // never a folder that a repository could have filled
    env: { ...process.env, ELECTRON_RUN_AS_NODE: '1' },
    timeout: runSecondsMax * 1000,
    killSignal: 'SIGKILL',
    maxBuffer: answerBytesMax,
    windowsHide: true,
  } as const;
  return new Promise((resolve) => {
    const words = [`--max-old-space-size=${heapMiBMax}`, entryPath];
    const child = execFile(process.execPath, words, options, (_error, out) => resolve(out));
    child.stdin?.on('error', () => undefined).end(input);
  });
}

/**
 * Looks at the stamps, and starts no program for that. The system's own notifications would hold the folder open on
 * Windows, miss a repository that is made anew, and fail on shared drives.
 */
function whenChanged(stamps: Stamps, onChange: () => void): Disposable {
  let timer: Disposable | undefined;
  const look = async () => {
    const now = await Promise.all(stamps.map(([file]) => stampOf(file)));
    if (timer === undefined) return;
    if (stamps.some(([, stamp], index) => stamp !== now[index])) onChange();
    else timer = realClock.schedule(lookEveryMs, look);
  };
  if (stamps.length > 0) timer = realClock.schedule(lookEveryMs, look);
  return toDisposable(() => {
    timer?.dispose();
    timer = undefined;
  });
}
