import assert from 'node:assert/strict';
import { readFileSync, symlinkSync, writeFileSync } from 'node:fs';
import path from 'node:path';
import { openFile, runCommand } from '../../../scripts/browser.ts';
import type { UserWindow } from '../../support/window/user-window.ts';
import { partsOf } from '../../support/window/walk.ts';

/** Changes a template of the chart in the folder `web`, and sees its output beside it. */
export async function editChart({ page, step, scratch, workspace }: UserWindow): Promise<void> {
  const folder = path.join(workspace, 'web');
  writeFileSync(path.join(scratch, 'private.txt'), 'a secret');
  writeFileSync(path.join(folder, 'templates', 'spy.yaml'), '# found: [{{ .Files.Get "link.txt" }}]\n');
  const { picture } = partsOf(page);
  const showRendered = () => runCommand(page, 'Drydock: Show Rendered Manifest');
  const line = (text: string | RegExp) => page.locator('.view-line', { hasText: text }).first();
  await step('the output of a template is shown beside it, and follows the values on the disk', async () => {
    await openFile(page, 'deployment.yaml');
    // The palette lists this command only for a YAML file that has the focus.
    await page.locator('.monaco-editor.focused[data-uri$="deployment.yaml"] .view-line').first().waitFor();
    await showRendered();
    await line('image: nginx:1.29').waitFor();
    const values = path.join(folder, 'values.yaml');
    writeFileSync(values, readFileSync(values, 'utf8').replace('nginx', 'httpd'));
    await line('image: httpd:1.29').waitFor();
    assert.equal(await page.locator('.squiggly-error, .squiggly-warning').count(), 0);
  });
  await step('values are offered with their comments, and the output follows each key', async () => {
    await line('name: {{ .Release.Name }}').click();
    await page.keyboard.press('End');
    await page.keyboard.type('-{{ .Values');
    // A dot opens no list while VS Code is still at work on the keys before it.
    for (const key of ['Escape', 'Control+Space']) await page.keyboard.press(key);
    await page.locator('.suggest-widget.visible .monaco-list-row', { hasText: 'Values' }).waitFor();
    for (const key of ['Escape', '.']) await page.keyboard.press(key);
    await page.locator('.suggest-widget .monaco-list-row', { hasText: 'replicaCount' }).waitFor();
    await page.keyboard.type('re', { delay: 100 });
    await page.keyboard.press('Control+Space');
    await page.locator('.suggest-details', { hasText: 'How many pods run.' }).waitFor();
    await picture('74-chart-completion');
    await page.keyboard.press('Enter');
    await line('name: web-2').waitFor();
  });
  await step('a mistake is told on its line, and the last output stays', async () => {
    await page.keyboard.type('.x');
    await page.keyboard.press('Escape');
    await page.locator('.squiggly-error').first().waitFor();
    await page.locator('.editor-group-container').last().getByText('렌더링 실패').first().waitFor();
    await line('name: web-2').waitFor();
    await picture('75-chart-error');
    for (const key of ['Backspace', 'Backspace', 'Escape', 'ArrowLeft']) await page.keyboard.press(key);
    await page.locator('.squiggly-error').first().waitFor({ state: 'detached' });
  });
  await step('a value has a hover and a definition', async () => {
    for (const key of ['ControlOrMeta+K', 'ControlOrMeta+I']) await page.keyboard.press(key);
    await page.locator('.monaco-hover', { hasText: 'How many pods run.' }).waitFor();
    await picture('76-chart-hover');
    await page.keyboard.press('F12');
    await page.locator('.tab.active', { hasText: 'values.yaml' }).waitFor();
  });
  await step("a template can't read a file outside the chart through a link", async () => {
    symlinkSync(path.join(scratch, 'private.txt'), path.join(folder, 'link.txt'));
    await openFile(page, 'spy.yaml');
    await showRendered();
    await page.locator('.editor-group-container').last().getByText('렌더링 실패').first().waitFor();
    await line('# found: []').waitFor();
    assert.equal(await line('a secret').count(), 0);
  });
}
