import { appendFile, cp, readdir, readFile, stat } from 'node:fs/promises';
import path from 'node:path';
import { milestoneId } from '../../lessons/index.ts';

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
  await appendFile(file, `# Supplied by Drydock · Drydock이 제공한 예시 답안\n${manifest}`);
  return true;
}
