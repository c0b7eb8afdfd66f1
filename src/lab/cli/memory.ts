import { getHeapStatistics, setFlagsFromString } from 'node:v8';

/**
 * Under load Node.js lets the space for young objects grow to 100 MB, and often keeps it. It also lets garbage grow to
 * several times the size of all living objects, and keeps the room for it. Less of both costs little time.
 */
const busyFlags = '--semi-space-growth-factor=1 --heap-growing-percent=40 --no-optimize-for-size';
/** Beside a large heap those 100 MB matter little, but without them garbage collection takes almost half of the time. */
const largeFlags = '--semi-space-growth-factor=2 --heap-growing-percent=40 --no-optimize-for-size';
const largeHeapBytes = 400 * 1024 * 1024;
/**
 * Node.js gives free memory back only when a program makes almost no new objects, but a cluster always makes some. With
 * this flag it does so anyway, in small steps.
 */
const quietFlags = '--semi-space-growth-factor=1 --heap-growing-percent=40 --optimize-for-size';
/** In Node.js 20, --optimize-for-size also sets the last flag. */
const defaultFlags =
  '--semi-space-growth-factor=2 --heap-growing-percent=0 --no-optimize-for-size --max-semi-space-size=0';

/** How often the flags are chosen. At the first time the cluster is up, so they don't slow its start. */
const periodMs = 3_000;
/** The process is quiet if it computes for less than this share of the time. */
const quietShareMax = 0.1;

/** Keeps the memory of this process small from now on. */
export function keepMemorySmall(): void {
  let before = process.cpuUsage();
  setInterval(() => {
    const { user, system } = process.cpuUsage(before);
    before = process.cpuUsage();
    if ((user + system) / 1000 < periodMs * quietShareMax) setFlagsFromString(quietFlags);
    else setFlagsFromString(getHeapStatistics().used_heap_size > largeHeapBytes ? largeFlags : busyFlags);
  }, periodMs).unref();
}

/** Runs something with V8's own flags. At the next start, V8 refuses bytecode that was saved with other flags. */
export function withDefaultFlags(run: () => void): void {
  setFlagsFromString(defaultFlags);
  run();
  setFlagsFromString(busyFlags);
}
