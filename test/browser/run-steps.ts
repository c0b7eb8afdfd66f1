import assert from 'node:assert/strict';
import type { Page } from 'playwright-core';
import { answerInput, openFile, systemKeys, webviewWith } from '../../scripts/browser.ts';
import { openTab } from '../support/site/open-tab.ts';
import { inKorean as t } from '../support/window/korean.ts';
import { terminalOf } from '../support/window/terminal-parts.ts';
import { partsOf, type Step } from '../support/window/walk.ts';

const workload = (name: string, image: string) => `apiVersion: apps/v1
kind: Deployment
metadata:
  name: ${name}
spec:
  selector:
    matchLabels: { app: ${name} }
  template:
    metadata:
      labels: { app: ${name} }
    spec:
      containers:
        - name: main
          image: ${image}
`;

/** A project with an image of its own, two overlays and a chart. */
export const boardFiles: Readonly<Record<string, string>> = {
  'api/Dockerfile': 'FROM node:24\nCOPY server.js .\nCMD ["node", "server.js"]\n',
  'api/server.js': `const http = require('http');

http
  .createServer((request, response) => response.end('hello\\n'))
  .listen(8080, () => console.log('listening'));
`,
  'k8s/base/kustomization.yaml': 'resources: [api.yaml]\n',
  'k8s/base/api.yaml': `${workload('api', 'board-api')}---
apiVersion: v1
kind: Service
metadata:
  name: api
spec:
  type: NodePort
  selector: { app: api }
  ports:
    - port: 8080
`,
  'k8s/overlays/dev/kustomization.yaml': 'namespace: board\nresources:\n  - ../../base\n',
  'k8s/overlays/prod/kustomization.yaml': 'namespace: board-prod\nresources:\n  - ../../base\n',
  'charts/cache/Chart.yaml': 'apiVersion: v2\nname: cache\nversion: 0.1.0\n',
  'charts/cache/values.yaml': 'image: redis:7\n',
  'charts/cache/templates/cache.yaml': workload('{{ .Release.Name }}', '{{ .Values.image }}'),
};

/** A developer runs `boardFiles`, in Korean. `place` begins the pictures' names. */
export async function runSteps(page: Page, step: Step, place: string): Promise<void> {
  const { picture, lens, toast } = partsOf(page);
  const terminal = terminalOf(page);
  const list = page.locator('.quick-input-widget');
  const row = (text: string) => list.locator('.monaco-list-row', { hasText: text }).first();
  const status = (text: string) => page.locator('.statusbar-item', { hasText: new RegExp(`${text}\\s*$`) });
  const button = (text: string) => page.locator('.notification-toast .monaco-button', { hasText: text }).first();
  const activeTab = page.locator('.editor-group-container.active .tab.active');
  const open = async (file: string) => {
    await page.locator('.editor-group-container').first().locator('.tab.active').click();
    await openFile(page, file.split('/').at(-1) ?? '', file);
    // Keys that come before the editor has the focus are lost.
    await page.locator(`.monaco-editor.focused[data-uri$="${file}"]`).waitFor();
  };
  const append = async (line: string) => {
    await page.keyboard.press(systemKeys.fileEnd);
    await page.keyboard.insertText(line);
  };
  const inGraph = async (text: string) =>
    (await webviewWith(page, '.summary')).getByText(text).filter({ visible: true }).first().waitFor();
  const undo = () => page.keyboard.press('ControlOrMeta+Z');
  const save = () => page.keyboard.press('ControlOrMeta+S');

  await step('the first Run offers the sources, and its gear changes a release’s name', async () => {
    await openFile(page, 'Dockerfile');
    await lens(t('Run in the Lab')).click();
    await row('charts/cache').waitFor();
    await picture(`${place}-sources`);
    await list.locator('input[type=text]').fill('cache');
    await row('k8s/overlays/dev').waitFor({ state: 'hidden' });
    await row('charts/cache').hover();
    await row('charts/cache').locator('.codicon-gear').click();
    await row(t('Change the Release Name…')).click();
    await answerInput(page, t('Name of the release'), 'store');
    await row(t('Release {0}', 'store')).waitFor();
    const dev = row('k8s/overlays/dev');
    if ((await dev.getAttribute('aria-checked')) !== 'true') await dev.click();
    await picture(`${place}-chosen`);
    await page.keyboard.press('Enter');
  });
  await step('it prints the commands, and ends with the address and the graph', async () => {
    const dialog = page.locator('.monaco-dialog-box');
    await dialog.or(button(t('Open in Browser'))).waitFor();
    if (await dialog.isVisible()) {
      await picture(`${place}-question`);
      await page.keyboard.press('Enter');
    }
    await button(t('Open in Browser')).waitFor();
    await terminal.shows(/\$ docker build[\s\S]*\$ kubectl apply[\s\S]*Service api: http/);
    await terminal.shows(/\$ helm .*store/);
    await inGraph('store');
    await picture(`${place}-finished`);
  });
  await step('Run on Save runs a saved file, and the editor keeps the focus', async () => {
    await button(t('Run on Save')).click();
    await terminal.shows(t('Nothing has changed.'));
    await open('api/server.js');
    await append("console.log('saved');");
    await save();
    await terminal.shows(/\$ docker build[\s\S]*\$ docker build[\s\S]*Service api: http/);
    await status(t('Run on Save')).waitFor();
    assert.equal(await page.locator('.monaco-editor.focused[data-uri$="server.js"]').count(), 1);
    assert.equal(await page.locator('.notification-toast').count(), 0);
    await picture(`${place}-saved`);
  });
  await step('an app that crashes leads to its card', async () => {
    await append("\nrequire('./missing.js');");
    await save();
    await status(t('Run on Save: failed')).waitFor();
    await picture(`${place}-not-ready`);
    await button(t('Why?')).click();
    await inGraph('missing.js');
    await picture(`${place}-why`);
    await open('api/server.js');
    await undo();
    await save();
    await status(t('Run on Save')).waitFor();
    await (await webviewWith(page, '.summary')).getByText('missing.js').first().waitFor({ state: 'hidden' });
  });
  await step('the status bar stops Run on Save', async () => {
    await status(t('Run on Save')).click();
    await row(t('Stop Run on Save')).click();
    await status(t('Run on Save')).waitFor({ state: 'detached' });
  });
  await step('Open in Browser shows the app', async () => {
    await open('api/Dockerfile');
    await lens(t('Run in the Lab')).click();
    await button(t('Open in Browser')).waitFor();
    const app = await openTab(page, () => button(t('Open in Browser')).click());
    await app.getByText('hello').waitFor();
    await app.close();
  });
  await step('Run above a kustomization saves the Dockerfile, asks nothing, and leads to its wrong line', async () => {
    await open('api/Dockerfile');
    await append('COPY missing.txt .');
    await open('dev/kustomization.yaml');
    await lens(t('Apply')).waitFor();
    await picture(`${place}-row`);
    await page.locator('.codelens-decoration a:visible:has(.codicon-play)').first().click();
    await toast(t('{0}, line {1}', 'api/Dockerfile', 4)).waitFor();
    await activeTab.filter({ hasText: 'Dockerfile' }).waitFor();
    await page.locator('.squiggly-error').first().waitFor();
    await picture(`${place}-failed`);
  });
  await step('the Explorer runs a folder, and says which image the lab can’t run', async () => {
    await page.keyboard.press('ControlOrMeta+A');
    await page.keyboard.insertText('FROM golang:1.24\nRUN go version\n');
    await page.locator('.explorer-folders-view .monaco-list-row[aria-label="api"]').click({ button: 'right' });
    await page.locator('.monaco-menu .action-item', { hasText: /Run in the Lab|실습 환경에서 실행/ }).hover();
    await page.keyboard.press('Enter'); // a menu ignores clicks in its first moments
    const question = page.locator('.monaco-dialog-box', { hasText: 'golang:1.24 (api/Dockerfile:1)' });
    await question.getByRole('button', { name: t('Run the Rest') }).waitFor();
    await picture(`${place}-unknown-image`);
    await page.keyboard.press('Escape');
    await question.waitFor({ state: 'hidden' });
    await terminal.shows(t('Stopped. The remaining steps were not run.'));
    await (await terminal.xterm()).evaluate((xterm) => xterm.clear());
  });
  await step('Choose What to Run… changes where an image comes from', async () => {
    await open('api/Dockerfile'); // VS Code renews the lenses only of an editor that has the focus
    await lens(t('Choose What to Run…')).click();
    await row('charts/cache').waitFor();
    await page.keyboard.press('Enter');
    await row(t('Build it from {0}', 'api/Dockerfile')).waitFor();
    await picture(`${place}-images`);
    await row('board-api').click();
    await list.locator('.quick-input-title', { hasText: 'board-api' }).waitFor();
    await row(t('Pull it from its registry')).click();
    await row(`board-api: ${t('Pull it from its registry')}`).waitFor();
    await page.keyboard.press('Escape');
    await terminal.shows(t('Stopped. The remaining steps were not run.'));
  });
  await step('a chart has Run in its row', async () => {
    await open('cache/Chart.yaml');
    await lens('store').waitFor();
    await page.locator('.codelens-decoration a:visible:has(.codicon-play)').first().waitFor();
    await picture(`${place}-chart`);
  });
}
