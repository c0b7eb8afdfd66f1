import assert from 'node:assert/strict';
import { vi } from 'vitest';
import { closeAllEditors, runCommand, webviewWith } from '../../../scripts/browser.ts';
import { inKorean as t } from '../../support/window/korean.ts';
import { terminalOf } from '../../support/window/terminal-parts.ts';
import { type UserWindow, writeFiles } from '../../support/window/user-window.ts';
import { partsOf } from '../../support/window/walk.ts';

const deployment = (name: string, image: string): string => `apiVersion: apps/v1
kind: Deployment
metadata:
  name: ${name}
spec:
  replicas: 1
  selector:
    matchLabels: { app: ${name} }
  template:
    metadata:
      labels: { app: ${name} }
    spec:
      containers:
        - name: ${name}
          image: ${image}
`;

export const sourceFiles = {
  'k8s/base/kustomization.yaml': 'resources: [cache.yaml]\n',
  'k8s/base/cache.yaml': deployment('cache', 'redis:7'),
  'k8s/base/service.yaml':
    'apiVersion: v1\nkind: Service\nmetadata:\n  name: cache\nspec:\n  selector: { app: cahce }\n  ports:\n    - port: 6379\n',
  'k8s/dev/kustomization.yaml': 'resources: [../base]\nimages:\n  - name: redis\n    newTag: 7-alpien\n',
  'k8s/prod/kustomization.yaml': 'resources: [../base]\nnamespace: prod\n',
  'front/Chart.yaml': 'apiVersion: v2\nname: front\nversion: 1.0.0\n',
  'front/values.yaml': 'repository: ngnix\ntag: stable\n',
  'front/templates/front.yaml': deployment('front', '"{{ .Values.repository }}:{{ .Values.tag }}"'),
};

/** Mistakes in an overlay, a base and a chart, which the terminal has applied. */
export async function fixSources({ page, step, workspace, read }: UserWindow): Promise<void> {
  const write = (name: string, text: string): void => writeFiles(workspace, { [name]: text });
  const { picture } = partsOf(page);
  const terminal = terminalOf(page);
  const run = async (line: string, awaited: string | RegExp): Promise<void> => {
    await runCommand(page, 'Drydock: Open Drydock Terminal');
    await terminal.prompt();
    await terminal.enter(`clear; ${line}`);
    await terminal.shows(awaited);
  };
  /** Presses the fix of the only problem, once its card names this place. */
  const fix = async (place: string, title: string, name: string): Promise<void> => {
    await closeAllEditors(page);
    await runCommand(page, 'Drydock: Open Graph');
    const graph = await webviewWith(page, '.problems');
    await graph.locator('.problems').click();
    await graph.getByText(place).first().waitFor();
    await picture(name);
    await graph.locator('.action', { hasText: title }).first().click();
  };
  const healed = async (): Promise<void> =>
    (await webviewWith(page, '.grid')).locator('.problems').waitFor({ state: 'hidden' });
  const dialog = page.locator('.monaco-dialog-box');

  await step('a fix edits the tag of the overlay, and keeps a scale', async () => {
    await run('kubectl apply -k k8s/dev && kubectl scale deploy cache --replicas 2', 'scaled');
    await fix('k8s/dev/kustomization.yaml:4', 'redis:7-alpine', 'why-overlay');
    await healed();
    assert.match(read('k8s/dev/kustomization.yaml'), /newTag: 7-alpine\n/);
    assert.equal(read('k8s/base/cache.yaml'), sourceFiles['k8s/base/cache.yaml']);
    await run('kubectl get deploy cache -o wide', /\/2 .*redis:7-alpine/);
  });
  await step('a fix of the base first names the other overlay', async () => {
    write('k8s/base/kustomization.yaml', 'resources: [cache.yaml, service.yaml]\n');
    await run('kubectl apply -k k8s/dev', 'service/cache created');
    await fix('k8s/base/service.yaml:6', 'app=cache', 'why-base');
    await dialog.getByText('prod: Service cache: selector.app').waitFor();
    await picture('why-base-question');
    await dialog.getByRole('button', { name: t('Change') }).click();
    await healed();
    assert.match(read('k8s/base/service.yaml'), /app: cache /);
  });
  await step('a fix edits the values, and upgrades the release with its supplied values', async () => {
    await run('helm install front front --set tag=1.27', 'deployed');
    await fix('front/values.yaml:1', 'nginx:1.27', 'why-chart');
    await healed();
    assert.equal(read('front/values.yaml'), 'repository: nginx\ntag: stable\n');
    await run('helm get manifest front | grep image:', 'nginx:1.27');
  });
  await step('it asks before an upgrade sends other edits', async () => {
    write('front/values.yaml', 'repository: ngnix\ntag: stable\n');
    await run('helm upgrade front front', 'upgraded');
    write(
      'front/templates/front.yaml',
      sourceFiles['front/templates/front.yaml'].replace('replicas: 1', 'replicas: 0'),
    );
    await fix('front/values.yaml:1', 'nginx:1.27', 'why-chart');
    await dialog.waitFor();
    await picture('why-chart-question');
    await dialog.getByRole('button', { name: t('Change only the file') }).click();
    // The edit takes the focus, and would get the keys that are meant for the terminal.
    await vi.waitUntil(() => read('front/values.yaml').includes('nginx'), { timeout: 30_000 });
    await run('cat front/values.yaml; helm get manifest front', /repository: nginx.*replicas: 1.*ngnix/s);
  });
}
