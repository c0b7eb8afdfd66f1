import assert from 'node:assert/strict';
import { mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import path from 'node:path';
import { closeWelcome, openFile, runCommand, systemKeys, webviewWith } from '../../scripts/browser.ts';
import { inKorean as t } from '../support/window/korean.ts';
import { linkFiles, linkSteps } from './manifest-links.ts';
import { terminalOf } from '../support/window/terminal-parts.ts';
import { it } from '../support/window/fixture.ts';
import { partsOf, startVsCode, waitMsMax } from '../support/window/walk.ts';

const crashing = `apiVersion: apps/v1
kind: Deployment
metadata: { name: web }
spec:
  replicas: 1
  selector: { matchLabels: { app: web } }
  template:
    metadata: { labels: { app: web } }
    spec:
      containers:
        - name: web
          command: [sh, -c, exit 1]
          image: nginx:1.27
`;

const unprivileged = crashing.replaceAll('web', 'site').replace(/command: .*/, 'securityContext: { runAsUser: 1000 }');

/** Back and forth between kubectl and the editor's Apply, and a mistake from its warning to its fix. In Korean. */
it('kubectl and the editor’s Apply work on the same objects', async ({ walk }) => {
  const { scratch, step } = walk;
  const workspace = path.join(scratch, 'apply-files');
  mkdirSync(workspace);
  writeFileSync(path.join(workspace, 'web.yaml'), crashing);
  writeFileSync(path.join(workspace, 'site.yaml'), unprivileged);
  for (const [name, text] of Object.entries(linkFiles)) writeFileSync(path.join(workspace, name), text);
  const code = await startVsCode(walk, 'apply', { settings: { 'drydock.language': 'ko' } });
  const page = await code.open(workspace);
  await page.setViewportSize({ width: 1366, height: 768 });
  await webviewWith(page, 'button.start', 3 * waitMsMax);
  await closeWelcome(page);
  const { picture } = partsOf(page);
  const terminal = terminalOf(page);
  const lens = (hasText: string) => page.locator('.codelens-decoration a:visible', { hasText }).first();
  await step('a Deployment that is applied in the terminal crashes', async () => {
    await openFile(page, 'web.yaml');
    await runCommand(page, 'Drydock: Open Drydock Terminal');
    await terminal.prompt();
    await terminal.enter('kubectl apply -f web.yaml; until kubectl get pods | grep -E "Error|Crash"; do sleep 1; done');
    await terminal.shows(/0\/1 +(Error|CrashLoopBackOff)/);
    await picture('apply-crashing');
  });
  await step('deleting one line and clicking Apply repairs it', async () => {
    await page.locator('.view-line', { hasText: 'command:' }).click();
    await page.keyboard.press('ControlOrMeta+Shift+K');
    await page.locator('.view-line', { hasText: 'command:' }).waitFor({ state: 'detached' });
    await page.keyboard.press('ControlOrMeta+S');
    await lens(t('changes not applied')).waitFor();
    await lens(t('Apply')).click();
    await terminal.enter('clear; kubectl wait deployment/web --for=condition=Available; kubectl apply -f web.yaml');
    await terminal.shows(/condition met\s+deployment.apps\/web unchanged/);
    await picture('apply-repaired');
  });
  await step('Apply asks before it undoes kubectl scale', async () => {
    await terminal.enter('kubectl scale deployment web --replicas=3');
    await terminal.shows('web scaled');
    await lens(t('Apply')).click();
    const dialog = page.locator('.monaco-dialog-box');
    assert.match(await dialog.innerText(), /spec\.replicas/);
    await picture('apply-question');
    await dialog.locator('.monaco-button', { hasText: t('Force') }).click();
    await terminal.enter("clear; kubectl wait deployment/web --for='jsonpath={.spec.replicas}=1' && echo back-$?");
    await terminal.shows('back-0');
  });
  await step('nginx without root is marked before Apply, crashes, and a fix of Why? repairs its file', async () => {
    await openFile(page, 'site.yaml');
    await page.locator('.squiggly-warning').first().waitFor();
    await page.keyboard.press('F8');
    await page.locator('.marker-widget', { hasText: '/var/cache/nginx' }).waitFor();
    await picture('apply-warning');
    await page.keyboard.press('Escape');
    await page.keyboard.press(systemKeys.fileStart);
    await lens(t('Apply')).click();
    await runCommand(page, 'Drydock: Open Graph');
    const graph = await webviewWith(page, '.problems');
    await graph.locator('.problems').click();
    const fix = graph.locator('.action', { hasText: 'emptyDir' }).first();
    await fix.waitFor();
    await picture('apply-why');
    await fix.click();
    await terminal.enter('clear; kubectl wait deployment/site --for=condition=Available');
    await terminal.shows('site condition met');
    assert.match(readFileSync(path.join(workspace, 'site.yaml'), 'utf8'), /mountPath: \/var\/cache\/nginx/);
    await picture('apply-fixed');
  });
  await linkSteps(page, step);
});
