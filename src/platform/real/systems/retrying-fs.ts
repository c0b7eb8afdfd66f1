import fs from 'node:fs/promises';
import { retryWhileBusy } from './busy-files.ts';

/* The functions of node:fs/promises for the lab's own files. Each outlasts a program that holds its file. */

export const mkdir = retrying('mkdir');
export const mkdtemp = retrying('mkdtemp');
export const readdir = retrying('readdir');
export const readFile = retrying('readFile');
export const realpath = retrying('realpath');
export const rm = retrying('rm');
export const stat = retrying('stat');
export const writeFile = retrying('writeFile');

/** Also retries the handle's calls that do nothing if they fail. */
export async function open(...args: Parameters<typeof fs.open>): Promise<fs.FileHandle> {
  const handle = await retryWhileBusy(() => fs.open(...args));
  for (const name of ['read', 'write', 'stat', 'sync', 'datasync'] as const) {
    const call = handle[name].bind(handle) as (...given: unknown[]) => Promise<never>;
    handle[name] = (...given: unknown[]) => retryWhileBusy(() => call(...given));
  }
  return handle;
}

function retrying<Name extends keyof typeof fs>(name: Name): (typeof fs)[Name] {
  const call = (...args: unknown[]): Promise<unknown> =>
    retryWhileBusy(() => (fs[name] as (...given: unknown[]) => Promise<unknown>)(...args));
  return call as (typeof fs)[Name];
}
