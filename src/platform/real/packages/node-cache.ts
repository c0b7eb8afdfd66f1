import { mkdir, mkdtemp, readFile, readdir, stat, utimes, writeFile } from 'node:fs/promises';
import path from 'node:path';
import type { DownloadProgress, NodeBinary, Packages } from '../../packages.ts';
import { system } from '../systems/index.ts';
import { rm } from '../systems/retrying-fs.ts';

/** How long a caller waits. The download goes on after that. */
const waitMsMax = 60_000;
/** For so long after a failure, callers get its reason at once. */
const retryMs = 15_000;
/** How many versions stay on the disk, and how many one run of the lab fetches. Each has about 100 MB. */
const versionsMax = 8;
/** Describes the binary beside it. It is written last, and its time says when the version was last used. */
const recordName = 'node.json';

interface Download {
  readonly done: Promise<NodeBinary>;
  readonly listeners: Set<DownloadProgress>;
}

/** Keeps versions of Node.js, each in a folder with its number. */
export function createNodeCache(
  root: string,
  environment: NodeJS.ProcessEnv,
): Pick<Packages, 'fetchNode' | 'findNode'> {
  const downloads = new Map<string, Download>();
  const start = (version: string): Download => {
    if (downloads.size >= versionsMax) throw new Error(`the lab fetches at most ${versionsMax} versions in one run`);
    const listeners = new Set<DownloadProgress>();
    const done = fill(root, version, environment, (...bytes) => {
      for (const listener of listeners) listener(...bytes);
    });
    done.catch(() => setTimeout(() => downloads.delete(version), retryMs).unref());
    downloads.set(version, { done, listeners });
    return { done, listeners };
  };
  return {
    findNode: (version) => find(folderOf(root, version)),
    async fetchNode(version, onProgress) {
      const found = await find(folderOf(root, version));
      if (typeof found === 'object') return found;
      const { done, listeners } = downloads.get(version) ?? start(version);
      listeners.add(onProgress);
      let timer: NodeJS.Timeout | undefined;
      const late = new Promise<never>((_, reject) => {
        timer = setTimeout(reject, waitMsMax, new Error('its download is slow, and goes on in the background'));
      });
      return Promise.race([done, late]).finally(() => {
        clearTimeout(timer);
        listeners.delete(onProgress);
      });
    },
  };
}

function folderOf(root: string, version: string): string {
  if (!/^\d+\.\d+\.\d+$/.test(version)) throw new Error(`${version} is not a version`);
  return path.join(root, version);
}

async function find(folder: string): Promise<NodeBinary | 'missing' | undefined> {
  const record = path.join(folder, recordName);
  try {
    const binary = JSON.parse(await readFile(record, 'utf8')) as NodeBinary;
    await Promise.all([stat(binary.path), utimes(record, new Date(), new Date())]);
    return binary;
  } catch {
    return (await stat(folder).catch(() => undefined)) && 'missing';
  }
}

async function fill(root: string, version: string, environment: NodeJS.ProcessEnv, onProgress: DownloadProgress) {
  const { downloadNode } = await import('./download-node.ts');
  const folder = folderOf(root, version);
  await mkdir(folder, { recursive: true, mode: 0o700 });
  const own = await mkdtemp(path.join(folder, 'bin-')); // another lab may fetch the same version
  try {
    const binary = await downloadNode(version, own, environment, onProgress);
    await writeFile(path.join(own, recordName), JSON.stringify(binary));
    await system.replaceFile(path.join(own, recordName), path.join(folder, recordName));
    await removeOldest(root).catch(() => undefined); // Windows keeps a program that is running
    return binary;
  } catch (error) {
    await rm(own, { recursive: true, force: true });
    throw error;
  }
}

/** The empty folder of a version stays, so that programs learn that it is missing. */
async function removeOldest(root: string): Promise<void> {
  const used: { folder: string; atMs: number }[] = [];
  for (const version of await readdir(root)) {
    const record = await stat(path.join(root, version, recordName)).catch(() => undefined);
    if (record !== undefined) used.push({ folder: path.join(root, version), atMs: record.mtimeMs });
  }
  for (const { folder } of used.sort((a, b) => b.atMs - a.atMs).slice(versionsMax)) {
    await rm(folder, { recursive: true });
    await mkdir(folder);
  }
}
