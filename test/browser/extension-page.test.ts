import assert from 'node:assert/strict';
import path from 'node:path';
import { closeWelcome, webviewWith } from '../../scripts/browser.ts';
import { it } from '../support/window/fixture.ts';
import { partsOf, startVsCode } from '../support/window/walk.ts';

/** The page that VS Code shows for a VSIX that was packed without a repository. */
it('VS Code shows the extension’s page', async ({ walk }) => {
  const code = await startVsCode(walk, 'page', { settings: { 'drydock.autoStart': 'never' } });
  const page = await code.open(path.join(walk.scratch, 'empty'));
  await walk.step('the extension’s page has no broken picture and no dead link', async () => {
    await closeWelcome(page);
    await page.locator('.activitybar [aria-label^="Extensions"]').first().click();
    await page.locator('.extension-list-item .name', { hasText: 'Drydock' }).first().click();
    const readme = await webviewWith(page, 'h2:has-text("The first minute")');
    await partsOf(page).picture('91-extension-page');
    assert.equal(await readme.locator('img:not([src^=https]), a:not([href^=http], [href^="#"])').count(), 0);
  });
});
