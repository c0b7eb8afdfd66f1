/** The files of a teacher's lessons, as the site has them. */
import { existsSync } from 'node:fs';
import { lstat, readdir, readFile } from 'node:fs/promises';
import path from 'node:path';
import { type ExportedFile, exportedFileBytesMax, isHiddenName, isPortablePath } from '../../../lessons/index.ts';
import { runtime } from '../../runtime/runtime.ts';
import { t } from '../../ui/l10n.ts';

/** The files of each lesson, by its name. */
export type LessonFiles = ReadonlyMap<string, readonly ExportedFile[]>;

/** Someone may have published since this tab was loaded. Its own copy counts only if the host does not answer. */
export async function readPublished(): Promise<{ readonly published: LessonFiles; readonly isCurrent: boolean }> {
  const { site } = runtime();
  if (site === undefined) return { published: new Map(), isCurrent: true };
  const files = await site.fetchPublishedFiles();
  if (files !== undefined) {
    const published = new Map<string, ExportedFile[]>(files.map(({ folder }) => [folder, []]));
    for (const file of files.toSorted(byPath)) published.get(file.folder)?.push(file);
    return { published, isCurrent: true };
  }

  const { folder } = await site.publishedLessons();
  const names = existsSync(folder) ? await readdir(folder) : [];
  return { published: await readLessons(names.map((name) => path.join(folder, name))), isCurrent: false };
}

const byPath = (one: ExportedFile, other: ExportedFile): number => (one.path < other.path ? -1 : 1);

/** Reads the folders of lessons. Throws for a file that can't be published. */
export async function readLessons(sources: readonly string[]): Promise<LessonFiles> {
  const lessons = new Map<string, readonly ExportedFile[]>();
  for (const source of sources) lessons.set(path.basename(source), await readFiles(path.basename(source), source));
  return lessons;
}

/** Hidden files, such as `.DS_Store`, are left out. */
async function readFiles(folder: string, source: string): Promise<ExportedFile[]> {
  const files: ExportedFile[] = [];
  for (const entry of await readdir(source, { recursive: true, withFileTypes: true })) {
    const file = path.join(entry.parentPath, entry.name);
    const names = path.relative(source, file).split(path.sep);
    if (entry.isDirectory() || names.some(isHiddenName)) continue;
    const name = names.join('/');
    const isAllowed = entry.isFile() && isPortablePath(name) && (await lstat(file)).size <= exportedFileBytesMax;
    if (!isAllowed) throw new Error(sayRefusedFile(`${folder}/${name}`));
    files.push({ folder, path: name, content: await readFile(file) });
  }
  return files.sort(byPath);
}

/** Says why a file can't be published. */
export const sayRefusedFile = (file: string): string =>
  t(
    'Nothing was saved, because of {0}. A file must be no link, have at most {1} KiB, and have a name that every system allows.',
    file,
    exportedFileBytesMax / 1024,
  );
