import { MemoryLimitError, type Program, readAllBytesMax } from '../../process/process.ts';
import { linesOf } from '../input.ts';
import { hasBusybox } from '../error-messages.ts';
import { runCommand } from '../other-commands.ts';
import { UsageError, optionsOf } from '../parse-options.ts';
import { parseCount } from '../units.ts';
import { type Work, doWork } from '../cpu-and-memory.ts';
import { trimSpace } from '../../white-space.ts';

/** The maximum length of a command that xargs runs. Each word counts one more character. GNU: 128 KiB. */
const commandLengthMax = 128 * 1024;

export const xargs: Program = async (process) => {
  const options = optionsOf(process, '+0rtI:n:P:L:d:');
  const command = options.operands.length === 0 ? ['echo'] : options.operands;
  const replace = options.value('I');
  const separator = options.has('0') ? '\0' : options.value('d');
  const items: string[] = [];
  let length = 0;
  const add = (item: string) => {
    items.push(item);
    length += item.length;
    if (length > readAllBytesMax) throw new MemoryLimitError(readAllBytesMax);
  };
  for await (const line of linesOf(process, '-', separator ?? '\n')) {
    if (separator !== undefined) add(line);
    else if (replace !== undefined || options.has('L')) {
      if (trimSpace(line) !== '') add(trimSpace(line));
    } else await doWork(process, splitQuoted(line, add));
  }
  let status = 0;
  const run = async (args: readonly string[]) => {
    if (options.has('t')) await process.write(2, `${args.join(' ')}\n`);
    const code = await runCommand(process, args, 'none');
    if (code === 127) status = 127;
    else if (code !== 0) status = 123;
  };
  if (replace !== undefined) for (const item of items) await run(command.map((arg) => arg.replaceAll(replace, item)));
  else if (items.length === 0) {
    if (!options.has('r') && !hasBusybox(process)) await run(command);
  } else {
    const count = parseCount(options.value('n') ?? options.value('L') ?? `${items.length}`, 1);
    const commandLength = command.reduce((sum, word) => sum + word.length + 1, 0);
    for (let from = 0; from < items.length; ) {
      let to = from;
      for (let size = commandLength; to < items.length && to - from < count; to++) {
        size += (items[to] as string).length + 1;
        if (to > from && size > commandLengthMax) break;
      }
      await run([...command, ...items.slice(from, to)]);
      from = to;
    }
  }
  return status;
};

function* splitQuoted(line: string, add: (item: string) => void): Work<void> {
  let item: string | undefined;
  let count = 0;
  for (const [whole, quoted, single, escaped, plain] of line.matchAll(
    /"([^"]*)"|'([^']*)'|\\(.)|([^ \t-\r"'\\]+)|[ \t-\r]+|./gs,
  )) {
    if (whole === '"' || whole === "'")
      throw new UsageError(
        `unmatched ${whole === '"' ? 'double' : 'single'} quote; by default quotes are special to xargs unless you use the -0 option`,
      );
    const text = quoted ?? single ?? escaped ?? plain;
    if (text !== undefined) item = (item ?? '') + text;
    else if (item !== undefined) {
      add(item);
      item = undefined;
    }
    if (++count % 1000 === 0) yield;
  }
  if (item !== undefined) add(item);
}
