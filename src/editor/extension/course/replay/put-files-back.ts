import { existsSync } from 'node:fs';
import { lstat, mkdir, readdir, readFile } from 'node:fs/promises';
import path from 'node:path';
import { rm, rmdir, system } from '../../../../platform/real/systems/index.ts';

/** A snapshot, a certificate, a key or a kubeconfig. Example: `-----BEGIN CERTIFICATE-----`. */
const madeForLab = /\0|^-----BEGIN |^\s*certificate-authority-data:/m;

/**
 * Moves the learner's files from a replay's backup over the example's. A file that the replay has made for the new lab
 * stays, because the learner's fits only the old one. Resolves with true if the backup still has such files.
 */
export async function putFilesBack(source: string, folder: string, backup: string): Promise<boolean> {
  const from = path.join(folder, backup);
  if (!existsSync(from)) return false;

  let hasRest = false;
  for (const name of await listMoved(from)) {
    const target = path.join(folder, name);
    const played = await lstat(target).catch(() => undefined);
    const isMade = played?.isFile() === true && !existsSync(path.join(source, name));
    if (isMade && madeForLab.test(await readFile(target, 'latin1'))) {
      hasRest = true;
      continue;
    }
    if (played?.isDirectory()) await rm(target, { recursive: true }); // a repository moves as a whole
    await mkdir(path.dirname(target), { recursive: true });
    await system.replaceFile(path.join(from, name), target);
  }
  if (hasRest) return true;

  await rm(from, { recursive: true });
  await rmdir(path.dirname(from)).catch(() => undefined); // it may have earlier backups
  return false;
}

async function listMoved(from: string, below = ''): Promise<readonly string[]> {
  const names: string[] = [];
  for (const entry of await readdir(path.join(from, below), { withFileTypes: true })) {
    const name = path.join(below, entry.name);
    names.push(...(entry.isDirectory() && entry.name !== '.git' ? await listMoved(from, name) : [name]));
  }
  return names;
}
