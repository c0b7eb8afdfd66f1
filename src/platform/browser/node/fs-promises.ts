/* node:fs/promises on the tab's file system. */
import { type OptionsOrEncoding, type PathLike, parseData, parseOptions } from '../files/call-arguments.ts';
import * as copy from '../files/copy.ts';
import * as descriptors from '../files/descriptor-calls.ts';
import { type FileData, FileHandle, writeData } from '../files/file-handle.ts';
import * as paths from '../files/path-calls.ts';
import { promised } from '../files/promised.ts';

export { constants } from '../files/constants.ts';

type WriteOptions = OptionsOrEncoding<descriptors.WriteOptions>;

/** `fs.promises.open`. */
export const open = promised(
  (...args: Parameters<typeof descriptors.openSync>) => new FileHandle(descriptors.openSync(...args)),
);

/** `fs.promises.writeFile`. With `flush`, it resolves when the file is durable. */
export const writeFile = promised(async (path: PathLike, data: FileData, options?: WriteOptions) => {
  const { encoding, flag = 'w', mode, flush } = parseOptions(options);
  const isWhole = typeof data !== 'object' || ArrayBuffer.isView(data);
  const descriptor = descriptors.openAndWrite(path, parseData(isWhole ? data : '', encoding), flag, mode);
  try {
    if (!isWhole) await writeData(descriptor, data, options);
    if (flush) await descriptors.syncDescriptor(descriptor, 'fsync');
  } finally {
    descriptors.closeSync(descriptor);
  }
});

/** `fs.promises.appendFile`. */
export const appendFile = (path: PathLike, data: FileData, options?: WriteOptions): Promise<void> =>
  writeFile(path, data, { flag: 'a', ...parseOptions(options) });

/** `fs.promises.access`. */
export const access = promised(paths.accessSync);
/** `fs.promises.chmod`. */
export const chmod = promised(paths.chmodSync);
/** `fs.promises.chown`. */
export const chown = promised(paths.chownSync);
/** `fs.promises.link`. */
export const link = promised(paths.linkSync);
/** `fs.promises.lstat`. */
export const lstat = promised(paths.lstatSync);
/** `fs.promises.lutimes`. */
export const lutimes = promised(paths.lutimesSync);
/** `fs.promises.mkdir`. */
export const mkdir = promised(paths.mkdirSync);
/** `fs.promises.mkdtemp`. */
export const mkdtemp = promised(paths.mkdtempSync);
/** `fs.promises.readdir`. */
export const readdir = promised(paths.readdirSync);
/** `fs.promises.readlink`. */
export const readlink = promised(paths.readlinkSync);
/** `fs.promises.rename`. */
export const rename = promised(paths.renameSync);
/** `fs.promises.rm`. */
export const rm = promised(paths.rmSync);
/** `fs.promises.rmdir`. */
export const rmdir = promised(paths.rmdirSync);
/** `fs.promises.stat`. */
export const stat = promised(paths.statSync);
/** `fs.promises.statfs`. */
export const statfs = promised(paths.statfsSync);
/** `fs.promises.symlink`. */
export const symlink = promised(paths.symlinkSync);
/** `fs.promises.unlink`. */
export const unlink = promised(paths.unlinkSync);
/** `fs.promises.utimes`. */
export const utimes = promised(paths.utimesSync);
/** `fs.promises.realpath`. */
export const realpath = promised(paths.realpathSync.native);
/** `fs.promises.readFile`. */
export const readFile = promised(descriptors.readFileSync);
/** `fs.promises.truncate`. */
export const truncate = promised(descriptors.truncateSync);
/** `fs.promises.copyFile`. */
export const copyFile = promised(copy.copyFileSync);
/** `fs.promises.cp`. */
export const cp = promised(copy.cp);
