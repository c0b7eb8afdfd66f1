import type { Process } from '../kernel/process/process.ts';
import { hasBusybox } from './error-messages.ts';

/** Lets top or watch end with 0 when it is asked to stop, as those of procps do. Those of busybox have no handler. */
export function exitOnStopSignals(process: Process): void {
  // Other processes keep the default for INT, because the lab's shell notices Ctrl-C by the exit code 130.
  const signals = process.isInit ? (['TERM', 'INT'] as const) : (['TERM'] as const);
  if (!hasBusybox(process)) for (const signal of signals) process.handle(signal, () => process.finish(0));
}
