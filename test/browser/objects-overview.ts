import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import path from 'node:path';
import type { Browser, Page } from 'playwright-core';
import { parseAllDocuments } from 'yaml';
import { root } from '../../scripts/root.ts';
import { type GraphItem, manifestToItem, nameObject } from '../../src/editor/graph/index.ts';
import { startScene } from '../editor/graph/objects/scenes.ts';
import { openGraphPage, openPage, releasePage } from './graph-page.ts';
import { findFlaws, openObjectsPage, sendItems, settle, settleForPicture } from './objects-page.ts';

const manifests = parseAllDocuments(
  readFileSync(path.join(root, 'test/editor/graph/true-graph/testdata/twelve-apps.yaml'), 'utf8'),
).map((document) => document.toJS());
const appNames = manifests.filter(({ kind }) => kind === 'Deployment').map(({ metadata }) => metadata.name);
const size = { width: 1000, height: 480 };

/** Uses the overview of twelve apps: in the tab *Objects*, beside a lesson, and for a file. */
export async function checkOverview(browser: Browser): Promise<void> {
  const scene = await startScene();
  await scene.apply(manifests);
  await scene.advance(15_000);
  const items = await scene.items().finally(scene.stop);
  await checkOpening(browser, items);
  const panel = await openObjectsPage(browser, size);
  const { page, post, sent } = panel;
  await sendItems(panel, items);
  await checkWhole(page);
  await checkKeys(page);

  await page.locator('[data-edge$="basket-cache"] .ob-head').hover({ force: true });
  const sentence = 'The settings of basket name the Service basket-cache. That does not prove a call.';
  assert.equal(await page.locator('.ob-tip').innerText(), sentence);
  await page.getByRole('button', { name: 'Save as SVG' }).click();
  const { svg = '' } = (await sent()).at(-1) as { svg?: string };
  for (const text of [...appNames, 'its settings name this Service']) assert.ok(svg.includes(`>${text}</text>`), text);
  await page.getByRole('button', { name: 'As text' }).click();
  await page.locator('.ob-text li li', { hasText: sentence }).waitFor();
  assert.equal(await page.locator('.ob-text li li').count(), 17);
  await page.getByRole('button', { name: 'As text' }).click();

  // A problem is marked, and its cause opens with its app.
  const object = { apiVersion: 'apps/v1', kind: 'Deployment', namespace: 'default', name: 'payments' };
  const reason = {
    id: 'other',
    class: 'cause',
    health: 'error',
    object,
    sentence: 'It stops.',
    short: 'stops',
    fixes: [],
  } as const;
  await post({ type: 'reasons', reasons: [reason], problemCount: 1 });
  await page.locator('.ov-node.ob-error', { hasText: 'payments' }).locator('.ob-why').click();
  await page.locator('.ob-details', { hasText: 'It stops.' }).waitFor();
  await page.getByRole('button', { name: 'All objects' }).click();
  await page.locator('[data-key="Deployment/default/gateway"]').waitFor();
  await page.getByRole('button', { name: 'Overview' }).click();
  await post({ type: 'select', ref: { apiVersion: 'v1', kind: 'Service', namespace: 'default', name: 'banners' } });
  await page.locator('.ob-details', { hasText: 'Service banners' }).waitFor();

  await post({
    type: 'point',
    marks: [],
    apps: [],
    lesson: 'a',
    step: 'a/one',
    namespace: 'default',
    tab: { view: 'objects', turn: '1' },
  });
  await sendItems(panel, items);
  assert.deepEqual([await page.locator('.ov-node, .ob-other').count(), panel.problems], [0, []]);
  await releasePage(page);
  await checkPreview(browser);
}

/** Beside an editor the rows would be squares without Services. The overview takes their place once, and fills any pane. */
async function checkOpening(browser: Browser, items: readonly GraphItem[]): Promise<void> {
  const panel = await openGraphPage(browser, { width: 540, height: 585, language: 'ko' });
  const { page } = panel;
  await page.emulateMedia({ reducedMotion: 'reduce' });
  await panel.show({ items });
  await settle(page);
  assert.equal(await page.locator('body').getAttribute('data-shows'), 'objects');
  await sendItems(panel, items);

  for (const width of [540, 1308]) {
    await page.setViewportSize({ width, height: 585 });
    await settleForPicture(page, `graph-current-overview-${width}`);
    const shares: readonly number[] = await page.evaluate(`(() => {
      const boxes = [...document.querySelectorAll('.ov-node')].map((box) => box.getBoundingClientRect());
      const span = (from, to) => Math.max(...boxes.map((box) => box[to])) - Math.min(...boxes.map((box) => box[from]));
      const { clientWidth, clientHeight } = document.querySelector('.ob-scroller');
      return [span('left', 'right') / clientWidth, span('top', 'bottom') / clientHeight];
    })()`);
    assert.ok(
      shares.every((share) => share > 0.75 && share <= 1),
      `at ${width} px it fills ${shares}`,
    );
  }

  await page.setViewportSize({ width: 540, height: 585 });
  await page.locator('[data-view=apps]').click();
  await settle(page);
  assert.equal(await page.locator('body').getAttribute('data-shows'), 'apps');
  await releasePage(page);
}

async function checkWhole(page: Page): Promise<void> {
  assert.deepEqual((await page.locator('.ov-node .ob-name').allTextContents()).sort(), [...appNames, 'outside'].sort());
  assert.equal(await page.locator('[data-edge].ob-uses').count(), 16);
  const overflow = await page
    .locator('.ob-scroller')
    .evaluate((pane) => [pane.scrollWidth - pane.clientWidth, pane.scrollHeight - pane.clientHeight]);
  assert.deepEqual(overflow, [0, 0]);
  assert.deepEqual(await findFlaws(page), []);
}

async function checkKeys(page: Page): Promise<void> {
  const focused = () => page.locator(':focus > title').textContent();
  await page.locator('.ov-node[tabindex="0"]').focus();
  for (const key of ['ArrowRight', 'ArrowRight']) await page.keyboard.press(key);
  assert.equal(await focused(), 'storefront, 1/1 · :80, Deployment storefront, Service storefront');

  await page.keyboard.press('Enter');
  await page.locator('.ov-back', { hasText: 'storefront' }).waitFor();
  assert.deepEqual(await page.locator('.ob-kind').allTextContents(), ['Deployment', 'ReplicaSet', 'Pod', 'Service']);
  assert.match((await focused()) ?? '', /^Deployment storefront/);
  await page.keyboard.press('Escape');
  await settle(page);
  assert.match((await focused()) ?? '', /^storefront, 1\/1/);
}

async function checkPreview(browser: Browser): Promise<void> {
  const page = await openPage(browser, size);
  await page.emulateMedia({ reducedMotion: 'reduce' });
  await page.addScriptTag({ content: readFileSync(path.join(root, 'dist', 'webview', 'preview.js'), 'utf8') });
  const drawn = manifests.map((each, index) => ({
    item: manifestToItem(each, nameObject(each.kind, 'default', each.metadata.name)),
    ...{ isBroken: false, firstLine: index, lastLine: index },
  }));
  for (const message of [
    { type: 'init', language: 'en', strings: {}, cluster: 'stopped' },
    { type: 'manifests', manifests: drawn, leftOutCount: 0, isCauseHidden: false },
  ])
    await page.evaluate(`postMessage(${JSON.stringify(JSON.stringify(message))}, '*')`);
  await page.locator('.ov-node').first().waitFor();
  await settle(page);
  await checkWhole(page);

  await page.locator('.ov-node', { hasText: 'checkout' }).click();
  await page.locator('[data-key="Service/default/checkout"]').waitFor();
  const line = manifests.findIndex(({ kind, metadata }) => kind === 'Deployment' && metadata.name === 'checkout');
  assert.deepEqual(await page.evaluate('sent.at(-1)'), { type: 'peek', firstLine: line, lastLine: line });
  await page.keyboard.press('Escape');
  await page.locator('.ov-node').first().waitFor();
  await releasePage(page);
}
