import { closest, messageOf } from '../../base/index.ts';
import { alignRows, showInvisible } from '../../formats/index.ts';
import {
  type Command as TreeCommand,
  completeWords,
  defineCommand as defineTreeCommand,
  type Dialect,
  dispatch,
  findCommand,
  flag,
  FlagError,
  type Flags,
  type Invocation,
  lackingCommands,
  parseFlags,
  type Tool as TreeTool,
  withHelpAsFlag,
} from '../shared/index.ts';
import { ExitError, type Session } from './session.ts';

/** A command of minikube or kind. */
export type Command<F extends Flags = Flags> = TreeCommand<Session, F, { readonly profile?: unknown }>;

/** minikube or kind. */
export interface Tool extends TreeTool<Command> {
  /** The exit code for a wrong command line. */
  readonly usageExitCode: number;
}

/** Gives the values of a command's flags their types. */
export const defineCommand: <F extends Flags>(command: Command<F>) => Command = defineTreeCommand;

const help = flag.boolean('Show this help', { short: 'h' });

/** Runs one command line. Never rejects; resolves with the exit code. */
export async function runCommand(session: Session, tool: Tool, args: readonly string[]): Promise<number> {
  const root: Tool = { ...tool, flags: { help, ...tool.flags }, sharesFlags: true };
  const invocation = findCommand<Command>(root, withHelpAsFlag(args));
  try {
    if (args[0] !== '__complete') return await dispatch(dialectFor(session), invocation);
    const words = await completeWords<Command>(root, args.slice(1), {
      operands: async ({ command, values }) => command.complete?.(session, values) ?? [],
    });
    await session.machine.output.write(words);
    return 0;
  } catch (error) {
    if (messageOf(error) !== '') await session.note(`Error: ${showInvisible(messageOf(error))}`);
    if (!(error instanceof FlagError)) return error instanceof ExitError ? error.exitCode : 1;
    await session.note(session.t("See '{0} --help' for what Drydock's version supports.", invocation.path));
    return tool.usageExitCode;
  }
}

const dialectFor = (session: Session): Dialect<Command> => ({
  printHelp: (invocation) => session.print(helpLines(invocation)),
  warn: ({ warnedFlags }) =>
    session.note(session.t('No effect in the lab: {0}', warnedFlags.map((name) => `--${name}`).join(', '))),
  countError: ({ path, command: { usage } }) =>
    new FlagError(usage ? `usage: ${path} ${usage}` : `"${path}" takes no arguments`),
  runGroup(invocation) {
    const { path, command, flags, args } = invocation;
    const [name] = parseFlags(flags, args, true).positional;
    if (name === undefined) return this.printHelp(invocation);
    if (lackingCommands(command).includes(name))
      throw new FlagError(session.t('Drydock does not have "{0}".', `${path} ${name}`));
    const meant = closest(name, Object.keys(command.commands ?? {}));
    throw new FlagError(`unknown command "${name}" for "${path}"${meant ? `. Did you mean "${meant}"?` : ''}`);
  },
  run: async ({ command }, { values, positional }) => command.run?.(session, values, positional),
});

function helpLines({ path, command, flags }: Invocation): readonly string[] {
  const section = (title: string, rows: readonly (readonly [string, string])[]) =>
    rows.length === 0 ? [] : ['', title, alignRows(rows.map(([name, text]) => [`  ${name}`, text])).trimEnd()];
  const commands = Object.entries(command.commands ?? {}).map(([name, { summary }]) => [name, summary] as const);
  const options = Object.entries(flags).map(
    ([name, { short, help }]) => [`${short ? `-${short},` : '   '} --${name}`, help] as const,
  );
  return [
    command.summary,
    '',
    `Usage: ${path} [flags] ${command.usage ?? (command.commands ? 'COMMAND' : '')}`.trimEnd(),
    ...section('Commands:', commands),
    ...section('Flags:', options),
  ];
}
