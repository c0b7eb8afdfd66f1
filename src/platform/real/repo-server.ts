import { execFile } from 'node:child_process';
import { stat } from 'node:fs/promises';
import path from 'node:path';
import { type Disposable, toDisposable } from '../../base/index.ts';
import type { RepoServer } from '../repo-server.ts';
import type { Clock } from '../world.ts';
import { realClock } from './clock.ts';

/** Counted from the program's last output. While a download makes progress, it prints empty lines. */
const runSecondsMax = 30;
const heapMiBMax = 512;
const answerBytesMax = 8 * 1024 * 1024;
const lookEveryMs = 1000;
/** Argo CD's default for timeout.reconciliation. */
const askServerEveryMs = 180_000;

/** In place of a file, this names the stamp of a remote repository. */
export const serverStampName = 'server';

/**
 * The files on which an answer depends, each with its stamp from before it was read. The program prints them as a line of
 * JSON, and then the answer. So the commit that mends an endless template is noticed, too. A later line replaces them.
 */
export type Stamps = readonly (readonly [file: string, stamp: string])[];

/** A text that changes when the file or the list of a folder does, and when it comes or goes. */
export async function stampOf(file: string): Promise<string> {
  const facts = await stat(file).catch(() => undefined);
  return facts === undefined ? '' : `${facts.ino} ${facts.size} ${facts.mtimeMs}`;
}

/** Starts the program at entryPath anew for each request, so it needs no memory in between. */
export function createRepoServer(entryPath: string, { downloads = false, clock = realClock } = {}): RepoServer {
  return {
    async ask(request, onChange) {
      const lines = await run(entryPath, request, downloads ? ['--downloads'] : []);
      const stamps: Stamps = JSON.parse(lines.findLast((line) => line.startsWith('[')) ?? '[]');
      const value = lines.find((line) => line.startsWith('{'));
      const serverStamp = new Map(stamps).get(serverStampName);
      const watching =
        serverStamp === undefined
          ? poll(clock, lookEveryMs, () => hasFileChanged(stamps), onChange)
          : poll(clock, askServerEveryMs, () => hasServerChanged(entryPath, request, serverStamp), onChange);
      if (stamps.length === 0) watching.dispose();
      const limits = `${runSecondsMax} seconds and ${heapMiBMax} MiB of memory, and may give ${answerBytesMax >> 20} MiB`;
      const problem = `Making the manifests ended early. It may take ${limits}. Does a template loop without end, or is the repository very large?`;
      return { value: value ? JSON.parse(value) : { problem }, ...watching };
    },
  };
}

/** Resolves with the whole lines that the program has printed, however it ends. */
function run(entryPath: string, request: unknown, flags: readonly string[]): Promise<readonly string[]> {
  const options = {
    cwd: path.dirname(entryPath), // never a folder that a repository could have filled
    env: { ...process.env, ELECTRON_RUN_AS_NODE: '1' },
    killSignal: 'SIGKILL',
    maxBuffer: answerBytesMax,
    windowsHide: true,
  } as const;
  return new Promise((resolve) => {
    const words = [`--max-old-space-size=${heapMiBMax}`, entryPath, ...flags];
    const child = execFile(process.execPath, words, options, (_error, out) => {
      clearTimeout(deadline);
      resolve(out.split('\n').slice(0, -1).filter(Boolean));
    });
    const deadline = setTimeout(() => child.kill('SIGKILL'), runSecondsMax * 1000);
    child.stdout?.on('data', () => deadline.refresh());
    child.stdin?.on('error', () => undefined).end(JSON.stringify(request));
  });
}

/**
 * Looks at the stamps, and starts no program for that. The system's own notifications would hold the folder open on
 * Windows, miss a repository that is made anew, and fail on shared drives.
 */
async function hasFileChanged(stamps: Stamps): Promise<boolean> {
  const now = await Promise.all(stamps.map(([file]) => stampOf(file)));
  return stamps.some(([, stamp], index) => stamp !== now[index]);
}

async function hasServerChanged(entryPath: string, request: unknown, stamp: string): Promise<boolean> {
  const [now = '""'] = await run(entryPath, request, ['--server-stamp']);
  return JSON.parse(now) !== stamp;
}

function poll(clock: Clock, periodMs: number, hasChanged: () => Promise<boolean>, onChange: () => void): Disposable {
  let timer: Disposable | undefined;
  const look = async () => {
    const isChanged = await hasChanged();
    if (timer === undefined) return;
    if (isChanged) onChange();
    else timer = clock.schedule(periodMs, look);
  };
  timer = clock.schedule(periodMs, look);
  return toDisposable(() => {
    timer?.dispose();
    timer = undefined;
  });
}
