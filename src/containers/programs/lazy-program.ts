import type { Program } from '../process/process.ts';

/** A program whose code is loaded when it first runs. Loading takes no simulated time. */
export function lazyProgram(load: () => Promise<Program>): Program {
  return async (process) => {
    const loading = load();
    process.system.clock.holdFor?.(loading);
    const result = (await process.block(loading))(process);
    return result === 'resident' ? process.exited : result;
  };
}
