import { ownValue } from '../../base/index.ts';
import { formatCalendar } from '../lib/strftime.ts';
import type { ListedProcess } from '../kernel/process/node-processes.ts';
import type { Process } from '../kernel/process/process.ts';
import { accountNames } from '../lib/account-names.ts';
import { hasBusybox, warnOfFlag, programName } from '../lib/error-messages.ts';
import { printResult } from '../lib/output.ts';
import { defineCommand, flag, unsupported, UsageError } from '../lib/command/index.ts';

/** A negative width aligns to the left. */
type Column = readonly [title: string, width: number, cell: (row: ListedProcess) => string | number];

const aliases = {
  '%cpu': 'pcpu',
  '%mem': 'pmem',
  command: 'args',
  state: 'stat',
  tname: 'tty',
  tt: 'tty',
  ucmd: 'comm',
  ucomm: 'comm',
  euser: 'user',
  ruser: 'user',
  uname: 'user',
  euid: 'uid',
  start_time: 'stime',
  cputime: 'time',
  rssize: 'rss',
  vsize: 'vsz',
  nice: 'ni',
};
/** Columns of the original that stay empty, with a warning. */
const unknownColumns = /^(?:etimes?|l?start|bsdstart|pgid|pgrp|sid|sess|tid|n?lwp|thcount|psr|size|cls|rtprio|label)$/;

const busyboxColumns = 'user,group,comm,args,pid,ppid,pgid,etime,nice,rgroup,ruser,time,tty,vsz,sid,stat,rss';

/** The columns of procps' ps without -o. */
const procpsFormat = flag.group(
  {
    isFull: flag.boolean('-f', 'Add the user, parent, start time and arguments'),
    isExtraFull: flag.boolean('-F', 'Like -f, with the columns for memory'),
    isLong: flag.boolean('-l', 'Add the state and priority'),
    isForUsers: flag.boolean('(--user-format)', 'The columns of "ps u"'),
  },
  ({ isFull, isExtraFull, isLong, isForUsers }): string => {
    if (isLong)
      return isFull || isExtraFull
        ? 'f,s,user=UID,pid,ppid,c,pri,ni,addr,sz,wchan,stime,tty=TTY,time,cmd'
        : 'f,s,uid,pid,ppid,c,pri,ni,addr,sz,wchan,tty=TTY,time,comm=CMD';
    if (isExtraFull) return 'user=UID,pid,ppid,c,sz,rss,c=PSR,stime,tty=TTY,time,cmd';
    if (isForUsers) return 'user,pid,pcpu,pmem,vsz,rss,tty=TTY,stat,stime=START,bsdtime,args';
    return isFull ? 'user=UID,pid,ppid,c,stime,tty=TTY,time,cmd' : 'pid,tty=TTY,time,comm=CMD';
  },
);

/** ps. It sees all processes of the container, and shows no use of CPU or memory. */
export const ps = defineCommand({
  summary: 'List the processes',
  usage: '[PID]...',
  rewrite: (args, process) => (hasBusybox(process) ? args : withoutBsdStyle(args)),
  details: `Letters also work without a dash, as in "ps aux".
In an image with busybox, only -o changes the columns, and there is no tree.`,
  flags: {
    formats: flag.texts('-o --format COLUMNS', 'The columns to show, such as pid,ppid,user,comm,args'),
    procpsFormat,
    pids: flag.texts('-p -q --pid PIDS', 'Select processes by ID'),
    users: flag.texts('-u -U --user --User USERS', 'Select processes by user'),
    names: flag.texts('-C NAMES', 'Select processes by name'),
    sortKeys: flag.texts('--sort COLUMNS', 'Sort by these columns. A - before one reverses it'),
    wantsTree: flag.boolean('-H --forest', 'Draw children under their parents'),
    omitsHeader: flag.anyOf(
      flag.boolean('-h --no-headers --no-header --noheaders --noheader', 'Leave out the line of titles'),
      flag.boolean('--no-headings --no-heading --noheading', 'The same as -h'),
    ),
    all: flag.noEffect('-e, -A, -a, -x', 'all processes are listed'),
    wide: flag.noEffect('-w', 'lines are never cut'),
    threads: flag.noEffect('-T', 'a process has one thread'),
    lacking: flag.notSimulated('-c, -d, -j, -L, -m, -M, -n, -P, -S, -v, -y, -Z, -O COLUMNS, --cumulative, --context'),
    screen: flag.notSimulated('--cols --columns --width N, --rows --lines N, --headers'),
  },
  async run(process, { formats, procpsFormat, pids, users, names, sortKeys, wantsTree, omitsHeader }, operands) {
    // BusyBox ignores operands, so `ps aux` works there.
    const rows = selectProcesses(
      process,
      listOf([...pids, ...(hasBusybox(process) ? [] : operands)]),
      listOf(users),
      listOf(names),
    );
    const isTree = wantsTree && !hasBusybox(process);
    const columnNamed = createColumns(process, isTree);
    const defaultFormat = hasBusybox(process) ? 'pid,user,time,args' : procpsFormat;
    const columns = listOf(formats.length > 0 ? formats : [defaultFormat]).map(columnNamed);
    for (const key of listOf(sortKeys).reverse()) {
      const [, , cell] = columnNamed(key.replace(/^[-+]/, ''));
      rows.sort((a, b) => (key.startsWith('-') ? -1 : 1) * compare(cell(a), cell(b)));
    }
    if (isTree) {
      const paths = new Map(
        rows.map((row) => [
          row,
          lineageOf(row)
            .map((pid) => `${pid}`.padStart(9))
            .join(''),
        ]),
      );
      rows.sort((a, b) => compare(paths.get(a) ?? '', paths.get(b) ?? ''));
    }
    const print = (row?: ListedProcess) => {
      const cells = columns.map(([title, width, cell]) => {
        const text = row === undefined ? title : `${cell(row)}`;
        return width < 0 || (row === undefined && hasBusybox(process))
          ? text.padEnd(Math.abs(width))
          : text.padStart(width);
      });
      return printResult(process, cells.join(' ').trimEnd());
    };
    if (!omitsHeader && columns.some(([title]) => title !== '')) await print();
    // Line by line: meanwhile, the later commands of the same pipeline start, and show their own names.
    for (const row of rows) await print(row);
    return rows.length > 0 ? 0 : 1;
  },
});

const listOf = (values: readonly string[]) => values.flatMap((value) => value.split(/[, ]+/));

const compare = (a: string | number, b: string | number) => Number(a > b) - Number(a < b);

/** In `ps aux` and `ps -aux`, u and f are formats, and differ from -u USER and -f. */
function withoutBsdStyle(args: readonly string[]): readonly string[] {
  let isValue = false;
  return args.flatMap((arg, index) => {
    const hasUser = /^-[aef]*u$/.test(arg) && /^\w/.test(args[index + 1] ?? '');
    const isBsd = !isValue && !hasUser && /^(?:[a-zA-Z]+|-[aefwx]*u[aefwxHZ]*)$/.test(arg);
    const flags = isBsd
      ? [...arg.replace('-', '')].map(
          (letter) => ownValue({ u: '--user-format', f: '-H', k: '--sort' }, letter) ?? `-${letter}`,
        )
      : [arg];
    isValue = !isValue && /^(?:-[^-oOpquUC]*[oOpquUC]|--(?:format|pid|[uU]ser|sort))$/.test(flags.at(-1) ?? '');
    return flags;
  });
}

function selectProcesses(
  process: Process,
  pids: readonly string[],
  users: readonly string[],
  names: readonly string[],
): ListedProcess[] {
  const all = [...process.system.listProcesses()].sort((a, b) => a.pid - b.pid);
  if (pids.length + users.length + names.length === 0) return all;
  const other = pids.find((pid) => !/^\d+$/.test(pid));
  if (other !== undefined) throw unsupported(`'${other}'`);
  const uids = users.map(accountNames(process).uid);
  return all.filter(
    (row) => pids.includes(`${row.pid}`) || uids.includes(row.system.spec.user.uid) || names.includes(programName(row)),
  );
}

const lineageOf = (row: ListedProcess | undefined): readonly number[] =>
  row ? [...lineageOf(row.parent), row.pid] : [];

/** Returns what finds the column for `name` or `name=TITLE`, and throws UsageError for an unknown one. */
function createColumns(process: Process, isTree: boolean): (field: string) => Column {
  const names = accountNames(process);
  const isBusybox = hasBusybox(process);
  const branch = (row: ListedProcess) =>
    isTree && row.parent ? ' \\_ '.padStart(4 * lineageOf(row.parent).length) : '';
  const command = (row: ListedProcess) => branch(row) + row.shownArgs.join(' ');
  const columns: Readonly<Record<string, Column>> = {
    pid: ['PID', isBusybox ? 5 : 7, (row) => row.pid],
    ppid: ['PPID', isBusybox ? 5 : 7, (row) => row.parent?.pid ?? 0],
    user: ['USER', -8, ({ system: { spec } }) => names.user(spec.user.uid) ?? spec.user.uid],
    group: ['GROUP', -8, ({ system: { spec } }) => names.group(spec.user.gid) ?? spec.user.gid],
    uid: ['UID', 5, (row) => row.system.spec.user.uid],
    gid: ['GID', 5, (row) => row.system.spec.user.gid],
    comm: ['COMMAND', isBusybox ? -16 : -15, (row) => branch(row) + programName(row)],
    args: ['COMMAND', -27, command],
    cmd: ['CMD', -27, command],
    stime: ['STIME', -5, (row) => formatCalendar('%H:%M', row.startedAtMs)],
    time: isBusybox ? ['TIME', 5, () => '0:00'] : ['TIME', 8, () => '00:00:00'],
    bsdtime: ['TIME', 6, () => '0:00'],
    tty: ['TT', -8, () => '?'],
    stat: ['STAT', -4, () => 'S'],
    f: ['F', 1, () => 0],
    s: ['S', 1, () => 'S'],
    pri: ['PRI', 3, () => 80],
    ni: ['NI', 3, () => 0],
    addr: ['ADDR', -4, () => '-'],
    sz: ['SZ', 2, () => 0],
    wchan: ['WCHAN', -6, () => '-'],
    c: ['C', 2, () => 0],
    pcpu: ['%CPU', 4, () => '0.0'],
    pmem: ['%MEM', 4, () => '0.0'],
    vsz: ['VSZ', 6, () => 0],
    rss: ['RSS', 5, () => 0],
  };
  return (field) => {
    const [name = '', title] = field.split('=');
    if (isBusybox && !busyboxColumns.split(',').includes(name))
      throw new UsageError(`bad -o argument '${name}', supported arguments: ${busyboxColumns}`);
    const column = ownValue(columns, ownValue(aliases, name) ?? name);
    if (unknownColumns.test(name)) {
      warnOfFlag(process, `the column ${name}`);
      return [title ?? name.toUpperCase(), name.length, () => '-'];
    }
    if (column === undefined) throw unsupported(`the column '${name}'`);
    return [title ?? column[0], column[1], column[2]];
  };
}
