import * as vscode from 'vscode';
import { arrangeHandbook } from '../../../book/index.ts';
import type { BookLesson, HandbookRenderer } from '../../../protocol/index.ts';
import { usualFolder } from '../../ui/save-as.ts';
import type { LessonLibrary } from '../library/lesson-library.ts';
import { currentLanguage, t } from '../../ui/l10n.ts';
import { showInformation } from '../../ui/notifications.ts';
import { openSavedFile } from '../../ui/open-saved-file.ts';
import { withProgress } from '../../ui/short-notices.ts';
import { loadBookLesson } from './read-view.ts';
import { tryDownload } from '../../ui/download.ts';

/** Saves all lessons as one HTML file that the user chooses. */
export async function saveHandbook(library: LessonLibrary): Promise<void> {
  const html = await withProgress(t('Preparing the handbook'), () => formatHandbook(library));
  await saveHandbookFile(html);
}

/** Asks where to save the handbook, writes it, and tells its path. */
export async function saveHandbookFile(html: string): Promise<void> {
  const name = `drydock-handbook-${currentLanguage().language}.html`;
  if (await tryDownload(name, html)) return;
  const uri = await vscode.window.showSaveDialog({
    title: t('Save the course as a handbook'),
    defaultUri: vscode.Uri.joinPath(usualFolder(), name),
  });
  if (uri === undefined) return;
  await vscode.workspace.fs.writeFile(uri, Buffer.from(html));
  // the browser can't read a file of another machine
  const buttons = vscode.env.remoteName === undefined && uri.scheme === 'file' ? [t('Open in Browser')] : [];
  void showInformation(t('Saved: {0}', uri.fsPath), ...buttons).then(async (clicked) => {
    if (clicked !== undefined) await openSavedFile(uri);
  });
}

async function formatHandbook(library: LessonLibrary): Promise<string> {
  const lessons: BookLesson[] = [];
  // one after the other, so that drawing does not block the extension host
  for (const lesson of await library.lessons()) lessons.push(await loadBookLesson(library, lesson));
  // the bundler must not follow this name, because the renderer is its own bundle
  const file = './handbook.js';
  return (require(file) as HandbookRenderer).renderHandbook({
    ...currentLanguage(),
    ...arrangeHandbook(await library.course(), lessons),
    glossary: await library.glossary(),
  });
}
