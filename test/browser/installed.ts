import assert from 'node:assert/strict';
import { globSync, readFileSync } from 'node:fs';
import path from 'node:path';
import { closeWelcome, runCommand, webviewWith } from '../../scripts/browser.ts';
import { partsOf, startVsCode, type Walk } from '../support/window/walk.ts';

/** The page that VS Code shows for a VSIX that was packed without a repository. */
export async function extensionPageWalk(walk: Walk): Promise<void> {
  const code = await startVsCode(walk, 'page', { settings: { 'drydock.autoStart': 'never' } });
  try {
    const page = await code.open(path.join(walk.scratch, 'empty'));
    await walk.step('the extension’s page has no broken picture and no dead link', async () => {
      await closeWelcome(page);
      await page.locator('.activitybar [aria-label^="Extensions"]').first().click();
      await page.locator('.extension-list-item .name', { hasText: 'Drydock' }).first().click();
      const readme = await webviewWith(page, 'h2:has-text("The first minute")');
      await partsOf(page).picture('91-extension-page');
      assert.equal(await readme.locator('img:not([src^=https]), a:not([href^=http], [href^="#"])').count(), 0);
    });
  } finally {
    await code.stop();
  }
}

/** The user quits a desktop VS Code at once. */
export async function quitWalk(walk: Walk): Promise<void> {
  await walk.step('quitting while the cluster starts logs no error', async () => {
    const code = await startVsCode(walk, 'quit', { settings: { 'drydock.autoStart': 'never' } });
    try {
      const page = await code.open(path.join(walk.scratch, 'empty'));
      await closeWelcome(page);
      await runCommand(page, 'Drydock: Start Cluster');
      await page
        .locator('.statusbar-item', { hasText: /starting|3 nodes/i })
        .first()
        .waitFor();
    } finally {
      await code.stop();
    }
    const [log = assert.fail('no log')] = globSync(path.join(walk.scratch, 'quit/logs/*/window1/exthost/exthost.log'));
    const entries = readFileSync(log, 'utf8').split(/^(?=\d{4}-)/m);
    assert.deepEqual(
      entries.filter((entry) => entry.includes('[error]') && entry.includes('drydock')),
      [],
    );
  });
}
