import { serverText } from '../../../base/index.ts';
import type { Process, Program } from '../../kernel/process/process.ts';
import { hasBusybox, programName, warnOfFlag } from '../error-messages.ts';
import { AppletFlagError, appletLacks, checkAppletFlag } from './busybox.ts';
import { type Command, parseCommandLine } from './command.ts';
import { type Flags, notSimulatedIn, operands, readFlags } from './flag.ts';
import { helpOf } from './help.ts';
import { UsageError } from './usage-error.ts';

/** A command that is an executable. */
export interface ProgramCommand<F extends Flags = Flags> extends Command<F> {
  /** The exit code for a wrong command line. Default: 1. */
  readonly usageExitCode?: number | { readonly gnu: number; readonly busybox: number };
  /** Reports a wrong command line, for a program whose wording is not getopt's. */
  refuse?(process: Process, message: string): Promise<number>;
}

/** A program that can tell its command. Those that pass their line on to another program can't. */
export type DescribedProgram = Program & { readonly describe?: () => Promise<Command | undefined> };

/** Gives the values of a subcommand's flags their types. */
export function defineSubcommand<F extends Flags>(command: Command<F>): Command {
  return command as Command;
}

/** Makes the program that parses a command's line, answers `--help`, and reports usage errors. */
export function defineCommand<F extends Flags>(typed: ProgramCommand<F>): DescribedProgram {
  const command = typed as ProgramCommand;
  const program: Program = (process) => {
    const refuse = (error: unknown): Promise<number> => {
      if (!(error instanceof UsageError)) throw error;
      return command.refuse?.(process, error.message) ?? refuseAsGetopt(process, error, command);
    };
    try {
      const result = invoke(process, command);
      return typeof result === 'object' ? result.catch(refuse) : result;
    } catch (error) {
      return refuse(error);
    }
  };
  return Object.assign(program, { describe: async () => command });
}

/** Gives `wrapper` the command of the program that it calls. */
export function wrapProgram(program: DescribedProgram, wrapper: Program): DescribedProgram {
  return Object.assign(wrapper, { describe: () => commandOf(program) });
}

/** Loads the program if necessary. */
export const commandOf = async (program: DescribedProgram): Promise<Command | undefined> => program.describe?.();

function invoke(process: Process, root: Command): ReturnType<Program> {
  const { command, path, line } = parseCommandLine(root, process.args.slice(1), process);
  if (line === 'help') {
    const name = [programName(process), ...path].join(' ');
    return process.print(helpOf(name, command, (spelling) => !appletLacks(process, spelling))).then(() => 0);
  }
  for (const { option, spelling } of line) if (option !== undefined) checkAppletFlag(process, spelling);
  for (const spelling of notSimulatedIn(line)) warnOfFlag(process, spelling);
  return command.run(process, readFlags(command.flags ?? {}, line), operands.read(line));
}

/** Reports a wrong command line as busybox and coreutils do. */
function refuseAsGetopt(
  process: Process,
  error: UsageError,
  { usageExitCode: code = 1 }: ProgramCommand,
): Promise<number> {
  const [name, isBusybox] = [programName(process), hasBusybox(process)];
  const { message } = error;
  const isUnknown = message.startsWith('unrecognized') && !(error instanceof AppletFlagError);
  const isTyped = process.file(2)?.terminal !== undefined && isUnknown;
  const hint = isTyped
    ? serverText("\nThis is the lab's own {0}, which has only the common options. See {0} --help.", name)
    : '';
  const problem = isBusybox ? message : message.replace(/^unrecognized option: (.)$/, "invalid option -- '$1'");
  return process.complain(
    `${name}: ${problem}${hint}`,
    typeof code === 'number' ? code : code[isBusybox ? 'busybox' : 'gnu'],
  );
}
