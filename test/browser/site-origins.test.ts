// @module-tag browser-only
import assert from 'node:assert/strict';
import { openFile, runCommand } from '../../scripts/browser.ts';
import { listFirstPods, startFirstApp } from '../support/site/first-visit.ts';
import { createVisitor, focusFirstGroup, runInTerminal, startSite } from '../support/site/site-tab.ts';
import { it } from '../support/window/fixture.ts';
import { inKorean as t } from '../support/window/korean.ts';
import { partsOf } from '../support/window/walk.ts';

it('a value is checked while it is typed, and a live field leads back to it', async ({ browser, scratch, steps }) => {
  const { step } = steps;
  const site = await startSite(scratch);
  const viewport = { width: 1366, height: 650 };
  const { context, problems } = await createVisitor(browser, site, { locale: 'ko-KR', viewport });
  const page = await context.newPage();
  const { keyboard } = page;
  const { picture, row } = partsOf(page);
  const squiggle = page.locator('.squiggly-error').first();
  const select = async (text: string): Promise<void> => {
    await keyboard.press('ControlOrMeta+F');
    await keyboard.insertText(text);
    await page.locator('.editor-group-container.active .currentFindMatch').waitFor();
    await keyboard.press('Escape');
  };
  const expectHover = async (text: string): Promise<void> => {
    for (const key of ['ControlOrMeta+K', 'ControlOrMeta+I']) await keyboard.press(key);
    await page.locator('.monaco-hover:visible', { hasText: text }).waitFor();
  };

  await step('a new chart is installed', async () => {
    await startFirstApp(page, site);
    await listFirstPods(page);
    await runInTerminal(page, 'clear; helm create shop; helm install shop ./shop >/dev/null; echo ma""de', 'made');
  });
  await step('a wrong value is underlined in values.yaml, and has a fix', async () => {
    await focusFirstGroup(page);
    await openFile(page, 'values.yaml');
    await select('IfNotPresent');
    await keyboard.insertText('IfNotPresnt');
    await keyboard.press('ArrowDown');
    await squiggle.waitFor();
    await select('IfNotPresnt');
    await expectHover(t('In {0}, rendered for {1}', 'Deployment shop', 'shop'));
    await page.locator('.monaco-hover:visible .actions', { hasText: 'Quick Fix' }).waitFor();
    await picture('site-values-mistake');
    await keyboard.press('Escape');
    await keyboard.press('ControlOrMeta+.');
    await page.locator('.action-widget', { hasText: t('Change to {0}', 'IfNotPresent') }).waitFor();
    await keyboard.press('Enter');
    await squiggle.waitFor({ state: 'detached' });
  });
  await step('a live field names the line of its value, and F12 opens it', async () => {
    await runCommand(page, 'Focus on 클러스터 View');
    await row(t('Nodes')).click(); // makes room
    await row(/^Deployments/).click();
    await row(/^shop.*1\/1/).click();
    await page.locator('.tab.active', { hasText: 'shop.yaml' }).waitFor();
    await select('IfNotPresent');
    await expectHover('shop/values.yaml:');
    await picture('site-origin');
    await keyboard.press('F12');
    await page.locator('.editor-group-container.active .tab.active', { hasText: 'values.yaml' }).waitFor();
  });
  await step('no request has left the site or failed, and nothing has thrown', async () =>
    assert.deepEqual(problems, []),
  );
});
