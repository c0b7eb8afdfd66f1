import type { Process, Program } from '../kernel/process/process.ts';
import { decodeShortText } from '../shell/escapes.ts';
import { linesOf } from '../lib/input.ts';
import { complainAbout, hasBusybox } from '../lib/error-messages.ts';
import { runCommand } from '../lib/other-commands.ts';
import { UsageError } from '../lib/command/index.ts';
import { type Options, optionsOf } from '../lib/parse-options.ts';
import { parseCount } from '../lib/units.ts';
import { type Work, doWork, giveWay } from '../lib/cpu-and-memory.ts';

/** The maximum length of a command that xargs runs. Each word counts one more character. GNU: 128 KiB. */
const commandLengthMax = 128 * 1024;
/** How many commands -P runs at a time. */
const parallelMax = 64;

const longNames = {
  null: '0',
  'no-run-if-empty': 'r',
  verbose: 't',
  replace: 'i',
  'max-args': 'n',
  'max-procs': 'P',
  'max-lines': 'l',
  delimiter: 'd',
  'arg-file': 'a',
};

/** Runs each command as soon as its items have come, so that it can follow `kubectl get -w`. */
export const xargs: Program = async (process) => {
  const options = optionsOf(process, '+0rtI:i::n:P:L:l::d:a:', longNames);
  const slots = Math.min(parseCount(options.value('P') ?? '1', 0) || parallelMax, parallelMax);
  const running = new Set<Promise<void>>();
  let status = 0;
  let failure: unknown;
  try {
    for await (const args of commandsOf(process, options)) {
      if (options.has('t')) await process.write(2, `${args.join(' ')}\n`);
      const run: Promise<void> = runCommand(process, args, options.has('a') ? undefined : 'none')
        .then((code) => {
          status = Math.max(status, code === 0 || code === 127 ? code : code === 255 ? 124 : 123);
        })
        .catch((error: unknown) => {
          failure = error;
        })
        .finally(() => running.delete(run));
      running.add(run);
      if (running.size >= slots) await Promise.race(running);
      if (status > 123 || failure !== undefined) break;
    }
  } catch (error) {
    status = await complainAbout(process, options.value('a') ?? '-', error);
  }
  await Promise.all(running);
  if (failure !== undefined) throw failure;
  return status;
};

async function* commandsOf(process: Process, options: Options): AsyncGenerator<readonly string[]> {
  const command = options.operands.length === 0 ? ['echo'] : options.operands;
  const { replaced, itemsMax = Infinity, linesMax = Infinity } = batchingOf(options);
  const room = commandLengthMax - command.reduce((sum, word) => sum + word.length + 1, 0);
  let batch = { items: [] as string[], length: 0, lines: 0 };
  let isEmpty = true;
  const take = () => {
    const { items } = batch;
    batch = { items: [], length: 0, lines: 0 };
    return [...command, ...items];
  };
  for await (const { items, continues } of itemsByLine(process, options, replaced !== undefined)) {
    isEmpty = false;
    if (replaced !== undefined) {
      yield command.map((arg) => arg.split(replaced).join(items[0]));
      continue;
    }
    for (const [index, item] of items.entries()) {
      if (batch.items.length > 0 && batch.length + item.length + 1 > room) yield take();
      batch.length += item.length + 1;
      if (batch.items.push(item) >= itemsMax) yield take();
      if (index % 1000 === 999) await giveWay(process);
    }
    if (!continues && ++batch.lines >= linesMax && batch.items.length > 0) yield take();
  }
  const runsWithoutItems = isEmpty && replaced === undefined && !options.has('r') && !hasBusybox(process);
  if (batch.items.length > 0 || runsWithoutItems) yield take();
}

interface Batching {
  readonly replaced?: string;
  readonly itemsMax?: number;
  readonly linesMax?: number;
}

/** Of -I, -L and -n, the last one counts. Only `-n 1` leaves an earlier -I in force. */
function batchingOf(options: Options): Batching {
  let batching: Batching = {};
  for (const { name, value } of options.inOrder('I', 'i', 'L', 'l', 'n')) {
    if (name === 'I' && value === '') throw new UsageError('the string of -I is empty');
    if (name === 'I' || name === 'i') batching = { replaced: value || '{}' };
    else if (name !== 'n') batching = { linesMax: parseCount(name === 'l' ? value || '1' : value, 1) };
    else if (value !== '1' || batching.replaced === undefined) batching = { itemsMax: parseCount(value, 1) };
  }
  return batching;
}

/** The items of each line that has some. For -L, a line that ends with a blank continues in the next. */
async function* itemsByLine(
  process: Process,
  options: Options,
  keepsBlanks: boolean,
): AsyncGenerator<{ readonly items: readonly string[]; readonly continues: boolean }> {
  const kind = options.last('0', 'd');
  const separator = kind === 'd' ? decodeShortText(options.value('d') ?? '') : kind && '\0';
  if (separator !== undefined && separator.length !== 1)
    throw new UsageError('the delimiter must be a single character');
  for await (const line of linesOf(process, options.value('a') ?? '-', separator || '\n')) {
    const items = separator === undefined ? await doWork(process, splitQuoted(line, keepsBlanks)) : [line];
    if (items.length > 0) yield { items, continues: separator === undefined && /[ \t]$/.test(line) };
  }
}

function* splitQuoted(line: string, keepsBlanks: boolean): Work<readonly string[]> {
  const items: string[] = [];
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
    else if (item !== undefined && keepsBlanks) item += whole;
    else if (item !== undefined) {
      items.push(item);
      item = undefined;
    }
    if (++count % 1000 === 0) yield;
  }
  if (item !== undefined) items.push(item);
  return items;
}
