import assert from 'node:assert/strict';
import { cpSync } from 'node:fs';
import path from 'node:path';
import { closeAllEditors, openFile, runCommand, webviewWith } from '../../scripts/browser.ts';
import { root } from '../../scripts/root.ts';
import { it } from '../support/window/fixture.ts';
import { inKorean as t } from '../support/window/korean.ts';
import { terminalOf } from '../support/window/terminal-parts.ts';
import { openWindow, smallLaptop } from '../support/window/user-window.ts';
import { applyInExplorer, partsOf, waitMsMax } from '../support/window/walk.ts';
import { runWorkflow, runWorkflows, workflowFiles } from './restricted/workflows.ts';

/** An app whose program stands in the manifest. */
const own = `apiVersion: apps/v1
kind: Deployment
metadata:
  name: own
spec:
  selector:
    matchLabels: { app: own }
  template:
    metadata:
      labels: { app: own }
    spec:
      containers:
        - name: own
          image: node:20
          command: [node, -e, "setInterval(() => console.log('tick'), 1000)"]
`;

/** The file of a pod that the user also makes by hand, so that a fix would apply it. */
const typo = `apiVersion: v1
kind: Pod
metadata: { name: typo }
spec:
  containers: [{ name: typo, image: ngnix }]
`;

/** A folder that came from somewhere: the user, who reads Korean, does not trust it at first, and later does. */
it('nothing of a folder is written to the lab before it is trusted', async ({ walk }) => {
  cpSync(path.join(root, 'media', 'my-lesson'), path.join(walk.scratch, 'work', '.drydock', 'lessons', 'my-lesson'), {
    recursive: true,
  });
  const window = await openWindow(walk, {
    files: {
      ...workflowFiles,
      'own.yaml': own,
      'typo.yaml': typo,
      'wrong.yaml': typo.replace('containers', 'contianers').replaceAll('typo', 'wrong'),
      '.vscode/settings.json': '{ "drydock.nodes": 5 }',
    },
    language: 'ko',
    size: smallLaptop,
    settings: {
      'drydock.terminal': 'system',
      'terminal.integrated.allowInUntrustedWorkspace': true,
      'security.workspace.trust.enabled': true,
      'security.workspace.trust.startupPrompt': 'always',
    },
    asksForTrust: true,
    keepsWelcome: true,
  });
  const { page, step, workspace } = window;
  const { picture, lens, toast } = partsOf(page);
  const terminal = terminalOf(page);
  const refusal = toast(t('In Restricted Mode, Drydock applies and runs nothing from this folder.'));
  const dialogButton = (text: string) => page.locator('.monaco-dialog-box .monaco-button', { hasText: text });
  const isRefused = async (act: () => Promise<unknown>) => {
    await runCommand(page, 'Notifications: Clear All Notifications');
    await refusal.waitFor({ state: 'hidden' });
    await act();
    await refusal.locator('.monaco-button', { hasText: t('Trust this folder') }).waitFor();
  };
  const run = (line: string) => terminal.runs({ run: line }, () => terminal.enter(line));

  await step('the first app runs, and its manifest can be applied', async () => {
    await page
      .locator('.monaco-button', { hasText: /^No, / })
      .first()
      .click({ timeout: 3 * waitMsMax });
    const welcome = await webviewWith(page, 'button.start');
    await welcome.getByRole('button', { name: t('Start my first app') }).click();
    await (await webviewWith(page, '.summary')).getByText(t('{0} of {1} pods ready', 2, 2)).waitFor();
    await picture('30-restricted');
    await welcome.getByText('hello-app.yaml').click();
    await lens(t('Apply')).click();
    await page.locator('.statusbar-item', { hasText: 'deployment.apps/hello' }).waitFor();
    await closeAllEditors(page);
  });
  await step('YAML help and the preview work', async () => {
    await openFile(page, 'wrong.yaml');
    await page.locator('.squiggly-error').first().waitFor();
    await openFile(page, 'own.yaml');
    await runCommand(page, 'Drydock: Preview This File as a Picture');
    await webviewWith(page, '.ob-box:has-text("own")');
    await closeAllEditors(page);
  });
  await step(
    'Apply, Diff, Delete, a restore, an import and a new lesson get the same sentence and button',
    async () => {
      await isRefused(() => applyInExplorer(page, 'own.yaml'));
      await openFile(page, 'own.yaml');
      await isRefused(() => lens(t('Apply')).click());
      await picture('31-refused');
      await isRefused(() => runCommand(page, 'Drydock: Diff'));
      for (const title of [
        'Delete Manifests from Cluster',
        'Restore Cluster from a File',
        'Import',
        'Write a New Lesson',
      ])
        await isRefused(() => runCommand(page, `Drydock: ${title}`));
      await runCommand(page, 'Notifications: Clear All Notifications');
    },
  );
  await step('so does a workflow, and the button leads to VS Code’s page about trust', async () => {
    await isRefused(() => runWorkflow(page, 'release.yml'));
    await refusal.locator('.monaco-button', { hasText: t('Trust this folder') }).click();
    await page.locator('.workspace-trust-editor').waitFor();
    await page.getByRole('button', { name: /^Close Modal Editor/ }).click();
    await page.locator('.workspace-trust-editor').waitFor({ state: 'hidden' });
  });
  await step('the terminal is the lab’s, without the folder and the computer’s programs', async () => {
    await runCommand(page, 'Drydock: Open Drydock Terminal');
    await terminal.prompt();
    await terminal.shows(t('In Restricted Mode, this terminal does not show the open folder.'));
    await run(`echo "[$(ls /workspaces)]"; cat ${workspace}/own.yaml; git --version`);
    await terminal.shows(/\[\]\n.*No such file.*\ngit: .*신뢰/);
    await run('echo $(kubectl get nodes,deployments -o name)');
    await terminal.shows(/^node\/node-1 node\/node-2 node\/node-3 deployment.apps\/hello$/m);
    await picture('31-restricted-terminal');
  });
  await step('a fix neither changes nor applies the folder’s file', async () => {
    await run('kubectl run typo --image=ngnix');
    await closeAllEditors(page);
    await runCommand(page, 'Drydock: Open Graph');
    const graph = await webviewWith(page, '.problems');
    await graph.locator('.problems').click();
    await isRefused(() => graph.locator('.action', { hasText: 'nginx' }).first().click());
    assert.equal(window.read('typo.yaml'), typo);
    await runCommand(page, 'Notifications: Clear All Notifications');
  });
  await step('an exercise and an exam ask before they begin', async () => {
    await runCommand(page, 'Drydock: Mock Exam…');
    await page.locator('.quick-input-list .monaco-list-row', { hasText: 'CKAD' }).first().click();
    await dialogButton(t('Open in an Empty Window')).waitFor();
    await page.keyboard.press('Escape');
  });
  const openLesson = async (title: string) => {
    await runCommand(page, 'Drydock: Open Lesson');
    await page.locator('.quick-input-widget input').fill(title);
    await page.locator('.quick-input-list .monaco-list-row', { hasText: title }).first().click();
  };
  await step('a lesson can move to an empty window, where it opens by itself', async () => {
    await openLesson('파드: 첫 번째 앱');
    await dialogButton(t('Open in an Empty Window')).waitFor();
    await picture('32-lesson-question');
    const [empty] = await Promise.all([
      page.context().waitForEvent('page'),
      dialogButton(t('Open in an Empty Window')).click(),
    ]);
    await webviewWith(empty, '.facts:has-text("파드: 첫 번째 앱")', 3 * waitMsMax);
    await terminalOf(empty).shows('first-app');
    await partsOf(empty).picture('33-empty-window');
    await empty.close();
  });
  await step('after the folder is trusted, the lesson opens here', async () => {
    await openLesson('레이블');
    await dialogButton(t('Trust this folder')).click();
    await page
      .locator('.workspace-trust-editor .monaco-button', { hasText: /^Trust$/ })
      .first()
      .click();
    await webviewWith(page, '.facts:has-text("레이블")');
    await picture('34-trusted');
  });
  await step('and its manifests are applied', async () => {
    await closeAllEditors(page);
    await page.locator('.statusbar-item', { hasText: t('My lab') }).waitFor();
    await openFile(page, 'own.yaml');
    await lens(t('Apply')).click();
    await page.locator('.codelens-decoration', { hasText: t('{0}/{1} ready', 1, 1) }).waitFor();
  });

  await page.setViewportSize({ width: 1440, height: 900 }); // the run's steps need the room
  await runWorkflows(window);
});
