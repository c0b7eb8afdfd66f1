import { mkdirSync, writeFileSync } from 'node:fs';
import path from 'node:path';
import type { Page } from 'playwright-core';
import { startTrial, trialWait, weakShopFiles } from '../../test/browser/trial-steps.ts';
import { inKorean } from '../../test/support/window/korean.ts';

/** Runs a trial of an app without a readiness probe, and takes a screenshot of its first finding. */
export async function captureTrial(page: Page, workspace: string, language: 'en' | 'ko'): Promise<Buffer> {
  const t = (text: string): string => (language === 'ko' ? inKorean(text) : text);
  for (const [name, text] of Object.entries(weakShopFiles)) {
    mkdirSync(path.dirname(path.join(workspace, name)), { recursive: true });
    writeFileSync(path.join(workspace, name), text);
  }
  const panel = await startTrial(page, t('Run a Trial'));
  await page.locator('.statusbar').click({ position: { x: 900, y: 10 } }); // a page would keep the keys
  await page.keyboard.press('ControlOrMeta+B');
  await page.setViewportSize({ width: 1100, height: 520 });
  await panel.getByRole('button', { name: t('Run the Whole Trial') }).waitFor(trialWait);
  await panel
    .getByRole('button', { name: t('Fix and Try Again') })
    .first()
    .waitFor();
  await page.mouse.move(0, 0); // no hover in the picture
  return page.screenshot();
}
