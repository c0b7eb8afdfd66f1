import type { Page } from 'playwright-core';
import { openFile, runCommand } from '../../../scripts/browser.ts';
import { appendLine, focusFirstGroup, runInTerminal } from '../../support/site/site-tab.ts';
import { inKorean as t } from '../../support/window/korean.ts';
import { partsOf, type Step } from '../../support/window/walk.ts';

/** A developer installs a new chart, and edits its values, in Korean. The terminal is open. */
export async function editChart(page: Page, step: Step): Promise<void> {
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
  const dialog = page.locator('.monaco-dialog-box');
  const untilTold = (hasText: string) => page.locator('.statusbar-item', { hasText }).waitFor();
  const applyAll = () => page.locator('.statusbar-item', { hasText: t('Apply all') }).click();

  await step('helm installs a chart with a supplied value', async () => {
    const install = 'helm create shop && helm install shop ./shop --set greeting=hello > /dev/null && helm list';
    await runInTerminal(page, install, 'deployed');
  });
  await step('Apply names the value that hides an unsaved edit, and upgrades', async () => {
    await focusFirstGroup(page);
    await openFile(page, 'values.yaml');
    await appendLine(page, 'greeting: hi');
    await applyAll();
    await dialog.getByText(t('An edit of values.yaml has no effect on {0}.', 'shop')).waitFor();
    await picture('site-release');
    await dialog.locator('.monaco-button', { hasText: t('Use values.yaml') }).click();
    await untilTold(t('Release {0} upgraded to revision {1}', 'shop', 2));
  });
  await step('a second Apply makes no revision', async () => {
    await applyAll();
    await untilTold(t('Release {0} is unchanged, at revision {1}', 'shop', 2));
  });
  await step('a wrong value is underlined in values.yaml, and has a fix', async () => {
    await page.locator('.editor-instance .monaco-editor:visible').first().click();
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
}
