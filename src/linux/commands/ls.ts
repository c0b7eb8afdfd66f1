import { withoutColours } from '../../base/index.ts';
import { formatCalendar } from '../lib/strftime.ts';
import { FileError, type FileSystemNode } from '../kernel/files/inodes.ts';
import { joinPath } from '../kernel/files/path.ts';
import type { Process } from '../kernel/process/process.ts';
import { accountNames } from '../lib/account-names.ts';
import { modeText, modifiedAt, sizeOf } from '../lib/file-operands.ts';
import { hasBusybox } from '../lib/error-messages.ts';
import { inodeNumber } from '../lib/inode-number.ts';
import { printText, wantsColor } from '../lib/output.ts';
import { defineCommand, flag } from '../lib/command/index.ts';
import { humanSize } from '../lib/units.ts';
import { giveWay } from '../lib/cpu-and-memory.ts';

interface Entry {
  readonly name: string;
  readonly node: FileSystemNode;
  readonly realPath: string;
}

const layoutFlags = flag.group(
  {
    isLong: flag.boolean('-l', 'Show permissions, owner, group, size and time'),
    isNumeric: flag.boolean('-n', 'Like -l, with IDs for the owner and the group'),
    hidesUser: flag.boolean('-g', 'Like -l, without the owner'),
    isLongWithoutGroup: flag.boolean('-o', 'Like -l, without the group'),
    hidesGroup: flag.boolean('-G', 'With -l, hide the group'),
    hasUnits: flag.boolean('-h --human-readable', 'Show sizes with units, such as 1.5M'),
    showsUsage: flag.boolean('-s', 'Show the space that each file takes'),
    showsInodes: flag.boolean('-i --inode', 'Show inode numbers'),
    isOneColumn: flag.boolean('-1', 'Give each name its own line'),
    sortsBy: flag.lastOf({
      time: flag.boolean('-t', 'Put the newest first'),
      size: flag.boolean('-S', 'Put the largest first'),
    }),
    reverses: flag.boolean('-r --reverse', 'Turn the order around'),
    marksAll: flag.boolean('-F --classify', 'Mark directories (/), links (@) and programs (*)'),
    marksFolders: flag.boolean('-p', 'Mark directories with /'),
    color: flag.text('--color [WHEN]', 'Use colors: always, auto or never'),
  },
  ({
    isLong,
    isNumeric,
    hidesUser,
    isLongWithoutGroup,
    hidesGroup,
    hasUnits,
    showsUsage,
    showsInodes,
    isOneColumn,
    sortsBy,
    reverses,
    marksAll,
    marksFolders,
    color,
  }) =>
    ({
      isLong: isLong || isNumeric || hidesUser || isLongWithoutGroup,
      isNumeric,
      hidesUser,
      hidesGroup: hidesGroup || isLongWithoutGroup,
      hasUnits,
      showsUsage,
      showsInodes,
      isOneColumn,
      sortsBy,
      reverses,
      marks: marksAll ? 'all' : marksFolders ? 'folders' : 'none',
      color,
    }) as const,
);

type Layout = ReturnType<typeof layoutFlags.read>;

export const ls = defineCommand({
  summary: 'List files and the contents of directories',
  usage: '[PATH]...',
  usageExitCode: { gnu: 2, busybox: 1 },
  flags: {
    hidden: flag.lastOf({
      all: flag.boolean('-a --all', 'Include names that begin with a dot'),
      almostAll: flag.boolean('-A --almost-all', 'Like -a, without . and ..'),
    }),
    layout: layoutFlags,
    foldersAsFiles: flag.boolean('-d --directory', 'List a directory, not what is in it'),
    isRecursive: flag.boolean('-R --recursive', 'List subdirectories too'),
    followsLinks: flag.boolean('-L', 'Follow all symbolic links'),
    followsOperands: flag.boolean('-H', 'Follow the links on the command line'),
  },
  async run(process, { hidden, layout, foldersAsFiles, isRecursive, followsLinks, followsOperands }, paths) {
    const { files } = process.system;
    let status = 0;
    const operands = paths.length === 0 ? ['.'] : paths;
    const plain: Entry[] = [];
    const folders: string[] = [];
    for (const path of operands) {
      try {
        const found = files.get(
          process.path(path),
          followsLinks || followsOperands || !(layout.isLong || foldersAsFiles),
        );
        const isFolder =
          found.node.kind === 'folder' ||
          (found.node.kind === 'link' && files.find(process.path(path))?.node.kind === 'folder' && path.endsWith('/'));
        if (isFolder && !foldersAsFiles) folders.push(path);
        else plain.push({ name: path, node: found.node, realPath: found.path });
      } catch (error) {
        if (!(error instanceof FileError)) throw error;
        status = await process.complain(
          hasBusybox(process) ? `ls: ${path}: ${error.message}` : `ls: cannot access '${path}': ${error.message}`,
          hasBusybox(process) ? 1 : 2,
        );
      }
    }
    if (plain.length > 0) await printEntries(process, plain, layout, false);
    const showsNames = operands.length > 1 || isRecursive;
    let isFirst = plain.length === 0;
    const show = async (path: string): Promise<void> => {
      const absolute = process.path(path);
      const names = files.list(absolute).filter((name) => hidden !== undefined || !name.startsWith('.'));
      const entries: Entry[] = [];
      for (const name of [...(hidden === 'all' ? ['.', '..'] : []), ...names]) {
        const inside = joinPath(absolute, name);
        const target = followsLinks ? files.find(inside) : undefined; // a link without a target is shown itself
        const found = target ?? files.find(inside, false) ?? files.get(absolute);
        entries.push({ name, node: found.node, realPath: found.path });
        const pause = giveWay(process);
        if (pause !== undefined) await pause;
      }
      if (showsNames) await printText(process, `${isFirst ? '' : '\n'}${forScreen(process, path)}:\n`);
      isFirst = false;
      await printEntries(process, entries, layout, true);
      if (isRecursive)
        for (const { name, node } of entries)
          if (node.kind === 'folder' && name !== '.' && name !== '..') await showOrReport(joinPath(path, name), 1);
    };
    const showOrReport = (path: string, gnuStatus: number): Promise<void> =>
      show(path).catch(async (error: unknown) => {
        if (!(error instanceof FileError)) throw error;
        const action = hasBusybox(process) ? "can't open" : 'cannot open directory';
        status = Math.max(status, hasBusybox(process) ? 1 : gnuStatus);
        await process.complain(`ls: ${action} '${path}': ${error.message}`);
      });
    for (const path of folders) await showOrReport(path, 2);
    return status;
  },
});

async function printEntries(process: Process, entries: Entry[], layout: Layout, isFolder: boolean): Promise<void> {
  if (layout.sortsBy === 'time') entries.sort((a, b) => modifiedAt(b.node) - modifiedAt(a.node));
  if (layout.sortsBy === 'size') entries.sort((a, b) => sizeOf(b.node) - sizeOf(a.node));
  if (layout.reverses) entries.reverse();
  const { isLong } = layout;
  if (isFolder && (isLong || layout.showsUsage)) await printText(process, `total ${diskUsage(entries, layout)}\n`);
  const column = (values: readonly string[], busyboxWidth: number) => {
    const width = values.reduce((most, { length }) => Math.max(most, length), hasBusybox(process) ? busyboxWidth : 0);
    return values.map((value) => `${value.padStart(width)} `);
  };
  const inodes = column(
    layout.showsInodes ? entries.map(({ node, realPath }) => `${inodeNumber(node, realPath)}`) : [],
    7,
  );
  const usages = column(layout.showsUsage ? entries.map((entry) => diskUsage([entry], layout)) : [], 6);
  const prefixes = entries.map((_, index) => (inodes[index] ?? '') + (usages[index] ?? ''));
  if (isLong) return printLong(process, entries, prefixes, layout);
  if (entries.length === 0) return;
  const names = entries.map((entry, index) => (prefixes[index] ?? '') + shownName(process, entry, layout));
  const terminal = layout.isOneColumn ? undefined : process.file(1)?.terminal;
  await printText(process, `${(terminal === undefined ? names : inColumns(names, terminal.columns)).join('\n')}\n`);
}

function diskUsage(entries: readonly Entry[], layout: Layout): string {
  const bytes = entries.reduce((sum, { node }) => sum + Math.ceil(sizeOf(node) / 4096) * 4096, 0);
  return layout.hasUnits ? humanSize(bytes) : `${bytes / 1024}`;
}

async function printLong(
  process: Process,
  entries: readonly Entry[],
  prefixes: readonly string[],
  layout: Layout,
): Promise<void> {
  const accounts = layout.isNumeric ? undefined : accountNames(process);
  const rows = [];
  let [gap, width, userWidth, groupWidth] = hasBusybox(process) ? ['    ', 9, 8, 8] : [' ', 1, 1, 1];
  for (const { name, node } of entries) {
    const { uid = 0, gid = 0 } = node;
    const size = layout.hasUnits ? humanSize(sizeOf(node)) : String(sizeOf(node));
    const [user, group] = [accounts?.user(uid) ?? String(uid), accounts?.group(gid) ?? String(gid)];
    width = Math.max(width, size.length);
    userWidth = Math.max(userWidth, user.length);
    groupWidth = Math.max(groupWidth, group.length);
    if (rows.push({ name, node, size, user, group }) % 1000 === 0) await giveWay(process);
  }
  for (const [index, { name, node, size, user, group }] of rows.entries()) {
    const links = node.kind === 'folder' ? 2 : 1;
    const owner =
      (layout.hidesUser ? '' : user.padEnd(userWidth + 1)) + (layout.hidesGroup ? '' : group.padEnd(groupWidth + 1));
    const time = formatCalendar('%b %e %H:%M', modifiedAt(node));
    const shown =
      shownName(process, { name, node }, layout) +
      (node.kind === 'link' ? ` -> ${forScreen(process, node.target)}` : '');
    await printText(
      process,
      `${prefixes[index] ?? ''}${modeText(node)}${gap}${links} ${owner}${size.padStart(width)} ${time} ${shown}\n`,
    );
  }
}

/** A control character in a name would act on the terminal. */
const forScreen = (process: Process, name: string): string =>
  process.file(1)?.terminal === undefined ? name : name.replace(/\p{Cc}/gu, '?');

/** A name with its colour and its mark. For ls, a bare --color means always. */
function shownName(process: Process, { name, node }: Omit<Entry, 'realPath'>, layout: Layout): string {
  const when = layout.color;
  const isPlain =
    !wantsColor(process, when === '' ? 'always' : when) || (node.kind === 'file' && (node.mode & 0o111) === 0);
  const color = { folder: 34, link: 36, device: 33, file: 32 }[node.kind];
  const text = forScreen(process, name);
  return (isPlain ? text : `\x1b[01;${color}m${text}\x1b[0m`) + markOf(node, layout);
}

/** What -F and -p put after a name. */
function markOf(node: FileSystemNode, layout: Layout): string {
  if (node.kind === 'folder') return layout.marks !== 'none' ? '/' : '';
  if (layout.marks !== 'all') return '';
  if (node.kind === 'link') return '@';
  return node.kind === 'file' && (node.mode & 0o111) !== 0 ? '*' : '';
}

/** The names go down the first column, and then down the next. */
function inColumns(names: readonly string[], screenWidth: number): readonly string[] {
  const lengths = names.map((name) => withoutColours(name).length);
  const width = lengths.reduce((most, length) => Math.max(most, length)) + 2;
  const rows = Math.ceil(names.length / Math.max(1, Math.floor(screenWidth / width)));
  return Array.from({ length: rows }, (_, row) => {
    let line = '';
    for (let index = row; index < names.length; index += rows)
      line += names[index] + ' '.repeat(width - (lengths[index] ?? 0));
    return line.trimEnd();
  });
}
