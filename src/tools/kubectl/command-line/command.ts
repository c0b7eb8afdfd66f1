import type { Translate } from '../../../base/index.ts';
import type { CommandError } from '../errors.ts';
import type { Kubectl } from '../kubectl.ts';
import {
  type Command as TreeCommand,
  defineCommand,
  type Flag,
  type Flags,
  type FlagValues,
} from '../../shared/index.ts';
import type { GlobalFlags, GlobalValues } from './global-flags.ts';

/** A command, with what only kubectl needs for its help and its errors. */
export interface Command<F extends Flags = Flags> extends TreeCommand<Call<F>, F, Omit<GlobalValues, keyof F>> {
  readonly name: string;
  /** Words that people type when they mean this command. */
  readonly meantBy?: readonly string[];
  /** Further paragraphs of help, after the summary. */
  readonly description?: string;
  readonly examples?: readonly Example[];
  readonly commands?: Readonly<Record<string, Command>>;
  /** The same commands, grouped under the headings that help shows. */
  readonly groups?: Readonly<Record<string, readonly Command[]>>;
  /** Names of the flags that the user must give. */
  readonly required?: readonly string[];
  /** For a flag that older versions of the command had: returns a hint on what to type today. */
  readonly todaysCommand?: (flag: string, args: readonly string[], t: Translate) => string | undefined;
  /** Makes the error for a wrong flag, if this command words it differently from other commands. */
  readonly flagError?: (path: string, message: string) => CommandError;
  /** The command gets all arguments unparsed, flags too. */
  readonly passesFlags?: true;
  /** The command works only on kubeconfigs: it asks no server, has its own --cluster, and needs no existing file. */
  readonly changesConfig?: true;
  /** The command writes the objects of its files. The lab keeps these files for `drydock why --report`. */
  readonly appliesFiles?: true;
  /** What a shell offers as arguments when the user presses Tab. */
  readonly completes?: ArgumentCompletion;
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
  /** For global flags and for validation. Reading a flag here does not count as using it. */
  readonly flags: FlagValues<F & GlobalFlags>;
  readonly args: readonly string[];
  /** How many arguments stand before `--`; undefined if there is no `--`. */
  readonly beforeDashes: number | undefined;
  /** True if the user gave the flag in the command line. */
  given(flag: keyof F & string): boolean;
}

/** Makes a command whose run knows the types of its flags. */
export const command: <F extends Flags = Record<never, Flag>>(definition: Command<F>) => Command = defineCommand;

/** The subcommands of a group. */
export const byName = (commands: readonly Command[]): Readonly<Record<string, Command>> =>
  Object.fromEntries(commands.map((each) => [each.name, each]));

/** Of fields that are named after flags, those whose flag the user gave. */
export const givenFields = <T extends object>(given: (flag: keyof T) => boolean, fields: T): object =>
  Object.fromEntries(Object.entries(fields).filter(([name]) => given(name as keyof T)));
