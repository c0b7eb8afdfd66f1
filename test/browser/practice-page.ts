import { readdirSync } from 'node:fs';
import type { Frame, Page } from 'playwright-core';
import { runCommand, webviewWith } from '../../scripts/browser.ts';
import { until } from '../../scripts/lesson/until.ts';
import { inKorean } from '../support/window/korean.ts';

export const press = (frame: Frame, text: string, ...values: (string | number)[]) =>
  frame.getByRole('button', { name: inKorean(text, ...values), exact: true }).click();

export const startShortExam = (map: Frame, curriculum: string): Promise<void> =>
  map.getByRole('button', { name: `${curriculum}: ${inKorean('{0} tasks in {1} minutes', 5, 30)}` }).click();

export const agree = (page: Page, text: string) =>
  page.locator('.monaco-dialog-box .monaco-button', { hasText: inKorean(text) }).click();

export const reload = (page: Page) =>
  Promise.all([page.waitForEvent('domcontentloaded'), runCommand(page, 'Developer: Reload Window')]);

export const storedIn = (folder: string) => readdirSync(folder).filter((name) => name.startsWith('practice-'));

export async function openPractice(page: Page): Promise<Frame> {
  await runCommand(page, 'Drydock: Practise');
  const map = await webviewWith(page, '.practice h2');
  // A map behind another tab has its elements too. When VS Code shows it, it takes the focus from its fields.
  // An exercise that is still arranging the window may take the focus away again.
  const hasFocus = async (): Promise<boolean> => {
    if (await map.evaluate<boolean>('document.hasFocus()')) return true;
    await page.locator('.tab .label-name', { hasText: inKorean('Course Map') }).click();
    return false;
  };
  await until(() => 'the course map does not get the focus', hasFocus, 1000);
  return map;
}
