import { type Process, type Program, signalNumbers } from '../../linux/kernel/index.ts';
import { commandOf } from '../../linux/lib/index.ts';

/**
 * How the original of a built-in app ends at SIGTERM and SIGINT. `clean`: with 0. `signal`: with 128 and the signal's
 * number, as under tini or in Java. `go`: by Go's runtime, which exits with 2 if it can't die of the signal.
 */
export const stopHandlers = ['clean', 'signal', 'go'] as const;

export type StopHandler = (typeof stopHandlers)[number];

/** The file in which an image of `course-app` names its StopHandler. Without it, the app has none. */
export const stopHandlerFile: string = '/etc/course-app/stop-handler';

/** Gives a process the handlers of its original. */
export function handleStop(process: Process, handler: StopHandler): void {
  for (const name of ['TERM', 'INT'] as const) {
    const ofSignal = 128 + signalNumbers[name];
    const exitCode = { clean: 0, signal: ofSignal, go: process.isInit ? 2 : ofSignal }[handler];
    process.handle(name, () => process.finish(exitCode));
  }
}

/** A program whose original is written in Go, so that a signal ends it even as PID 1. It may set its own handlers. */
export function goProgram(program: Program): Program {
  const run: Program = (process) => {
    handleStop(process, 'go');
    return program(process);
  };
  return Object.assign(run, { describe: () => commandOf(program) });
}
