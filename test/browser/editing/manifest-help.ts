import assert from 'node:assert/strict';
import path from 'node:path';
import type { Page } from 'playwright-core';
import { openFile, runCommand, systemKeys } from '../../../scripts/browser.ts';
import { inKorean as t } from '../../support/window/korean.ts';
import { terminalOf } from '../../support/window/terminal-parts.ts';
import { typeText } from '../../support/window/typist.ts';
import type { UserWindow } from '../../support/window/user-window.ts';
import { partsOf } from '../../support/window/walk.ts';
import { saveAndRead } from '../typing-window.ts';
import { listFixesOfNextProblem } from './quick-fixes.ts';

const header = (kind: string, name: string): string => `apiVersion: v1\nkind: ${kind}\nmetadata:\n  name: ${name}\n`;
const inNamespace = (name: string, namespace: string): string =>
  `${header('ConfigMap', name)}  namespace: ${namespace}\n`;
const pod = `${header('Pod', 'web')}spec:\n  containers:\n  - name: web\n`;
const keyRef = '    env:\n    - name: A\n      valueFrom:\n        secretKeyRef:\n          name: db\n          key: ';
export const helpedFiles = {
  'app.yaml': '',
  'image.yaml': `${pod}    image: `,
  'key.yaml': `${pod}    image: nginx:1.27\n${keyRef}`,
  'secret.yaml': `${header('Secret', 'pay')}data:\n  USER: test1234\n  TOKEN: aGVsbG8K`,
  'shop.yaml': inNamespace('a', 'shop'),
  'team.yaml': `${inNamespace('a', 'team')}---\n${inNamespace('b', 'team')}`,
  'fixed.yaml': `${header('Secret', 'fixed')}type: example.com/other\n`,
};
const role = `apiVersion: rbac.authorization.k8s.io/v1
kind: Role
metadata:
  name: reader
rules:
  - apiGroups:
      - ""
    resources: ["pods", "pods/log"]
    verbs:
      - delete
      - get
`;

/** Completion, a Secret's data, and marks that follow the cluster. */
export async function writeWithHelp(window: UserWindow): Promise<void> {
  await openFile(window.page, 'app.yaml');
  await partsOf(window.page).lens(/./).waitFor();
  await completionSteps(window);
  await secretSteps(window);
  await clusterSteps(window);
}

function editorOf(page: Page) {
  const { keyboard } = page;
  const marks = page.locator('.squiggly-error, .squiggly-warning');
  return {
    marks,
    untilClean: () => marks.first().waitFor({ state: 'detached' }),
    async openAtEnd(name: string) {
      await page.locator('.explorer-item', { hasText: name }).dblclick();
      await page.locator(`.monaco-editor.focused[data-uri$="${name}"]`).waitFor();
      await partsOf(page).lens(t('Apply')).waitFor();
      await keyboard.press(systemKeys.fileEnd);
    },
    /** Types until a word is suggested first, and then presses a key. */
    async pressBeside(typed: string, hasText: string, key: string) {
      await keyboard.type(typed);
      for (const each of ['Escape', 'Control+Space']) await keyboard.press(each);
      await page.locator('.suggest-widget.visible .monaco-list-row.focused', { hasText }).waitFor();
      await keyboard.press(key, { delay: 200 });
    },
    async fixFirstProblem(hasText: string, picture: string) {
      await marks.first().waitFor();
      await keyboard.press(systemKeys.fileStart);
      await listFixesOfNextProblem(page);
      await page.locator('.action-widget .monaco-list-row.focused', { hasText }).waitFor();
      await partsOf(page).picture(picture);
      await keyboard.press('Enter');
    },
  };
}

async function completionSteps({ page, step, workspace }: UserWindow): Promise<void> {
  const saved = (name: string) => saveAndRead(page, path.join(workspace, name));
  const { openAtEnd, pressBeside } = editorOf(page);
  await step('a Role comes out as typed, and Tab completes in brackets', async () => {
    await typeText(page, role, 'pausing');
    await pressBeside('  - verbs: ["wa', 'watch', 'Tab');
    await pressBeside(']\nresources: [deploym', 'deployments', 'Tab');
    assert.equal(await saved('app.yaml'), `${role}  - verbs: ["watch"]\n    resources: [deployments`);
  });
  await step('Enter keeps a typed image, and completes memory and a label key', async () => {
    await openAtEnd('image.yaml');
    await pressBeside('', 'nginx:1.27', 'Enter');
    await page.locator('.view-line', { hasText: 'image: nginx:1.27' }).waitFor();
    await page.keyboard.press('Backspace');
    await pressBeside('', 'nginx:1.27', 'Enter');
    await pressBeside('resources:\nlimits:\nmem', 'memory', 'Enter');
    await page.keyboard.type('1Gi');
    for (const key of ['Escape', systemKeys.fileStart, 'ArrowDown', 'ArrowDown', 'End']) await page.keyboard.press(key);
    await pressBeside('\nlabels:\nap', 'app', 'Enter');
    const labelled = pod.replace('metadata:', 'metadata:\n  labels:\n    app: ');
    assert.equal(
      await saved('image.yaml'),
      `${labelled}    image: nginx:1.2\n    resources:\n      limits:\n        memory: 1Gi`,
    );
  });
}

async function secretSteps({ page, step, workspace }: UserWindow): Promise<void> {
  const saved = (name: string) => saveAndRead(page, path.join(workspace, name));
  const { marks, openAtEnd, pressBeside, fixFirstProblem, untilClean } = editorOf(page);
  const terminal = terminalOf(page);
  await step('the hover decodes a Secret, and two fixes repair its data', async () => {
    await openAtEnd('secret.yaml');
    for (const key of ['ArrowLeft', 'ControlOrMeta+K', 'ControlOrMeta+I']) await page.keyboard.press(key);
    await page.locator('.monaco-hover', { hasText: 'hello' }).waitFor();
    await partsOf(page).picture('editor-help-hover');
    await fixFirstProblem('stringData', 'editor-help-plain-text');
    await page.locator('.view-line', { hasText: 'stringData' }).waitFor();
    await saved('secret.yaml');
    await marks.nth(1).waitFor({ state: 'detached' });
    await page.keyboard.press('Escape');
    await fixFirstProblem(t('Remove the newline from the value'), 'editor-help-newline');
    assert.match(await saved('secret.yaml'), /data:\n {2}TOKEN: aGVsbG8=\nstringData:\n {2}USER: test1234$/);
    await untilClean();
  });
  await step('the keys of a Secret from the terminal are checked and offered', async () => {
    await runCommand(page, 'Drydock: Open Drydock Terminal');
    await terminal.prompt();
    await terminal.enter('kubectl create secret generic db --from-literal=PASSWORD=a');
    await terminal.shows('secret/db created');
    await openAtEnd('key.yaml');
    await page.keyboard.type('PASS');
    await saved('key.yaml');
    await page.locator('.squiggly-warning').first().waitFor();
    await pressBeside('', 'PASSWORD', 'Tab');
    assert.match(await saved('key.yaml'), /key: PASSWORD$/);
    await untilClean();
  });
}

async function clusterSteps({ page, step }: UserWindow): Promise<void> {
  const { marks, openAtEnd, fixFirstProblem, untilClean } = editorOf(page);
  const { lens, picture } = partsOf(page);
  const terminal = terminalOf(page);
  const hasText = t('Create the namespace and apply');
  await step('the mark of an immutable field goes after an apply in the terminal', async () => {
    await terminal.enter('kubectl create secret generic fixed');
    await terminal.shows('secret/fixed created');
    await openAtEnd('fixed.yaml');
    await marks.first().waitFor();
    await terminal.enter('kubectl delete -f fixed.yaml; kubectl apply -f fixed.yaml');
    await untilClean();
  });
  await step('a missing namespace is a warning, and its fix creates it', async () => {
    await openAtEnd('shop.yaml');
    await page.locator('.squiggly-warning').first().waitFor();
    await fixFirstProblem(t('Create the namespace {0}', 'shop'), 'editor-help-namespace');
    await untilClean();
  });
  await step('Apply offers the namespace once for all manifests', async () => {
    await openAtEnd('team.yaml');
    await lens(t('Apply all ({0})', 2)).click();
    const button = page.locator('.monaco-dialog-box .monaco-button', { hasText });
    await button.waitFor();
    await picture('editor-help-apply');
    await button.click();
    await terminal.enter('clear; until kubectl get cm a b -n team; do sleep 1; done; echo both-$?');
    await terminal.shows('both-0');
    await untilClean();
  });
}
