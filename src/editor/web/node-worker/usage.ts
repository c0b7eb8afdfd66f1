// What a program in a tab uses, and its limits:
// - CPU use is an estimate from timers, connections, bytes and the rounds of `pbkdf2`. Other computing counts only if
//   it blocks the program for two seconds, and then as one core.
// - Memory use is an estimate of 5 MiB, plus each `Buffer.alloc` of 16 KiB or more. Arrays and strings are not counted,
//   so a program that collects them without end can crash the tab.
// - Memory limit: The program is killed if these buffers exceed the limit after a garbage collection.
// - Output: At most 5,000 writes or 4 MB a second. When 8 MiB wait for a reader, further output is dropped with a
//   notice.

/**
 * What the program uses. A Worker can measure neither CPU time nor its heap, and elapsed time grows on a busy computer.
 * So both figures are estimates from the work that passes through Node.js' modules.
 */
import { usagePeriodMs } from '../../../images/nodejs/node-messages.ts';
import { setReferenced } from '../../../platform/browser/event-loop.ts';
import { closeChannel, tell } from './channel.ts';

/** The CPU time that each kind of work counts as. These are round guesses for Node.js on a laptop. */
const workMs = { timer: 0.02, print: 0.02, connection: 0.3, transfer: 0.1, byte: 0.000_002, hashRound: 0.000_5 };

/** The heap of a small server. */
const heapBytes = 5 * 1024 * 1024;
/** Smaller buffers are not counted. */
const countedBytesMin = 16 * 1024;
/** A program that never yields lets no buffer be freed. It is killed this far above its limit. */
const garbageBytesMax = 256 * 1024 * 1024;
/** A browser collects garbage soon after such an allocation. The pages are never touched, so they cost no memory. */
const pressureBytes = 64 * 1024 * 1024;
const collectRoundsMax = 20;
const collectRoundMs = 10;
/** On a busy computer, one collection may miss garbage, or report it late. */
const collectionsBeforeKill = 3;

let cpuMs = 0;
let bufferBytes = 0;

/** Adds work to the estimate of CPU time. */
export function countWork(kind: keyof typeof workMs, count = 1): void {
  cpuMs += workMs[kind] * count;
}

/** The estimates so far. */
export function estimateUsage(): Readonly<Record<'cpuMs' | 'heapBytes' | 'bufferBytes', number>> {
  return { cpuMs, heapBytes, bufferBytes };
}

/** Reports the estimates to the runtime from now on. It takes a program that can't report for a busy one. */
export function reportUsage(): void {
  let reportedCpuMs = 0;
  let reportedAtMs = performance.now();
  const report = () => {
    const nowMs = performance.now();
    const cores = Math.min(1, (cpuMs - reportedCpuMs) / Math.max(usagePeriodMs, nowMs - reportedAtMs));
    reportedCpuMs = cpuMs;
    reportedAtMs = nowMs;
    tell({ type: 'usage', cores, memoryBytes: heapBytes + bufferBytes });
  };
  report();
  setInterval(report, usagePeriodMs).unref();
}

/** Counts the buffers that are allocated from now on, and ends a program that keeps more than `bytesMax`. */
export function limitMemory(bytesMax: number): void {
  const freed = new FinalizationRegistry<number>((bytes) => (bufferBytes -= bytes));
  const roomBytes = bytesMax - heapBytes;
  let allocatedBytes = 0;
  let isChecking = false;
  const kill = () => {
    tell({ type: 'outOfMemory' });
    closeChannel(137);
  };
  const check = async () => {
    isChecking = true;
    for (let failures = 0; bufferBytes > roomBytes;) {
      const allocatedBefore = allocatedBytes;
      await collectGarbage();
      const keptBytes = bufferBytes - (allocatedBytes - allocatedBefore); // newer buffers had no chance to be freed
      failures = keptBytes > roomBytes ? failures + 1 : 0;
      if (failures === collectionsBeforeKill) return kill();
    }
    isChecking = false;
  };

  for (const name of ['alloc', 'allocUnsafe', 'allocUnsafeSlow'] as const) {
    const allocate = Buffer[name] as (size: number, ...more: unknown[]) => Buffer;
    const counted = (size: number, ...more: unknown[]) => {
      if (!(size >= countedBytesMin)) return allocate(size, ...more);
      if (size > roomBytes || bufferBytes + size > roomBytes + garbageBytesMax) {
        kill();
        throw new RangeError('Array buffer allocation failed');
      }
      const buffer = allocate(size, ...more);
      freed.register(buffer.buffer, size);
      bufferBytes += size;
      allocatedBytes += size;
      if (bufferBytes > roomBytes && !isChecking) void check();
      return buffer;
    };
    Object.assign(Buffer, { [name]: counted });
  }
}

/** A Worker can't order a collection. So this provokes one, and waits until an unused buffer is gone. */
async function collectGarbage(): Promise<void> {
  let isCollected = false;
  const witness = new FinalizationRegistry(() => (isCollected = true));
  const pause = () => new Promise((resolve) => setTimeout(resolve, collectRoundMs));
  setReferenced(witness, true);
  for (let round = 0; round < collectRoundsMax && !isCollected; round++) {
    witness.register(new ArrayBuffer(pressureBytes), undefined);
    await pause();
  }
  await pause(); // each registry reports in a task of its own
  setReferenced(witness, false);
}
