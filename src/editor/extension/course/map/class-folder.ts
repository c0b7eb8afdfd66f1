import path from 'node:path';
import * as vscode from 'vscode';
import type { Course, Lesson } from '../../../lessons/index.ts';
import { type Pupil, pupilNameOf, readPupil } from '../../../practice/index.ts';
import type { ClassView } from '../../../protocol/index.ts';
import { progressFileBytesMax } from './learner-files.ts';
import type { LessonLibrary } from '../library/lesson-library.ts';
import { currentLanguage, t } from '../../ui/l10n.ts';
import { readUserText, sayReadError } from '../../ui/user-text.ts';
import { type NamedPupil, toClassView } from './class-view.ts';

const filesMax = 300;

/** Reads the exports in a folder, but not in its subfolders. Throws if it has more than 300 entries. */
export async function readClassFolder(folder: vscode.Uri, library: LessonLibrary): Promise<ClassView> {
  const entries = (await vscode.workspace.fs.readDirectory(folder)).filter(([name]) => !name.startsWith('.'));
  if (entries.length > filesMax)
    throw new Error(t('This folder has {0} files. Choose one with at most {1}.', entries.length, filesMax));
  const [course, lessons, catalog] = await Promise.all([
    library.course(),
    library.lessons(),
    library.exercises.catalog(),
  ]);
  const { compare } = new Intl.Collator(currentLanguage().language, { numeric: true });
  const pupils: NamedPupil[] = [];
  const skipped: { readonly name: string; readonly reason: string }[] = [];
  for (const [file, type] of entries.sort(([a], [b]) => compare(a, b))) {
    const read = await readEntry(vscode.Uri.joinPath(folder, file), type, lessons, course).catch(sayReadError);
    const name = file.normalize(); // macOS writes the letters of Korean names in parts
    if (typeof read === 'string') skipped.push({ name, reason: read });
    else pupils.push({ ...read, name: pupilNameOf(name) });
  }
  return {
    folder: path.posix.basename(folder.path).normalize(),
    ...toClassView(pupils, { course, lessons, catalog }),
    skipped,
  };
}

/** The pupil, or why there is none. */
async function readEntry(
  uri: vscode.Uri,
  type: vscode.FileType,
  lessons: readonly Lesson[],
  { variants }: Course,
): Promise<Pupil | string> {
  if (type & vscode.FileType.Directory) return t('It is a folder. Only the files beside it are read.');
  const noExport = t('It is not a file that “Export…” has saved, or it was damaged since.');
  if (!(type & vscode.FileType.File) || !/\.(json|txt)$|^[^.]*$/i.test(path.posix.basename(uri.path))) return noExport;
  if ((await vscode.workspace.fs.stat(uri)).size > progressFileBytesMax)
    return t('It is larger than {0} MB.', progressFileBytesMax / 1024 / 1024);
  const pupil = readPupil(await readUserText(uri), lessons, variants);
  return pupil === 'newer' ? t('A newer Drydock made it. Update Drydock to read it.') : (pupil ?? noExport);
}
