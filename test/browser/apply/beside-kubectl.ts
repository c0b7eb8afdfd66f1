import assert from 'node:assert/strict';
import { openFile, runCommand, systemKeys, webviewWith } from '../../../scripts/browser.ts';
import { inKorean as t } from '../../support/window/korean.ts';
import { terminalOf } from '../../support/window/terminal-parts.ts';
import type { UserWindow } from '../../support/window/user-window.ts';
import { partsOf } from '../../support/window/walk.ts';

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

export const sharedFiles = { 'web.yaml': crashing, 'site.yaml': unprivileged };

/** Back and forth between kubectl and the editor's Apply, and a mistake from its warning to its fix. */
export async function applyBesideKubectl({ page, step, read }: UserWindow): Promise<void> {
  const { picture, lens } = partsOf(page);
  const terminal = terminalOf(page);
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
    assert.match(read('site.yaml'), /mountPath: \/var\/cache\/nginx/);
    await picture('apply-fixed');
  });
}
