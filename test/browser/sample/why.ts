import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import path from 'node:path';
import type { Page } from 'playwright-core';
import { closeAllEditors, openFile, runCommand, webviewWith } from '../../../scripts/browser.ts';
import { partsOf, type Step } from '../../support/window/walk.ts';

const broken = `# my first shop
apiVersion: apps/v1
kind: Deployment
metadata:
  name: shop
spec:
  replicas: 2
  selector:
    matchLabels: { app: shop }
  template:
    metadata:
      labels: { app: shop }
    spec:
      containers:
        - name: shop
          image: ngnix # the web server
---
apiVersion: v1
kind: Service
metadata:
  name: shop
spec:
  selector: { app: shpo }
  ports:
    - port: 80
`;

const refused = `apiVersion: apps/v1
kind: Deployment
metadata: { name: web }
spec:
  selector:
    matchLabels: { app: web }
  template:
    metadata:
      labels: { app: wep }
    spec:
      containers: [{ name: web, image: nginx }]
`;

const client = `apiVersion: v1
kind: Pod
metadata: { name: client }
spec:
  containers:
    - name: client
      image: busybox
      command: [sh, -c, "while true; do wget -q -O - http://shop > /dev/null; sleep 0.3; done"]
`;

/** The files that the walk needs in its workspace. */
export const whyFiles = { 'shop.yaml': broken, 'web.yaml': refused, 'client.yaml': client };

/** Two mistakes that beginners make. Each place says what is wrong, and one click mends it in the file. */
export async function whyWalk(page: Page, workspace: string, step: Step): Promise<void> {
  const file = path.join(workspace, 'shop.yaml');
  const { picture, lens, row } = partsOf(page);
  /** VS Code can lose a click on a folder while the tree is drawn again. */
  const unfold = async (name: RegExp) => {
    const unfolded = row(name).and(page.locator('[aria-expanded=true]'));
    for (let triesLeft = 5; triesLeft > 0 && (await unfolded.count()) === 0; triesLeft--) {
      await row(name).click();
      await unfolded.waitFor({ timeout: 2000 }).catch(() => undefined);
    }
  };
  await step('the line above a manifest says why it does not work', async () => {
    await closeAllEditors(page);
    await page.locator('.pane-header', { hasText: 'Lessons' }).click(); // makes room for the tree
    await openFile(page, 'shop.yaml');
    await lens('not in the cluster').waitFor();
    await lens('Apply').click();
    await lens('no such image').waitFor();
    await page
      .locator('.codelens-decoration a', { hasText: /^Apply$/ })
      .nth(1)
      .click();
    await lens('no pods').waitFor();
    await page.locator('.statusbar-item', { hasText: '2 problems' }).waitFor();
  });
  await step('the tree says it too, on the folder and on the object', async () => {
    await unfold(/^Services/);
    await row('no pods').waitFor();
    await unfold(/^Deployments/);
    await row('no such image').waitFor();
    await picture('35-why');
  });
  await step('a description begins with the reason', async () => {
    const reason = page.locator('.view-line', { hasText: 'Why? This Service reaches no pod.' });
    // While the tree is refreshed, VS Code calls a command without its line, and Drydock asks for the object.
    const picker = page.locator('.quick-input-widget:visible');
    for (let tries = 0; tries < 5; tries++) {
      await row('no pods').hover();
      await row('no pods').locator('.action-label[aria-label^="Describe"]').click();
      await reason.or(picker).first().waitFor();
      if (await reason.isVisible()) break;
      await page.keyboard.press('Escape');
      await picker.waitFor({ state: 'hidden' });
    }
    await reason.waitFor();
    await picture('36-why-described');
  });
  await step('the graph counts the same problems, and its proof names the file and the line', async () => {
    await runCommand(page, 'Drydock: Open Graph');
    const graph = await webviewWith(page, '.box');
    await graph.locator('.problems', { hasText: '2 problems' }).waitFor();
    await graph.locator('.proof', { hasText: 'shop.yaml, line 16' }).waitFor();
    await graph.locator('.problems').click();
    await graph.locator('.link', { hasText: 'Services: a stable address for pods' }).waitFor();
    await picture('38-why-graph');
  });
  await step('a manifest that was refused has a row until it is applied', async () => {
    await page.locator('.tab', { hasText: 'shop.yaml' }).click(); // the file opens beside the graph, not over it
    await openFile(page, 'web.yaml');
    await lens('not in the cluster').waitFor();
    await lens('Apply').click();
    const graph = await webviewWith(page, '.row.own');
    await page.locator('.statusbar-item', { hasText: '3 problems' }).waitFor();
    await page.locator('.notification-toast', { hasText: 'The selector does not match' }).waitFor();
    await runCommand(page, 'Notifications: Clear All Notifications'); // the error covers the row
    await graph.locator('.row.own [role=rowheader]').click();
    await graph.locator('.proof', { hasText: 'web.yaml, line 9' }).waitFor();
    await picture('39-refused');
    await graph.locator('.action', { hasText: 'Give the pods the labels of the selector' }).click();
    await graph.locator('.row.own').waitFor({ state: 'detached' });
    await lens('1/1 ready').waitFor();
    assert.equal(readFileSync(path.join(workspace, 'web.yaml'), 'utf8'), refused.replace('wep', 'web'));
  });
  await step('one click mends each in the file, and keeps its comments', async () => {
    await closeAllEditors(page);
    await openFile(page, 'shop.yaml');
    await lens('Change to nginx').click();
    await lens('2/2 ready').waitFor();
    await lens('Change to app=shop').click();
    await page.locator('.statusbar-item', { hasText: 'problem' }).waitFor({ state: 'detached' });
    await lens('no pods').waitFor({ state: 'detached' });
    await picture('37-mended');
    await page.locator('.statusbar-item [aria-label^="No Problems"]').waitFor(); // also none of kubectl edit's file
    assert.equal(readFileSync(file, 'utf8'), broken.replace('ngnix', 'nginx').replace('shpo', 'shop'));
  });
  await step('the scheduler is stopped in the tree, and started again there or in the graph', async () => {
    await runCommand(page, 'Drydock: Open Graph');
    const graph = await webviewWith(page, '.grid');
    const notice = graph.locator('.faults', { hasText: 'kube-scheduler is stopped' });
    const choose = async (state: string, choice: string) => {
      await row(new RegExp(`^kube-scheduler.*${state}`)).click();
      await page.locator('.quick-input-list .monaco-list-row', { hasText: choice }).click();
    };
    await unfold(/^Control plane/);
    await choose('Running', 'Stop kube-scheduler');
    await notice.waitFor();
    await picture('48-component-stopped');
    await choose('stopped', 'Start kube-scheduler again');
    await notice.waitFor({ state: 'hidden' });
    await choose('Running', 'Stop kube-scheduler');
    await notice.locator('.action', { hasText: 'Start it again' }).click();
    await row(/^kube-scheduler.*Running/).waitFor();
  });
  await step('real requests move as dots, slowly if the user wants that', async () => {
    await page.locator('.tab', { hasText: 'shop.yaml' }).click();
    await openFile(page, 'client.yaml');
    await lens('not in the cluster').waitFor();
    await lens('Apply').click();
    await lens('Running').waitFor();
    const graph = await webviewWith(page, '.grid');
    // The walks set workbench.reduceMotion, and then no dot moves.
    await graph.locator('body').evaluate((body) => body.classList.remove('vscode-reduce-motion'));
    await graph.locator('.dot').first().waitFor();
    await graph.locator('.tab', { hasText: 'Slow motion' }).click();
    await graph.locator('.dot').nth(1).waitFor(); // two are on their way at once
    await picture('40-requests');
  });
  await step('a packet is followed from the box of a pod to a Service', async () => {
    const graph = await webviewWith(page, '.grid');
    await graph.locator('.pod', { hasText: 'client' }).click();
    await graph.locator('.box .link', { hasText: 'Follow a packet…' }).click();
    await page.locator('.quick-input-list .monaco-list-row', { hasText: 'shop:80' }).click();
    await graph.locator('.hop[aria-current=step]', { hasText: 'It arrives at shop-' }).waitFor();
    await picture('41-packet');
    await graph.locator('.packet .link', { hasText: 'Close' }).click();
    await graph.locator('.packet').waitFor({ state: 'hidden' });
  });
}
