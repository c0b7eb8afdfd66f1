import { fstatSync, openSync } from 'node:fs';
import type { ReadStream } from 'node:tty';
import { message, type Message } from '../../../base/index.ts';
import { platform } from '../../../platform/real/systems/index.ts';

/** Where a command reads its input. */
export interface StandardInput {
  readonly stream: ReadStream;
  /** For programs that the command starts: the console's file descriptor, or 0. */
  readonly descriptor: number;
  /** Set if the command runs in a terminal whose keyboard it can't reach. It tells the user what to do. */
  readonly keyboardAdvice?: Message;
}

const keyboardAdvice = message(
  'This terminal does not pass your keys to Drydock\'s tools. For -it and for prompts, use the lab\'s terminal: set drydock.terminal to "lab", then press F1 and run "Drydock: Open Drydock Terminal".',
);

/** Loaded late, because a command whose output is a pipe starts without it. */
const loadTty = () => process.getBuiltinModule('node:tty');

let opened: StandardInput | undefined;

/**
 * Opens standard input, once. On Windows, VS Code's executable is a GUI program: it attaches its output to the console,
 * but its stdin is NUL. The keys then come from the console's own device.
 */
export function standardInput(): StandardInput {
  opened ??= hasLostKeyboard()
    ? (openWindowsConsole() ?? { stream: process.stdin, descriptor: 0, keyboardAdvice })
    : { stream: process.stdin, descriptor: 0 };
  return opened;
}

/** The stdin for a program that a command starts. It leaves a pipe unopened, which would make it non-blocking. */
export function inheritedInput(): number | 'inherit' {
  return hasLostKeyboard() ? standardInput().descriptor : 'inherit';
}

/** A pipe or a file is the user's choice. `< NUL` is too, but it looks the same as a missing stdin. */
function hasLostKeyboard(): boolean {
  if (process.versions['electron'] === undefined || !process.stdout.isTTY || loadTty().isatty(0)) return false;
  try {
    return fstatSync(0).isCharacterDevice();
  } catch {
    return true; // there is no stdin at all
  }
}

function openWindowsConsole(): StandardInput | undefined {
  if (platform !== 'win32') return undefined;
  try {
    // Raw mode needs the right to write.
    const descriptor = openSync('\\\\.\\CONIN$', 'r+');
    return { stream: new (loadTty().ReadStream)(descriptor), descriptor };
  } catch {
    return undefined;
  }
}
