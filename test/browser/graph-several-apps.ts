import assert from 'node:assert/strict';
import type { Browser } from 'playwright-core';
import type { GraphItem, PodItem } from '../../src/editor/graph/index.ts';
import { shopFlow, shopItems } from '../editor/graph/close-scenes.ts';
import { pod, service, slice } from '../editor/graph/items.ts';
import { canaryItems, serviceItems, slotItems, threeNodes } from '../editor/graph/release-scenes.ts';
import { flawsOfCloseUp } from './graph-close-up.ts';
import { type GraphPage, openGraphPage, releasePage } from './graph-page.ts';
import { settle } from './objects-page.ts';

/** Checks the calls between apps, the graph beside a manifest, and a change of lab. */
export async function checkSeveralApps(browser: Browser): Promise<void> {
  const panel = await openGraphPage(browser, { width: 820, height: 600 });
  await panel.page.emulateMedia({ reducedMotion: 'reduce' });
  await panel.show({ items });
  for (const check of [checkCalledService, checkToolbar, checkOneAppUpClose, checkChangeOfLab]) await check(panel);
  await checkSharedRow(browser);
  assert.deepEqual(panel.problems, []);
  await releasePage(panel.page);
}

const shop = shopItems(3);
const pods = shop.filter((item): item is PodItem => item.kind === 'Pod');
/** A client calls the second Service of `shop`. */
const items: readonly GraphItem[] = [
  ...shop,
  service('shop-public', { app: 'shop' }),
  slice(
    'shop-public',
    pods.map(({ name }) => [name, true]),
  ),
  pod('client', { node: 'node-1', details: pods[0]!.details! }),
  shopFlow(0, { from: 'default/client', service: 'default/shop-public', count: 1 }),
];

async function checkCalledService({ page }: GraphPage): Promise<void> {
  for (const level of ['close', 'card']) {
    await page.locator(`.row.${level}`).first().waitFor();
    const nearest = await page.evaluate(`{
      const tip = document.querySelector('.calls .tip').getBoundingClientRect();
      const distance = (service) => {
        const { left, right, top, bottom } = service.getBoundingClientRect();
        return Math.hypot(Math.max(0, left - tip.right, tip.left - right), Math.max(0, top - tip.bottom, tip.top - bottom));
      };
      [...document.querySelectorAll('.service')].sort((a, b) => distance(a) - distance(b))[0].dataset.service;
    }`);
    assert.equal(nearest, 'shop-public-service', level);
    assert.deepEqual(await flawsOfCloseUp(page), []);
    await page.locator('.view-menu').click();
    await page.getByRole('menuitem', { name: 'Fewer details' }).click();
  }
}

async function checkToolbar({ page, post, change }: GraphPage): Promise<void> {
  await post({ type: 'reasons', reasons: [], problemCount: 12 });
  for (const language of ['ko', 'en'] as const) {
    await change({ width: 400, height: 600, language });
    await page.evaluate("document.body.classList.add('uses-docker')");
    await page.locator('[data-view=docker]').waitFor();
    const cutOff = await page.evaluate(`[...document.querySelectorAll('.tools button')]
      .filter((button) => button.getBoundingClientRect().right > innerWidth).map((button) => button.textContent)`);
    assert.deepEqual(cutOff, [], language);
  }
}

async function checkOneAppUpClose({ page, post }: GraphPage): Promise<void> {
  const row = page.locator('.row[data-app$=shop]');
  const counts = async () => {
    await settle(page);
    return [await page.locator('.row').count(), await page.locator('.pod.close').count()];
  };
  for (const [open, leave] of [
    [() => row.getByRole('button', { name: 'Show up close' }).click(), () => page.getByText('All apps').click()],
    [() => page.keyboard.press('+'), () => page.keyboard.press('Escape')],
    [() => page.keyboard.press('+'), () => post({ type: 'point', marks: [], apps: [], step: 'next' })],
  ] as const) {
    await open();
    assert.deepEqual(await counts(), [1, 3]);
    assert.equal(await page.locator('.summary').textContent(), '4 of 4 pods ready');
    await leave();
    assert.deepEqual(await counts(), [2, 0]);
  }
}

/** A row of several workloads is not called one object, and a Service with fewer pods is not on its line. */
async function checkSharedRow(browser: Browser): Promise<void> {
  const { page, show, problems } = await openGraphPage(browser, { width: 800, height: 440 });
  const spoken = () => page.getByRole('rowheader').getAttribute('aria-label');
  await show({ items: canaryItems() });
  await page.locator('.row.card').waitFor();
  assert.equal(await page.locator('.text .kind').textContent(), '2 Deployments');
  assert.deepEqual(await page.locator('.workload, .own-count, .reach').allTextContents(), [
    '→ only to shop-green',
    ...['shop-green', '3/3', 'shop-trial', '1/1'],
  ]);
  assert.equal(await page.locator('.row circle.tip').count(), 1);
  assert.equal(
    await spoken(),
    'shop, 2 Deployments, 4 of 4 ready, Deployment shop-green: 3 of 3 ready, Deployment shop-trial: 1 of 1 ready, ' +
      'Service shop-preview port 80/TCP · selects slot=green, Service shop port 80/TCP · selects app=shop, ' +
      'Service shop-preview: only to shop-green',
  );

  const mixed = [...slotItems('blue', 0), ...slotItems('green', 2, 'StatefulSet')];
  await show({ items: [...threeNodes, ...mixed, ...serviceItems('shop', { app: 'shop' }, mixed)] });
  await page.locator('.text .kind', { hasText: '2 workloads' }).waitFor();
  const names = await page.locator('.workload').allTextContents();
  assert.deepEqual(names, ['StatefulSet shop-green', 'Deployment shop-blue']);
  assert.deepEqual(problems, []);
  await releasePage(page);
}

/** The list of empty machines never ends. */
async function checkChangeOfLab({ page, post, show }: GraphPage): Promise<void> {
  const partial = { type: 'objects', reset: true, upserted: [], deleted: [], more: true } as const;
  const object = { apiVersion: 'v1', kind: 'Node', name: 'node-1' };
  const reason = {
    id: 'no-cluster',
    class: 'not-joined',
    health: 'none',
    object,
    sentence: 'No cluster yet.',
    short: '',
    fixes: [],
  } as const;
  const switched = [
    { type: 'forgetLab' },
    { type: 'init', language: 'en', strings: {}, cluster: 'starting' },
    partial,
  ] as const;
  const wiped = [partial, { type: 'reasons', reasons: [reason], problemCount: 0, outageNode: object }] as const;
  for (const messages of [switched, wiped]) {
    await show({ items });
    await page.locator('.pod').first().click();
    for (const message of messages) await post(message);
    await settle(page);
    assert.doesNotMatch(await page.locator('body').innerText(), /shop|client/);
    assert.doesNotMatch((await page.locator('.summary').textContent()) ?? '', /4 of 4/);
  }
}
