import assert from 'node:assert/strict';
import { existsSync, readFileSync } from 'node:fs';
import path from 'node:path';
import { expect } from 'vitest';
import { webviewWith } from '../../../scripts/browser.ts';
import { inKorean as t } from '../../support/window/korean.ts';
import type { UserWindow } from '../../support/window/user-window.ts';
import { chooseInMenu, partsOf, waitMsMax } from '../../support/window/walk.ts';
import { buttonOf, findAndFix, trialWait, untilVerdict, weakShopFiles } from '../trial-steps.ts';

/** Run a Trial takes `weakShopFiles` from its finding to a pass. The user's lab must not have started. */
export async function tryWeakShop({ page, step, code, workspace: folder }: UserWindow): Promise<void> {
  const panel = await findAndFix(page, step, 'trial', path.basename(folder));

  await step('Stop ends a trial without a verdict', async () => {
    await buttonOf(panel, t('Try Again')).click();
    await panel.locator('.scenario.running').waitFor(trialWait);
    await buttonOf(panel, t('Stop')).click();
    await untilVerdict(panel, t('Stopped without a verdict'));
  });
  await step('the whole trial passes now', async () => {
    await buttonOf(panel, t('Run the Whole Trial')).click();
    await buttonOf(panel, t('Stop')).waitFor();
    await untilVerdict(panel, t('{0} has passed', path.basename(folder)));
    await partsOf(page).picture('trial-passed');
  });
  await step('the user’s lab has never started, and Undo takes the fix back', async () => {
    assert.equal(existsSync(path.join(code.lab, 'kubeconfig')), false);
    await page.locator('.view-line', { hasText: 'readinessProbe' }).click();
    await page.keyboard.press('ControlOrMeta+Z');
    await page.locator('.tab.dirty').waitFor();
  });
  await step('a trial from the Explorer saves the file first, and closing its panel lets another start', async () => {
    const start = () =>
      chooseInMenu(page, page.locator('.explorer-folders-view .monaco-list-row[aria-label="k8s"]'), 'Run a Trial');
    const sources = page.locator('.quick-input-widget .monaco-list-row', { hasText: 'k8s' }).first();
    await start();
    await sources.waitFor();
    await page.keyboard.press('Enter');
    const onDisk = () => readFileSync(path.join(folder, 'k8s', 'app.yaml'), 'utf8');
    await expect.poll(onDisk, { timeout: waitMsMax }).toBe(weakShopFiles['k8s/app.yaml']);
    await (await webviewWith(page, '.verdict')).locator('.scenario.running').waitFor(trialWait);
    await page.locator('.tab', { hasText: t('Trial: {0}', '') }).click({ button: 'middle' });
    await start();
    await sources.waitFor();
    await page.keyboard.press('Escape');
  });
}
