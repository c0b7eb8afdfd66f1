import assert from 'node:assert/strict';
import { mkdirSync, writeFileSync } from 'node:fs';
import path from 'node:path';
import { closeWelcome, openFile, runCommand, webviewWith } from '../../scripts/browser.ts';
import { createLogin } from '../../src/editor/extension/cluster/other-cluster/login.ts';
import { connectOther } from '../../src/editor/extension/cluster/other-cluster/other-session.ts';
import { resourceRefs } from '../../src/kubernetes/api/index.ts';
import { createHome } from '../editor/extension/cluster/other-cluster/home.ts';
import { freePorts } from '../long/etcd-members.ts';
import { addNode, hasKubernetes, startKubernetes } from '../long/kube-apiserver.ts';
import { inKorean } from '../support/window/korean.ts';
import { terminalOf } from '../support/window/terminal-parts.ts';
import { it } from '../support/window/fixture.ts';
import { partsOf, startVsCode, type Walk } from '../support/window/walk.ts';

const shop = `apiVersion: apps/v1
kind: Deployment
metadata: { name: shop, namespace: store }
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
          image: tomcat:10
---
apiVersion: v1
kind: Service
metadata: { name: shop, namespace: store }
spec:
  selector: { app: shop }
  ports: [{ port: 8080 }]
`;
const queue = `apiVersion: v1
kind: Pod
metadata:
  name: queue
spec:
  containers:
    - name: queue
      image: rabbitmq:4
`;

/** A Korean learner takes apps to Kubernetes' own control plane. It has no kubelet, so their pods stay Pending. */
it('an app goes to a real control plane', async ({ walk, skip }) => {
  skip(!hasKubernetes, 'real-cluster needs Kubernetes’ control plane and etcd on the PATH');
  const kubernetes = await startKubernetes();
  try {
    await walkThrough(walk, kubernetes);
  } finally {
    await kubernetes.stop();
  }
});

async function walkThrough(walk: Walk, { admin }: Awaited<ReturnType<typeof startKubernetes>>): Promise<void> {
  const { scratch, step } = walk;
  const workspace = path.join(scratch, 'study');
  for (const [name, text] of Object.entries({ shop, queue })) {
    mkdirSync(path.join(workspace, name, 'k8s'), { recursive: true });
    writeFileSync(path.join(workspace, name, 'k8s', `${name}.yaml`), text);
  }
  const home = createHome(scratch);
  home.setContexts({ company: admin });
  const real = await connectOther({
    context: 'company',
    login: createLogin('company', home.options),
    confirm: async () => {},
    onTrouble: () => {},
  });
  await addNode(real.client, 'study-control-plane');
  const podCount = async () => (await real.client.resource(resourceRefs.Pod).list()).items.length;
  const settings = { 'drydock.language': 'ko', 'window.dialogStyle': 'custom' };
  const code = await startVsCode(walk, 'real', { settings, environment: { KUBECONFIG: '' } });
  try {
    const page = await code.open(workspace);
    await page.setViewportSize({ width: 1366, height: 768 });
    const { picture, lens, toast } = partsOf(page);
    const offer = inKorean('Run on a real cluster');
    const rows = page.locator('.quick-input-list .monaco-list-row');
    const pick = (name: string) => rows.filter({ hasText: name }).click();
    const status = (text: string) => page.locator('.statusbar-item', { hasText: text }).first().waitFor();
    const answer = async (question: string, button: string, name: string) => {
      const dialog = page.locator('.monaco-dialog-box', { hasText: question });
      await dialog.waitFor();
      await picture(name);
      await dialog.locator('.monaco-button', { hasText: button }).click();
    };
    const runShop = async () => {
      await openFile(page, 'shop.yaml');
      await lens(offer).click();
      await pick('kind-study');
    };
    const takeSources = async (name: string) => {
      await rows
        .filter({ hasText: `${name}/k8s` })
        .first()
        .waitFor();
      await page.keyboard.press('Enter');
    };
    const stopAtWait = async (workload: string) => {
      const waiting = toast(inKorean('Running {0} on {1}', 'study', 'kind-study'));
      await page.locator('.part.panel .xterm-rows:visible', { hasText: `${workload} ` }).waitFor();
      await realGraph();
      await waiting.getByRole('button', { name: 'Cancel' }).click();
      await waiting.waitFor({ state: 'hidden' });
    };
    const lookAgain = async () => (await webviewWith(page, 'a.button')).locator('a.button').click();
    const realGraph = () => webviewWith(page, '.other-cluster .pod');
    const backToLab = async () => {
      await (await realGraph()).getByText(inKorean('Back to the Lab')).click();
      await status(inKorean('{0} nodes', 3));
    };
    const runFromWhy = async (name: string) => {
      const graph = await webviewWith(page, 'body:not(.other-cluster) .problems:not([hidden])');
      await graph.locator('.problems').click();
      await graph.locator('.action', { hasText: offer }).waitFor();
      await picture(name);
      await graph.locator('.action', { hasText: offer }).click();
      await pick('kind-study');
    };
    let kubeconfig = '';

    await step('without a local cluster, the lens on the image opens the setup page', async () => {
      await closeWelcome(page);
      await openFile(page, 'shop.yaml');
      await lens(offer).click();
      await lookAgain();
      await toast(inKorean('There is still no local cluster in your kubeconfig.')).waitFor();
      await picture('real-1-setup');
      await runCommand(page, 'Notifications: Clear All Notifications');
    });
    await step('looking again lists only local clusters, and a stopped one says how to start it', async () => {
      const stopped = {
        ...admin,
        cluster: { ...admin.cluster, server: `https://127.0.0.1:${(await freePorts(1))[0]}` },
      };
      home.setContexts({ company: admin, 'kind-study': admin, minikube: stopped });
      kubeconfig = home.read('.kube/config');
      await lookAgain();
      await rows.filter({ hasText: 'minikube' }).waitFor();
      assert.equal(await rows.count(), 2);
      await picture('real-2-pick');
      await pick('minikube');
      await toast('minikube start').waitFor();
      await picture('real-3-stopped');
      await runCommand(page, 'Notifications: Clear All Notifications');
    });
    await step('a cancel stays in the lab, and a yes shows the real cluster', async () => {
      await runShop();
      await answer('kind-study', 'Cancel', 'real-4-question');
      await status(inKorean('{0} nodes', 3));
      assert.equal(await podCount(), 0);
      await runShop();
      await answer('kind-study', inKorean('Run'), 'real-4-question');
      await takeSources('shop');
      await answer('store', inKorean('Create the namespace and apply'), 'real-4-namespace');
      await stopAtWait('deployment/shop');
      await status('kind-study');
      await realGraph();
      await lens(inKorean('Apply to {0}', 'kind-study')).waitFor();
      await lens(offer).waitFor({ state: 'detached' });
      await picture('real-5-graph');
      assert.equal(await podCount(), 2);
    });
    await step('the terminal still uses the lab, and says so', async () => {
      await runCommand(page, 'Drydock: Open Drydock Terminal');
      await terminalOf(page).prompt();
      await page.keyboard.type('kubectl create deployment typed --image=php:8\n');
      await page.locator('.xterm-rows', { hasText: 'typed created' }).waitFor();
      await toast('kind-study').waitFor();
      await picture('real-6-terminal');
      assert.equal(await podCount(), 2);
      await runCommand(page, 'Notifications: Clear All Notifications');
    });
    await step('back in the lab, Why? copies an object that came from no file', async () => {
      await backToLab();
      await runFromWhy('real-7-why');
      await answer('kind-study', inKorean('Apply'), 'real-8-copy');
      await (await realGraph()).getByText('typed').first().waitFor();
      await backToLab();
      await runCommand(page, 'Drydock: Open Drydock Terminal');
      await terminalOf(page).prompt();
      await page.keyboard.type('kubectl delete deployment typed --cascade=foreground; kubectl apply -f queue/k8s\n');
      await page.locator('.xterm-rows', { hasText: 'queue created' }).waitFor();
      await page.locator('[aria-label^="Hide Panel"]').first().click();
    });
    await step('after a failed pull, the image has a lens and Why? runs its project', async () => {
      await page.locator('.tab', { hasText: 'shop.yaml' }).click();
      await openFile(page, 'queue.yaml');
      await page.locator('.codelens-decoration a[title*=rabbitmq]').first().waitFor();
      await lens(offer).waitFor();
      await runFromWhy('real-9-both-ways');
      await takeSources('queue');
      await stopAtWait('pod/queue');
      await (await realGraph()).getByText('queue').first().waitFor();
      assert.equal(await podCount(), 4);
    });
    await step('beside an open lesson, the graph shows the real cluster and leads back', async () => {
      await runCommand(page, 'Drydock: Open Lesson');
      await page.getByPlaceholder(inKorean('Lesson'), { exact: true }).fill('파드');
      await rows.filter({ hasText: '파드' }).first().click();
      await page.locator('.editor-group-container .xterm').waitFor();
      await status(`${inKorean('Lesson lab')} · ${inKorean('{0} nodes', 3)}`);
      await page.locator('.editor-group-container .tab.active').first().click();
      await openFile(page, 'queue.yaml');
      await lens(inKorean('Apply')).click(); // the offer follows a failed pull in the lab that the window shows
      await answer('queue.yaml', inKorean('Use “{0}”', inKorean('Lesson lab')), 'real-11-which-lab');
      await lens(offer).click();
      await pick('kind-study');
      await stopAtWait('pod/queue');
      await (await realGraph()).getByText('queue').first().waitFor();
      await picture('real-12-lesson');
      await backToLab();
      assert.equal(home.read('.kube/config'), kubeconfig);
    });
  } finally {
    real.dispose();
  }
}
