import { decodeInput } from '../../process/byte-text.ts';
import type { Process } from '../../process/process.ts';
import { withTimeout } from '../../programs/with-timeout.ts';
import { indexedArray } from '../arrays.ts';
import { wordsMax } from '../brace-expansion.ts';
import { ShellError } from '../errors.ts';
import type { Builtin } from '../shell.ts';

/** What the options of read say. */
interface Reading {
  isRaw: boolean;
  /** True for -s: a terminal does not show what is typed. */
  isSilent?: boolean;
  delimiter: number;
  descriptor: number;
  timeoutMs?: number;
  lettersMax?: number;
}

export const read: Builtin = async (shell, args) => {
  const how: Reading = { isRaw: false, delimiter: 10, descriptor: 0 };
  let index = 1;
  let arrayName: string | undefined;
  for (; index < args.length && /^-./.test(args[index] as string); index++) {
    const arg = args[index] as string;
    for (let at = 1; at < arg.length; at++) {
      const letter = arg[at];
      if (letter === 'r') how.isRaw = true;
      else if (letter === 's') how.isSilent = true;
      else if (letter === 'e') continue;
      else if (letter !== undefined && 'aptnduN'.includes(letter)) {
        const value = arg.slice(at + 1) || (args[++index] ?? '');
        if (letter === 'a') arrayName = value;
        else if (letter === 'u') how.descriptor = Number(value);
        else if (letter === 'p' && shell.process.file(0)?.terminal !== undefined) await shell.process.write(2, value);
        else if (letter === 't') how.timeoutMs = Number(value) * 1000;
        else if (letter === 'n' || letter === 'N') how.lettersMax = Number(value);
        else if (letter === 'd') how.delimiter = value === '' ? 0 : value.charCodeAt(0);
        break;
      } else throw new ShellError(`read: illegal option -${letter ?? ''}`);
    }
  }
  const names = args.slice(index).length === 0 ? ['REPLY'] : args.slice(index);
  const terminal = how.isSilent ? shell.process.file(how.descriptor)?.terminal : undefined;
  if (terminal !== undefined) terminal.echoes = false;
  const line = await readLine(shell.process, how).finally(() => {
    if (terminal !== undefined) terminal.echoes = true;
  });
  const separators = shell.get('IFS') ?? ' \t\n';
  const fields = splitRead(line.text, separators, arrayName === undefined ? names.length : wordsMax);
  if (arrayName !== undefined)
    shell.setArray(arrayName, indexedArray(fields.at(-1) === '' ? fields.slice(0, -1) : fields));
  else for (const [position, name] of names.entries()) shell.set(name, fields[position] ?? '');
  return { whole: 0, ended: 1, late: 142 }[line.outcome];
};

/** Reads one line from standard input, and leaves the rest for the next reader. */
async function readLine(process: Process, options: Reading) {
  const bytes: number[] = [];
  const file = process.file(options.descriptor);
  if (file === undefined) throw new ShellError('read: Bad file descriptor', 1);
  const untilMs = options.timeoutMs === undefined ? undefined : process.system.nowMs() + options.timeoutMs;
  const done = (outcome: 'whole' | 'ended' | 'late') => ({ text: decodeInput(new Uint8Array(bytes)), outcome });
  while (true) {
    const pause = process.step();
    if (pause !== undefined) await pause;
    const pending = file.read();
    const leftMs = untilMs === undefined ? undefined : untilMs - process.system.nowMs();
    const chunk = await withTimeout(process, pending.chunk, leftMs, () => pending.cancel());
    if (chunk === 'late' || chunk === undefined) return done(chunk ?? 'ended');
    for (let at = 0; at < chunk.length; at++) {
      const byte = chunk[at] as number;
      if (byte === options.delimiter) {
        if (!options.isRaw && bytes.at(-1) === 92) {
          bytes.pop();
          continue;
        }
        file.unread(chunk.subarray(at + 1));
        return done('whole');
      }
      if (byte === 92 && !options.isRaw && at + 1 < chunk.length && chunk[at + 1] !== options.delimiter) {
        at++;
        bytes.push(chunk[at] as number);
      } else bytes.push(byte);
      if (options.lettersMax !== undefined && bytes.length >= options.lettersMax) {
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
