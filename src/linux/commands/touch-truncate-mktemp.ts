import { mayWrite, owns } from '../kernel/files/file-rights.ts';
import { FileError } from '../kernel/files/inodes.ts';
import { joinPath } from '../kernel/files/path.ts';
import type { Process, Program } from '../kernel/process/process.ts';
import { formatCalendar } from '../lib/strftime.ts';
import { hasBusybox } from '../lib/error-messages.ts';
import { attempt, forEachOperand, modifiedAt, reportFailure } from '../lib/file-operands.ts';
import { printResult } from '../lib/output.ts';
import { parseDate, parseRelative } from '../lib/parse-date.ts';
import { UsageError } from '../lib/command/index.ts';
import { type Options, optionsOf } from '../lib/parse-options.ts';

/** touch [-achm] [-d DATE | -t STAMP | -r FILE] FILE…. The lab keeps no access times, so -a alone only creates. */
export const touch: Program = (process) => {
  const options = optionsOf(process, 'acmd:r:t:h');
  const { files } = process.system;
  const follow = !options.has('h');
  const givenMs = givenTimeMs(process, options);
  return forEachOperand(process, options.operands, (path) => {
    if (path === '-') return; // standard output
    const absolute = process.path(path);
    const node = files.find(absolute, follow)?.node;
    if (node?.kind === 'device' || (node === undefined && options.has('c'))) return;
    if (node === undefined) {
      if (!follow) throw new FileError('ENOENT');
      files.writeFile(absolute, new Uint8Array(0), 0o666 & ~process.umask);
      if (givenMs === undefined) return;
    } else if (!owns(files.user, node)) {
      if (givenMs !== undefined) throw new FileError('EPERM');
      files.checkAccess(absolute, mayWrite);
    }
    if (options.has('m') || !options.has('a')) files.setModified(absolute, givenMs ?? process.system.nowMs(), follow);
  });
};

function givenTimeMs(process: Process, options: Options): number | undefined {
  const [date, stamp, reference] = [options.value('d'), options.value('t'), options.value('r')];
  if (stamp !== undefined && options.has('d', 'r'))
    throw new UsageError('cannot specify times from more than one source');
  const { system } = process;
  const referenceMs =
    reference === undefined
      ? undefined
      : attempt(`failed to get attributes of '${reference}'`, () =>
          modifiedAt(system.files.get(process.path(reference), !options.has('h')).node),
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

/** truncate [-c] -s SIZE FILE… */
export const truncate: Program = (process) => {
  const options = optionsOf(process, 's:c', { size: 's', 'no-create': 'c' });
  const resize = options.values('s').map(parseResize).at(-1);
  if (resize === undefined) throw new UsageError("you must specify '--size'");
  const { system } = process;
  return forEachOperand(process, options.operands, (path) => {
    if (options.has('c') && system.files.find(process.path(path)) === undefined) return;
    const { node, volume } = system.files.hold(process.path(path), 'update', 0o666 & ~process.umask);
    if (node.kind !== 'file') throw new FileError('EINVAL');
    try {
      volume.truncate(node, resize(node.lengthBytes), system.nowMs());
    } finally {
      node.close?.();
    }
  });
};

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

/** mktemp [-dqtu] [-p FOLDER] [--suffix SUFFIX] [TEMPLATE]. It never takes a name that is in use. */
export const mktemp: Program = async (process) => {
  const options = optionsOf(process, 'dp:tqu', { directory: 'd', quiet: 'q', 'dry-run': 'u', suffix: ':' });
  const { files, host } = process.system;
  const { prefix, marks, suffix } = templateOf(process, options);
  try {
    for (let tries = 0; tries < nameTriesMax; tries++) {
      const path =
        prefix + marks.replace(/X/g, () => nameLetters.charAt(host.random.next() * nameLetters.length)) + suffix;
      if (files.find(process.path(path), false) !== undefined) continue;
      if (options.has('u')) return printResult(process, path);
      if (options.has('d')) files.makeFolder(process.path(path), 0o700 & ~process.umask);
      else files.writeFile(process.path(path), new Uint8Array(0), 0o600 & ~process.umask);
      return printResult(process, path);
    }
    throw new FileError('EEXIST');
  } catch (error) {
    if (options.has('q') && error instanceof FileError) return 1;
    const kind = options.has('d') ? 'directory' : 'file';
    return reportFailure(process, `failed to create ${kind} via template '${prefix}${marks}${suffix}'`, error);
  }
};

function templateOf(process: Process, options: Options): { prefix: string; marks: string; suffix: string } {
  const [given, extra] = options.operands;
  if (extra !== undefined) throw new UsageError('too many templates');
  const template = given ?? (hasBusybox(process) ? 'tmp.XXXXXX' : 'tmp.XXXXXXXXXX');
  const end = template.lastIndexOf('X') + 1;
  let start = end;
  while (template[start - 1] === 'X') start--;
  if (end - start < 3) throw new UsageError(`too few X's in template '${template}'`);
  if (options.has('suffix') && end < template.length)
    throw new UsageError(`with --suffix, template '${template}' must end in X`);
  const suffix = options.value('suffix') ?? template.slice(end);
  if (
    suffix.includes('/') ||
    (options.has('t') && template.includes('/')) ||
    (options.has('p') && template.startsWith('/'))
  )
    throw new UsageError(`invalid template, '${template}', contains directory separator`);
  const [chosen, usual] = [options.value('p'), process.variable('TMPDIR')];
  const folder = (options.has('t') && !hasBusybox(process) ? usual || chosen : chosen || usual) || '/tmp';
  const name = template.slice(0, start);
  const prefix = given === undefined || options.has('p', 't') ? joinPath(folder, name) : name;
  return { prefix, marks: template.slice(start, end), suffix };
}
