import assert from 'node:assert/strict';
import type { Page } from 'playwright-core';
import { answerInput, openFile, runCommand, webviewWith } from '../../scripts/browser.ts';
import { inKorean as t } from '../support/window/korean.ts';
import { terminalOf } from '../support/window/terminal-parts.ts';
import { partsOf, type Step } from '../support/window/walk.ts';

/** A command's line in the palette. */
type TitleOf = (key: 'command.showRendered' | 'command.showPicture') => string;

/** A developer applies the project of shop.ts, in Korean. Its terminal is open. `place` begins the pictures' names. */
export async function overlaySteps(page: Page, step: Step, place: string, titleOf: TitleOf): Promise<void> {
  const { picture, lens, toast } = partsOf(page);
  const terminal = terminalOf(page);
  const line = (text: string) => page.locator('.view-line:visible', { hasText: text }).first();
  const list = page.locator('.quick-input-widget');
  const pick = (label: string) => list.locator('.monaco-list-row', { hasText: label }).first().click();
  const oneKey = t('1 key');
  const prints = async (command: string, output: RegExp) => {
    await terminal.enter(`clear; ${command}`);
    await terminal.shows(output);
  };
  const open = async (file: string) => {
    await page.locator('.editor-group-container').first().locator('.tab.active').click();
    await openFile(page, file.split('/').at(-1) ?? '', file);
  };

  await step('Apply above an object of the base asks for the overlay, and sends what the object needs', async () => {
    await open('base/web.yaml');
    await lens(t('Choose a target…')).waitFor();
    await lens(new RegExp(`^${t('Apply')}$`)).click();
    await list.locator('.monaco-list-row', { hasText: 'k8s/overlays/prod' }).waitFor();
    await picture(`${place}-question`);
    await pick('k8s/overlays/dev');
    await lens('1/1').waitFor();
    await lens('dev').waitFor();
    await picture(`${place}-base`);
    await prints(
      'kubectl get cm,deploy,svc -n shop-dev -o name',
      /ca.crt\s+configmap\/settings-\w+\s+deployment.apps\/web\s+\S+ \$/,
    );
  });
  await step('the overlay is applied as a whole, and its rendered view has the states', async () => {
    await open('dev/kustomization.yaml');
    await lens(t('{0} of {1} in the cluster', 3, 5)).waitFor();
    await page.keyboard.press('Shift+Alt+Enter');
    await lens(t('{0} of {1} in the cluster', 5, 5)).waitFor();
    await runCommand(page, titleOf('command.showRendered'));
    await page.locator('[data-uri*="rendered"] .codelens-decoration a', { hasText: oneKey }).first().waitFor();
    await picture(`${place}-rendered`);
  });
  await step('the picture of the overlay has its generated objects', async () => {
    await runCommand(page, titleOf('command.showPicture'));
    await webviewWith(page, 'text=/settings-/');
    await picture(`${place}-picture`);
  });
  await step('a refusal is named and marked in the patch', async () => {
    await open('prod/scale.yaml');
    await lens('prod').waitFor();
    await line('replicas: 2').click();
    for (const key of ['End', 'ArrowLeft', '-', 'Escape', 'Shift+Alt+Enter']) await page.keyboard.press(key);
    const dialog = page.locator('.monaco-dialog-box');
    assert.ok((await dialog.innerText()).includes(t('{0}, line {1}', 'k8s/overlays/prod/scale.yaml', 6)));
    await picture(`${place}-refusal`);
    await dialog.locator('.monaco-button', { hasText: t('Show the Problem') }).click();
    await page.locator('.squiggly-error').first().waitFor();
  });
  await step('a source that can’t be rendered writes nothing', async () => {
    await line('replicas: -2').click();
    await page.keyboard.press('End');
    await page.keyboard.insertText(': x');
    await lens(t('can’t be rendered')).waitFor();
    await page.keyboard.press('Shift+Alt+Enter');
    await toast(t('{0} can’t be rendered.', 'prod')).waitFor();
    await picture(`${place}-broken`);
    await runCommand(page, 'File: Revert File');
    await toast(t('{0} can’t be rendered.', 'prod')).locator('.monaco-button').click();
    await prints('kubectl get namespace shop-prod', /NotFound/);
  });
  await step('a template follows the release that helm has installed, with its values', async () => {
    await prints('helm install front banner -f banner/values-prod.yaml --set color=blue', /STATUS: deployed/);
    await open('templates/page.yaml');
    await lens('front + values').waitFor();
    await lens(t('{0} keys', 2)).waitFor();
    await picture(`${place}-template`);
    await open('banner/values-prod.yaml');
    await lens(t('{0} of {1} in the cluster', 1, 1)).waitFor();
    await line('text: welcome').click();
    for (const key of ['End', 's', 'Escape']) await page.keyboard.press(key);
    await lens(t('changes not applied')).waitFor();
    await page.keyboard.press('ControlOrMeta+S');
  });
  await step('a click on the target changes the release, which Apply then installs', async () => {
    await lens('front + values').click();
    await list.locator('.monaco-list-row', { hasText: t('Change the Values Files…') }).waitFor();
    await picture(`${place}-settings`);
    await pick(t('Change the Release Name…'));
    await answerInput(page, t('Name of the release'), 'back');
    await lens('back + values').waitFor();
    await lens(new RegExp(`^${t('Apply')}$`)).click();
    await lens(t('{0} of {1} in the cluster', 1, 1)).waitFor();
    await prints('kubectl get cm back-page -o jsonpath={.data}', /"color":"red","text":"welcomes"/);
  });
  await step('the Explorer deletes the chosen overlay of a folder', async () => {
    await page.keyboard.press('ControlOrMeta+Shift+E');
    await open('dev/kustomization.yaml');
    await page.locator('.explorer-folders-view .monaco-list-row[aria-label="dev"]').click({ button: 'right' });
    await page.locator('.monaco-menu .action-item:has(.submenu-indicator)', { hasText: 'Drydock' }).hover();
    await page.locator('.monaco-submenu .action-item', { hasText: /Delete|삭제/ }).hover();
    await picture(`${place}-explorer`);
    await page.keyboard.press('Enter');
    const dialog = page.locator('.monaco-dialog-box', { hasText: 'shop-dev' });
    await dialog.locator('.monaco-button', { hasText: t('Delete') }).click();
    await lens(t('not in the cluster')).waitFor();
  });
}
