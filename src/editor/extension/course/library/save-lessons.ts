import { lstat, readdir, readFile } from 'node:fs/promises';
import path from 'node:path';
import * as vscode from 'vscode';
import {
  type ExportedFile,
  exportedFileBytesMax,
  exportedFilesMax,
  formatLessonsFile,
  isHiddenName,
  isPortablePath,
  type Lesson,
  lessonNameOf,
  lessonsFileBytesMax,
  lessonsFileName,
  parseLessonsFile,
} from '../../../lessons/index.ts';
import { runtime } from '../../runtime/runtime.ts';
import { t } from '../../ui/l10n.ts';
import { showInformation } from '../../ui/notifications.ts';
import { saveAs } from '../map/course-progress.ts';
import type { LessonLibrary } from './lesson-library.ts';

/** Saves the teacher's lessons as the one file that a site gives to its visitors. Throws if one has a mistake. */
export async function saveLessonsForSite(library: LessonLibrary): Promise<void> {
  if (!(await vscode.workspace.saveAll())) return;
  library.forget();
  const { own, published, problems } = await library.teachersLessons();
  for (const [name, problem] of problems)
    throw new Error(t('Nothing was saved, because the lesson {0} has a mistake: {1}', name, problem));
  if (own.length + published.length === 0)
    throw new Error(t('There is no lesson of yours yet. Begin with “Drydock: Write a New Lesson…”.'));
  const lessons = published.length === 0 ? own : await pickLessons([...published, ...own]);
  if (lessons === undefined) return;

  const files: ExportedFile[] = [];
  for (const lesson of lessons) files.push(...(await readFiles(lessonNameOf(lesson.id), library.sourceOf(lesson))));
  const text = formatLessonsFile(files);
  if (files.length > exportedFilesMax || Buffer.byteLength(text) > lessonsFileBytesMax)
    throw new Error(
      t(
        'Nothing was saved, because the lessons have over {0} files or {1} MiB.',
        exportedFilesMax,
        lessonsFileBytesMax / 2 ** 20,
      ),
    );
  const parsed = parseLessonsFile(text); // two names may differ only in case
  if (parsed.type === 'refusedPath') throw new Error(sayRefusedFile(parsed.path));

  const isDownload = runtime().download !== undefined;
  if ((await saveAs(lessonsFileName, text)) === undefined && !isDownload) return;
  void showInformation(
    t(
      'Put the file beside index.html on your host, under the name {0}. Each visitor then gets its lessons.',
      lessonsFileName,
    ),
    t('Close'),
  );
}

/** The new file replaces the site's. So lessons that only the site has are kept, unless the teacher removes them. */
async function pickLessons(lessons: readonly Lesson[]): Promise<readonly Lesson[] | undefined> {
  const picked = await vscode.window.showQuickPick(
    lessons.map((lesson) => ({ label: lesson.title, description: lessonNameOf(lesson.id), picked: true, lesson })),
    { canPickMany: true, title: t('Which lessons shall the site have?') },
  );
  return picked?.map(({ lesson }) => lesson);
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
  return files.sort((one, other) => (one.path < other.path ? -1 : 1));
}

const sayRefusedFile = (file: string): string =>
  t(
    'Nothing was saved, because of {0}. A file must be no link, have at most {1} KiB, and have a name that every system allows.',
    file,
    exportedFileBytesMax / 1024,
  );
