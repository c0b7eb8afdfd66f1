// @module-tag hours
import assert from 'node:assert/strict';
import { execFileSync } from 'node:child_process';
import { cpSync, mkdirSync, writeFileSync } from 'node:fs';
import path from 'node:path';
import { closeWelcome, openFile, runCommand, webviewWith } from '../../scripts/browser.ts';
import { root } from '../../scripts/root.ts';
import { apps } from '../long/real-node/apps.ts';
import { checkApp, guestWaitMsMax, retry } from '../long/real-node/check-app.ts';
import { missingNeeds, type RealNode, runClient, startRealNode } from '../long/real-node/cluster.ts';
import { it } from '../support/window/fixture.ts';
import { partsOf, startVsCode, type Walk } from '../support/window/walk.ts';

/** More overload the guest. */
const appsAtOnce = 3;
const patient = { timeout: guestWaitMsMax };

/** Runs a project from VS Code, and broken apps for Why?, on a real kubelet. See test/long/real-node/README.md. */
it('a project runs on a real kubelet', async ({ walk, skip }) => {
  const missing = missingNeeds();
  skip(missing.length > 0, `real-node needs ${missing.join('; ')}`);
  const node = await startRealNode(path.join(walk.scratch, 'node'));
  try {
    await runProject(walk, node);
    const queue = Object.entries(apps).values();
    const work = async (): Promise<void> => {
      for (const [name, app] of queue)
        await walk.step(`Why? explains the app ${name}`, () => checkApp(node, name, app));
    };
    await Promise.all(Array.from({ length: appsAtOnce }, work));
  } finally {
    await node.stop();
  }
});

async function runProject(walk: Walk, node: RealNode): Promise<void> {
  const project = path.join(walk.scratch, 'greeter');
  cpSync(path.join(root, 'test/long/real-node/testdata/greeter'), project, { recursive: true });
  await retry(() => runClient(node, ['docker', 'version']));
  const { KUBECONFIG = '', DOCKER_HOST = '' } = node.environment;
  const environment = {
    KUBECONFIG,
    DOCKER_HOST,
    SHELL: '/bin/bash',
    PATH: `${writeKindStandIn(walk, node)}:${process.env['PATH']}`,
  };
  // VS Code takes its PATH from a login shell.
  writeFileSync(path.join(walk.scratch, '.profile'), `export PATH='${environment.PATH}'\n`);
  const code = await startVsCode(walk, 'real-node', { settings: { 'window.dialogStyle': 'custom' }, environment });
  const page = await code.open(project);
  const { picture } = partsOf(page);
  const graph = () => webviewWith(page, '.other-cluster .pod');
  const deploy = async (build: number, printed: string): Promise<void> => {
    execFileSync('cc', ['-static', `-DBUILD=${build}`, '-o', 'server', 'server.c'], { cwd: project });
    await runCommand(page, 'View: Focus First Editor Group');
    await openFile(page, 'app.yaml');
    await runCommand(page, 'Drydock: Run on a Real Cluster');
    await page.locator('.quick-input-list .monaco-list-row', { hasText: 'kind-guest' }).click();
    if (build === 1) {
      const consent = page.locator('.monaco-dialog-box .monaco-button', { hasText: 'Run' });
      await consent.waitFor();
      await picture('real-node-consent');
      await consent.click();
      await page.locator('.quick-input-list .monaco-list-row', { hasText: 'k8s' }).waitFor();
      await page.keyboard.press('Enter');
    }
    await page.locator('.xterm-rows', { hasText: printed }).waitFor(patient);
    await picture(`real-node-${build}-applied`);
  };
  const expectSite = async (build: number): Promise<void> => {
    const button = (await graph()).getByText('Open in Browser', { exact: true }).first();
    const [site] = await Promise.all([page.context().waitForEvent('page', patient), button.click()]);
    const text = await site.locator('h1').innerText();
    await partsOf(site).picture(`real-node-${build}-site`);
    await site.close();
    assert.match(text, new RegExp(`^Hello from the Secret, says build ${build} on greeter-`));
  };

  await walk.step(
    'Docker builds a native server’s image, and its pod responds with another file’s Secret',
    async () => {
      await closeWelcome(page);
      await deploy(1, 'deployment.apps/greeter created');
      await expectSite(1);
    },
  );
  await walk.step('after a second run, Open in Browser shows the new build', async () => {
    await deploy(2, 'kubectl set image deployment/greeter');
    await expectSite(2);
  });
  await walk.step('the graph explains the pending LoadBalancer', async () => {
    await runCommand(page, 'Notifications: Clear All Notifications');
    await (await graph()).locator('.problems').click();
    await (await graph()).getByText('No load balancer has given').first().waitFor();
    await picture('real-node-why');
  });
  await code.stop();
}

/** Writes a stand-in for `kind load`, which moves an image from the guest's Docker to its containerd. Returns its folder. */
function writeKindStandIn({ scratch }: Walk, { shellCommand }: RealNode): string {
  const folder = path.join(scratch, 'stand-ins');
  const script = `#!/bin/sh
[ "$1 $2 $3" = 'load docker-image --name=guest' ] || { echo "the stand-in for kind cannot run: $*"; exit 2; }
echo "docker -H unix:///run/docker.sock save '$4' | ctr -n k8s.io images import - && echo 'stand-in for kind: loaded'; exit" |
  '${shellCommand.join("' '")}' | grep 'kind: loaded'
`;
  mkdirSync(folder);
  writeFileSync(path.join(folder, 'kind'), script, { mode: 0o755 });
  return folder;
}
