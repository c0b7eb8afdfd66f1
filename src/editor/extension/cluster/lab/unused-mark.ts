/**
 * A file beside a lab says that it was started ahead, and that no window has shown it since. Only such a lab is deleted
 * without asking.
 */
import { existsSync, mkdirSync, writeFileSync } from 'node:fs';
import path from 'node:path';
import { removeFileSync, rm } from '../../../../platform/real/systems/index.ts';
import { deleteIdleLab } from './lab-folder.ts';

const markOf = (dataDir: string): string => `${dataDir}.unused`;

/** Makes the folder around a lesson's lab, with the mark. Returns false if it exists: then the lab may have work. */
export function reserveUnusedLab(dataDir: string): boolean {
  const isNew = mkdirSync(path.dirname(dataDir), { recursive: true, mode: 0o700 }) !== undefined;
  if (isNew) writeFileSync(markOf(dataDir), '');
  return isNew;
}

/** Call it before a window works with a lab. */
export function markUsed(dataDir: string, onError: (error: unknown) => void): void {
  try {
    removeFileSync(markOf(dataDir));
  } catch (error) {
    onError(error);
  }
}

/** True if no window has shown the lab. */
export const isUnused = (dataDir: string): boolean => existsSync(markOf(dataDir));

/** Deletes a lab with its folder, if it is unused and does not run. */
export async function deleteUnusedLab(dataDir: string): Promise<void> {
  if (isUnused(dataDir) && (await deleteIdleLab(dataDir)) && isUnused(dataDir))
    await rm(path.dirname(dataDir), { recursive: true, force: true });
}
