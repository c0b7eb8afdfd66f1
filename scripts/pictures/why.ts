import type { Locator, Page } from 'playwright-core';
import { inKorean } from '../../test/support/window/korean.ts';
import { partsOf } from '../../test/support/window/walk.ts';
import { runCommand, webviewWith } from '../browser.ts';
import { manifest, openBesideGraph } from './apply.ts';

/** Takes a screenshot of a manifest with a misspelled image, beside the cause and its fix in the graph. */
export async function captureWhy(page: Page, workspace: string, language: 'en' | 'ko'): Promise<Buffer> {
  await openBesideGraph(page, workspace, manifest.replace('nginx', 'ngnix').replace(/ +minReadySeconds.*\n/, ''));
  const lens = (title: string): Locator => partsOf(page).lens(language === 'ko' ? inKorean(title) : title);
  await lens('Apply').click();
  await lens('no such image').waitFor();
  await webviewWith(page, '.proof:has-text("web.yaml")');
  await runCommand(page, 'Notifications: Clear All Notifications');
  await page.mouse.move(0, 0); // no hover in the picture
  return page.screenshot();
}
