import { type Message, messageOf } from '../../base/index.ts';
import { type Command, defineCommand, FlagError, type Flags, type UserFiles } from '../shared/index.ts';
import type { DockerMachine, EngineClient } from './engine-client.ts';

/** What a command works with. */
export interface Docker {
  readonly machine: DockerMachine;
  readonly engine: EngineClient;
  readonly userFiles: UserFiles;
  /** The flags that the user has typed. */
  readonly given: ReadonlySet<string>;
  /** The values of the flags before the command, as in `compose -f x up`. */
  readonly groupFlags: Readonly<Record<string, unknown>>;
  /** True if a build looks for Containerfile and .containerignore first, as Podman does. */
  readonly prefersContainerfile?: boolean;
  /** Writes lines to stdout. */
  print(...lines: readonly string[]): Promise<void>;
  /** Writes lines to stderr. */
  warn(...lines: readonly string[]): Promise<void>;
}

/** A command or a group. An error ends docker with its message and exit code 1. Help lists only its first name. */
export interface DockerCommand<F extends Flags = Flags> extends Command<Docker, F> {
  /** What the flag --version of a group prints. */
  readonly version?: string;
  /** What to do in place of a flag or subcommand that only the original has. */
  readonly alternatives?: ReadonlyMap<string, Message>;
}

/** Ends docker with an exit code, and with a message and a hint if it has them. */
export class DockerExit extends Error {
  readonly exitCode: number;
  readonly hint: string;
  constructor(exitCode: number, message = '', hint = '') {
    super(message);
    this.exitCode = exitCode;
    this.hint = hint;
  }
}

/** Gives the values of a command's flags their types. */
export const dockerCommand: <F extends Flags>(command: DockerCommand<F>) => DockerCommand = defineCommand;

/** Reads the value of a flag such as `-m, --memory`. Reports an error as a wrong command line. */
export function flagValue<T>(shownName: string, value: string, read: (value: string) => T): T {
  try {
    return read(value);
  } catch (error) {
    throw new FlagError(`invalid argument "${value}" for "${shownName}" flag: ${messageOf(error)}`);
  }
}

/** Acts on each name in turn, even if some fail. Reports the failures at the end. */
export async function forEachName(
  names: readonly string[],
  act: (name: string, index: number) => Promise<unknown>,
  lastLine?: (failed: readonly string[]) => string,
): Promise<void> {
  const failed: string[] = [];
  const lines: string[] = [];
  for (const [index, name] of names.entries())
    await act(name, index).catch((error: unknown) => {
      failed.push(name);
      lines.push(messageOf(error));
    });
  if (failed.length > 0) throw new Error([...lines, ...(lastLine ? [lastLine(failed)] : [])].join('\n'));
}
