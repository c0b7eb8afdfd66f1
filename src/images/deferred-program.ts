import type { Program } from '../linux/kernel/index.ts';
import { commandOf } from '../linux/lib/index.ts';

/**
 * A program that is first looked at when it runs, so that the build can leave it out of the start (see
 * scripts/split/not-at-start.ts). Unlike lazyProgram it starts synchronously, so no signal or connection can come first.
 */
export function deferredProgram(get: () => Program): Program {
  let program: Program | undefined;
  const run: Program = (process) => (program ??= get())(process);
  return Object.assign(run, { describe: () => commandOf((program ??= get())) });
}
