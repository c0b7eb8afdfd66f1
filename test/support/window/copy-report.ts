import type { Page } from 'playwright-core';
import { inKorean as t } from './korean.ts';
import { partsOf } from './walk.ts';

/** Waits for the report of *Ask for help…* in a Korean window, takes a picture, and resolves with what its button copies. */
export async function copyReport(page: Page, pictureName: string): Promise<string> {
  const { lens, picture } = partsOf(page);
  await page.context().grantPermissions(['clipboard-read', 'clipboard-write']);
  await lens(t('Copy all')).waitFor();
  await page
    .locator('.codelens-decoration', { hasText: t('Read it before you share it: it may still have a secret.') })
    .waitFor();
  await picture(pictureName);

  await lens(t('Copy all')).click();
  await page
    .locator('.statusbar-item', { hasText: t('The report is copied. Paste it below your question.') })
    .waitFor();
  return page.evaluate<string>('navigator.clipboard.readText()');
}

/** Reveals a hidden value of the open report with the keyboard, and takes a picture of the list. */
export async function revealInReport(page: Page, value: string, pictureName: string): Promise<void> {
  const { lens, picture } = partsOf(page);
  await lens(t('Reveal values…')).click();
  await page.locator('.quick-input-list .monaco-list-row', { hasText: value }).waitFor();
  await picture(pictureName);
  await page.keyboard.type(value);
  await page.keyboard.press('ArrowDown');
  await page.keyboard.press('Space');
  await page.keyboard.press('Enter');
  await page.locator('.statusbar-item', { hasText: t('Values that the report reveals: {0}', 1) }).waitFor();
}
