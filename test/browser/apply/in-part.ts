import assert from 'node:assert/strict';
import { rmSync, writeFileSync } from 'node:fs';
import path from 'node:path';
import { openFile, runCommand, systemKeys } from '../../../scripts/browser.ts';
import { inKorean as t } from '../../support/window/korean.ts';
import { terminalOf } from '../../support/window/terminal-parts.ts';
import type { UserWindow } from '../../support/window/user-window.ts';
import { partsOf } from '../../support/window/walk.ts';

const app = `apiVersion: apps/v1
kind: Deployment
metadata: { name: shop }
spec:
  selector:
    matchLabels:
      app: front
  template:
    metadata: { labels: { app: front } }
    spec:
      containers: [{ name: web, image: nginx:1.27 }]
---
apiVersion: v1
kind: Service
metadata: { name: shop }
spec: { selector: { app: front }, ports: [{ port: 80 }] }
`;

export const refusedFiles = { 'shop.yaml': app };

/** F2 changes a selector, which the API server refuses. Apply all asks before it applies a part of the file. */
export async function applyInPart({ page, step, workspace }: UserWindow): Promise<void> {
  const { keyboard } = page;
  const { picture, lens, toast } = partsOf(page);
  const terminal = terminalOf(page);
  const dialog = page.locator('.monaco-dialog-box');
  const marks = page.locator('.squiggly-error');
  const problemCount = page.locator('.statusbar-item[id$="drydock.status"] .codicon-warning');
  const applyAll = () => lens(t('Apply all ({0})', 2)).click();
  const answer = async (hasText: string): Promise<void> => {
    await dialog.locator('.monaco-button', { hasText }).click();
    await dialog.waitFor({ state: 'detached' });
  };
  const applyInMenu = async (selector: string, hasText: string): Promise<void> => {
    await page.locator(selector, { hasText }).first().click({ button: 'right' });
    await page.getByRole('menuitem', { name: 'Apply to Cluster' }).hover();
    await keyboard.press('Enter');
  };
  const rename = async (from: string, to: string): Promise<void> => {
    await page.locator('.view-line', { hasText: new RegExp(`^\\s+app:\\s${from}$`) }).click();
    for (const key of ['End', 'ArrowLeft', 'F2']) await keyboard.press(key);
    await page.locator('.rename-box input:focus').fill(to);
    await keyboard.press('Enter');
    await page.locator('.view-line', { hasText: new RegExp(`selector:.*${to}.*ports`) }).waitFor();
    await marks.first().waitFor();
  };
  const expectSelectors = async (words: string): Promise<void> => {
    await runCommand(page, 'Drydock: Open Drydock Terminal');
    await terminal.enter("clear; kubectl get deploy,svc shop -o 'jsonpath=is {..matchLabels.app} {..selector.app}.'");
    await terminal.shows(`is ${words}.`);
  };

  await step('after F2 on a label, every way to apply the file asks, and Enter changes nothing', async () => {
    await openFile(page, 'shop.yaml');
    await applyAll();
    await lens(t('{0}/{1} ready', 1, 1)).waitFor();
    await rename('front', 'store');
    const ways = [
      () => keyboard.press('Shift+Alt+Enter'),
      () => page.locator('.statusbar-item', { hasText: t('Apply all ({0})', 2) }).click(),
      () => runCommand(page, 'Drydock: Apply to Cluster'),
      () => runCommand(page, 'Drydock: Apply All Manifests of This File'),
      () => applyInMenu('.view-line', 'template'),
      () => applyInMenu('.explorer-item', 'shop.yaml'),
      applyAll,
    ];
    for (const way of ways) {
      await keyboard.press(systemKeys.fileStart);
      await page.locator('.statusbar-item', { hasText: 'Ln 1, Col 1' }).waitFor();
      await way();
      await dialog.getByText(t('{0} can’t be applied.', 'Deployment shop')).waitFor();
      if (way === applyAll) await picture('partial-apply-1-question');
      await keyboard.press('Enter');
      await page.locator('.statusbar-item', { hasText: 'Ln 5, Col 3' }).waitFor(); // at the selector
    }
    await runCommand(page, 'Drydock: Open Drydock Terminal');
    await terminal.prompt();
    await expectSelectors('front front');
  });
  await step('Delete and Recreate brings the app back under the new label', async () => {
    await applyAll();
    await answer(t('Delete and Recreate'));
    await marks.first().waitFor({ state: 'detached' });
    await lens(t('{0}/{1} ready', 1, 1)).waitFor();
    await expectSelectors('store store');
    await picture('partial-apply-2-recreated');
  });
  await step(
    'one question has all that the plan has found, fits a small window, and Escape writes nothing',
    async () => {
      await terminal.enter('kubectl scale deployment shop --replicas=2');
      await lens(t('{0}/{1} ready', 2, 2)).waitFor();
      const nodePort = (name: string) =>
        `apiVersion: v1\nkind: Service\nmetadata: { name: ${name}, namespace: team }\nspec: { type: NodePort, ports: [{ port: 80, nodePort: 30080 }] }\n`;
      const stray = 'apiVersion: v1\nkind: ConfigMap\nmetadata: { name: page }\n---\ndata: { a: b }\n';
      const stopped = app.replaceAll('front', 'store').replace('spec:\n', 'spec:\n  replicas: 0\n');
      writeFileSync(path.join(workspace, 'many.yaml'), [stopped, nodePort('a'), nodePort('b'), stray].join('---\n'));
      await page.setViewportSize({ width: 1366, height: 650 });
      await applyInMenu('.explorer-item', 'many.yaml');
      for (const words of [
        'nodePort: 30080',
        '"---"',
        'spec.replicas',
        t('Missing namespaces will be created: {0}', 'team'),
      ])
        await dialog.getByText(words).waitFor();
      await picture('partial-apply-one-question');
      const button = await dialog.locator('.monaco-button', { hasText: t('Apply the Rest') }).boundingBox();
      assert.ok(button !== null && button.y + button.height < 650);
      await keyboard.press('Escape');
      await page.setViewportSize({ width: 1366, height: 768 });
      await runCommand(page, 'Drydock: Open Drydock Terminal');
      await terminal.enter(
        'clear; kubectl get namespace/team configmap/page -o name --ignore-not-found | wc -l | sed s/^/found-/',
      );
      await terminal.shows('found-0');
      rmSync(path.join(workspace, 'many.yaml'));
      await terminal.enter('kubectl scale deployment shop --replicas=1');
      await lens(t('{0}/{1} ready', 1, 1)).waitFor();
    },
  );
  await step('Diff in the palette shows both objects', async () => {
    await rename('store', 'market');
    await runCommand(page, 'Drydock: Diff');
    const after = page.locator('.monaco-diff-editor .modified .view-line');
    await after.filter({ hasText: /#\sDeployment\sshop/ }).waitFor();
    await after.filter({ hasText: /kind:\sService/ }).waitFor();
    await picture('partial-apply-3-diff');
    await page.locator('.tab', { hasText: 'shop.yaml' }).first().click();
  });
  await step('the error goes with its object', async () => {
    await applyAll();
    await answer(t('Apply the Rest'));
    await toast('immutable').waitFor();
    await problemCount.waitFor();
    await picture('partial-apply-4-refused');
    await runCommand(page, 'Notifications: Clear All Notifications');
    await expectSelectors('store market');
    await terminal.enter('kubectl delete deploy,svc shop');
    await marks.first().waitFor({ state: 'detached' });
    await problemCount.waitFor({ state: 'detached' });
    await picture('partial-apply-5-deleted');
  });
  await step('a missing "---" is not the API server’s refusal, and stops counting after an edit', async () => {
    writeFileSync(path.join(workspace, 'joined.yaml'), app.replace('---\n', ''));
    await applyInMenu('.explorer-item', 'joined.yaml'); // closed, so only Apply reports the mistake
    await toast('---').waitFor();
    await runCommand(page, 'View: Focus Problems');
    const rows = page.locator('.markers-panel .monaco-list-row');
    await rows.filter({ hasText: '---' }).first().waitFor();
    await picture('partial-apply-6-separator');
    assert.equal(await rows.filter({ hasText: /kube-apiserver|shop\.yaml/ }).count(), 0); // the open diff has none
    await problemCount.waitFor();
    await page.locator('.explorer-item', { hasText: 'joined.yaml' }).dblclick();
    await page.locator('.monaco-editor.focused[data-uri$="joined.yaml"]').waitFor();
    await keyboard.press(systemKeys.fileStart);
    await keyboard.type('#');
    await problemCount.waitFor({ state: 'detached' });
  });
}
