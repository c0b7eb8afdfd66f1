import type { CommandError } from '../errors.ts';
import type { Kubectl } from '../kubectl.ts';
import type { Flag, Flags, FlagValues } from '../../shared/index.ts';
import type { GlobalFlags } from './global-flags.ts';

/** One command: its names, its flags and what it does. */
export interface Command {
  readonly name: string;
  readonly aliases?: readonly string[];
  /** Words that people type when they mean this command. */
  readonly meantBy?: readonly string[];
  /** One line of help. */
  readonly summary: string;
  readonly hidden?: true;
  /** What follows the command's name in the usage line, e.g. `TYPE/NAME [flags]`. */
  readonly usage: string;
  /** Further paragraphs of help, after the summary. */
  readonly description?: string;
  readonly examples?: readonly Example[];
  readonly flags: Flags;
  readonly commands?: readonly Command[];
  /** The same commands, grouped under the headings that help shows. */
  readonly groups?: Readonly<Record<string, readonly Command[]>>;
  /** Names of the flags that the user must give. */
  readonly required?: readonly string[];
  /** For a flag that older versions of the command had: returns a hint on what to type today. */
  readonly todaysCommand?: (flag: string, args: readonly string[]) => string | undefined;
  /** Makes the error for a wrong flag, if this command words it differently from other commands. */
  readonly flagError?: (path: string, message: string) => CommandError;
  /** The command gets all arguments unparsed, flags too. */
  readonly passesFlags?: true;
  /** The command works only on kubeconfigs: it asks no server, has its own --cluster, and needs no existing file. */
  readonly changesConfig?: true;
  /** What a shell offers as arguments when the user presses Tab. */
  readonly completes?: ArgumentCompletion;
  /** Resolves with the exit code, or with nothing for 0. */
  run?(call: Call): Promise<number | void>;
}

/** An example in the help: what it is good for, and the command line. */
export type Example = readonly [purpose: string, line: string];

/** resource: TYPE NAME or TYPE/NAME; types: only names of objects of these types. */
export type ArgumentCompletion = 'resource' | 'pod' | 'node' | { readonly types: readonly string[] };

/** One use of a command. */
export interface Call<F extends Flags = Flags> {
  readonly kubectl: Kubectl;
  /** e.g. `kubectl create deployment` */
  readonly path: string;
  /** The whole command line with the flags last, as --record stores it. */
  readonly commandLine: string;
  readonly flags: FlagValues<F & GlobalFlags>;
  readonly args: readonly string[];
  /** How many arguments stand before `--`; undefined if there is no `--`. */
  readonly beforeDashes: number | undefined;
  /** True if the user gave the flag in the command line. */
  given(flag: keyof F & string): boolean;
}

/** Makes a command whose run knows the types of its flags. */
export function command<F extends Flags = Record<never, Flag>>(
  definition: Omit<Command, 'flags' | 'run'> & {
    readonly flags?: F;
    run?(call: Call<F>): Promise<number | void>;
  },
): Command {
  return { flags: {}, ...definition } as Command; // run is only ever called with the values of these flags
}

/** The command below another one that has this name or alias. */
export const subcommandOf = ({ commands }: Command, word: string): Command | undefined =>
  commands?.find(({ name, aliases }) => name === word || aliases?.includes(word));
