import type { ChildProcess } from 'node:child_process';
import { execFileSync } from 'node:child_process';
import { once } from 'node:events';
import { setTimeout as sleep } from 'node:timers/promises';
import type { ClusterCredentials } from '../../../src/editor/extension/cluster/connection/kubeconfig.ts';

/** How many nodes both clusters have. Each takes 110 pods. */
export const nodeCount = 4;
const retryMs = 10;
const patienceMs = 120_000;

/** A cluster whose API server answers. */
export interface Running {
  readonly credentials: ClusterCredentials;
  /** Resolves when everything that a pod needs was started. */
  readonly started: Promise<void>;
}

/** One of the two clusters, with its folder. It can be started again after a stop. */
export interface Contender {
  start(): Promise<Running>;
  /** The processes of the last start. */
  readonly processes: readonly ChildProcess[];
  stop(): Promise<void>;
}

/** Repeats a request until it succeeds. Rejects with its last error after two minutes. */
export async function untilAccepted<T>(request: () => Promise<T>): Promise<T> {
  const endMs = performance.now() + patienceMs;
  for (;;) {
    try {
      return await request();
    } catch (error) {
      if (performance.now() > endMs) throw error;
      await sleep(retryMs);
    }
  }
}

/** Ends the processes in the opposite order of their start, and empties the list. */
export async function endAll(processes: ChildProcess[], signal: NodeJS.Signals): Promise<void> {
  for (const child of processes.splice(0).reverse()) if (child.kill(signal)) await once(child, 'exit');
}

/** The sum of the processes' resident memory, in MB. */
export function residentMegabytes(processes: readonly ChildProcess[]): number {
  const listed = execFileSync('ps', ['-o', 'rss=', '-p', processes.map(({ pid }) => pid).join()], { encoding: 'utf8' });
  return listed.split('\n').reduce((sum, kibibytes) => sum + (Number(kibibytes) * 1024) / 1e6, 0);
}
