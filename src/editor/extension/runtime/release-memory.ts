import { type Disposable, toDisposable } from '../../../base/index.ts';
import type { Clock } from '../../../platform/index.ts';

/** The process of the extension host, which all extensions share. */
export interface HostProcess {
  memoryUsage(): Pick<NodeJS.MemoryUsage, 'rss' | 'heapUsed'>;
  cpuUsage(): NodeJS.CpuUsage;
  /** A collection that also gives free pages back to the system. */
  collectAll(): Promise<void>;
}

const periodMs = 10_000;
/** The process is idle if it computes for less than this share of the time. */
const idleShareMax = 0.05;
/** Without spare pages, VS Code's extensions and Drydock take about 230 MB. */
const residentBytesMin = 300e6;
/** What a collection has left belongs to somebody, so the next one waits for this much more. */
const growthBytesMin = 96e6;
/** The collection stops all extensions for about 1 ms for each MB of the heap. */
const heapBytesMax = 250e6;

/**
 * Gives the host's free memory back while it is idle. Loading the course grows V8's space for young objects to 128 MB.
 * V8 keeps those pages in a pool until it collects to save memory, which it may never do.
 */
export function releaseSpareMemory(clock: Clock, host: HostProcess = thisProcess): Disposable {
  let cpuBeforeMs = cpuMsOf(host);
  let leftBytes = 0;
  const look = (): void => {
    timer = clock.schedule(periodMs, look);
    const cpuMs = cpuMsOf(host);
    const isIdle = cpuMs - cpuBeforeMs < periodMs * idleShareMax;
    cpuBeforeMs = cpuMs;
    if (!isIdle) return;
    const { rss, heapUsed } = host.memoryUsage();
    if (heapUsed > heapBytesMax || rss < Math.max(residentBytesMin, leftBytes + growthBytesMin)) return;

    const noteRest = (): void => {
      leftBytes = host.memoryUsage().rss;
    };
    host.collectAll().then(noteRest, noteRest); // a host without an inspector keeps its memory
  };
  let timer = clock.schedule(periodMs, look);
  return toDisposable(() => timer.dispose());
}

function cpuMsOf(host: HostProcess): number {
  const { user, system } = host.cpuUsage();
  return (user + system) / 1000;
}

/** The process that runs this code. */
export const thisProcess: HostProcess = {
  memoryUsage: () => process.memoryUsage(),
  cpuUsage: () => process.cpuUsage(),
  // A session inside the process opens no port, and changes none of the V8 flags that the other extensions share.
  async collectAll() {
    const session = new (process.getBuiltinModule('node:inspector').Session)();
    session.connect();
    await new Promise((resolve) => session.post('HeapProfiler.collectGarbage', resolve));
    setImmediate(() => session.disconnect()); // not while V8 is still answering
  },
};
