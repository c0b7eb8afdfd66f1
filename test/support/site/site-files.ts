/** Takes files from the site, and gives it files, as a visitor's browser does. */
import path from 'node:path';
import type { Page } from 'playwright-core';
import { inKorean } from '../window/korean.ts';

/** Resolves with the path of the file that the action downloads. */
export async function download(page: Page, folder: string, action: () => Promise<void>): Promise<string> {
  const [started] = await Promise.all([page.waitForEvent('download'), action()]);
  const file = path.join(folder, 'downloads', started.suggestedFilename());
  await started.saveAs(file);
  return file;
}

/** Gives one file or several to the browser's dialog that the action opens. */
export async function upload(
  page: Page,
  files: string | readonly string[],
  action: () => Promise<void>,
): Promise<void> {
  const chosen = page.waitForEvent('filechooser').then((chooser) => chooser.setFiles(files));
  // On a busy machine, the browser has forgotten the click, and Drydock asks for another.
  const hasText = new RegExp(`Choose a file|${inKorean('Choose a file')}`);
  const again = page.locator('.monaco-dialog-box .monaco-button', { hasText });
  const clicked = again.waitFor().then(() => again.click());
  await Promise.all([action(), Promise.race([chosen, clicked.then(() => chosen)])]);
}
