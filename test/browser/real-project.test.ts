import assert from 'node:assert/strict';
import path from 'node:path';
import type { Locator } from 'playwright-core';
import { parse } from 'yaml';
import { closeWelcome, openFile, runCommand, webviewWith } from '../../scripts/browser.ts';
import { root } from '../../scripts/root.ts';
import { createHome } from '../editor/extension/cluster/other-cluster/home.ts';
import { usesLab, writeStubPrograms } from '../support/stub-programs.ts';
import { inKorean } from '../support/window/korean.ts';
import { it } from '../support/window/fixture.ts';
import { partsOf, startVsCode, type Walk } from '../support/window/walk.ts';
import { startLabInProcess } from '../support/in-process-lab.ts';

const files = {
  Dockerfile: 'FROM nginx\nCOPY index.html /usr/share/nginx/html/\n',
  'compose.yaml': 'services:\n  web:\n    build: .\n    ports: ["80"]\n',
  'k8s/secret.yaml': 'apiVersion: v1\nkind: Secret\nmetadata: { name: db, namespace: store }\nstringData: { KEY: a }\n',
  'k8s/app.yaml': `apiVersion: apps/v1
kind: Deployment
metadata: { name: shop, namespace: store }
spec:
  strategy: { type: Recreate }
  selector:
    matchLabels: { app: shop }
  template:
    metadata:
      labels: { app: shop }
    spec:
      containers:
        - name: shop
          image: me/shop:latest
          envFrom: [{ secretRef: { name: db } }]
          readinessProbe: { tcpSocket: { port: 80 }, periodSeconds: 1 }
---
apiVersion: v1
kind: Service
metadata: { name: shop, namespace: store }
spec:
  selector: { app: shop }
  ports: [{ port: 80 }]
`,
};

/** A Korean learner runs a whole project. A second lab stands in for the real Docker and cluster, behind stubs. */
it('a project is built and applied outside the lab', async ({ walk, skip }) => {
  skip(process.platform === 'win32', 'the stubs of real-project need /bin/sh');
  const home = createHome(path.join(walk.scratch, 'project-home'));
  const labFolder = path.dirname(home.write('second-lab/kubeconfig', ''));
  const host = await startLabInProcess(labFolder);
  try {
    const { clusters, users } = parse(host.kubeconfig);
    home.setContexts({ 'kind-study': { cluster: clusters[0].cluster, user: users[0].user } });
    for (const [name, text] of Object.entries(files)) home.write(`my-shop/${name}`, text);
    const bin = path.join(home.folder, 'stubs');
    const kubeconfig = home.write('second-lab/kubeconfig', host.kubeconfig);
    writeStubPrograms(bin, usesLab(path.join(root, 'dist', 'cli.js'), labFolder, kubeconfig));
    const searchPath = `${path.join(root, 'media/terminal')}:${bin}:${process.env['PATH']}`;
    // VS Code takes its PATH from a login shell, which may reset it.
    for (const name of ['.profile', '.zprofile']) home.write(name, `export PATH='${searchPath}'\n`);
    await walkThrough(walk, home.folder, searchPath, (text) => home.write('my-shop/index.html', text));
  } finally {
    await host.stop();
  }
});

async function walkThrough(
  walk: Walk,
  home: string,
  searchPath: string,
  writePage: (text: string) => void,
): Promise<void> {
  const settings = { 'drydock.language': 'ko', 'window.dialogStyle': 'custom' };
  // If an installed docker is found in place of the stub, it must reach no engine.
  const environment = { HOME: home, KUBECONFIG: '', PATH: searchPath, DOCKER_HOST: `unix://${home}/none.sock` };
  const code = await startVsCode(walk, 'real-project', { settings, environment });
  const page = await code.open(path.join(home, 'my-shop'));
  await page.setViewportSize({ width: 1366, height: 650 });
  const { picture, toast } = partsOf(page);
  const browse = inKorean('Open in Browser');
  const ready = toast(inKorean('{0} is ready.', 'my-shop'));
  const start = async (file: string) => {
    await runCommand(page, 'Notifications: Clear All Notifications');
    await runCommand(page, 'View: Focus First Editor Group');
    await openFile(page, file);
    await page.locator(`.monaco-editor.focused[data-uri$="${file}"]`).waitFor();
    await runCommand(page, 'Drydock: Run on a Real Cluster');
  };
  const agree = async (yes: string, name: string) => {
    const button = page.locator('.monaco-dialog-box .monaco-button', { hasText: inKorean(yes) });
    await button.waitFor();
    await picture(name);
    await button.click();
  };
  const runProject = async () => {
    await start('app.yaml');
    await page.locator('.quick-input-list .monaco-list-row', { hasText: 'kind-study' }).click();
  };
  const openSite = async (button: Locator) => {
    await button.waitFor();
    const [site] = await Promise.all([page.context().waitForEvent('page'), button.click()]);
    const text = await site.getByText('edition').innerText();
    await site.close();
    return text;
  };

  await walk.step('a failed build stops the run, and shows why', async () => {
    await closeWelcome(page);
    await runProject();
    await agree('Run', 'real-project-1-consent');
    await page.locator('.quick-input-list .monaco-list-row', { hasText: 'k8s' }).waitFor();
    await page.keyboard.press('Enter');
    await agree('Create the namespace and apply', 'real-project-1-namespace');
    await toast('COPY failed').waitFor();
    await picture('real-project-2-failed');
  });
  await walk.step('the project is built and applied, and opens in the browser', async () => {
    writePage('first edition');
    await runProject();
    await agree('Create the namespace and apply', 'real-project-3-namespace');
    await ready.waitFor();
    await picture('real-project-3-ready');
    assert.equal(await openSite(ready.getByText(browse)), 'first edition');
  });
  await walk.step('after a rebuild, the graph’s button opens the new page', async () => {
    writePage('second edition');
    await runProject();
    await ready.getByText(inKorean('Run on Save')).click();
    await page.locator('.statusbar-item', { hasText: 'kind-study · none.sock' }).waitFor();
    const graph = await webviewWith(page, '.other-cluster .pod');
    assert.equal(await openSite(graph.getByText(browse)), 'second edition');
    await picture('real-project-4-graph');
    assert.equal(await page.getByText(inKorean('changes not applied')).count(), 0);
  });
  await walk.step('the Compose file goes to Docker', async () => {
    await start('compose.yaml');
    await agree('Run', 'real-project-5-compose');
    assert.equal(await openSite(toast('compose.yaml').getByText(browse)), 'second edition');
    await picture('real-project-6-composed');
  });
  await code.stop();
}
