import * as fs from 'node:fs/promises';
import { retryWhileBusy } from './busy-files.ts';

/* The functions of node:fs/promises for the lab's own files. Each outlasts a program that holds its file. */

export const mkdir = retrying(fs.mkdir);
export const mkdtemp = retrying(fs.mkdtemp);
export const readdir = retrying(fs.readdir);
export const readFile = retrying(fs.readFile);
export const realpath = retrying(fs.realpath);
export const rm = retrying(fs.rm);
export const stat = retrying(fs.stat);
export const writeFile = retrying(fs.writeFile);

/** Also retries the handle's calls that do nothing if they fail. */
export async function open(...args: Parameters<typeof fs.open>): Promise<fs.FileHandle> {
  const handle = await retryWhileBusy(() => fs.open(...args));
  for (const name of ['read', 'write', 'stat', 'sync', 'datasync'] as const) {
    const call = handle[name].bind(handle) as (...given: unknown[]) => Promise<never>;
    handle[name] = (...given: unknown[]) => retryWhileBusy(() => call(...given));
  }
  return handle;
}

function retrying<Call extends (...args: never[]) => Promise<unknown>>(call: Call): Call {
  return ((...args) => retryWhileBusy(() => call(...args))) as Call;
}
