import { createDeferred, decodeEscaped, sequenceLength } from '../../../base/index.ts';
import { FileError } from '../../kernel/files/inodes.ts';
import type { OpenFile } from '../../kernel/process/open-file.ts';
import { MemoryLimitError } from '../../kernel/process/process.ts';
import { takeStep } from '../../lib/cpu-and-memory.ts';
import { flag, UsageError } from '../../lib/command/index.ts';
import { parseCount } from '../../lib/units.ts';
import { withTimeout } from '../../lib/with-timeout.ts';
import { indexedArray } from '../arrays.ts';
import { wordsMax } from '../brace-expansion.ts';
import { valueLengthMax } from '../expand.ts';
import type { Shell } from '../shell.ts';
import { defineBuiltin } from './define-builtin.ts';

/** What the options of read say. */
interface Reading {
  isRaw: boolean;
  /** Undefined for -N, which reads past the end of a line. */
  delimiter: number | undefined;
  descriptor: number;
  timeoutMs: number | undefined;
  lettersMax: number;
}

/** The flags that not every shell has, by their letters. */
const bashFlags = {
  s: flag.boolean('-s', 'Hide what is typed'),
  a: flag.text('-a NAME', 'Put the words into an array'),
  t: flag.text('-t SECONDS', 'Give up after this time'),
  n: flag.text('-n N', 'Read at most N characters'),
  N: flag.text('-N N', 'Read N characters, also past the end of a line'),
  d: flag.text('-d CHARACTER', 'What ends the line'),
  u: flag.text('-u DESCRIPTOR', 'Read from this file descriptor'),
};

const readingFlags = flag.group(
  {
    isRaw: flag.boolean('-r', 'Keep backslashes'),
    seconds: bashFlags.t,
    counts: flag.inOrder({ atMost: bashFlags.n, exactly: bashFlags.N }),
    end: bashFlags.d,
    input: bashFlags.u,
  },
  ({ isRaw, seconds, counts, end = '\n', input = '0' }): Reading => {
    const count = counts.at(-1)?.value;
    if (seconds !== undefined && !(Number(seconds) >= 0))
      throw new UsageError(`${seconds}: invalid timeout specification`);
    return {
      isRaw,
      delimiter: counts.some(({ name }) => name === 'exactly') ? undefined : end.charCodeAt(0) || 0,
      descriptor: parseCount(input, 0),
      timeoutMs: seconds === undefined ? undefined : Number(seconds) * 1000,
      lettersMax: count === undefined ? Infinity : parseCount(count, 0),
    };
  },
);

export const read = defineBuiltin({
  summary: 'Read a line, and split it into variables',
  usage: '[NAME]...',
  flags: {
    prompt: flag.text('-p TEXT', 'Show a prompt on a terminal'),
    isSilent: bashFlags.s,
    arrayName: bashFlags.a,
    how: readingFlags,
    edit: flag.noEffect('-e', 'the terminal already lets the user edit the line'),
  },
  async run(shell, { prompt, isSilent, arrayName, how }, operands) {
    if (operands.length === 0 && shell.lacks('read without a name')) throw new UsageError('arg count');
    const names = operands.length === 0 ? ['REPLY'] : operands;
    const keyboard = shell.process.file(how.descriptor)?.terminal;
    if (keyboard !== undefined && prompt !== undefined) await shell.process.write(2, prompt);
    const terminal = isSilent ? keyboard : undefined;
    if (terminal !== undefined) terminal.echoes = false;
    const line = await readLine(shell, how).finally(() => {
      if (terminal !== undefined) terminal.echoes = true;
    });
    const keepsBlanks = how.delimiter === undefined || (operands.length === 0 && arrayName === undefined);
    const separators = keepsBlanks ? '' : (shell.get('IFS') ?? ' \t\n');
    const fields = splitRead(line.text, separators, arrayName === undefined ? names.length : wordsMax);
    if (arrayName !== undefined)
      shell.setArray(arrayName, indexedArray(fields.at(-1) === '' ? fields.slice(0, -1) : fields));
    else for (const [position, name] of names.entries()) shell.set(name, fields[position] ?? '');
    return { whole: 0, ended: 1, late: 142 }[line.outcome];
  },
});

/** Reads one line from standard input, and leaves the rest for the next reader. */
async function readLine(shell: Shell, options: Reading) {
  const { process } = shell;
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
    const leftMs = untilMs === undefined ? undefined : untilMs - process.system.nowMs();
    const chunk = await readUntilSignal(shell, file, leftMs);
    if (chunk === 'signal') {
      // bash runs the trap and reads on. The other shells give up.
      if (shell.flavor !== 'bash' || !shell.hasPendingTrap) return done('ended');
      await shell.runTraps();
      continue;
    }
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

/** Waits for input, or for a signal that the shell handles. */
async function readUntilSignal(
  shell: Shell,
  file: OpenFile,
  timeoutMs: number | undefined,
): Promise<Uint8Array | undefined | 'late' | 'signal'> {
  const pending = file.read();
  const signalled = createDeferred<'signal'>();
  const wake = () => {
    pending.cancel();
    signalled.resolve('signal');
  };
  shell.wakeWait = wake;
  if (shell.hasPendingTrap) wake();
  try {
    const first = Promise.race([pending.chunk, signalled.promise]);
    return await withTimeout(shell.process, first, timeoutMs, () => pending.cancel());
  } finally {
    shell.wakeWait = undefined;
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
