import { type PathLike, parsePath } from './call-arguments.ts';
import { constants } from './constants.ts';
import { readFileSync, writeFileSync } from './descriptor-calls.ts';
import { failWith, systemCall } from './file-error.ts';
import type { Inode } from './inode.ts';
import { inodeAt, lookUp, realPathOf } from './look-up.ts';
import { chmodSync, existsSync, mkdirSync, renameSync, symlinkSync, unlinkSync, utimesSync } from './path-calls.ts';
import { tabFiles } from './tab-files.ts';

/** The options of `cp`. */
export interface CopyOptions {
  readonly recursive?: boolean;
  readonly force?: boolean;
  readonly errorOnExist?: boolean;
  readonly dereference?: boolean;
  readonly preserveTimestamps?: boolean;
  readonly verbatimSymlinks?: boolean;
  readonly filter?: (from: string, to: string) => boolean | Promise<boolean>;
}

/** `fs.copyFileSync`. */
export function copyFileSync(from: PathLike, to: PathLike, flags = 0): void {
  systemCall('copyfile', [parsePath(from), parsePath(to)], () => {
    const { mode } = inodeAt(tabFiles, parsePath(from));
    writeFileSync(to, readFileSync(from), { flag: flags & constants.COPYFILE_EXCL ? 'wx' : 'w' });
    chmodSync(to, mode);
  });
}

/** `fs.promises.cp`. */
export async function cp(fromPath: PathLike, toPath: PathLike, options: CopyOptions = {}): Promise<void> {
  const from = parsePath(fromPath);
  const to = parsePath(toPath);
  if (options.filter !== undefined && !(await options.filter(from, to))) return;

  const lastLink = options.dereference ? 'follow' : 'keep';
  const source = systemCall('lstat', [from], () => inodeAt(tabFiles, from, lastLink));
  const isFolder = source.kind === 'folder';
  if (isFolder && !options.recursive) failWith('ERR_FS_EISDIR', `Recursive option is required to copy ${from}`);
  if (!existsSync(folderOf(to))) mkdirSync(folderOf(to), { recursive: true });
  const { folder, inode: old } = systemCall('lstat', [to], () => lookUp(tabFiles, to, lastLink));
  for (let at: Inode | undefined = old ?? folder; at !== undefined; at = at.parent)
    if (at === source) failWith('ERR_FS_CP_EINVAL', `Cannot copy ${from} to itself or a subdirectory of self ${to}`);
  if (old !== undefined && isFolder !== (old.kind === 'folder'))
    failWith(isFolder ? 'ERR_FS_CP_DIR_TO_NON_DIR' : 'ERR_FS_CP_NON_DIR_TO_DIR', `Cannot overwrite ${to} with ${from}`);

  if (isFolder) {
    if (old === undefined) mkdirSync(to);
    for (const name of [...source.children.keys()]) await cp(`${from}/${name}`, `${to}/${name}`, options);
    if (old === undefined) chmodSync(to, source.mode);
  } else if (source.kind === 'link') {
    if (old?.kind === 'link') unlinkSync(to);
    symlinkSync(options.verbatimSymlinks ? source.target : absoluteTarget(from, source.target), to);
  } else if (old === undefined || options.force !== false) {
    // The old file goes only when the copy has found room.
    const copy = old === undefined ? to : `${folderOf(to)}/.copy-${old.number}`;
    copyFileSync(from, copy, constants.COPYFILE_EXCL);
    if (old !== undefined) renameSync(copy, to);
    if (options.preserveTimestamps) utimesSync(to, source.accessedAtMs / 1000, source.modifiedAtMs / 1000);
  } else if (options.errorOnExist) failWith('ERR_FS_CP_EEXIST', `${to} already exists`);
}

const folderOf = (path: string): string => path.replace(/[^/]+\/*$/, '') || '.';

function absoluteTarget(link: string, target: string): string {
  if (target.startsWith('/')) return target;
  const names: string[] = [];
  for (const name of `${realPathOf(tabFiles, folderOf(link))}/${target}`.split('/')) {
    if (name === '..') names.pop();
    else if (name !== '' && name !== '.') names.push(name);
  }
  return `/${names.join('/')}`;
}
