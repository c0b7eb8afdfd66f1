import { FileError } from '../../files/inodes.ts';
import { joinPath } from '../../files/path.ts';
import type { Process, Program } from '../../process/process.ts';
import { accountNames } from '../account-names.ts';
import { forEachOperand } from '../file-operands.ts';
import { giveWay } from '../cpu-and-memory.ts';

export const chmod: Program = (process) => {
  const [mode = '', ...paths] = process.args.slice(1).filter((arg) => !/^-(?:[Rvf]|-recursive)$/.test(arg));
  const isRecursive = process.args.includes('-R') || process.args.includes('--recursive');
  const change = (path: string) => {
    const { node } = process.system.files.get(path);
    const old = node.kind === 'file' || node.kind === 'folder' ? node.mode : 0;
    process.system.files.changeMode(path, changedMode(mode, old, node.kind === 'folder'));
  };
  return changeAll(process, paths, isRecursive, change);
};

function changedMode(text: string, old: number, isFolder: boolean): number {
  if (/^[0-7]{1,4}$/.test(text)) return Number.parseInt(text, 8);
  let mode = old;
  for (const clause of text.split(',')) {
    const match = /^([ugoa]*)([-+=])([rwxXst]*)$/.exec(clause);
    if (match === null) throw new FileError('EINVAL');
    const [, who = '', operator, letters = ''] = match;
    let bits = 0;
    for (const letter of letters) bits |= { r: 4, w: 2, x: 1, X: isFolder || (old & 0o111) !== 0 ? 1 : 0 }[letter] ?? 0;
    // One bit for each of user, group and others that the clause is for.
    let classes = who === '' ? 0o111 : 0;
    for (const letter of who) classes |= { u: 0o100, g: 0o010, o: 0o001 }[letter] ?? 0o111;
    if (operator === '=') mode &= ~(classes * 7);
    mode = operator === '-' ? mode & ~(classes * bits) : mode | (classes * bits);
  }
  return mode;
}

export const chown: Program = (process) => {
  const [owner = '', ...paths] = process.args.slice(1).filter((arg) => !/^-\w+$/.test(arg));
  const isRecursive = process.args.some((arg) => /^-\w*R/.test(arg));
  const names = accountNames(process);
  const [user = '', group = ''] = owner.split(':');
  const uid = names.uid(user);
  const gid = names.gid(group);
  if (user !== '' && uid === undefined) return process.complain(`chown: unknown user ${user}`);
  if (group !== '' && gid === undefined) return process.complain(`chown: unknown group ${group}`);
  return changeAll(process, paths, isRecursive, (path) => process.system.files.changeOwner(path, uid, gid));
};

/** Changes each operand, and with -R also everything below it except links. */
function changeAll(
  process: Process,
  operands: readonly string[],
  isRecursive: boolean,
  change: (path: string) => void,
): Promise<number> {
  const { files } = process.system;
  const visit = async (path: string): Promise<void> => {
    const pause = giveWay(process);
    if (pause !== undefined) await pause;
    change(path);
    if (isRecursive && files.get(path).node.kind === 'folder')
      for (const [name, child] of files.children(path)) if (child.kind !== 'link') await visit(joinPath(path, name));
  };
  return forEachOperand(process, operands, (path) => visit(process.path(path)));
}
