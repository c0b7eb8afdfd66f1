import { decodeText, type Disposable, type Message, message, say } from '../../../base/index.ts';
import { commandText } from '../../../formats/index.ts';
import type { ProjectSource, RunQuestion } from '../../../formats/messages/index.ts';
import { flag, type Machine, type ParsedArguments } from '../../../tools/shared/index.ts';
import { isInFolder, relativePath } from '../../files/paths.ts';
import { runArgumentsOf } from '../../sources/source-commands.ts';
import type { RunPrinter } from './print-run.ts';

/** The flags that answer a run's questions. Each choice names its own. */
export const answerFlags = {
  prune: flag.boolean('Delete objects that have left the sources.'),
  force: flag.boolean('Delete and recreate an object that can’t be changed.'),
  'force-conflicts': flag.boolean('Overwrite fields that somebody else has set.'),
  'take-ownership': flag.boolean('With --context: take over objects that this project has not written.'),
  'reset-values': flag.boolean('Drop the supplied values that hide an edit of values.yaml.'),
  'create-namespace': flag.boolean('Create missing namespaces.'),
  yes: flag.boolean('Go on after any other warning, and install add-ons.', { short: 'y' }),
};

/** Answers by the flags, or else asks at the terminal. Without one it names the flags, and cancels. */
export interface Answerer extends Disposable {
  /** False without a terminal. */
  readonly canAsk: boolean;
  ask(question: RunQuestion): Promise<unknown>;
}

type Choice = Extract<RunQuestion, { readonly type: 'choice' }>;
type Sources = Extract<RunQuestion, { readonly type: 'sources' }>;
type Port = Extract<RunQuestion, { readonly type: 'port' }>;

const portMax = 65_535;
/** ㅛ is the Y key of a Korean keyboard. */
const yes = /^(?:y|yes|ㅛ|네|예|응)$/i;

/** Reads the input only at the first question. `command` is what its advice says to type. */
export function createAnswerer(
  machine: Machine,
  command: string,
  { values, given }: ParsedArguments,
  printer: Pick<RunPrinter, 'tell'>,
  signal: AbortSignal,
): Answerer {
  const { input, errors } = machine;
  const canAsk = input.isTerminal && errors.isTerminal;
  const flags = Object.keys(answerFlags).flatMap((name) =>
    given.has(name) ? `--${name}${values[name] ? '' : '=false'}` : [],
  );
  if (!canAsk && !given.has('create-namespace')) flags.push('--create-namespace');
  if (given.has('context')) flags.push('--context');
  const lines = readLines(machine, signal);
  const prompt = async (text: Message): Promise<string | undefined> => {
    await errors.write(`${say(text, errors.t)} `);
    return lines.next();
  };

  const nameFlags = (answers: readonly Message[]): Promise<undefined> =>
    printer.tell([message('To answer, run it again with:'), ...indented(answers)]).then(() => undefined);

  async function nameChoices(choices: Choice['choices']): Promise<undefined> {
    const byFlags = choices.filter(({ needsPerson }) => !needsPerson);
    if (byFlags.length > 0) await nameFlags(byFlags.map((choice) => message('{0}: {1}', choice.flag, choice.title)));
    for (const { title } of choices.filter(({ needsPerson }) => needsPerson))
      await printer.tell([
        message('No flag answers “{0}” here. Run it in a system terminal, or in the editor.', title),
      ]);
    return undefined;
  }

  async function askChoice({ text, details, choices }: Choice): Promise<number | undefined> {
    // Of --yes and a more exact flag, the exact one counts.
    const byFlag = choices.findLastIndex((choice) => !choice.needsPerson && flags.includes(choice.flag));
    if (byFlag >= 0) {
      // What was agreed to beforehand is still worth knowing.
      if (choices[byFlag]?.flag !== '--create-namespace') await printer.tell([text, ...indented(details)]);
      return byFlag;
    }
    await printer.tell([text, ...indented(details)]);
    if (!canAsk) return nameChoices(choices);

    const [only] = choices;
    if (only !== undefined && choices.length === 1)
      return yes.test((await prompt(message('{0} {1}', only.title, '[y/N]'))) ?? '') ? 0 : undefined;
    await printer.tell(numbered(choices.map(({ title, flag }) => message('{0} ({1})', title, flag))));
    return (await pick(message('Type a number, or press Enter to cancel:'), choices.length, 1))?.[0];
  }

  async function askSources({ found, chosen }: Sources): Promise<readonly ProjectSource[] | undefined> {
    const typed = found.map((source) => commandText(argumentsOf(machine, source, found), machine.platform));
    if (!canAsk) {
      const commands = typed.map((words) => message('{0}', `${command} ${words}`));
      const together = message(
        'Sources that make up one app, such as an overlay and a chart, go into one command: {0}',
        `${command} PATH RELEASE=PATH`,
      );
      return printer
        .tell([
          message('Name the sources to run. These were found:'),
          ...indented(commands),
          ...(found.length > 1 ? [together] : []),
        ])
        .then(() => undefined);
    }

    await printer.tell([
      message('Which sources make up the app?'),
      ...numbered(typed.map((words) => message('{0}', words))),
    ]);
    const usual = chosen.map((index) => index + 1).join(' ');
    const text =
      usual === ''
        ? message('Type their numbers, or press Enter to cancel:')
        : message('Type their numbers, or press Enter for {0}:', usual);
    return (await pick(text, found.length, found.length, usual))?.flatMap((index) => found[index] ?? []);
  }

  async function askPort({ text, suggested, flag: answer }: Port): Promise<number | undefined> {
    await printer.tell([text]);
    if (!canAsk) return nameFlags([message('{0}', answer)]);
    const hint =
      suggested === undefined
        ? message('Type a number, or press Enter to cancel:')
        : message('Type a number, or press Enter for {0}:', suggested);
    const [index] = (await pick(hint, portMax, 1, String(suggested ?? ''))) ?? [];
    return index === undefined ? undefined : index + 1;
  }

  /** Asks until it gets numbers of the list. Resolves with their indexes, or with undefined for none. */
  async function pick(
    text: Message,
    count: number,
    picksMax: number,
    usual = '',
  ): Promise<readonly number[] | undefined> {
    for (;;) {
      const line = await prompt(text);
      if (line === undefined || (line || usual) === '') return undefined;
      const indexes = [...new Set((line || usual).split(/[\s,]+/).map((word) => Number(word) - 1))];
      if (
        indexes.length <= picksMax &&
        indexes.every((index) => Number.isInteger(index) && index >= 0 && index < count)
      )
        return indexes;
    }
  }

  return {
    ask(question) {
      if (question.type === 'port') return askPort(question);
      return question.type === 'choice' ? askChoice(question) : askSources(question);
    },
    canAsk,
    dispose: lines.dispose,
  };
}

const indented = (lines: readonly Message[]): readonly Message[] => lines.map((line) => message('{0} {1}', ' ', line));

const numbered = (lines: readonly Message[]): readonly Message[] =>
  lines.map((line, at) => message('{0} {1}', `  ${at + 1})`, line));

/** The arguments of `drydock run` that name a source. A folder that holds others too would stand for them all. */
function argumentsOf({ files }: Machine, source: ProjectSource, all: readonly ProjectSource[]): readonly string[] {
  const shown = (path: string): string => relativePath(files, files.resolve('.'), path);
  const holdsOthers = all.some((other) => other !== source && isInFolder(files, source.folder, other.folder));
  return runArgumentsOf(source, shown, holdsOthers);
}

/** `next` resolves with undefined at the end of the input, and when the signal aborts. */
function readLines({ input }: Machine, signal: AbortSignal): { next(): Promise<string | undefined>; dispose(): void } {
  const aborted = new Promise<undefined>((resolve) => signal.addEventListener('abort', () => resolve(undefined)));
  let chunks: AsyncIterator<Uint8Array> | undefined;
  let typed = '';
  return {
    async next() {
      chunks ??= input.chunks()[Symbol.asyncIterator]();
      while (!typed.includes('\n')) {
        const chunk = await Promise.race([chunks.next(), aborted]);
        if (chunk === undefined || chunk.done) return undefined;
        typed += decodeText(chunk.value);
      }
      const [line = '', ...rest] = typed.split('\n');
      typed = rest.join('\n');
      return line.trim();
    },
    dispose: () => void chunks?.return?.(),
  };
}
