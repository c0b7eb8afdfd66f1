import { mayWrite, owns } from '../kernel/files/file-rights.ts';
import { FileError } from '../kernel/files/inodes.ts';
import { joinPath } from '../kernel/files/path.ts';
import type { Process } from '../kernel/process/process.ts';
import { formatCalendar } from '../lib/strftime.ts';
import { hasBusybox } from '../lib/error-messages.ts';
import { attempt, forEachOperand, modifiedAt, reportFailure } from '../lib/file-operands.ts';
import { printResult } from '../lib/output.ts';
import { parseDate, parseRelative } from '../lib/parse-date.ts';
import { defineCommand, flag, UsageError } from '../lib/command/index.ts';

export const touch = defineCommand({
  summary: 'Set the modification time of files, and create missing ones',
  usage: 'FILE...',
  flags: {
    neverCreates: flag.boolean('-c', 'Skip missing files'),
    date: flag.text('-d DATE', 'Set DATE, not the present time'),
    stamp: flag.text('-t STAMP', 'Set this time: [[CC]YY]MMDDhhmm[.ss]'),
    reference: flag.text('-r FILE', 'Set the time of FILE'),
    changesLinks: flag.boolean('-h', 'Change a symbolic link, not its target'),
    setsAccessed: flag.boolean('-a', 'Only create files, as this lab keeps no access times'),
    setsModified: flag.boolean('-m', 'Set the modification time even with -a'),
  },
  run(process, { neverCreates, date, stamp, reference, changesLinks, setsAccessed, setsModified }, operands) {
    const { files } = process.system;
    const follow = !changesLinks;
    const givenMs = givenTimeMs(process, { date, stamp, reference }, follow);
    return forEachOperand(process, operands, (path) => {
      if (path === '-') return; // standard output
      const absolute = process.path(path);
      const node = files.find(absolute, follow)?.node;
      if (node?.kind === 'device' || (node === undefined && neverCreates)) return;
      if (node === undefined) {
        if (!follow) throw new FileError('ENOENT');
        files.writeFile(absolute, new Uint8Array(0), 0o666 & ~process.umask);
        if (givenMs === undefined) return;
      } else if (!owns(files.user, node)) {
        if (givenMs !== undefined) throw new FileError('EPERM');
        files.checkAccess(absolute, mayWrite);
      }
      if (setsModified || !setsAccessed) files.setModified(absolute, givenMs ?? process.system.nowMs(), follow);
    });
  },
});

function givenTimeMs(
  process: Process,
  { date, stamp, reference }: Readonly<Record<'date' | 'stamp' | 'reference', string | undefined>>,
  follow: boolean,
): number | undefined {
  if (stamp !== undefined && (date ?? reference) !== undefined)
    throw new UsageError('cannot specify times from more than one source');
  const { system } = process;
  const referenceMs =
    reference === undefined
      ? undefined
      : attempt(`failed to get attributes of '${reference}'`, () =>
          modifiedAt(system.files.get(process.path(reference), follow).node),
        );
  const baseMs = referenceMs ?? system.nowMs();
  const text = stamp === undefined ? date : dateOfStamp(stamp, baseMs);
  if (text === undefined) return referenceMs;
  const timeMs = parseDate(text, baseMs) ?? parseRelative(text, baseMs);
  if (timeMs === undefined) throw new UsageError(`invalid date format '${stamp ?? date}'`);
  return timeMs;
}

/** Turns [[CC]YY]MMDDhhmm[.ss] into a date for parseDate. Empty if it has another form. */
function dateOfStamp(stamp: string, nowMs: number): string {
  const match = /^(\d\d|\d{4})?(\d\d)(\d\d)(\d\d)(\d\d)(?:\.(\d\d))?$/.exec(stamp);
  if (match === null) return '';
  const [, year = formatCalendar('%Y', nowMs), month, day, hour, minute, second = '00'] = match;
  return `${year.padStart(4, Number(year) < 69 ? '20' : '19')}-${month}-${day} ${hour}:${minute}:${second}`;
}

export const truncate = defineCommand({
  summary: 'Cut files to a size, or fill them up with zeros',
  usage: 'FILE...',
  details: `Before SIZE, + adds, - subtracts, < and > set a limit, and / and % round down
and up to a multiple.`,
  flags: {
    sizes: flag.texts('-s --size SIZE', 'The new size, such as 0 or 10M (required)'),
    neverCreates: flag.boolean('-c --no-create', 'Skip missing files'),
  },
  run(process, { sizes, neverCreates }, operands) {
    const resize = sizes.map(parseResize).at(-1);
    if (resize === undefined) throw new UsageError("you must specify '--size'");
    const { system } = process;
    return forEachOperand(process, operands, (path) => {
      if (neverCreates && system.files.find(process.path(path)) === undefined) return;
      const { node, volume } = system.files.hold(process.path(path), 'update', 0o666 & ~process.umask);
      if (node.kind !== 'file') throw new FileError('EINVAL');
      try {
        volume.truncate(node, resize(node.lengthBytes), system.nowMs());
      } finally {
        node.close?.();
      }
    });
  },
});

/** The new length for each sign before the size. */
const resizers: Readonly<Record<string, (oldBytes: number, bytes: number) => number>> = {
  '+': (old, bytes) => old + bytes,
  '-': (old, bytes) => Math.max(0, old - bytes),
  '<': Math.min,
  '>': Math.max,
  '/': (old, bytes) => Math.floor(old / bytes) * bytes,
  '%': (old, bytes) => Math.ceil(old / bytes) * bytes,
};

function parseResize(text: string): (oldBytes: number) => number {
  const [, sign = '', digits, unit = '', base] = /^ *([-+<>/%]?)(\d+)(?:([kKmMgGtTP])(iB|B)?)?$/.exec(text) ?? [];
  const bytes = Number(digits) * (base === 'B' ? 1000 : 1024) ** ['', ...'KMGTP'].indexOf(unit.toUpperCase());
  if (!Number.isSafeInteger(bytes)) throw new UsageError(`Invalid number: '${text}'`);
  if (bytes === 0 && (sign === '/' || sign === '%')) throw new UsageError('division by zero');
  return (oldBytes) => resizers[sign]?.(oldBytes, bytes) ?? bytes;
}

const nameLetters = 'ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz0123456789';
const nameTriesMax = 100;

/** It never takes a name that is in use. */
export const mktemp = defineCommand({
  summary: 'Make a file with a random name, and print its path',
  usage: '[TEMPLATE]',
  details: `TEMPLATE has three or more X for the random part, as in app.XXXXXX.`,
  flags: {
    makesFolder: flag.boolean('-d --directory', 'Make a directory'),
    parent: flag.text('-p DIRECTORY', 'Make it in DIRECTORY'),
    isInTemporary: flag.boolean('-t', 'Make it in $TMPDIR or /tmp (default without TEMPLATE)'),
    ending: flag.text('--suffix SUFFIX', 'End the name with SUFFIX'),
    isDryRun: flag.boolean('-u --dry-run', 'Only print a free name'),
    isQuiet: flag.boolean('-q --quiet', "Don't report that it can't be made"),
  },
  async run(process, { makesFolder, parent, isInTemporary, ending, isDryRun, isQuiet }, operands) {
    const { files, host } = process.system;
    const { prefix, marks, suffix } = templateOf(process, operands, { parent, isInTemporary, ending });
    try {
      for (let tries = 0; tries < nameTriesMax; tries++) {
        const path =
          prefix + marks.replace(/X/g, () => nameLetters.charAt(host.random.next() * nameLetters.length)) + suffix;
        if (files.find(process.path(path), false) !== undefined) continue;
        if (isDryRun) return printResult(process, path);
        if (makesFolder) files.makeFolder(process.path(path), 0o700 & ~process.umask);
        else files.writeFile(process.path(path), new Uint8Array(0), 0o600 & ~process.umask);
        return printResult(process, path);
      }
      throw new FileError('EEXIST');
    } catch (error) {
      if (isQuiet && error instanceof FileError) return 1;
      const kind = makesFolder ? 'directory' : 'file';
      return reportFailure(process, `failed to create ${kind} via template '${prefix}${marks}${suffix}'`, error);
    }
  },
});

interface Naming {
  readonly parent: string | undefined;
  readonly isInTemporary: boolean;
  readonly ending: string | undefined;
}

function templateOf(
  process: Process,
  [given, extra]: readonly string[],
  { parent, isInTemporary, ending }: Naming,
): { prefix: string; marks: string; suffix: string } {
  if (extra !== undefined) throw new UsageError('too many templates');
  const template = given ?? (hasBusybox(process) ? 'tmp.XXXXXX' : 'tmp.XXXXXXXXXX');
  const end = template.lastIndexOf('X') + 1;
  let start = end;
  while (template[start - 1] === 'X') start--;
  if (end - start < 3) throw new UsageError(`too few X's in template '${template}'`);
  if (ending !== undefined && end < template.length)
    throw new UsageError(`with --suffix, template '${template}' must end in X`);
  const suffix = ending ?? template.slice(end);
  if (
    suffix.includes('/') ||
    (isInTemporary && template.includes('/')) ||
    (parent !== undefined && template.startsWith('/'))
  )
    throw new UsageError(`invalid template, '${template}', contains directory separator`);
  const usual = process.variable('TMPDIR');
  const folder = (isInTemporary && !hasBusybox(process) ? usual || parent : parent || usual) || '/tmp';
  const name = template.slice(0, start);
  const prefix = given === undefined || parent !== undefined || isInTemporary ? joinPath(folder, name) : name;
  return { prefix, marks: template.slice(start, end), suffix };
}
