import { type Command, optionsBySpelling } from './command.ts';
import type { Flags, Option } from './flag.ts';
import { needsValue } from './getopt.ts';

type Row = readonly [name: string, text: string];

const columns = 80;
/** A longer name gets a line of its own. */
const nameColumnsMax = 28;

/** The answer to `NAME --help`. It leaves out the spellings for which `isAccepted` returns false. */
export function helpOf<Context>(
  name: string,
  command: Command<Flags, Context>,
  isAccepted: (spelling: string) => boolean = () => true,
): string {
  const { summary, commands = {}, details, usage = command.commands ? 'COMMAND' : '' } = command;
  const options = [...new Set(optionsBySpelling(command).values())]
    .map((option): Option => ({ ...option, listed: option.listed.filter(isAccepted) }))
    .filter(({ listed }) => listed.length > 0);
  const isUnused = ({ unused }: Option): boolean => unused !== undefined;
  const unused = options.filter(isUnused).flatMap(({ listed }) => listed);
  const paragraphs = [
    `${`Usage: ${name} ${options.length > 1 ? '[OPTION]... ' : ''}${usage}`.trimEnd()}\n${summary}`,
    helpTable(
      'Commands:',
      Object.entries(commands).map(([word, inner]) => [word, inner.summary]),
    ),
    helpTable(
      'Options:',
      options.filter((option) => !isUnused(option)).map((option) => [syntaxOf(option), option.help]),
    ),
    unused.length > 0 && wrap(`Accepted, with no effect in this lab: ${unused.join(' ')}`, columns).join('\n'),
    details,
    `This is the lab's own ${name}. The original may have more options.`,
  ];
  return `${paragraphs.filter(Boolean).join('\n\n')}\n`;
}

function syntaxOf(option: Option): string {
  const { listed, placeholder = '' } = option;
  if (needsValue(option)) return `${listed.join(', ')} ${placeholder}`;
  return listed.join(', ') + (listed.at(-1)?.length === 2 ? placeholder : placeholder.replace('[', '[='));
}

/** Names and their wrapped texts in two columns. Empty if there are no rows. */
export function helpTable(title: string, rows: readonly Row[]): string {
  const width = Math.max(0, ...rows.map(([name]) => name.length).filter((length) => length <= nameColumnsMax));
  const newLine = `\n${' '.repeat(width + 4)}`;
  const lines = rows.map(
    ([name, text]) =>
      `  ${name.length > width ? name + newLine : name.padEnd(width + 2)}${wrap(text, columns - width - 4).join(newLine)}`,
  );
  return rows.length === 0 ? '' : [title, ...lines].join('\n');
}

const wrap = (text: string, width: number): readonly string[] =>
  text.match(new RegExp(`\\S.{0,${width - 1}}(?= |$)|\\S+`, 'g')) ?? [];
