import { fail, Interrupted, Quit, ViError } from './errors.ts';
import { runExLine } from './ex/run-ex-line.ts';
import type { Keyboard } from './keys.ts';
import { runNormalCommand } from './normal.ts';
import { type ViFile, ViState } from './state.ts';

/** A line of the vimrc, or a command from the arguments. */
export interface StartCommand {
  readonly line: string;
  /** Names it in an error. */
  readonly origin: string;
  readonly isFromVimrc?: boolean;
  /** The error that it gives instead of running. */
  readonly refusal?: string;
}

/** An editor for a file. It knows no terminal. Throws ViError if the file has too many lines. */
export const createEditor = (file: ViFile, keyboard: Keyboard): ViState =>
  new ViState(file, keyboard, runNormalCommand);

/** Runs the start commands, and then the user's. Resolves with the exit code. */
export async function runEditor(vi: ViState, startCommands: readonly StartCommand[]): Promise<number> {
  try {
    await interruptible(vi, start(vi, startCommands));
    while (true) await interruptible(vi, runNormalCommand(vi));
  } catch (error) {
    if (error instanceof Quit) return error.exitCode;
    throw error;
  }
}

/** A line that fails does not stop the others. The first error is shown. */
async function start(vi: ViState, commands: readonly StartCommand[]): Promise<void> {
  let firstError: string | undefined;
  vi.cursor = vi.buffer.firstNonBlank(0);
  for (const { line, origin, isFromVimrc = false, refusal } of commands) {
    try {
      if (refusal !== undefined) fail(refusal);
      vi.isReadingVimrc = isFromVimrc;
      await runExLine(vi, line);
    } catch (error) {
      if (!(error instanceof ViError)) throw error;
      firstError ??= `${origin}: ${error.message}`;
    } finally {
      vi.isReadingVimrc = false;
    }
  }
  vi.message = firstError ?? (vi.message || 'i: type text   Esc, then :wq: save and quit   :q!: quit   :help');
}

async function interruptible(vi: ViState, work: Promise<void>): Promise<void> {
  try {
    await work;
  } catch (error) {
    if (!(error instanceof Interrupted)) throw error;
    vi.input.dropReplays();
    vi.message = 'Interrupted';
  }
}
