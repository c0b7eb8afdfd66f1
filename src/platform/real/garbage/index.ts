import { createRequire } from 'node:module';
import { runInNewContext } from 'node:vm';

/** A smaller program is far from the limit at which V8 must collect. So a short command loses no time. */
const collectedBytesMin = 32 * 1024 * 1024;

let collect: (() => void) | undefined;

/**
 * Keeps this process from hanging in `process.exit`. Node.js waits there for the threads of V8's compiler. If the heap
 * is over its limit, such a thread waits for a garbage collection, which then never comes. So this collects first.
 */
export function collectGarbageAtExit(): void {
  const { memoryUsage } = process; // a learner's test may replace it
  process.once('exit', () => {
    const { heapUsed, external } = memoryUsage();
    if (heapUsed + external >= collectedBytesMin) collectGarbage();
  });
}

/** Runs the garbage collector. Node.js offers it only with a flag, which can be set later. */
export function collectGarbage(): void {
  if (collect === undefined) {
    // An import would cost time at every start of a pod's program.
    const v8 = createRequire(process.execPath)('node:v8') as typeof import('node:v8');
    v8.setFlagsFromString('--expose-gc');
    collect = runInNewContext('gc') as () => void;
    v8.setFlagsFromString('--no-expose-gc');
  }
  collect();
}
