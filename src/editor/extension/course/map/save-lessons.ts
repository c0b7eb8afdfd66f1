import path from 'node:path';
import * as vscode from 'vscode';
import {
  exportedFilesMax,
  formatLessonsFile,
  lessonsFileBytesMax,
  lessonsFileName,
  parseLessonsFile,
} from '../../../lessons/index.ts';
import { runtime } from '../../runtime/runtime.ts';
import { agrees, ask } from '../../ui/ask.ts';
import { t } from '../../ui/l10n.ts';
import { showInformation } from '../../ui/notifications.ts';
import { saveAs } from '../../ui/save-as.ts';
import type { LessonLibrary } from '../library/lesson-library.ts';
import { findOwnMistakes, type OwnMistake, sayMistakeWithPlace } from '../library/own-mistakes.ts';
import { type LessonFiles, readLessons, readPublished, sayRefusedFile } from './published-files.ts';

/** Saves the teacher's lessons as the one file that a site gives to its visitors. Throws if one has a mistake. */
export async function saveLessonsForSite(library: LessonLibrary, extensionPath: string): Promise<void> {
  if (!(await vscode.workspace.saveAll())) return;
  library.forget();
  const { own, problems } = await library.teachersLessons();
  const [mistake] = await findOwnMistakes(extensionPath);
  if (mistake !== undefined) throw new Error(sayRefusal(mistake));
  for (const [folder, problem] of problems)
    throw new Error(t('Nothing was saved, because the lesson {0} has a mistake: {1}', path.basename(folder), problem));
  const written = await readLessons(own.map((lesson) => library.sourceOf(lesson)));
  const lessons = await mergeWithSite(written);
  if (lessons === undefined) return;

  const files = [...lessons.values()].flat();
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

function sayRefusal(mistake: OwnMistake): string {
  const name = path.basename(mistake.folder);
  const refusal = t('Nothing was saved, because the lesson {0} has a mistake: {1}', name, sayMistakeWithPlace(mistake));
  // The teacher sees only one language, and the other one no longer fits the steps.
  const { onlyWith } = mistake;
  return onlyWith ? `${refusal} · ${t('If you teach in one language, delete {0}.', onlyWith)}` : refusal;
}

/** The new file replaces the site's, so it asks before a published lesson is changed or lost. Undefined if cancelled. */
async function mergeWithSite(written: LessonFiles): Promise<LessonFiles | undefined> {
  const { published, isCurrent } = await readPublished();
  if (written.size + published.size === 0)
    throw new Error(t('There is no lesson of yours yet. Begin with “Drydock: Write a New Lesson…”.'));
  const doubt = {
    message: t('Drydock could not read the file that the site has now.'),
    detail: t('The new file may lack lessons that are published. Keep the old file, or reload the page and try again.'),
    yes: t('Save anyway'),
  };
  if (!isCurrent && !(await agrees(doubt))) return undefined;

  const merged = new Map([...published, ...written]);
  const [mine, theirs] = [t('Use the one in this folder'), t('Keep the site’s')];
  for (const [name, files] of published) {
    if (formatLessonsFile(files) === formatLessonsFile(merged.get(name) ?? [])) continue;
    const message = t('The lesson {0} in this folder differs from the one on the site.', name);
    const answer = await ask({ message, choices: [mine, theirs] });
    if (answer === undefined) return undefined;
    if (answer === theirs) merged.set(name, files);
  }
  if (merged.size === written.size) return merged;

  // Only here can a teacher remove a lesson that this folder lacks.
  const picked = await vscode.window.showQuickPick(
    [...merged].map(([label, files]) => ({ label, files, picked: true })),
    { canPickMany: true, ignoreFocusOut: true, title: t('Which lessons shall the site have?') },
  );
  return picked && new Map(picked.map(({ label, files }) => [label, files]));
}
