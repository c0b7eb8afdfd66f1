import assert from 'node:assert/strict';
import { existsSync, mkdirSync, writeFileSync } from 'node:fs';
import path from 'node:path';
import type { Page } from 'playwright-core';
import { closeWelcome, openFile, reloadWindow, runCommand, systemKeys, webviewWith } from '../../scripts/browser.ts';
import { inCp949 } from '../editor/extension/saved-forms.ts';
import { inKorean as t } from '../support/window/korean.ts';
import { installStandIn, redHatYaml } from './stand-ins.ts';
import { drydockKey, untilStored } from '../support/window/stored-state.ts';
import { it } from '../support/window/fixture.ts';
import { applyInExplorer, partsOf, startVsCode, type Walk, waitMsMax } from '../support/window/walk.ts';

/** Longer than the offer takes to appear. */
const quietMs = 4000;
const deployment = `apiVersion: apps/v1
kind: Deployment
metadata:
  name: blog
spec:
  replicas: 2
  selector:
    matchLabels:
      app: "blog"
  template:
    metadata:
      labels:
        app: "blog"
    spec:
      containers:
      - name: web
        image: "nginx:1.25"
        ports:
        - containerPort: 80
`;
/** As a blog shows it. */
const pasted = deployment.replaceAll(' ', '\u00a0').replace(/"(.*)"/g, '“$1”');
const configMap = 'apiVersion: v1\nkind: ConfigMap\nmetadata:\n  name: words\ndata:\n  word: 한글\n';

/** A beginner who reads Korean, on a small screen and without kubectl, pastes from a blog and saves as Windows does. */
it('a beginner pastes a manifest from a blog', async ({ walk }) => {
  const { step } = walk;
  // A folder of its own, because this walk adds an extension.
  const scratch = path.join(walk.scratch, 'pasted');
  const workspace = path.join(scratch, 'workspace');
  mkdirSync(path.join(workspace, 'mixed'), { recursive: true });
  const files = {
    'blog.yaml': '',
    'ansi.yaml': inCp949(configMap),
    'mixed/words.yaml': `${configMap}---\nname: forgotten\n`,
    'mixed/service.yaml.txt': '',
  };
  for (const [name, content] of Object.entries(files)) writeFileSync(path.join(workspace, name), content);
  const folders = (process.env['PATH'] ?? '').split(path.delimiter);
  const code = await startVsCode({ ...walk, scratch }, 'profile', {
    settings: { 'drydock.language': 'ko' },
    environment: { PATH: folders.filter((folder) => !existsSync(path.join(folder, 'kubectl'))).join(path.delimiter) },
  });
  const page = await code.open(workspace);
  await page.setViewportSize({ width: 1366, height: 768 });
  await fixAndApply(page, walk);
  await applyWithSkips(page, walk);
  const { picture, lens, toast } = partsOf(page);
  const offer = toast('YAML (Red Hat)');
  await step('beside another YAML extension, the setting is offered once', async () => {
    assert.equal(await offer.count(), 0);
    installStandIn(scratch, redHatYaml);
    await reloadWindow(page);
    await offer.waitFor();
    await picture('pasted-7-offer');
    await offer.getByText(t('Keep both')).click();
    await untilStored(page, code.lab, drydockKey, (state) => state.includes('editorHelpOffered'));
    await reloadWindow(page);
    await lens(t('Apply')).waitFor();
    await page.waitForTimeout(quietMs);
    assert.equal(await offer.count(), 0);
  });
});

async function fixAndApply(page: Page, { step }: Walk): Promise<void> {
  const { picture, lens } = partsOf(page);
  const fixAll = t('Fix all problems');
  await step('a pasted Deployment has Fix all above it, and in the light bulb', async () => {
    await webviewWith(page, 'button.start', 3 * waitMsMax); // the first start is slow on a busy machine
    await closeWelcome(page);
    await openFile(page, 'blog.yaml');
    await page.context().grantPermissions(['clipboard-read', 'clipboard-write']);
    await page.evaluate(`navigator.clipboard.writeText(${JSON.stringify(pasted)})`);
    await page.locator('.view-lines').first().click();
    await page.keyboard.press('ControlOrMeta+V');
    await lens(fixAll).waitFor();
    await picture('pasted-1-problems');
    await page.keyboard.press(systemKeys.fileStart);
    await page.keyboard.press('F8');
    await page.locator('[class*=codicon-gutter-lightbulb], .lightBulbWidget').first().waitFor();
    await page.keyboard.press('ControlOrMeta+.');
    await page.locator('.action-widget .monaco-list-row', { hasText: fixAll }).waitFor();
    await picture('pasted-2-light-bulb');
    await page.keyboard.press('Escape');
    await page.keyboard.press('Escape');
  });
  await step('an Apply that comes too early offers Fix all too', async () => {
    await runCommand(page, 'Drydock: Apply to Cluster');
    await page.locator('.notification-toast .monaco-button', { hasText: fixAll }).waitFor();
    await partsOf(page)
      .toast(t('{0}, line {1}', 'blog.yaml', 1))
      .waitFor();
    await picture('pasted-3-refused');
    await runCommand(page, 'Notifications: Clear All Notifications');
  });
  await step('it is running after one Fix all and one Apply', async () => {
    await lens(fixAll).click();
    await lens(fixAll).waitFor({ state: 'detached' });
    await lens(new RegExp(`^${t('Apply')}$`)).click();
    await lens(t('{0}/{1} ready', 2, 2)).waitFor();
    await picture('pasted-4-running');
  });
}

async function applyWithSkips(page: Page, { step }: Walk): Promise<void> {
  const { picture, lens, toast } = partsOf(page);
  await step('Apply of a folder names the document and the file that it skips', async () => {
    await applyInExplorer(page, 'mixed');
    const place = t('{0}, line {1}', 'mixed/words.yaml', 8);
    const dialog = page.locator('.monaco-dialog-box', { hasText: place }).filter({ hasText: 'service.yaml.txt' });
    await dialog.waitFor();
    await picture('pasted-5-skipped');
    await dialog.locator('.monaco-button', { hasText: t('Show the Problem') }).click();
    await page.locator('.tab.active', { hasText: 'service.yaml.txt' }).waitFor();
  });
  await step('Apply refuses an open file in CP949, and says how to save it', async () => {
    await openFile(page, 'ansi.yaml');
    await page.locator('.view-line', { hasText: '\ufffd' }).waitFor();
    await lens(new RegExp(`^${t('Apply')}$`)).click();
    await toast('UTF-8').waitFor();
    await picture('pasted-6-cp949');
  });
}
