import type { ChildProcess } from 'node:child_process';
import { subscribe, unsubscribe } from 'node:diagnostics_channel';
import { readdirSync, readFileSync } from 'node:fs';
import { setTimeout as sleep } from 'node:timers/promises';
import type { Disposable } from '../../src/base/index.ts';

/** What the child processes do, as far as Linux's /proc tells. Elsewhere they always seem to be at work. */
export interface ChildActivity extends Disposable {
  /**
   * How many programs of pods have slept since the last call. They are taken to wait for a request, as luksa/kubia does.
   * Any other child, such as kubectl on a node, may wait for a timer of its own.
   */
  countSleepingPods(): number;
  /** Resolves when the children have got so much CPU time, or want no more. */
  letCompute(cpuMs: number): Promise<void>;
}

/** Follows the child processes that start from now on. */
export function watchChildActivity(): ChildActivity {
  /** Each with its CPU time when all its threads were last seen asleep. */
  const children = new Map<ChildProcess, number | undefined>();
  const onSpawn = (message: unknown): void => {
    const { process: child } = message as { readonly process: ChildProcess };
    children.set(child, undefined);
    child.once('exit', () => children.delete(child));
  };
  const hasSlept = (child: ChildProcess): boolean => {
    if (wantsCpu(child.pid)) return false;
    const cpuMs = cpuMsOf(child.pid);
    if (cpuMs > 0 && cpuMs === children.get(child)) return true;
    if (!threadsOf(child).some(wantsCpu)) children.set(child, cpuMs);
    return false;
  };
  subscribe('child_process', onSpawn);
  return {
    countSleepingPods: () => [...children.keys()].filter((child) => isOfPod(child) && hasSlept(child)).length,
    async letCompute(cpuMs) {
      for (const thread of [...children.keys()].flatMap(threadsOf).filter(wantsCpu))
        for (const endMs = cpuMsOf(thread) + cpuMs; wantsCpu(thread) && cpuMsOf(thread) < endMs;) await sleep(cpuMs);
    },
    dispose: () => void unsubscribe('child_process', onSpawn),
  };
}

type ThreadId = number | undefined;

const isOfPod = ({ spawnargs }: ChildProcess): boolean => spawnargs.at(-1)?.endsWith('pod-preload.js') === true;
/** R: it runs, or waits for a core. D: it waits for the disk. */
const wantsCpu = (thread: ThreadId): boolean => /\) [RD] /.test(readOfThread(thread, 'stat'));
const cpuMsOf = (thread: ThreadId): number => Number(readOfThread(thread, 'schedstat').split(' ')[0]) / 1e6;

function threadsOf({ pid }: ChildProcess): readonly ThreadId[] {
  try {
    return readdirSync(`/proc/${pid}/task`).map(Number);
  } catch {
    return []; // it has ended, or there is no /proc
  }
}

function readOfThread(thread: ThreadId, file: string): string {
  try {
    return readFileSync(`/proc/${thread}/task/${thread}/${file}`, 'utf8');
  } catch {
    return ''; // as above
  }
}
