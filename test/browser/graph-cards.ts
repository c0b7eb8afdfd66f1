import assert from 'node:assert/strict';
import type { Browser } from 'playwright-core';
import { expect } from 'vitest';
import type { GraphEvent } from '../../src/editor/protocol/index.ts';
import { node, ownedBy, pod, workload } from '../editor/graph/items.ts';
import { findViolations } from './axe.ts';
import { openGraphPage, setTheme } from './graph-page.ts';

const image = `registry.example.com/team/notes-api:drydock-${'0123456789abcdef'.repeat(4)}`;
const api = workload('StatefulSet', 'api', { wanted: 2, image });
const minutesAgo = (minutes: number): string => new Date(Date.now() - minutes * 60_000).toISOString();
const event: GraphEvent = {
  age: '5s',
  count: 3,
  isWarning: true,
  reason: 'BackOff',
  object: 'pod/api-0',
  message: 'Oh',
};

/** A workload's card and the list, in a panel as narrow as one beside an editor. */
export async function checkCardAndList(browser: Browser): Promise<void> {
  const panel = await openGraphPage(browser, { width: 480, height: 500 });
  const { page, post } = panel;
  const lastSent = async (type: string) => (await panel.sent()).findLast((message) => message.type === type);
  const audit = async () => {
    for (const theme of ['light', 'high-contrast', 'dark'] as const) {
      await setTheme(page, theme);
      assert.deepEqual(await findViolations(page), [], theme);
    }
  };
  const own = { ...ownedBy(api), node: 'node-1', createdAt: minutesAgo(30) };
  const pods = [pod('api-0', { ...own, restarts: 2, lastRestart: minutesAgo(12) }), pod('api-1', own)];
  await panel.show({ items: [node('node-1'), api, ...pods] });

  await page.locator('[role=rowheader]').focus();
  await page.keyboard.press('Enter');
  await page.locator('.box code', { hasText: image }).waitFor();
  assert.ok(await page.locator('.box').evaluate((box) => box.scrollWidth <= box.clientWidth), 'the image is whole');
  await expect.poll(() => lastSent('watchEvents')).toMatchObject({ workloads: [{ uid: 'api' }] });

  // A new event neither moves a button nor replaces it.
  const button = await page.getByRole('button', { name: 'Scale' }).elementHandle();
  const place = await button?.boundingBox();
  await post({ type: 'events', byUid: { api: [event] } });
  const events = page.getByRole('list', { name: 'Last events' });
  assert.equal((await events.textContent())?.trim(), '5s Warning BackOff ×3 Oh pod/api-0');
  assert.deepEqual(await button?.boundingBox(), place);
  await audit();
  await post({ type: 'events', byUid: {} });
  await events.waitFor({ state: 'detached' });

  assert.equal(await lastSent('watchUsage'), undefined);
  await page.getByRole('button', { name: 'List' }).click();
  await expect.poll(() => lastSent('watchEvents')).toMatchObject({ workloads: [] });
  assert.deepEqual(await lastSent('watchUsage'), { type: 'watchUsage', isOn: true });
  const rows = () => page.locator('.list tr').allInnerTexts();
  await post({ type: 'usage', use: { 'default/api-0': { cpuMilli: 12, memoryMi: 34 } } });
  await expect
    .poll(async () => (await rows()).map((row) => row.trim().replace(/\n+/g, '|')))
    .toEqual([
      'Pod|State|Restarts|Age|CPU|Memory|Node',
      'api-0|1/1 Running|2 (12m ago)|30m|12m|34Mi|node-1',
      'api-1|1/1 Running|0|30m|–|–|node-1',
    ]);
  assert.equal(await page.getByRole('img', { name: 'not measured' }).count(), 2);
  await audit();

  await post({ type: 'usage', use: {}, gap: 'noMetrics' });
  await page.getByText('the cluster gives no metrics').waitFor();
  assert.equal(await page.getByRole('columnheader', { name: 'CPU' }).count(), 0);

  await page.getByRole('button', { name: 'Objects' }).click();
  assert.deepEqual(await lastSent('watchUsage'), { type: 'watchUsage', isOn: false });
  assert.deepEqual(panel.problems, []);
  await page.context().close();
}
