import { existsSync } from 'node:fs';
import { readdir, readFile, stat, truncate } from 'node:fs/promises';
import path from 'node:path';
import { suppliedMark } from '../../../../formats/messages/index.ts';
import { writeUserFile } from '../../../../platform/real/index.ts';
import { cp } from '../../../../platform/real/systems/index.ts';
import { milestoneId } from '../../../lessons/index.ts';

/** Adds the app's source and a milestone's empty files to the learner's folder. Changes no existing file. */
export async function copyProjectFiles(source: string, folder: string): Promise<void> {
  for (const lesson of new Set([path.join(source, '..', milestoneId(1)), source]))
    await cp(path.join(lesson, 'files'), path.join(folder, 'files'), { recursive: true, force: false });
}

/** The reference manifests as they are at the end of a milestone, by file name. */
export async function readReference(lessonsFolder: string, milestone: number): Promise<ReadonlyMap<string, string>> {
  const manifests = new Map<string, string>();
  for (let earlier = 1; earlier <= milestone; earlier++) {
    const solutions = path.join(lessonsFolder, milestoneId(earlier), 'solutions');
    for (const name of (await readdir(solutions)).sort())
      manifests.set(name, await readFile(path.join(solutions, name), 'utf8'));
  }
  return manifests;
}

/** Writes a reference manifest if the file is missing or has 0 bytes. Resolves with true if it did. */
export async function supplyFile(file: string, manifest: string): Promise<boolean> {
  if (((await stat(file).catch(() => undefined))?.size ?? 0) > 0) return false;
  await writeUserFile(file, suppliedMark + manifest);
  return true;
}

/** Empties the supplied and unchanged files that solve this milestone or a later one. Resolves with their manifests. */
export async function withdrawFiles(
  lessonsFolder: string,
  milestone: number,
  folder: string,
): Promise<ReadonlyMap<string, string>> {
  const withdrawn = new Map<string, string>();
  const earlier = await readReference(lessonsFolder, milestone - 1);
  for (let later = milestone; existsSync(path.join(lessonsFolder, milestoneId(later))); later++)
    for (const [name, manifest] of await readReference(lessonsFolder, later)) {
      const file = path.join(folder, name);
      if (manifest === earlier.get(name) || (await readFile(file, 'utf8').catch(() => '')) !== suppliedMark + manifest)
        continue;
      await truncate(file);
      withdrawn.set(name, manifest);
    }
  return withdrawn;
}
