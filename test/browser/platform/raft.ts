import assert from 'node:assert/strict';
import path from 'node:path';
import type { Frame } from 'playwright-core';
import { expect } from 'vitest';
import { openFile, runCommand, webviewWith } from '../../../scripts/browser.ts';
import { connectSession } from '../../../src/editor/extension/cluster/connection/session.ts';
import { resourceRefs } from '../../../src/kubernetes/api/index.ts';
import type { UserWindow } from '../../support/window/user-window.ts';
import { partsOf, waitMsMax } from '../../support/window/walk.ts';

/** The new version waits for a label on a node. So its rollout can't be over before the leader has died. */
const manifest = (tag: string, more = '') => `apiVersion: apps/v1
kind: Deployment
metadata: { name: web }
spec:
  replicas: 4
  strategy: { rollingUpdate: { maxSurge: 1, maxUnavailable: 0 } }
  selector: { matchLabels: { app: web } }
  template:
    metadata: { labels: { app: web } }
    spec: { containers: [{ name: web, image: "nginx:${tag}" }]${more} }
`;
export const rolloutFiles = {
  'old.yaml': manifest('1.25'),
  'new.yaml': manifest('1.27', ', nodeSelector: { gate: open }'),
  'note.yaml': 'apiVersion: v1\nkind: ConfigMap\nmetadata: { name: note }\n',
};

/** Three control planes by one click. The leader dies during a rollout, and then the quorum is lost and comes back. */
export async function loseLeaders({ page, step, code }: UserWindow): Promise<void> {
  const { picture, lens } = partsOf(page);
  const status = (text: string | RegExp) => page.locator('.statusbar-item', { hasText: text });
  const apply = async (file: string) => {
    await runCommand(page, 'View: Focus First Editor Group');
    await openFile(page, file);
    await lens('Apply').click();
  };
  const connect = () => connectSession(path.join(code.lab, 'kubeconfig'), waitMsMax, () => undefined);
  let graph!: Frame;
  const says = (text: string | RegExp) => graph.locator('.raft .story', { hasText: text }).waitFor();
  const stopLeader = async () => {
    await graph.locator('.raft .member.leader .break').click();
    await graph.getByRole('menuitem', { name: /^Stop etcd/ }).click();
  };

  await step('one click makes three control planes, and the pods run on', async () => {
    await apply('old.yaml');
    await page.locator('.codelens-decoration', { hasText: '4/4 ready' }).waitFor();
    await runCommand(page, 'Drydock: Show etcd and Raft');
    graph = await webviewWith(page, '.raft .story .action');
    await graph.getByRole('button', { name: 'Switch to three control planes' }).click();
    await says('is the leader. A change is committed once 2 of 3 members have it.');
    await graph.locator('.summary', { hasText: '4 of 4 pods ready' }).waitFor({ state: 'attached' });
  });
  await step('an apply is an entry in the log of all three', async () => {
    await apply('new.yaml');
    const row = graph.locator('.own', { hasText: 'kubectl apply -f new.yaml' });
    await row.locator('.committed').nth(2).waitFor();
    await graph.locator('.summary', { hasText: '4 of 5 pods ready' }).waitFor({ state: 'attached' });
    await picture('50-raft');
  });
  await step('the leader is killed while the rollout runs, and the rollout finishes', async () => {
    await stopLeader();
    await says(/It won the election of term \d+ with 2 of 3 votes\. etcd works without etcd-\d\./);
    const session = await connect();
    try {
      await session.client
        .resource(resourceRefs.Node)
        .patch({ name: 'node-1' }, { metadata: { labels: { gate: 'open' } } });
      await graph.locator('.summary', { hasText: '4 of 4 pods ready' }).waitFor({ state: 'attached' });
      const images = async () =>
        (await session.client.resource(resourceRefs.Pod).list({ labelSelector: 'app=web' })).items.map(
          ({ spec }) => spec.containers[0]?.image,
        );
      await expect.poll(images, { timeout: waitMsMax, interval: 200 }).toEqual(Array(4).fill('nginx:1.27'));
    } finally {
      session.dispose();
    }
    await graph.locator('.summary', { hasText: '4 of 4 pods ready' }).waitFor({ state: 'attached' });
    await picture('51-raft-new-leader');
  });
  await step('without a quorum, the editor says so and still shows the pods, also in a new window', async () => {
    await stopLeader();
    await status('no quorum').waitFor();
    await graph.locator('.tabs .tab', { hasText: 'Apps' }).click();
    await graph.locator('.planes .member.dark').nth(1).waitFor();
    assert.equal(await graph.locator('.pod.ready').count(), 4);
    await picture('52-no-quorum');
    const second = await code.open(path.join(code.lab, '..', 'second'));
    await second
      .locator('.statusbar-item', { hasText: /Drydock|3 nodes/ })
      .first()
      .waitFor();
    await runCommand(second, 'Drydock: Start Cluster');
    await second.locator('.statusbar-item', { hasText: /4 pods.*no quorum/ }).waitFor();
    await second.close();
  });
  await step('an apply says why it waits, and one click brings the quorum back', async () => {
    await apply('note.yaml');
    const toast = page.locator('.notification-toast', { hasText: 'No quorum: nothing can change.' }).first();
    await toast.locator('.monaco-button', { hasText: /Start etcd-\d again/ }).click();
    await status('no quorum').waitFor({ state: 'detached' });
    await runCommand(page, 'Drydock: Repair Everything');
    await graph.locator('.planes .member.dark').first().waitFor({ state: 'detached' });
    assert.equal(await page.locator('.notification-toast', { hasText: 'unexpectedly' }).count(), 0);
  });
  await step('one click goes back to one control plane', async () => {
    await graph.locator('.tabs .tab', { hasText: 'etcd' }).click();
    await graph.getByRole('button', { name: 'Back to one control plane' }).click();
    await says('It has one member, which decides alone.');
  });
}
