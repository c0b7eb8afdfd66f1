import blocking, { type PathLike } from 'node:fs';
import * as fs from 'node:fs/promises';
import path from 'node:path';
import { codeOf } from '../../../base/index.ts';
import { busyCodes, retryBriefly, retryWhileBusy } from './busy-files.ts';

/*
 * Functions of node:fs that outlast a program which holds their file. All deleting and renaming goes through them.
 * `codes` are the errors that mean a busy file. The default is this system's.
 */

/** Copying over a file deletes it first. */
export const cp = retrying(fs.cp);
export const mkdir = retrying(fs.mkdir);
export const mkdtemp = retrying(fs.mkdtemp);
export const readdir = retrying(fs.readdir);
export const readFile = retrying(fs.readFile);
export const realpath = retrying(fs.realpath);
/** On Windows, a deleted file stays in its folder until it is closed. */
export const rm = retrying(fs.rm, [...busyCodes, 'ENOTEMPTY']);
export const rmdir = retrying(fs.rmdir);
export const stat = retrying(fs.stat);
export const writeFile = retrying(fs.writeFile);

export const rename = (from: string, to: string, codes?: readonly string[]): Promise<void> =>
  retryWhileBusy(() => fs.rename(from, to), codes);

export const renameSync = (from: PathLike, to: PathLike, codes?: readonly string[]): void =>
  retryBriefly(() => blocking.renameSync(from, to), codes);

/** Deletes a file or a link, if it exists. Throws for a folder, which is not ours if we expect a file. */
export function removeFileSync(file: string): void {
  try {
    retryBriefly(() => blocking.unlinkSync(file));
  } catch (error) {
    if (codeOf(error) !== 'ENOENT') throw error;
  }
}

/** Deletes a file, a link or an empty folder. */
export function removeEntrySync(file: PathLike, codes?: readonly string[]): void {
  retryBriefly(() => (blocking.lstatSync(file).isDirectory() ? blocking.rmdirSync : blocking.unlinkSync)(file), codes);
}

/**
 * Deletes a file, a link or a whole folder, if it exists. It replaces rmSync, which in Node.js 24.11 on Windows deletes
 * nothing below a path that is not ASCII: nodejs/node 61067.
 */
export function removeSync(file: string): void {
  try {
    const isFolder = retryBriefly(() => blocking.lstatSync(file)).isDirectory();
    const names = isFolder ? retryBriefly(() => blocking.readdirSync(file)) : [];
    for (const name of names) removeSync(path.join(file, name));
    removeEntrySync(file);
  } catch (error) {
    if (codeOf(error) !== 'ENOENT') throw error;
  }
}

/** Also retries the handle's calls that do nothing if they fail. */
export async function open(...args: Parameters<typeof fs.open>): Promise<fs.FileHandle> {
  const handle = await retryWhileBusy(() => fs.open(...args));
  for (const name of ['read', 'write', 'stat', 'sync', 'datasync'] as const) {
    const call = handle[name].bind(handle) as (...given: unknown[]) => Promise<never>;
    handle[name] = (...given: unknown[]) => retryWhileBusy(() => call(...given));
  }
  return handle;
}

function retrying<Call extends (...args: never[]) => Promise<unknown>>(call: Call, codes?: readonly string[]): Call {
  return ((...args) => retryWhileBusy(() => call(...args), codes)) as Call;
}
