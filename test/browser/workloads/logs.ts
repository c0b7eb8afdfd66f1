import assert from 'node:assert/strict';
import { mkdirSync, readFileSync } from 'node:fs';
import path from 'node:path';
import type { Frame } from 'playwright-core';
import { parse } from 'yaml';
import { runCommand, webviewWith } from '../../../scripts/browser.ts';
import { root } from '../../../scripts/root.ts';
import { connectSession } from '../../../src/editor/extension/cluster/connection/session.ts';
import { createHome } from '../../editor/extension/cluster/other-cluster/home.ts';
import { addRestrictedUser } from '../../editor/extension/cluster/other-cluster/restricted-user.ts';
import { spawnLab } from '../../support/spawned-lab.ts';
import { inKorean as t } from '../../support/window/korean.ts';
import type { UserWindow } from '../../support/window/user-window.ts';
import { partsOf, waitMsMax } from '../../support/window/walk.ts';
import { runTool } from './run-tool.ts';

const serve = (version: string) =>
  String.raw`trap "exit 0" TERM; echo "listening ${version}"; printf 'GET /주문 \033[32m200\033[0m <b>ok</b>\n'; while true; do sleep 1; done`;

/** Follows the logs of an app through all that can happen to it. */
export async function followLogs(window: UserWindow): Promise<void> {
  const { page, step, scratch } = window;
  const { picture } = partsOf(page);
  const kubectl = (...args: readonly string[]): Promise<string> => runTool(window, ['kubectl', ...args]);
  const deploy = (name: string, script: string) =>
    kubectl('create', 'deployment', name, '--image=busybox', '--replicas=2', '--', 'sh', '-c', script);
  const change = (script: string) => {
    const patch = [{ op: 'replace', path: '/spec/template/spec/containers/0/command/2', value: script }];
    return kubectl('patch', 'deployment', 'api', '--type=json', '-p', JSON.stringify(patch));
  };
  const command = async (title: string): Promise<void> => {
    await page.locator('.statusbar').focus(); // a page would keep the keys
    await runCommand(page, title);
  };
  const openLogs = async (name: string): Promise<void> => {
    await command('Drydock: Logs');
    await page.getByPlaceholder(t('Choose by name')).fill(name);
    await page.locator('.quick-input-list .monaco-list-row', { hasText: name }).first().click();
  };
  let logs!: Frame;
  const rows = (text: string | RegExp) => logs.locator('.entry', { hasText: text });
  const tabs = page.locator('.tab', { hasText: t('Logs: {0}', '') });

  await step('it merges the pods, and follows a rollout and a crash', async () => {
    await deploy('api', serve('one'));
    await openLogs('api');
    logs = await webviewWith(page, '.log .rows');
    await rows('listening one').nth(1).waitFor();
    await change(serve('two'));
    await rows(t('The pod is gone.')).nth(1).waitFor();
    await change('echo "cannot find the database"; exit 3');
    await rows(t('The container has ended with exit code {0}.', '3 (Error)')).first().waitFor();
    assert.equal(await rows('GET /주문 200 <b>ok</b>').count(), 4);
    await picture('logs-1-merged');
  });

  await step('the keyboard finds the filter, which covers old lines too', async () => {
    await logs.locator('.log').click();
    await page.keyboard.press('ControlOrMeta+f');
    await page.keyboard.type('LISTENING');
    await logs.getByText(/줄 중 4줄/).waitFor();
    assert.equal(await rows('GET').count(), 0);
    await picture('logs-2-filter');
    await page.keyboard.press('Escape');
    await rows('GET').first().waitFor();
  });

  await step('the logs of a pod open in its workload’s tab', async () => {
    const [pod = ''] = (
      await kubectl('get', 'pods', '-l', 'app=api', '-o', 'jsonpath={.items[*].metadata.name}')
    ).split(' ');
    await openLogs(pod);
    await logs.getByRole('button', { name: t('Show all') }).waitFor();
    assert.deepEqual(await logs.locator('.source').allTextContents(), [`${pod} `]);
    assert.equal(await tabs.count(), 1);
    await picture('logs-2-one-pod');
    await kubectl('delete', 'pod', pod);
    await logs.getByRole('button', { name: t('Show all') }).waitFor({ state: 'detached' });
  });

  await step('it goes on after a restart of the lab', async () => {
    await change(serve('three'));
    await kubectl('rollout', 'status', 'deployment/api');
    await command('Drydock: Restart Cluster');
    await rows(t('The cluster answers again.')).waitFor();
    await rows('listening three').nth(3).waitFor();
    assert.equal(await rows('listening three').count(), 4);
  });

  await step('new lines do not move what the user has scrolled to', async () => {
    await change('trap "exit 0" TERM; for i in $(seq 1 9999); do echo "tick $i."; sleep 0.02; done');
    await rows('tick 200.').nth(1).waitFor({ state: 'attached' });
    const row = rows('tick 150.').last();
    await row.scrollIntoViewIfNeeded();
    await rows('tick 250.').nth(1).waitFor({ state: 'attached' });
    const before = await row.boundingBox();
    await rows('tick 450.').nth(1).waitFor({ state: 'attached' });
    assert.ok(Math.abs(((await row.boundingBox())?.y ?? 0) - (before?.y ?? Number.NaN)) < 20);
    await logs.locator('.log').press('End');
    await rows('tick 600.').nth(1).waitFor({ state: 'attached' });
    assert.equal(await logs.locator('.log').evaluate(({ scrollTop }) => scrollTop), 0);
  });

  await step('a flood is thinned out, and the tab shows its end', async () => {
    await change(
      'trap "exit 0" TERM; timeout 12 yes "a line of a flood"; echo; echo "the end"; while true; do sleep 1; done',
    );
    await logs.locator('.flood', { hasText: '건너뛰었습니다' }).waitFor();
    await rows('the end').nth(1).waitFor({ state: 'attached' });
    assert.ok((await logs.locator('.entry').count()) <= 10_002);
    await picture('logs-5-flood');
  });

  await step('the tab of a deleted workload closes when another opens', async () => {
    await kubectl('delete', 'deployment', 'api');
    await deploy('web', serve('one'));
    await openLogs('web');
    await tabs.filter({ hasText: 'web' }).waitFor();
    await tabs.filter({ hasText: 'api' }).waitFor({ state: 'detached' });
  });

  await step('it works for a guest of another cluster, and closes when the window leaves that', async () => {
    const folder = path.join(scratch, 'other');
    mkdirSync(folder);
    const { kubeconfig } = await spawnLab({ cliPath: path.join(root, 'dist', 'cli.js') }, folder);
    const admin = await connectSession(kubeconfig, waitMsMax, () => undefined);
    const token = await addRestrictedUser(admin).finally(() => admin.dispose());
    const [{ cluster }] = parse(readFileSync(kubeconfig, 'utf8')).clusters;
    createHome(scratch).setContexts({ guest: { cluster, user: { token }, namespace: 'team' } });
    const create = [
      'create',
      'deployment',
      'shop',
      '-n',
      'team',
      '--image=busybox',
      '--',
      'sh',
      '-c',
      serve('far away'),
    ];
    await kubectl('--kubeconfig', kubeconfig, ...create);

    await command('Drydock: Choose Cluster');
    await page.locator('.quick-input-list .monaco-list-row', { hasText: 'guest' }).click();
    await page.locator('.statusbar-item.warning-kind', { hasText: 'guest' }).waitFor();
    await openLogs('shop');
    await webviewWith(page, '.entry:has-text("listening far away")');
    await picture('logs-6-other-cluster');
    await command('Drydock: Choose Cluster');
    await page.locator('.quick-input-list .monaco-list-row').first().click();
    await tabs.filter({ hasText: 'shop' }).waitFor({ state: 'detached' });
    assert.equal(await tabs.count(), 1);
  });
}
