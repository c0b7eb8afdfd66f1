import assert from 'node:assert/strict';
import path from 'node:path';
import type { Browser } from 'playwright-core';
import { type GraphItem, toGraphItem } from '../../src/editor/graph/index.ts';
import { labVersion } from '../editor/graph/items.ts';
import { rolloutItems, shopItems } from '../editor/graph/objects/scenes.ts';
import { type GraphPage, type GraphPageOptions, releasePage } from './graph-page.ts';
import {
  findFlaws,
  openObjectsPage,
  pointAtLine,
  settle,
  settleForPicture,
  showItems,
  wholeListing,
} from './objects-page.ts';
import { screens } from '../support/window/walk.ts';

const noChange = { type: 'objects', reset: false, upserted: [], deleted: [], more: false } as const;

const refOf = ({ apiVersion, kind, namespace = '', name, uid }: GraphItem) => ({
  apiVersion,
  kind,
  namespace,
  name,
  uid,
});

/** Narrow boxes say a Service's long type, and that no controller has given an Ingress an address. */
export async function checkEntryPoints(browser: Browser): Promise<void> {
  const panel = await openObjectsPage(browser, { width: 510, height: 2000 });
  const itemsOf = (apiVersion: string, kind: string, name: string, fields: object) =>
    toGraphItem(
      { metadata: { name, uid: name, namespace: 'shop', resourceVersion: '1', creationTimestamp: '' }, ...fields },
      apiVersion,
      kind,
    );
  const status = { loadBalancer: { ingress: [{ hostname: 'localhost' }] } };
  const items = [
    await shopItems(),
    itemsOf('v1', 'Service', 'outer', { spec: { type: 'LoadBalancer', selector: { app: 'web' } } }),
    itemsOf('networking.k8s.io/v1', 'Ingress', 'dead', { spec: {} }),
    itemsOf('networking.k8s.io/v1', 'Ingress', 'served', { spec: {}, status }),
  ];
  await showItems(panel, items.flat());
  const count = (key: string, hasText: string) => panel.page.locator(`[data-key="${key}"] text`, { hasText }).count();
  const counts = [
    await count('Service/shop/outer', 'LoadBalancer'),
    await count('Ingress/shop/dead', 'no address'),
    await count('Ingress/shop/served', 'no address'),
  ];
  assert.deepEqual(counts, [1, 1, 0]);
  assert.deepEqual(await findFlaws(panel.page), []);
  await releasePage(panel.page);
}

/** Uses the view *Objects* with the pointer, with keys, and beside a lesson. */
export async function checkObjectsBehaviour(browser: Browser): Promise<void> {
  const items = await shopItems();
  const panel = await openObjectsPage(browser, { width: 800, height: 400 });
  await showItems(panel, items);
  assert.deepEqual(await findFlaws(panel.page), []);
  await checkPointerAndKeys(panel, items);
  await checkCalls(panel);
  await checkLesson(panel, items);
  await checkSavedFile(browser, panel);
  await panel.page.locator('[data-view=apps]').click();
  const wishes = (await panel.sent()).filter(({ type }) => type === 'watchObjects') as { isOpen?: boolean }[];
  assert.deepEqual(
    wishes.map(({ isOpen }) => isOpen),
    [true, false],
  );
  assert.deepEqual(panel.problems, []);
  await releasePage(panel.page);
}

async function checkPointerAndKeys({ page, sent }: GraphPage, items: readonly GraphItem[]): Promise<void> {
  const focused = () => page.locator('.ob-box:focus > title').textContent();
  const pod = items.find(({ kind, name }) => kind === 'Pod' && name === 'db-0') as GraphItem;
  await page.locator('.ob-box').first().focus();
  assert.equal(await focused(), 'Ingress shop, shop.localhost');
  await page.keyboard.press('ArrowRight');
  assert.equal(await focused(), 'Service web, ClusterIP, app=web, port 80 → 80');
  await page.keyboard.press('ArrowRight');
  assert.match(
    (await focused()) ?? '',
    /^Pod web-\w+-\w+, 2\/2 Running, container nginx \(nginx:1.27\) Running, container logs/,
  );
  for (const key of ['ArrowDown', 'ArrowDown', 'ArrowDown', 'Enter']) await page.keyboard.press(key);
  await page.locator('.ob-details', { hasText: 'StatefulSet db owns Pod db-0.' }).waitFor();
  await page.locator('.ob-details button', { hasText: 'Open log' }).click();
  assert.deepEqual((await sent()).at(-1), { type: 'action', action: 'logs', ref: refOf(pod) });
  await page.keyboard.press('Escape');
  await page.locator('.ob-details').waitFor({ state: 'detached' });
  assert.match((await focused()) ?? '', /^Pod db-0/);
  await page.locator('.ob-box:focus').dispatchEvent('contextmenu');
  const menu = JSON.parse((await page.locator('.ob-pane').getAttribute('data-vscode-context')) ?? '');
  assert.deepEqual([menu.ref, menu.drydockItem], [refOf(pod), 'object Pod logs shell forward']);
  for (const key of ['Home', 'ArrowRight', 'ArrowRight']) await page.keyboard.press(key);
  await page.setViewportSize({ width: 800, height: 1500 }); // scrolling would close the tooltip
  await settle(page);
  assert.match(
    await pointAtLine(page, '.ob-requests.ob-fine'),
    /^Service (\w+) selects Pod \S+ by its labels, and sends it requests. Written in Service \1: spec.selector: app=\1$/,
  );
  await page.setViewportSize({ width: 800, height: 400 });
  await page.locator('.ob-foot button', { hasText: 'As text' }).click();
  await page
    .locator('.ob-text li li', { hasText: 'Service typo selects pods with app=wbe, but none match.' })
    .waitFor();
  await page.locator('.ob-foot button', { hasText: 'As text' }).click();
}

/** A flow becomes a line, an entry of the legend and a sentence. */
async function checkCalls({ page, post }: GraphPage): Promise<void> {
  const flow = {
    apiVersion: labVersion,
    createdAt: '',
    uid: 'f',
    name: 'f',
    from: 'shop/alone',
    service: 'shop/db',
    pod: 'shop/db-0',
  };
  const barred = { ...flow, kind: 'TrafficFlow', perSecond: 0, count: 0, barredAt: 'Ingress' };
  await post({ ...noChange, upserted: [barred] });
  await page.locator('.ob-legend', { hasText: 'blocked by a policy' }).waitFor();
  await page.locator('.ob-foot button', { hasText: 'As text' }).click();
  for (const hasText of [
    'A NetworkPolicy blocks calls from Pod alone to Service db.',
    'Ingress shop routes requests to Service web (shop.localhost/ → 80).',
  ])
    await page.locator('.ob-text li li', { hasText }).waitFor();
  await page.locator('.ob-foot button', { hasText: 'As text' }).click();
}

async function checkLesson(panel: GraphPage, items: readonly GraphItem[]): Promise<void> {
  const { page, post } = panel;
  const alone = items.find(({ name }) => name === 'alone') as GraphItem;
  const box = page.locator('[data-key="Pod/shop/alone"]');
  const point = { type: 'point', marks: [], apps: [] } as const;
  await post({ ...point, namespace: 'default' });
  await page.locator('[data-frame=shop][aria-expanded=false]', { hasText: 'something is wrong' }).waitFor();

  // The object of a step comes into sight, and keeps its number after it was deleted.
  await post({ ...point, namespace: 'shop', about: refOf(alone), marks: [{ number: 1, ref: refOf(alone) }] });
  await box.locator('.ob-on').waitFor({ state: 'attached' });
  const { y = -1, height = 0 } = (await box.boundingBox()) ?? {};
  assert.ok(y > 36 && y + height < 374, `the pod is at ${y}`);

  await post({ ...noChange, listing: { ...wholeListing, forbidden: ['Secret', 'Role'] } });
  await page.locator('.ob-notices', { hasText: 'you may not list them: Secret, Role' }).waitFor();
  await post({ ...noChange, deleted: [alone.uid] });
  await box.filter({ hasText: 'Deleted' }).locator('.ob-number', { hasText: '1' }).waitFor();
}

/** The file has what is scrolled away too, and looks the same without the page's style sheet. */
async function checkSavedFile(browser: Browser, { page, sent }: GraphPage): Promise<void> {
  // Both pods that are compared below have to be near the screen.
  await page.locator('.ob-scroller').evaluate((pane) => pane.scrollBy(0, -250));
  await settle(page);
  await page.locator('.ob-foot button', { hasText: 'Save as SVG' }).click();
  const { svg = '' } = (await sent()).at(-1) as { svg?: string };
  const viewer = await browser.newPage({ viewport: { width: 800, height: 1700 } });
  await viewer.goto(`data:image/svg+xml,${encodeURIComponent(svg)}`);
  const places = (of: typeof page) =>
    of.evaluate(`['Pod db-1', 'Pod alone'].map((label) => {
      const textOf = (each) => [...document.querySelectorAll('g > title')].find((title) => title.textContent.startsWith(each)).parentNode.querySelector('text');
      const rect = (each) => textOf(each).getBoundingClientRect();
      const text = textOf(label);
      return [rect(label).left, rect(label).top - rect('Pod alone').top, rect(label).width, getComputedStyle(text).fontSize];
    })`);
  assert.deepEqual(await places(viewer), await places(page));
  assert.equal(await viewer.getByRole('button', { name: /^Deployment web/ }).count(), 1);
  assert.equal(await viewer.locator('text', { hasText: 'shop.localhost/ → 80' }).count(), 1);
  await settleForPicture(viewer, '88-objects-saved');
  await viewer.close();
}

const looks: readonly Required<GraphPageOptions>[] = [
  { width: 800, height: 400, theme: 'dark', language: 'ko' },
  { width: 800, height: 400, theme: 'light', language: 'en' },
  { width: 520, height: 700, theme: 'light', language: 'ko' },
  { width: 520, height: 700, theme: 'high-contrast', language: 'en' },
  { width: 1366, height: 768, theme: 'high-contrast', language: 'ko' },
  { width: 1920, height: 1080, theme: 'dark', language: 'en' },
];

/** Draws all kinds, and rollouts of 3, 30 and 300 pods, in all looks. Nothing may be cut off or overlap. */
export async function takeObjectsPictures(browser: Browser): Promise<void> {
  const scenes: Record<string, readonly GraphItem[]> = { shop: await shopItems() };
  for (const pods of [3, 30, 300]) scenes[`rollout-${pods}`] = (await rolloutItems(pods, 4)).at(-1) ?? [];
  for (const look of looks) {
    const panel = await openObjectsPage(browser, look);
    for (const [scene, items] of Object.entries(scenes)) {
      const name = `objects-${scene}-${look.width}-${look.theme}-${look.language}`;
      await showItems(panel, items);
      await panel.page.screenshot({ path: path.join(screens, `${name}.png`) });
      await panel.page.setViewportSize({ width: look.width, height: 2500 }); // only what is in sight is drawn
      await settle(panel.page);
      assert.deepEqual([name, await findFlaws(panel.page)], [name, []]);
      await panel.page.setViewportSize(look);
    }
    assert.deepEqual(panel.problems, []);
    await releasePage(panel.page);
  }
}
