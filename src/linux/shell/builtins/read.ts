import { decodeEscaped, sequenceLength } from '../../../base/index.ts';
import { FileError } from '../../kernel/files/inodes.ts';
import { MemoryLimitError, type Process } from '../../kernel/process/process.ts';
import { takeStep } from '../../lib/cpu-and-memory.ts';
import { UsageError } from '../../lib/command/index.ts';
import type { Options } from '../../lib/parse-options.ts';
import { parseCount } from '../../lib/units.ts';
import { withTimeout } from '../../lib/with-timeout.ts';
import { indexedArray } from '../arrays.ts';
import { wordsMax } from '../brace-expansion.ts';
import { valueLengthMax } from '../expand.ts';
import { withBuiltinOptions } from './builtin-options.ts';

/** What the options of read say. */
interface Reading {
  isRaw: boolean;
  /** Undefined for -N, which reads past the end of a line. */
  delimiter: number | undefined;
  descriptor: number;
  timeoutMs: number | undefined;
  lettersMax: number;
}

export const read = withBuiltinOptions(
  '+rsea:p:t:n:N:d:u:',
  async (shell, options) => {
    const lacking = options.inOrder(...'satnNdu').find(({ name }) => shell.lacks(`read -${name}`));
    if (lacking !== undefined) throw new UsageError(`illegal option -${lacking.name}`);
    if (options.operands.length === 0 && shell.lacks('read without a name')) throw new UsageError('arg count');
    const how = readingOf(options);
    const arrayName = options.value('a');
    const names = options.operands.length === 0 ? ['REPLY'] : options.operands;
    const keyboard = shell.process.file(how.descriptor)?.terminal;
    if (keyboard !== undefined && options.has('p')) await shell.process.write(2, options.value('p') ?? '');
    const terminal = options.has('s') ? keyboard : undefined;
    if (terminal !== undefined) terminal.echoes = false;
    const line = await readLine(shell.process, how).finally(() => {
      if (terminal !== undefined) terminal.echoes = true;
    });
    const keepsBlanks = options.has('N') || (options.operands.length === 0 && arrayName === undefined);
    const separators = keepsBlanks ? '' : (shell.get('IFS') ?? ' \t\n');
    const fields = splitRead(line.text, separators, arrayName === undefined ? names.length : wordsMax);
    if (arrayName !== undefined)
      shell.setArray(arrayName, indexedArray(fields.at(-1) === '' ? fields.slice(0, -1) : fields));
    else for (const [position, name] of names.entries()) shell.set(name, fields[position] ?? '');
    return { whole: 0, ended: 1, late: 142 }[line.outcome];
  },
  { e: 'the terminal already lets the user edit the line' },
);

function readingOf(options: Options): Reading {
  const [seconds, count] = [options.value('t'), options.inOrder('n', 'N').at(-1)?.value];
  if (seconds !== undefined && !(Number(seconds) >= 0))
    throw new UsageError(`${seconds}: invalid timeout specification`);
  return {
    isRaw: options.has('r'),
    delimiter: options.has('N') ? undefined : (options.value('d') ?? '\n').charCodeAt(0) || 0,
    descriptor: parseCount(options.value('u') ?? '0', 0),
    timeoutMs: seconds === undefined ? undefined : Number(seconds) * 1000,
    lettersMax: count === undefined ? Infinity : parseCount(count, 0),
  };
}

/** Reads one line from standard input, and leaves the rest for the next reader. */
async function readLine(process: Process, options: Reading) {
  const bytes: number[] = [];
  const file = process.file(options.descriptor);
  if (file === undefined) throw new FileError('EBADF');
  const untilMs = options.timeoutMs === undefined ? undefined : process.system.nowMs() + options.timeoutMs;
  const done = (outcome: 'whole' | 'ended' | 'late') => ({ text: decodeEscaped(new Uint8Array(bytes)), outcome });
  let [letters, missingBytes, isEscaped] = [0, 0, false];
  if (options.lettersMax === 0) return done('whole');
  while (true) {
    if (bytes.length > 4 * valueLengthMax) throw new MemoryLimitError(valueLengthMax);
    const pause = takeStep(process);
    if (pause !== undefined) await pause;
    const pending = file.read();
    const leftMs = untilMs === undefined ? undefined : untilMs - process.system.nowMs();
    const chunk = await withTimeout(process, pending.chunk, leftMs, () => pending.cancel());
    if (chunk === 'late' || chunk === undefined) return done(chunk ?? 'ended');
    for (let at = 0; at < chunk.length; at++) {
      const byte = chunk[at] as number;
      const wasEscaped: boolean = isEscaped;
      const isEnd = byte === options.delimiter && !wasEscaped;
      isEscaped = byte === 92 && !options.isRaw && !wasEscaped;
      if (!isEnd && !isEscaped && byte !== 0 && !(wasEscaped && byte === 10)) {
        bytes.push(byte);
        missingBytes = (missingBytes || sequenceLength(chunk, at)) - 1;
        if (missingBytes === 0) letters++;
      }
      if (isEnd || letters >= options.lettersMax) {
        file.unread(chunk.subarray(at + 1));
        return done('whole');
      }
    }
  }
}

function splitRead(text: string, separators: string, count: number): readonly string[] {
  const blanks = [...separators].filter((letter) => ' \t\n'.includes(letter)).join('');
  const isBlank = (letter: string | undefined) => letter !== undefined && blanks.includes(letter);
  const isSeparator = (letter: string | undefined) => letter !== undefined && separators.includes(letter);
  let position = 0;
  while (isBlank(text[position])) position++;
  const fields: string[] = [];
  while (fields.length < count - 1 && position < text.length) {
    const start = position;
    while (position < text.length && !isSeparator(text[position])) position++;
    fields.push(text.slice(start, position));
    while (isBlank(text[position])) position++;
    if (isSeparator(text[position])) {
      position++;
      while (isBlank(text[position])) position++;
    }
  }
  let end = text.length;
  while (end > position && isBlank(text[end - 1])) end--;
  fields.push(text.slice(position, end));
  return fields;
}
