import assert from 'node:assert/strict';
import { existsSync, mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import path from 'node:path';
import { parse } from 'yaml';
import { closeAllEditors, closeWelcome, openFile, runCommand, webviewWith } from '../../scripts/browser.ts';
import { root } from '../../scripts/root.ts';
import { resourceRefs } from '../../src/kubernetes/api/index.ts';
import { connectSession } from '../../src/editor/extension/cluster/connection/session.ts';
import { createHome } from '../editor/extension/cluster/other-cluster/home.ts';
import { addRestrictedUser } from '../editor/extension/cluster/other-cluster/restricted-user.ts';
import { spawnLab } from '../support/spawned-lab.ts';
import { it } from '../support/window/fixture.ts';
import { chooseInMenu, listCommands, partsOf, setTheme, startVsCode, waitMsMax } from '../support/window/walk.ts';

const shop = `apiVersion: apps/v1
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
        - { name: shop, image: nginx }
---
apiVersion: v1
kind: Service
metadata:
  name: shop
spec:
  selector: { app: shpo }
  ports: [{ port: 80 }]
`;

/** An engineer works on another cluster, which is a second Drydock, first as its administrator and then as a guest. */
it('an engineer works on another cluster', async ({ walk }) => {
  const { scratch, step } = walk;
  const [workspace, otherFolder] = [path.join(scratch, 'shop'), path.join(scratch, 'other')] as const;
  for (const folder of [workspace, otherFolder]) mkdirSync(folder);
  writeFileSync(path.join(workspace, 'shop.yaml'), shop);
  const other = await spawnLab({ cliPath: path.join(root, 'dist', 'cli.js') }, otherFolder);
  const admin = await connectSession(other.kubeconfig, waitMsMax, () => undefined);
  const [{ cluster }, { user }] = ['clusters', 'users'].map(
    (list) => parse(readFileSync(other.kubeconfig, 'utf8'))[list][0],
  );
  const home = createHome(scratch);
  home.grant({ token: await addRestrictedUser(admin) });
  home.setContexts({
    production: { cluster, user },
    'team-shop': { cluster, user: home.pluginUser, namespace: 'team' },
    'eks-seoul': { cluster, user: { exec: { command: 'no-aws', installHint: 'Install the AWS CLI.' } } },
  });
  const kubeconfig = home.read('.kube/config');
  const settings = {
    'drydock.autoStart': 'never',
    'window.dialogStyle': 'custom',
    'files.autoSave': 'off',
    'workbench.quickOpen.closeOnFocusLost': false, // on a busy machine, a webview gets the focus back after the next list has opened
  };
  const code = await startVsCode(walk, 'clusters', { settings, environment: { KUBECONFIG: '' } });
  try {
    const page = await code.open(workspace);
    const { picture, lens, row } = partsOf(page);
    const dialog = page.locator('.monaco-dialog-box');
    const pick = (text: string) => page.locator('.quick-input-list .monaco-list-row', { hasText: text }).first();
    const status = (text: string) => page.locator('.statusbar-item.warning-kind', { hasText: text });
    const toast = (text: string) => page.locator('.notification-toast', { hasText: text }).first();
    const answer = async (question: string, button: string, name?: string) => {
      await dialog.filter({ hasText: question }).waitFor();
      if (name !== undefined) await picture(name);
      await dialog.locator('.monaco-button', { hasText: button }).click();
    };
    const choose = async (name: string) => {
      await runCommand(page, 'Drydock: Choose Cluster');
      await pick(name).click();
    };
    const save = async () => {
      await page.locator('.tab.dirty').click();
      await page.keyboard.press('ControlOrMeta+s');
    };
    const deployments = admin.client.resource(resourceRefs.Deployment);
    const replicas = async () => (await deployments.list({ namespace: 'default' })).items[0]?.spec.replicas;

    await step('a context is chosen, and the lab does not start', async () => {
      await closeWelcome(page);
      await page.locator('.activitybar [aria-label^="Drydock"]').first().click();
      await page.locator('.pane-header', { hasText: 'Cluster' }).first().hover();
      await page.locator('.pane-header [aria-label="Choose Cluster"]').click();
      await pick('eks-seoul').waitFor();
      await picture('70-choose');
      await pick('production').click();
      await status('production').waitFor();
      await row('kube-system').waitFor();
      assert.equal(existsSync(path.join(code.lab, 'kubeconfig')), false);
    });
    await step('Apply asks, and a no sends nothing', async () => {
      await openFile(page, 'shop.yaml');
      await lens('Apply to production').click();
      await answer('production: Apply Deployment shop?', 'Cancel');
      await runCommand(page, 'Drydock: Apply to Cluster');
      await dialog.waitFor();
      assert.equal(await replicas(), undefined);
      await answer('production: Apply 2 objects?', 'Apply', '71-question');
      await lens('2/2 ready').waitFor();
    });
    await step('the graph shows the cluster and why the Service is empty, and its fix asks once', async () => {
      await runCommand(page, 'Drydock: Open Graph');
      await webviewWith(page, '.pod.ready');
      await status('1 problem').waitFor();
      await picture('72-other-cluster');
      await page.locator('.view-line', { hasText: 'shpo' }).click();
      await lens('Change to app=shop').click();
      await answer('production: Change Service shop?', 'Change');
      await status('1 problem').waitFor({ state: 'detached' });
    });
    await step('a shell asks, and works', async () => {
      await row('Deployments').click();
      await chooseInMenu(page, row(/^shop.*2\/2/), 'Shell');
      await pick('shop-').click();
      await answer('Run commands in pods/shop-', 'Connect');
      await page.locator('.xterm-rows', { hasText: '#' }).waitFor();
      await page.keyboard.type('echo $((6 * 7))x\n');
      await page.locator('.xterm-rows', { hasText: '42x' }).waitFor();
      await page.locator('[aria-label^="Hide Panel"]').first().click();
    });
    await step('faults stay in the lab', async () => {
      const commands = await listCommands(page);
      assert.deepEqual([commands.includes('Back to the Lab'), commands.includes('Add Node')], [true, false]);
    });
    await step('an open object is saved only to its own cluster, after a question', async () => {
      await row(/^shop.*2\/2/).click();
      await page
        .locator('.monaco-editor[data-uri^="drydock:"] .view-line > span', { hasText: /^\s*replicas:\s2/ })
        .first()
        .click();
      for (const key of ['End', 'Backspace', '3']) await page.keyboard.press(key);
      await choose('team-shop');
      await status('team-shop · team').waitFor();
      await save();
      await toast('This file belongs to the cluster production.').waitFor();
      await runCommand(page, 'Notifications: Clear All Notifications');
      await choose('production');
      await row('kube-system').waitFor();
      assert.equal(await replicas(), 2);
      await save();
      await answer('production: Change Deployment shop?', 'Change');
      await page.locator('.tab.dirty').waitFor({ state: 'detached' });
      assert.equal(await replicas(), 3);
    });
    await step('a guest who logs in with a plugin works in one namespace', async () => {
      await closeAllEditors(page);
      await openFile(page, 'shop.yaml');
      await choose('team-shop');
      await row('no permission').waitFor();
      // With the fix's selection, only the Service would be applied.
      await page.locator('.view-line', { hasText: /kind:\sDeployment/ }).click();
      await runCommand(page, 'Drydock: Apply to Cluster');
      await answer('Deployment shop · Namespace team', 'Apply');
      await lens('ClusterIP').waitFor();
      await runCommand(page, 'Drydock: Open Graph');
      const graph = await webviewWith(page, '.pod.ready');
      await graph.getByText('reaches no pod').waitFor({ state: 'detached' }); // the guest sees no EndpointSlices
      await setTheme(page, 'Light Modern');
      await graph.locator('.vscode-light').waitFor();
      await picture('73-one-namespace');
    });
    await step('a login that fails says why, and the ways out', async () => {
      await setTheme(page, 'Dark High Contrast');
      await choose('eks-seoul');
      await toast('executable no-aws not found Install the AWS CLI.').waitFor();
      await status('not connected').waitFor();
      await picture('74-no-login');
    });
    await step('a lesson goes to its lab, and the kubeconfig is as it was', async () => {
      await runCommand(page, 'Drydock: Open Lesson');
      await pick('Pods: your first app').waitFor();
      await page.keyboard.type('argo cd');
      await pick('GitOps: deploying with Argo CD').click();
      await page.locator('.statusbar-item', { hasText: 'Lesson lab · 3 nodes' }).waitFor();
      await webviewWith(page, '.facts');
      assert.equal(home.read('.kube/config'), kubeconfig);
    });
  } finally {
    admin.dispose();
    await other.stop();
  }
});
