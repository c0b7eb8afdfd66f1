/** The ways in which a program ends: by `exit`, by an error, because it needs the desktop, or because nothing is left. */
import { desktopOnlyExitCode, desktopOnlyText } from '../../../base/desktop-only.ts';
import { countReferenced, onNoneReferenced } from '../../../platform/browser/event-loop.ts';
import { process } from '../../../platform/browser/node/process.ts';
import { DesktopOnlyError } from '../../../platform/browser/refusals.ts';
import { closeChannel, hasEnded } from './channel.ts';
import { describeUncaught, isFailedImport } from './compile.ts';
import { print } from './output.ts';

/** The browser's own timers, which do not count as work that is left. */
const startTimer = globalThis.setTimeout.bind(globalThis);
const stopTimer = globalThis.clearTimeout.bind(globalThis);

let isExiting = false;

/** `process.exit`. */
export function exit(code?: number | string): never {
  emitExit(code);
  throw new Error('the process has ended'); // a Worker has no other way to stop the running code
}

/** Ends the program with one sentence that names the desktop. It can't catch that, and then blame itself. */
export function refuse(name: string): never {
  endForDesktop(name);
  throw new DesktopOnlyError(name);
}

/** Does what Node.js does with an error that nothing has caught. */
export function handleUncaught(error: unknown, origin: 'uncaughtException' | 'unhandledRejection'): void {
  if (hasEnded()) return;
  if (error instanceof DesktopOnlyError) return endForDesktop(error.what);
  if (isFailedImport(error)) return endForDesktop('import()');
  try {
    if (!isExiting && process.emit('uncaughtException', error, origin)) return;
    fail(error, 1);
  } catch (second) {
    fail(second, 7); // the handler itself has failed
  }
}

/** Ends the process whenever nothing keeps it alive any more. Call it after the program's first run. */
export function exitWhenIdle(): void {
  let timer: NodeJS.Timeout | undefined;
  // Promises may still start something. A browser also reports a rejected one only in a later task.
  const whenStillIdle = (run: () => void) => {
    stopTimer(timer);
    timer = startTimer(() => {
      timer = startTimer(() => countReferenced() === 0 && run(), 1);
    }, 1);
  };
  const onIdle = () =>
    whenStillIdle(() => {
      whenStillIdle(() => emitExit(undefined)); // a listener that starts more work replaces this
      process.emit('beforeExit', process.exitCode ?? 0);
    });
  onNoneReferenced(onIdle);
  onIdle();
}

function emitExit(code: number | string | undefined): void {
  if (code !== undefined) process.exitCode = Number(code);
  if (!isExiting) {
    isExiting = true;
    process.emit('exit', process.exitCode ?? 0);
  }
  closeChannel(Number(process.exitCode ?? 0) & 0xff);
}

function fail(error: unknown, code: number): void {
  print(2, `${describeUncaught(error)}\n\nNode.js ${process.version}\n`);
  emitExit(code);
}

function endForDesktop(name: string): void {
  print(2, `${desktopOnlyText(name)}\n`);
  closeChannel(desktopOnlyExitCode);
}
