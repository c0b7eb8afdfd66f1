import assert from 'node:assert/strict';
import type { Browser, Locator } from 'playwright-core';
import { expect } from 'vitest';
import type { GraphEvent } from '../../src/editor/protocol/index.ts';
import { node, ownedBy, pod, service, workload } from '../editor/graph/items.ts';
import { inKorean as t } from '../support/window/korean.ts';
import { findViolations } from './axe.ts';
import { type GraphPage, openGraphPage, releasePage, setTheme } from './graph-page.ts';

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
      'Pod|Namespace|State|Restarts|Age|CPU|Memory|Node',
      'api-0|default|1/1 Running|2 (12m ago)|30m|12m|34Mi|node-1',
      'api-1|default|1/1 Running|0|30m|–|–|node-1',
    ]);
  assert.equal(await page.getByRole('img', { name: 'not measured' }).count(), 2);
  await audit();

  await post({ type: 'usage', use: {}, gap: 'noMetrics' });
  await page.getByText('the cluster gives no metrics').waitFor();
  assert.equal(await page.getByRole('columnheader', { name: 'CPU' }).count(), 0);

  await page.getByRole('button', { name: 'Objects' }).click();
  assert.deepEqual(await lastSent('watchUsage'), { type: 'watchUsage', isOn: false });
  assert.deepEqual(panel.problems, []);
  await releasePage(page);
}

/** Four apps in the graph beside an editor and above the terminal, in a window of 1366 by 650. */
async function openLowGraph(browser: Browser): Promise<GraphPage> {
  const panel = await openGraphPage(browser, { width: 503, height: 337, language: 'ko' });
  const ports = { api: 80, db: 5432, front: 80, hello: 3000 };
  const apps = Object.entries(ports).flatMap(([name, port]) => {
    const set = workload('StatefulSet', name, { wanted: 1, image });
    const past = { createdAt: minutesAgo(5.3), restarts: 12, lastRestart: minutesAgo(2.9) };
    const own = { ...ownedBy(set), ...past, node: 'node-2', labels: { app: name } };
    return [set, pod(`${name}-7c46fd8987-nn4jh`, own), service(name, { app: name }, { ports: [{ port }] })];
  });
  await panel.show({ items: [node('node-1'), node('node-2'), node('node-3'), ...apps] });
  return panel;
}

/** The texts of the elements that are cut off or covered at their top or bottom. */
const hiddenAmong = (parts: Locator): Promise<readonly string[]> =>
  parts.evaluateAll((all) =>
    all.flatMap((part) => {
      const { left, width, top, bottom } = part.getBoundingClientRect();
      const isSeenAt = (y: number) => part.contains(part.ownerDocument.elementFromPoint(left + width / 2, y));
      return isSeenAt(top + 1) && isSeenAt(bottom - 1) ? [] : [part.textContent ?? ''];
    }),
  );

/** A card opens with its title and all its actions in sight, and its events move nothing. */
export async function checkCardInSight(browser: Browser): Promise<void> {
  const { page, post } = await openLowGraph(browser);
  const parts = page.locator('.box :is(.words b, .actions button)');
  for (const [index, name] of ['api', 'db', 'front', 'hello'].entries()) {
    const header = page.locator(`[role=rowheader][aria-label^="${name},"]`);
    if (index % 2 === 0) await header.press('Enter');
    else await header.click({ position: { x: 20, y: 10 } });
    await page.locator('.box .words b', { hasText: name }).waitFor();
    await expect.poll(() => hiddenAmong(parts)).toEqual([]);
    const place = await parts.last().boundingBox();
    await post({ type: 'events', byUid: { [name]: Array.from({ length: 5 }, () => event) } });
    await page.locator('.events').waitFor();
    assert.deepEqual(await parts.last().boundingBox(), place);
    await page.keyboard.press('Escape');
    await page.locator('.box').waitFor({ state: 'detached' });
  }
  await releasePage(page);
}

/** The card of a web app opens its Service, and that of a database does not offer to. */
export async function checkCardOpensBrowser(browser: Browser): Promise<void> {
  const { page, sent } = await openLowGraph(browser);
  const open = page.getByRole('button', { name: t('Open in Browser') });
  await page.locator('[role=rowheader][aria-label^="db,"]').press('Enter');
  await page.locator('.box').waitFor();
  assert.equal(await open.count(), 0);
  await page.locator('[role=rowheader][aria-label^="api,"]').press('Enter');
  await expect.poll(() => open.count()).toBe(1);
  await open.click();
  expect((await sent()).filter(({ type }) => type === 'action')).toMatchObject([
    { action: 'openInBrowser', ref: { apiVersion: 'v1', kind: 'Service', name: 'api', namespace: 'default' } },
  ]);
  await releasePage(page);
}

/** No cell of the list wraps or touches its neighbour, and a search says when it finds nothing. */
export async function checkListRoom(browser: Browser): Promise<void> {
  const { page, post } = await openLowGraph(browser);
  await page.getByRole('button', { name: t('List') }).click();
  await post({ type: 'usage', use: { 'default/api-7c46fd8987-nn4jh': { cpuMilli: 1200, memoryMi: 1024 } } });
  await page.getByText('1024Mi').waitFor();
  const crampedCells = () =>
    page.locator('.list tr > *').evaluateAll((cells) => {
      const texts = cells.map((cell) => {
        const range = cell.ownerDocument.createRange();
        range.selectNodeContents(cell.firstElementChild ?? cell);
        return range.getBoundingClientRect();
      });
      return cells.flatMap((cell, at) => {
        const [own, next] = [texts[at], texts[at + 1]];
        const touches = next !== undefined && next.left > own.left && next.left - own.right < 10;
        return own.height > 24 || touches ? [cell.textContent] : [];
      });
    });
  for (const width of [1000, 503]) {
    await page.setViewportSize({ width, height: 337 });
    await expect.poll(crampedCells).toEqual([]);
  }

  await page.keyboard.type('default');
  assert.equal(await page.locator('.lines tr').count(), 4);
  await page.keyboard.type('s');
  await page.getByRole('status').getByText(t('No pod matches “{0}”.', 'defaults')).waitFor();
  assert.equal(await page.locator('.list table').count(), 0);
  await releasePage(page);
}
