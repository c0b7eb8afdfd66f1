import { createDeferred, Emitter, messageOf } from '../../../base/index.ts';
import { waitForStop } from '../../../lab/cli/wait-for-stop.ts';
import { realClock } from '../../../platform/real/clock.ts';
import type { ClusterProcess } from '../../extension/runtime/cluster-process.ts';
import { startNodeWorker, untilCrashAnswered } from './crash-guard.ts';
import type { TabLabOptions } from './start-host.ts';

/** How each running lab is ended, by its process id. */
const running = new Map<number, (reason: string) => Promise<void>>();
let lastPid = process.pid;

// The extension asks a lab's process whether it lives, and a replay kills it. A lab in this thread can only end in order.
const killOther = process.kill;
process.kill = (pid, signal = 'SIGTERM') => {
  const end = running.get(pid);
  if (end === undefined) return killOther(pid, signal);
  if (signal !== 0) void end(String(signal));
  return true;
};

/** Loads the lab's code. */
export const loadLab = () => import('./start-host.ts');

/** Like startClusterProcess, but the lab runs in this thread. A slow download has no deadline. */
export function startTabLab(options: TabLabOptions): ClusterProcess {
  const pid = ++lastPid;
  const ending = new AbortController();
  const exited = createDeferred<string>();
  const starting = Promise.all([loadLab(), untilCrashAnswered()]).then(([{ startTabHost }]) =>
    ending.signal.aborted ? undefined : startTabHost(options, startNodeWorker, ending.signal),
  );
  let stopProblem: string | undefined;

  const end = async (reason: string): Promise<void> => {
    if (!ending.signal.aborted) {
      ending.abort();
      const stopped = starting.catch(() => undefined).then((host) => host?.stop());
      stopProblem = await waitForStop(stopped, realClock, options.onLog);
      running.delete(pid);
      exited.resolve(reason);
    }
    await exited.promise;
  };
  running.set(pid, end);

  const failed = starting.then(async (host) => throwIfError(await (host?.failed ?? exited.promise)));
  failed.catch((error: unknown) => {
    options.onLog(messageOf(error));
    return end('code 1');
  });
  const over = exited.promise.then((reason) => Promise.reject(new Error(`the cluster host ended with ${reason}`)));
  const up = starting.then((host) => host?.ready ?? over);
  const ready = Promise.race([failed.then(() => over), up, over]).then(() => options.kubeconfigPath);
  ready.catch(() => undefined); // nobody may be waiting for it
  return {
    pid,
    ready,
    onWaiting: new Emitter<number>().event,
    exited: exited.promise,
    get stopProblem() {
      return stopProblem;
    },
    setPortsReleased(isReleased) {
      // Requests keep their order, also those that come while the lab starts.
      starting.then((host) => host?.setPortsReleased?.(isReleased)).catch((error) => options.onLog(messageOf(error)));
    },
    stop: () => end('code 0'),
  };
}

function throwIfError(outcome: unknown): void {
  if (outcome instanceof Error) throw outcome;
}

/** Ends all labs in order. */
export async function stopTabLabs(): Promise<void> {
  await Promise.all([...running.values()].map((end) => end('code 0')));
}
