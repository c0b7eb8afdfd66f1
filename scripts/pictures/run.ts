import { readFileSync, writeFileSync } from 'node:fs';
import path from 'node:path';
import type { Page } from 'playwright-core';
import { inKorean } from '../../test/support/window/korean.ts';
import { partsOf } from '../../test/support/window/walk.ts';
import { openFile, webviewWith } from '../browser.ts';
import { root } from '../root.ts';

/** Follows "Run your own app" of Getting started, and takes a screenshot of the finished run. */
export async function captureRun(page: Page, workspace: string, language: 'en' | 'ko'): Promise<Buffer> {
  const t = (text: string): string => (language === 'ko' ? inKorean(text) : text);
  const guide = readFileSync(path.join(root, 'docs', 'getting-started.md'), 'utf8');
  for (const [name, type] of Object.entries({ 'server.js': 'js', Dockerfile: 'dockerfile' }))
    writeFileSync(path.join(workspace, name), guide.split(`\`\`\`${type}\n`)[1]?.split('```')[0] ?? '');
  await openFile(page, 'Dockerfile');
  await page.keyboard.press('ControlOrMeta+B');
  await page.setViewportSize({ width: 1100, height: 620 });
  await partsOf(page).lens(t('Run in the Lab')).click();
  await page.locator('.monaco-dialog-box .monaco-button', { hasText: '.yaml' }).click();
  await page.locator('.notification-toast .monaco-button', { hasText: t('Open in Browser') }).waitFor();
  await webviewWith(page, '.pod.ready');
  await page.mouse.move(0, 0); // no hover in the picture
  return page.screenshot();
}
