import assert from 'node:assert/strict';
import { writeFileSync } from 'node:fs';
import path from 'node:path';
import type { Frame } from 'playwright-core';
import { closeAllEditors, openFile, runCommand, systemKeys, webviewWith } from '../../../scripts/browser.ts';
import { setSpeed } from '../../../src/editor/extension/cluster/break/break-choices.ts';
import { connectSession } from '../../../src/editor/extension/cluster/connection/session.ts';
import type { UserWindow } from '../../support/window/user-window.ts';
import { partsOf, waitMsMax } from '../../support/window/walk.ts';
import { untilSeries } from '../until-series.ts';

const mine = (title: string) =>
  JSON.stringify({
    title: 'Mine',
    time: { from: 'now-15m', to: 'now' },
    panels: [
      {
        type: 'stat',
        title,
        gridPos: { x: 0, y: 0, w: 12, h: 4 },
        targets: [{ expr: 'count by (job) (up)', legendFormat: '{{job}}' }],
      },
      { type: 'heatmap', title: 'Heat', gridPos: { x: 12, y: 0, w: 12, h: 4 } },
      {
        type: 'text',
        gridPos: { x: 0, y: 4, w: 12, h: 3 },
        options: { content: '**Bold** <img src=x onerror=alert(1)>' },
      },
      {
        type: 'timeseries',
        title: 'Wrong',
        repeat: 'job',
        gridPos: { x: 12, y: 4, w: 12, h: 3 },
        targets: [{ expr: 'rate(up)' }],
      },
    ],
  });

export const dashboardFiles = { 'mine.json': mine('Targets') };

/** From a cluster without Prometheus to the four dashboards, a query, a file of the user, and the lines for real tools. */
export async function watchMetrics(window: UserWindow): Promise<void> {
  await watchBuiltIn(window);
  await watchOwn(window);
}

async function watchBuiltIn({ page, step, code }: UserWindow): Promise<void> {
  const { picture } = partsOf(page);
  let board!: Frame;
  const panel = (title: string) => board.getByRole('group', { name: title, exact: true }).first();
  const open = async (name: string, last: string) => {
    await board.getByRole('combobox', { name: 'Dashboard' }).selectOption(name);
    await panel(last).locator('.legend button').first().waitFor();
    assert.deepEqual(await board.locator('.error:not(:empty)').allInnerTexts(), []);
  };

  await step('one button installs Prometheus, and the dashboard follows the clock of the lab', async () => {
    await runCommand(page, 'Drydock: Open Dashboard');
    board = await webviewWith(page, '.offer');
    await board.locator('.offer').waitFor();
    await picture('70-no-prometheus');
    await board.getByRole('button', { name: 'Install Prometheus' }).click();
    const session = await connectSession(path.join(code.lab, 'kubeconfig'), waitMsMax, () => undefined);
    try {
      await panel('Ready nodes').getByText('3').waitFor();
      await setSpeed(session.client, 20);
      await board.getByText('by the clock of the cluster').waitFor();
      await untilSeries(session, 'monitoring', 'up offset 3m'); // for lines that are worth a picture
      await setSpeed(session.client, 1);
      // At 20 times the speed, this target's scrapes can time out on a busy machine.
      await untilSeries(session, 'monitoring', 'rate(apiserver_request_total[1m] offset 15s)');
    } finally {
      session.dispose();
    }
    await open('workloads', 'Memory by pod');
    await picture('71-workloads');
    await open('cluster', 'Pods by phase');
    await picture('72-cluster');
    assert.deepEqual(await board.locator('.empty').allInnerTexts(), []);
  });
  await step('variables and charts work with the keyboard', async () => {
    await open('nodes', 'Network received');
    await picture('73-nodes');
    await board.locator('.variable summary').press('Enter');
    await board.getByRole('checkbox', { name: 'node-2' }).press('Space');
    await panel('CPU used').getByText('node-1').waitFor({ state: 'detached' });
    await picture('74-variable');
    await page.keyboard.press('Escape');
    const chart = panel('CPU used').getByRole('slider');
    const latest = Number(await chart.getAttribute('aria-valuemax'));
    await chart.press('ArrowLeft');
    assert.equal(Number(await chart.getAttribute('aria-valuenow')), latest - 1);
    assert.match((await chart.getAttribute('aria-valuetext')) ?? '', /^[\d:]{8}, node-2: [\d.]+%$/);
  });
  await step('a wrong query gets the words of Prometheus, and a right one lines and a table', async () => {
    await board.getByRole('tab', { name: 'Query' }).click();
    const field = board.getByRole('textbox');
    await field.fill('sum(up');
    await field.press('Enter');
    await board.locator('.advice', { hasText: 'parse error: unclosed left parenthesis' }).waitFor();
    assert.equal((await board.locator('main').innerText()).split('parse error').length, 2);
    for (const [query, hint] of [
      ['rate(up)', '[1m]'],
      ['sum by (pod) (kube_pod_inof)', 'Did you mean kube_pod_info?'],
    ] as const) {
      await field.fill(query);
      await field.press('Enter');
      await board.locator('.advice', { hasText: hint }).waitFor();
    }
    await picture('76-hint');
    await field.fill('sum by (job) (up)');
    await field.press('Enter');
    await board.getByRole('cell', { name: 'kubelet' }).waitFor();
    await picture('76-query');
  });
}

async function watchOwn({ page, step, workspace }: UserWindow): Promise<void> {
  const { picture } = partsOf(page);
  await step('a file of the workspace opens beside its text, and follows it', async () => {
    await closeAllEditors(page);
    await openFile(page, 'mine.json');
    await runCommand(page, 'Drydock: Open Dashboard');
    const board = await webviewWith(page, '.unknown-panel');
    await board.getByText('panels of the type “heatmap”').waitFor();
    await board.getByText('expected type range vector').waitFor();
    assert.equal(await board.locator('img').count(), 0);
    writeFileSync(path.join(workspace, 'mine.json'), mine('Jobs'));
    await board.getByRole('group', { name: 'Jobs' }).getByText('kubelet').waitFor();
    await page.locator('.view-line').first().click();
    await page.keyboard.press(systemKeys.fileStart);
    await page.keyboard.type('x');
    await board.getByText('This is not JSON').waitFor();
    await picture('77-own-file');
    await page.keyboard.press('Backspace');
    await board.getByText('This is not JSON').waitFor({ state: 'detached' });
  });
  await step('the lines for a real Grafana are offered', async () => {
    await runCommand(page, 'Drydock: Connect a Real Prometheus or Grafana');
    await page.locator('.quick-input-list .monaco-list-row', { hasText: 'It charts the data' }).click();
    await page.locator('.view-line', { hasText: 'httpHeaderName1' }).waitFor();
    await picture('78-grafana');
  });
}
