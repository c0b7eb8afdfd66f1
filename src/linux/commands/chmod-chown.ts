import { createFileNode, FileError, type FileSystemNode, isSameNode } from '../kernel/files/inodes.ts';
import { joinPath } from '../kernel/files/path.ts';
import type { Process, Program } from '../kernel/process/process.ts';
import { accountNames } from '../lib/account-names.ts';
import { takeStep } from '../lib/cpu-and-memory.ts';
import { hasBusybox } from '../lib/error-messages.ts';
import { parseMode } from '../lib/file-mode.ts';
import { modeOf, modeText, OperandError, reportFailure } from '../lib/file-operands.ts';
import { isAboveLearnerFolders, protectionError } from '../lib/learner-folders.ts';
import { printText } from '../lib/output.ts';
import { UsageError } from '../lib/command/index.ts';
import { type Options, optionsOf, parseOptions } from '../lib/parse-options.ts';

const longNames = { recursive: 'R', verbose: 'v', changes: 'c', silent: 'f', quiet: 'f' };

/** chmod [-cfRv] MODE FILE… */
export const chmod: Program = (process) => {
  const args = process.args.slice(1);
  const end = args.includes('--') ? args.indexOf('--') : args.length;
  const isMode = (arg: string, index: number): boolean => index < end && /^-[rwxXstugoa]/.test(arg);
  const dashModes = args.filter(isMode).join(',');
  const options = parseOptions(
    args.filter((arg, index) => !isMode(arg, index)),
    'Rvcf',
    longNames,
  );
  const [text = '', ...paths] = dashModes === '' ? options.operands : [dashModes, ...options.operands];
  if (paths.length === 0) throw new UsageError('missing operand');
  const change = parseMode(text);
  if (change === undefined) throw new UsageError(`invalid mode: '${text}'`);
  const { files } = process.system;
  const show = (node: FileSystemNode): string =>
    `${modeOf(node).toString(8).padStart(4, '0')} (${modeText(node).slice(1)})`;
  return changeAll(process, options, paths, 'H', async (path, node) => {
    if (node.kind === 'link') return;
    const [old, before] = [modeOf(node), show(node)];
    const mode = change(old, node.kind === 'folder', process.umask);
    files.changeMode(process.path(path), mode);
    const after = show(createFileNode(undefined, undefined, mode));
    await tell(
      process,
      options,
      mode !== old,
      `mode of '${path}' changed from ${before} to ${after}`,
      `mode of '${path}' retained as ${after}`,
    );
    if (dashModes !== '' && !hasBusybox(process) && (mode & ~change(old, node.kind === 'folder', 0)) !== 0)
      throw new OperandError(`${path}: new permissions are ${after}, because of the umask`);
  });
};

/** chown [-cfhHLPRv] [USER][:GROUP] FILE… */
export const chown: Program = (process) => {
  const options = optionsOf(process, 'RvcfhHLP', longNames);
  const [owner = '', ...paths] = options.operands;
  if (paths.length === 0) throw new UsageError('missing operand');
  const names = accountNames(process);
  const [, user = '', group] = /^([^:]*)(?::(.*))?$/s.exec(owner) ?? [];
  const uid = names.uid(user);
  const gid = group === '' ? names.account(user)?.gid : names.gid(group ?? '');
  if (user !== '' && uid === undefined) return process.complain(`chown: unknown user ${user}`);
  if (group && gid === undefined) return process.complain(`chown: unknown group ${group}`);
  const { files } = process.system;
  const links = options.has('R') ? (options.last('H', 'L', 'P') ?? 'P') : options.has('h') ? 'P' : 'H';
  const follow = links !== 'P' && !options.has('h');
  return changeAll(process, options, paths, links, async (path) => {
    const { uid: oldUid = 0, gid: oldGid = 0 } = files.get(process.path(path), follow).node;
    files.changeOwner(process.path(path), uid, gid, follow);
    const before = `${names.user(oldUid) ?? oldUid}${gid === undefined ? '' : `:${names.group(oldGid) ?? oldGid}`}`;
    const isChanged = (uid ?? oldUid) !== oldUid || (gid ?? oldGid) !== oldGid;
    await tell(
      process,
      options,
      isChanged,
      `changed ownership of '${path}' from ${before} to ${owner}`,
      `ownership of '${path}' retained as ${before}`,
    );
  });
};

async function tell(
  process: Process,
  options: Options,
  isChanged: boolean,
  changed: string,
  retained: string,
): Promise<void> {
  const level = options.last('v', 'c');
  if (level === 'v' || (level === 'c' && isChanged)) await printText(process, `${isChanged ? changed : retained}\n`);
}

/** Changes each operand, and with -R everything below it. It follows all links (L), those among the operands (H), or none. */
async function changeAll(
  process: Process,
  options: Options,
  operands: readonly string[],
  links: 'H' | 'L' | 'P',
  change: (path: string, node: FileSystemNode) => Promise<void>,
): Promise<number> {
  const { files } = process.system;
  const guarded = operands.find(
    (path) => options.has('R') && path !== '' && isAboveLearnerFolders(process, `${path}/`),
  );
  if (guarded !== undefined) throw protectionError(guarded);
  let status = 0;
  const visit = async (path: string, parents: readonly FileSystemNode[]): Promise<void> => {
    const fail = async (error: unknown): Promise<void> => {
      status = options.has('f') && error instanceof FileError ? 1 : await reportFailure(process, path, error);
    };
    await takeStep(process);
    try {
      const { node } = files.get(process.path(path), links === 'L' || (links === 'H' && parents.length === 0));
      await change(path, node).catch(fail);
      if (!options.has('R') || node.kind !== 'folder' || parents.some((parent) => isSameNode(parent, node))) return;
      for (const name of files.list(process.path(path))) await visit(joinPath(path, name), [...parents, node]);
    } catch (error) {
      await fail(error);
    }
  };
  for (const path of operands) await visit(path, []);
  return status;
}
