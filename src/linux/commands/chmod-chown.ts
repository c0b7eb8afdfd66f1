import { createFileNode, FileError, type FileSystemNode, isSameNode } from '../kernel/files/inodes.ts';
import { joinPath } from '../kernel/files/path.ts';
import type { Process } from '../kernel/process/process.ts';
import { accountNames } from '../lib/account-names.ts';
import { takeStep } from '../lib/cpu-and-memory.ts';
import { hasBusybox } from '../lib/error-messages.ts';
import { parseMode } from '../lib/file-mode.ts';
import { modeOf, modeText, OperandError, reportFailure } from '../lib/file-operands.ts';
import { isAboveLearnerFolders, protectionError } from '../lib/learner-folders.ts';
import { printText } from '../lib/output.ts';
import { defineCommand, flag, UsageError } from '../lib/command/index.ts';

interface Traversal {
  readonly isRecursive: boolean;
  readonly isQuiet: boolean;
  /** The symbolic links to follow. */
  readonly links: 'all' | 'operands' | 'none';
}

const commonFlags = {
  isRecursive: flag.boolean('-R --recursive', 'Also change everything in directories'),
  isQuiet: flag.boolean('-f --silent --quiet', "Don't report files that can't be changed"),
  reports: flag.lastOf({
    all: flag.boolean('-v --verbose', 'Name each file'),
    changes: flag.boolean('-c --changes', 'Name each file that changes'),
  }),
};

export const chmod = defineCommand({
  summary: 'Change the permissions of files',
  usage: 'MODE FILE...',
  details: `MODE is an octal number such as 644, or changes such as u+x,go-w.`,
  rewrite: (args) => splitDashModes(args).others,
  flags: commonFlags,
  run(process, { isRecursive, isQuiet, reports }, operands) {
    const dashModes = splitDashModes(process.args.slice(1)).modes.join(',');
    const [text = '', ...paths] = dashModes === '' ? operands : [dashModes, ...operands];
    if (paths.length === 0) throw new UsageError('missing operand');
    const change = parseMode(text);
    if (change === undefined) throw new UsageError(`invalid mode: '${text}'`);
    const { files } = process.system;
    const show = (node: FileSystemNode): string =>
      `${modeOf(node).toString(8).padStart(4, '0')} (${modeText(node).slice(1)})`;
    return changeAll(process, paths, { isRecursive, isQuiet, links: 'operands' }, async (path, node) => {
      if (node.kind === 'link') return;
      const [old, before] = [modeOf(node), show(node)];
      const mode = change(old, node.kind === 'folder', process.umask);
      files.changeMode(process.path(path), mode);
      const after = show(createFileNode(undefined, undefined, mode));
      await tell(
        process,
        reports,
        mode !== old,
        `mode of '${path}' changed from ${before} to ${after}`,
        `mode of '${path}' retained as ${after}`,
      );
      if (dashModes !== '' && !hasBusybox(process) && (mode & ~change(old, node.kind === 'folder', 0)) !== 0)
        throw new OperandError(`${path}: new permissions are ${after}, because of the umask`);
    });
  },
});

export const chown = defineCommand({
  summary: 'Change the owner and the group of files',
  usage: '[USER][:GROUP] FILE...',
  flags: {
    ...commonFlags,
    changesLinks: flag.boolean('-h', 'Change a symbolic link, not its target'),
    follows: flag.lastOf({
      operands: flag.boolean('-H', 'With -R, follow the links on the command line'),
      all: flag.boolean('-L', 'With -R, follow all links'),
      none: flag.boolean('-P', 'With -R, follow no links (default)'),
    }),
  },
  run(process, { isRecursive, isQuiet, reports, changesLinks, follows }, operands) {
    const [owner = '', ...paths] = operands;
    if (paths.length === 0) throw new UsageError('missing operand');
    const names = accountNames(process);
    const [, user = '', group] = /^([^:]*)(?::(.*))?$/s.exec(owner) ?? [];
    const uid = names.uid(user);
    const gid = group === '' ? names.account(user)?.gid : names.gid(group ?? '');
    if (user !== '' && uid === undefined) return process.complain(`chown: unknown user ${user}`);
    if (group && gid === undefined) return process.complain(`chown: unknown group ${group}`);
    const { files } = process.system;
    const links = isRecursive ? (follows ?? 'none') : changesLinks ? 'none' : 'operands';
    const follow = links !== 'none' && !changesLinks;
    return changeAll(process, paths, { isRecursive, isQuiet, links }, async (path) => {
      const { uid: oldUid = 0, gid: oldGid = 0 } = files.get(process.path(path), follow).node;
      files.changeOwner(process.path(path), uid, gid, follow);
      const before = `${names.user(oldUid) ?? oldUid}${gid === undefined ? '' : `:${names.group(oldGid) ?? oldGid}`}`;
      const isChanged = (uid ?? oldUid) !== oldUid || (gid ?? oldGid) !== oldGid;
      await tell(
        process,
        reports,
        isChanged,
        `changed ownership of '${path}' from ${before} to ${owner}`,
        `ownership of '${path}' retained as ${before}`,
      );
    });
  },
});

/** Separates modes that look like options, such as `-x`, from the other arguments. */
function splitDashModes(args: readonly string[]): {
  readonly modes: readonly string[];
  readonly others: readonly string[];
} {
  const end = args.includes('--') ? args.indexOf('--') : args.length;
  const isMode = (arg: string, index: number): boolean => index < end && /^-[rwxXstugoa]/.test(arg);
  return { modes: args.filter(isMode), others: args.filter((arg, index) => !isMode(arg, index)) };
}

async function tell(
  process: Process,
  reports: 'all' | 'changes' | undefined,
  isChanged: boolean,
  changed: string,
  retained: string,
): Promise<void> {
  if (reports === 'all' || (reports === 'changes' && isChanged))
    await printText(process, `${isChanged ? changed : retained}\n`);
}

/** Changes each operand, and with -R everything below it. */
async function changeAll(
  process: Process,
  operands: readonly string[],
  { isRecursive, isQuiet, links }: Traversal,
  change: (path: string, node: FileSystemNode) => Promise<void>,
): Promise<number> {
  const { files } = process.system;
  const guarded = operands.find((path) => isRecursive && path !== '' && isAboveLearnerFolders(process, `${path}/`));
  if (guarded !== undefined) throw protectionError(guarded);
  let status = 0;
  const visit = async (path: string, parents: readonly FileSystemNode[]): Promise<void> => {
    const fail = async (error: unknown): Promise<void> => {
      status = isQuiet && error instanceof FileError ? 1 : await reportFailure(process, path, error);
    };
    await takeStep(process);
    try {
      const { node } = files.get(process.path(path), links === 'all' || (links === 'operands' && parents.length === 0));
      await change(path, node).catch(fail);
      if (!isRecursive || node.kind !== 'folder' || parents.some((parent) => isSameNode(parent, node))) return;
      for (const name of files.list(process.path(path))) await visit(joinPath(path, name), [...parents, node]);
    } catch (error) {
      await fail(error);
    }
  };
  for (const path of operands) await visit(path, []);
  return status;
}
