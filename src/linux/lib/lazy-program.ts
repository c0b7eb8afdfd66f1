import type { Process, Program } from '../kernel/process/process.ts';
import { commandOf, type DescribedProgram } from './command/index.ts';

/** A program whose code is loaded when it first runs. Loading takes no simulated time. */
export function lazyProgram(load: () => Promise<Program>): DescribedProgram {
  const program: Program = async (process) => {
    // PID 1 would lose a signal that comes before the program can set its handlers.
    const unblock = process.isInit ? process.blockSignals() : undefined;
    const result = (await loaded(process, load()))(process);
    unblock?.();
    return result === 'resident' ? process.exited : result;
  };
  return Object.assign(program, { describe: () => load().then(commandOf) });
}

/** Waits for code that a process needs. A simulated clock stands still meanwhile. */
export function loaded<T>(process: Process, loading: Promise<T>): Promise<T> {
  process.system.clock.holdFor?.(loading);
  return process.block(loading);
}
