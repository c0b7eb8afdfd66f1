import { FileError } from '../kernel/files/inodes.ts';
import { FileHandle } from '../kernel/process/open-file.ts';
import { hasBusybox } from '../lib/error-messages.ts';
import { chunksOf, forEachInput } from '../lib/input.ts';
import { isSameFile } from '../lib/same-file.ts';
import { defineCommand, flag } from '../lib/command/index.ts';

const [tab, newline, carriageReturn] = [9, 10, 13];

type Formatter = (chunk: Uint8Array) => Uint8Array;
type Marks = Readonly<
  Record<'numbers' | 'skipsEmpty' | 'squeezes' | 'showsEnds' | 'showsTabs' | 'showsControls', boolean>
>;

const showAll = flag.boolean('-A --show-all', 'The same as -vET');
const controlsAndEnds = flag.boolean('-e', 'The same as -vE');
const controlsAndTabs = flag.boolean('-t', 'The same as -vT');
const formatFlags = flag.group(
  {
    numbersAll: flag.boolean('-n --number', 'Number the lines'),
    skipsEmpty: flag.boolean('-b --number-nonblank', 'Number the lines that are not empty'),
    squeezes: flag.boolean('-s --squeeze-blank', 'Print one empty line in place of several'),
    showsEnds: flag.anyOf(flag.boolean('-E --show-ends', 'Mark each line end with $'), showAll, controlsAndEnds),
    showsTabs: flag.anyOf(flag.boolean('-T --show-tabs', 'Show tabs as ^I'), showAll, controlsAndTabs),
    showsControls: flag.anyOf(
      flag.boolean('-v --show-nonprinting', 'Show control and non-ASCII bytes as ^X and M-X'),
      showAll,
      controlsAndEnds,
      controlsAndTabs,
    ),
  },
  ({ numbersAll, skipsEmpty, squeezes, showsEnds, showsTabs, showsControls }): Formatter => {
    const marks = { numbers: numbersAll || skipsEmpty, skipsEmpty, squeezes, showsEnds, showsTabs, showsControls };
    return Object.values(marks).includes(true) ? createFormatter(marks) : (chunk) => chunk;
  },
);

/** cat, and also more and less. */
export const cat = defineCommand({
  summary: 'Print files one after the other',
  usage: '[FILE]...',
  flags: {
    format: formatFlags,
    unbuffered: flag.noEffect('-u', 'output is never buffered'),
  },
  run(process, { format }, operands) {
    const output = process.file(1);
    return forEachInput(process, operands, async (path) => {
      const isOutput = output instanceof FileHandle && isSameFile(process, path === '-' ? 0 : path, output);
      if (isOutput && output.node.lengthBytes > 0 && !hasBusybox(process))
        throw new FileError('EINVAL', 'input file is output file');
      for await (const chunk of chunksOf(process, path)) await process.write(1, format(chunk));
    });
  },
});

/** Returns a function that numbers, squeezes and marks the lines of one chunk after the other. */
function createFormatter({ numbers, skipsEmpty, squeezes, showsEnds, showsTabs, showsControls }: Marks): Formatter {
  let number = 0;
  /** How many line ends came last. The start counts as one. */
  let ends = 1;
  return (chunk) => {
    const bytes: number[] = [];
    const add = (text: string) => {
      for (let at = 0; at < text.length; at++) bytes.push(text.charCodeAt(at));
    };
    for (const [at, byte] of chunk.entries()) {
      const isEnd = byte === newline;
      if (isEnd && squeezes && ends > 1) continue;
      if (ends > 0 && numbers && !(isEnd && skipsEmpty)) add(`${String(++number).padStart(6)}\t`);
      ends = isEnd ? ends + 1 : 0;
      if (isEnd) add(showsEnds ? '$\n' : '\n');
      else if (showsEnds && byte === carriageReturn && chunk[at + 1] === newline) add('^M');
      else if (byte === tab ? showsTabs : showsControls) add(caretNotation(byte));
      else bytes.push(byte);
    }
    return new Uint8Array(bytes);
  };
}

function caretNotation(byte: number): string {
  if (byte >= 128) return `M-${caretNotation(byte - 128)}`;
  return byte < 32 || byte === 127 ? `^${String.fromCharCode(byte ^ 64)}` : String.fromCharCode(byte);
}
