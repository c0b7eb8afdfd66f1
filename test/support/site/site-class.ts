/** What pupils and their teacher do with exports on the site, in either language. */
import type { Frame, Page } from 'playwright-core';
import { runCommand, webviewWith } from '../../../scripts/browser.ts';
import english from '../../../package.nls.json' with { type: 'json' };
import type { Language } from '../../../src/base/index.ts';
import { inKorean } from '../window/korean.ts';
import { koreanTitleOf } from './korean-titles.ts';
import { download, upload } from './site-files.ts';

/** One pupil in the class's grid. */
export interface GridRow {
  readonly name: string;
  /** What a screen reader says of each shown lesson's cell, by the lesson's title. */
  readonly lessons: Readonly<Record<string, string>>;
  /** The result for the entered code. Undefined without a code. */
  readonly result: string | undefined;
  /** The column *Stopped at*, with the failing goal. */
  readonly stop: string;
}

const titleOf = (key: keyof typeof english, language: Language): string =>
  language === 'ko' ? koreanTitleOf(key) : `Drydock: ${english[key]}`;
const say = (text: string, language: Language): string => (language === 'ko' ? inKorean(text) : text);

/** Exports a pupil's progress, and resolves with the path of the download. No file may have unsaved changes. */
export async function exportAs(page: Page, name: string, folder: string, language: Language): Promise<string> {
  await runCommand(page, titleOf('command.exportProgress', language));
  await page.locator('.monaco-dialog-box .monaco-button', { hasText: say('Progress for a teacher', language) }).click();
  await page.locator('.quick-input-title', { hasText: say('Your name', language) }).waitFor();
  await page.locator('.quick-input-widget input').first().fill(name);
  return download(page, folder, () => page.keyboard.press('Enter'));
}

/** Runs *Show Progress of a Class…* with these files, and resolves with the class's page. */
export async function showClass(page: Page, files: readonly string[], language: Language): Promise<Frame> {
  await upload(page, files, () => runCommand(page, titleOf('command.openClass', language)));
  return webviewWith(page, '.class [role=status]');
}

/** Enters a code with the keyboard, and resolves with the page's new answer. It must differ from the one before. */
export async function enterClassCode(map: Frame, code: string): Promise<string> {
  const status = map.locator('#class-code-status');
  const before = await status.textContent();
  await map.locator('.class form input').fill(code);
  await map.locator('.class form input').press('Enter');
  await map.locator(`#class-code-status:text-is(${JSON.stringify(before)})`).waitFor({ state: 'detached' });
  return (await status.textContent()) ?? '';
}

/** Reads the grid, from the top. */
export async function readClassGrid(map: Frame): Promise<readonly GridRow[]> {
  await map.locator('.class-grid tbody tr').first().waitFor();
  const labelsOf = (selector: string): Promise<string[]> =>
    map
      .locator(`.class-grid ${selector}`)
      .evaluateAll((cells) => cells.map((one) => one.getAttribute('aria-label') ?? ''));
  const names = await map.locator('.class-grid tbody th').allTextContents();
  const titles = await labelsOf('th[data-lesson]');
  const cells = await labelsOf('td[data-lesson]');
  const results = await labelsOf('td.result');
  const stops = await map.locator('.class-grid td.stopped').allTextContents();
  return names.map((name, row) => ({
    name,
    lessons: Object.fromEntries(titles.map((title, column) => [title, cells[row * titles.length + column] ?? ''])),
    result: results[row],
    stop: stops[row] ?? '',
  }));
}

/** Presses *Save as CSV…*, and resolves with the path of the download. */
export const downloadClassCsv = (map: Frame, folder: string, language: Language): Promise<string> =>
  download(map.page(), folder, () => map.getByRole('button', { name: say('Save as CSV…', language) }).click());
