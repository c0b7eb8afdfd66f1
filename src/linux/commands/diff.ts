import { decodeInput } from '../kernel/process/byte-text.ts';
import {
  decodeExactText,
  type Hunk,
  hunksOf,
  type LineRange,
  serverText,
  stepsBetween,
  unifiedHunk,
} from '../../base/index.ts';
import { FileError } from '../kernel/files/inodes.ts';
import { baseName, joinPath, withoutEndSlashes } from '../kernel/files/path.ts';
import type { Process } from '../kernel/process/process.ts';
import { formatCalendar } from '../lib/strftime.ts';
import { type Work, doWork, takeStep } from '../lib/cpu-and-memory.ts';
import { hasBusybox } from '../lib/error-messages.ts';
import { readBytes } from '../lib/input.ts';
import { printLines, printResult, printText, wantsColor } from '../lib/output.ts';
import { defineCommand, flag } from '../lib/command/index.ts';
import { parseCount } from '../lib/units.ts';
import { firstDifference } from './cmp.ts';
import { sideBySide } from './diff-side-by-side.ts';

/** Of larger files, diff only says that they differ. */
const textBytesMax = 1024 * 1024;
const linesMax = 20_000;

interface Settings {
  readonly isRecursive: boolean;
  readonly missingIsEmpty: boolean;
  /** Removes from a line what does not count as a difference. */
  readonly normalize: ((line: string) => string) | undefined;
  readonly isBrief: boolean;
  readonly reportsSame: boolean;
  readonly isUnified: boolean;
  readonly context: string;
  /** Set for the side-by-side format. */
  readonly columns: { readonly width: string; readonly hidesCommon: boolean } | undefined;
  readonly color: string | undefined;
  /** For the title of each pair of files in folders. */
  readonly typedFlags: readonly string[];
}

const ignoreFlags = flag.group(
  {
    ignoresSpace: flag.boolean('-w --ignore-all-space', 'Compare lines without their blanks'),
    ignoresSpaceAmount: flag.boolean('-b --ignore-space-change', 'Count several blanks as one'),
    ignoresCase: flag.boolean('-i --ignore-case', 'Treat upper and lower case alike'),
  },
  ({ ignoresSpace, ignoresSpaceAmount, ignoresCase }): Settings['normalize'] => {
    const blank = ignoresSpace ? '' : ignoresSpaceAmount ? ' ' : undefined;
    if (blank === undefined && !ignoresCase) return undefined;
    return (line) => {
      const spaced =
        blank === undefined
          ? line
          : line
              .replace(/\n.*/s, '')
              .replace(/[ \t-\r]+/g, blank)
              .trimEnd();
      return ignoresCase ? spaced.toLowerCase() : spaced;
    };
  },
);

/** busybox's prints only the unified format. */
export const diff = defineCommand({
  summary: 'Show the lines in which files or directories differ',
  usage: 'FILE1 FILE2',
  details: `The exit code is 1 if the files differ, and 2 if they can't be compared.`,
  usageExitCode: { gnu: 2, busybox: 1 },
  flags: {
    isUnified: flag.boolean('-u', 'Mark changes with - and +, with 3 lines around them'),
    contexts: flag.inOrder({
      short: flag.text('-U N', 'Like -u, with N lines'),
      long: flag.text('--unified [N]', 'The same as -u or -U N'),
    }),
    isBrief: flag.boolean('-q --brief', 'Only say that files differ'),
    reportsSame: flag.boolean('-s --report-identical-files', 'Also say that files are equal'),
    isRecursive: flag.boolean('-r --recursive', 'Compare subdirectories too'),
    missingIsEmpty: flag.boolean('-N --new-file', 'Count a missing file as an empty one'),
    normalize: ignoreFlags,
    isSideBySide: flag.boolean('-y --side-by-side', 'Show the files next to each other'),
    width: flag.text('-W --width N', 'With -y, fill N columns (default 130)'),
    hidesCommon: flag.boolean('--suppress-common-lines', 'With -y, hide equal lines'),
    color: flag.text('--color [WHEN]', 'Use colors: auto, always or never'),
  },
  async run(
    process,
    {
      isUnified,
      contexts,
      isBrief,
      reportsSame,
      isRecursive,
      missingIsEmpty,
      normalize,
      isSideBySide,
      width,
      hidesCommon,
      color,
    },
    operands,
  ) {
    const settings: Settings = {
      isRecursive,
      missingIsEmpty,
      normalize,
      isBrief,
      reportsSame,
      isUnified: contexts.length > 0 || isUnified,
      context: contexts.at(-1)?.value || '3',
      columns: isSideBySide ? { width: width ?? '130', hidesCommon } : undefined,
      color,
      typedFlags: process.args.slice(1).filter((arg) => arg !== operands[0] && arg !== operands[1]),
    };
    const [left, right, extra] = operands;
    if (left === undefined || right === undefined || extra !== undefined || !/^\d+$/.test(settings.context))
      return process.complain('Usage: diff [-qrsu] [-U LINES] FILE1 FILE2', hasBusybox(process) ? 1 : 2);
    const [isLeftFolder, isRightFolder] = [isFolder(process, left), isFolder(process, right)];
    if (isLeftFolder && isRightFolder) return compareFolders(process, settings, left, right);
    const beside = (path: string, other: string) => joinPath(withoutEndSlashes(path), baseName(other));
    return compareFiles(
      process,
      settings,
      isLeftFolder ? beside(left, right) : left,
      isRightFolder ? beside(right, left) : right,
    );
  },
});

const nodeAt = (process: Process, path: string) =>
  path === '-' ? undefined : process.system.files.find(process.path(path))?.node;
const isFolder = (process: Process, path: string) => nodeAt(process, path)?.kind === 'folder';

async function compareFolders(process: Process, settings: Settings, left: string, right: string): Promise<number> {
  const namesIn = (folder: string) => new Set(process.system.files.list(process.path(folder)));
  const [inLeft, inRight] = [namesIn(left), namesIn(right)];
  let status = 0;
  for (const name of [...new Set([...inLeft, ...inRight])].sort()) {
    await takeStep(process);
    const [a, b] = [joinPath(withoutEndSlashes(left), name), joinPath(withoutEndSlashes(right), name)];
    let code = 0;
    if (
      (!inLeft.has(name) || !inRight.has(name)) &&
      (!settings.missingIsEmpty || isFolder(process, a) || isFolder(process, b))
    ) {
      await printResult(process, `Only in ${inLeft.has(name) ? left : right}: ${name}`);
      code = 1;
    } else if (!isFolder(process, a) || !isFolder(process, b)) {
      code = await compareFiles(process, settings, a, b, `${['diff', ...settings.typedFlags, a, b].join(' ')}\n`);
    } else if (settings.isRecursive) code = await compareFolders(process, settings, a, b);
    else await printResult(process, `Common subdirectories: ${a} and ${b}`);
    status = Math.max(status, code);
  }
  return status;
}

/** GNU's diff prints the `title` before the changes. */
async function compareFiles(
  process: Process,
  settings: Settings,
  left: string,
  right: string,
  title = '',
): Promise<number> {
  const isBusybox = hasBusybox(process);
  const a = await read(process, left, settings.missingIsEmpty);
  const b = a && (await read(process, right, settings.missingIsEmpty));
  if (a === undefined || b === undefined) return 2;
  const { at } = await doWork(process, firstDifference(a, b));
  if (at === a.length && at === b.length && settings.columns === undefined)
    return settings.reportsSame ? printResult(process, `Files ${left} and ${right} are identical`) : 0;
  if ((settings.isBrief && settings.normalize === undefined) || isBinary(a) || isBinary(b)) {
    await printResult(
      process,
      `${settings.isBrief || isBusybox ? 'Files' : 'Binary files'} ${left} and ${right} differ`,
    );
    return 1;
  }
  const steps = await stepsOf(process, a, b, settings);
  if (steps === undefined)
    return process.complain(
      serverText(
        'diff: {0} and {1} differ, but the lab shows how only up to {2} lines and 1 MiB',
        left,
        right,
        linesMax,
      ),
      2,
    );
  const differs = steps.some((step) => step[0] !== ' ');
  if (settings.isBrief) return differs ? printResult(process, `Files ${left} and ${right} differ`).then(() => 1) : 0;
  if (settings.columns !== undefined)
    await printLines(process, sideBySide(steps, parseCount(settings.columns.width, 1), settings.columns.hidesCommon));
  if (settings.columns !== undefined || !differs) return Number(differs);
  const colors = wantsColor(process, settings.color);
  const isUnified = isBusybox || settings.isUnified;
  const label = (path: string) => {
    const node = nodeAt(process, path);
    const timeMs = node?.kind === 'file' ? node.modifiedAtMs : process.system.nowMs();
    const fraction = `${Math.floor(timeMs % 1000)}`.padStart(3, '0');
    return isBusybox ? path : `${path}\t${formatCalendar('%Y-%m-%d %T', timeMs)}.${fraction}000000 +0000`;
  };
  await printText(process, (isBusybox ? '' : title) + (isUnified ? `--- ${label(left)}\n+++ ${label(right)}\n` : ''));
  for (const hunk of hunksOf(steps, isUnified ? Number(settings.context) : 0))
    await printText(process, (colors ? colored : String)(isUnified ? unifiedHunk(hunk) : normalHunk(hunk)));
  return 1;
}

/** A text that is not UTF-8 counts too, because its different bytes would be read as the same character. */
const isBinary = (bytes: Uint8Array) =>
  bytes.subarray(0, textBytesMax).includes(0) || (bytes.length <= textBytesMax && decodeExactText(bytes) === undefined);

/** Reports a file that can't be read. */
async function read(process: Process, path: string, mayBeMissing: boolean): Promise<Uint8Array | undefined> {
  try {
    return await readBytes(process, path);
  } catch (error) {
    if (!(error instanceof FileError)) throw error;
    if (mayBeMissing && error.code === 'ENOENT') return new Uint8Array(0);
    const what = hasBusybox(process) ? `can't ${error.code === 'ENOENT' ? 'stat' : 'open'} '${path}'` : path;
    await process.complain(`diff: ${what}: ${error.message}`);
    return undefined;
  }
}

/** Undefined if the files are over a limit. */
async function stepsOf(
  process: Process,
  left: Uint8Array,
  right: Uint8Array,
  settings: Settings,
): Promise<readonly string[] | undefined> {
  if (Math.max(left.length, right.length) > textBytesMax) return undefined;
  const [leftLines, rightLines] = [await linesOf(process, left), await linesOf(process, right)];
  const a = await doWork(process, comparable(leftLines, settings));
  const b = await doWork(process, comparable(rightLines, settings));
  if (Math.max(a.length, b.length) > linesMax) return undefined;
  const steps = await doWork(process, stepsBetween(a, b));
  let [i, j] = [0, 0];
  return steps.map(([sign]) => {
    if (sign !== '-') j++;
    return `${sign}${sign === '+' ? rightLines[j - 1] : leftLines[i++]}`;
  });
}

/** The lines without what -w, -b and -i ignore. */
function* comparable(lines: readonly string[], { normalize }: Settings): Work<readonly string[]> {
  if (normalize === undefined) return lines;
  const result: string[] = [];
  for (const line of lines) {
    result.push(normalize(line));
    yield;
  }
  return result;
}

/** Removed lines are red, added ones green, and the head of the hunk cyan. */
function colored(hunk: string): string {
  return hunk.replace(
    /^(?!---$)[-<+>@\d].*/gm,
    (line) => `\x1b[${/^[-<]/.test(line) ? 31 : /^[+>]/.test(line) ? 32 : 36}m${line}\x1b[0m`,
  );
}

/** A last line without its end gets diff's note. So it differs from the same line with an end. */
async function linesOf(process: Process, bytes: Uint8Array): Promise<readonly string[]> {
  await takeStep(process);
  const lines = decodeInput(bytes).split('\n', linesMax + 2);
  const last = lines.pop();
  return last ? [...lines, `${last}\n\\ No newline at end of file`] : lines;
}

/** A hunk in the format of POSIX, such as `2,3c2`. */
function normalHunk({ before, after, steps }: Hunk): string {
  const range = ({ start, length }: LineRange) => (length > 1 ? `${start + 1},${start + length}` : start + length);
  const side = (sign: string, mark: string) =>
    steps.flatMap((step) => (step[0] === sign ? `${mark} ${step.slice(1)}\n` : [])).join('');
  const letter = before.length === 0 ? 'a' : after.length === 0 ? 'd' : 'c';
  return `${range(before)}${letter}${range(after)}\n${side('-', '<')}${letter === 'c' ? '---\n' : ''}${side('+', '>')}`;
}
