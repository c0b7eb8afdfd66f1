import assert from 'node:assert/strict';
import type { Browser, Locator } from 'playwright-core';
import { expect } from 'vitest';
import type { GraphItem } from '../../src/editor/graph/index.ts';
import { node, ownedBy, pod, service, slice, workload } from '../editor/graph/items.ts';
import { type GraphPage, openGraphPage, releasePage } from './graph-page.ts';
import { settle } from './objects-page.ts';
import { findUnreadableTexts } from './unreadable-texts.ts';

const names = 'ad cart checkout currency email front load payment productcatalog recommendation redis shipping'
  .split(' ')
  .map((name) => `${name}service`);

const items: readonly GraphItem[] = [
  ...[1, 2, 3].map((number) => node(`node-${number}`)),
  ...names.flatMap((name, index) => {
    const labels = { app: name };
    const owner = workload('ReplicaSet', name, { wanted: 1 });
    const own = pod(`${name}-x7k2p`, { ...ownedBy(owner), labels, node: `node-${(index % 3) + 1}` });
    const spec = index === 0 ? { type: 'NodePort', ports: [{ port: 80, nodePort: 30080 }] } : {};
    return [owner, own, service(name, labels, spec), slice(name, [[own.name, true]])];
  }),
];

/** Checks how *Apps* uses its room for twelve apps. */
export async function checkGraphRoom(browser: Browser): Promise<void> {
  const panel = await openGraphPage(browser, { width: 1000, height: 480 });
  await panel.page.emulateMedia({ reducedMotion: 'reduce' });
  await panel.show({ items });
  await settle(panel.page);
  for (const check of [checkWhole, checkScrolling, checkHealth]) await check(panel);
  assert.deepEqual(panel.problems, []);
  await releasePage(panel.page);
}

async function checkWhole({ page }: GraphPage): Promise<void> {
  const texts = await page.locator('.row').allInnerTexts();
  assert.equal(texts.length, names.length);
  for (const [index, text] of texts.entries())
    assert.match(text, new RegExp(`Service\\s+${names[index]}.*${names[index]}.*x7k2p\\s+Running\\s+1/1`, 's'));
  for (const selector of ['.outside', '.status >> nth=11', '.ready-count >> nth=11'])
    assert.ok(await isInItsLine(page.locator(selector)), `${selector} is left out`);
  assert.deepEqual(await findUnreadableTexts(page), []);
  assert.equal(await page.locator('.grid').evaluate((grid) => grid.scrollHeight - grid.clientHeight), 0);
}

/** A text without room wraps below its line, out of sight. */
const isInItsLine = (locator: Locator): Promise<boolean> =>
  locator.evaluate(
    (text) => text.getBoundingClientRect().top < (text.parentElement?.getBoundingClientRect().bottom ?? 0) - 5,
  );

async function checkScrolling({ page }: GraphPage): Promise<void> {
  await page.setViewportSize({ width: 1000, height: 300 });
  await settle(page);
  const firstWholeRow = () =>
    page.evaluate(`[...document.querySelectorAll('.row')].findIndex(
      (row) => row.getBoundingClientRect().top === document.querySelector('.heads').getBoundingClientRect().bottom)`);
  await page.mouse.move(500, 200);
  for (const [pixels, row] of [
    [45, 2],
    [-10, 1],
    [1000, 6],
  ] as const) {
    await page.mouse.wheel(0, pixels);
    await expect.poll(firstWholeRow, { timeout: 5000 }).toBe(row);
  }
}

/** The apps have five colours, and none of them is a ready pod's sign. */
async function checkHealth({ page }: GraphPage): Promise<void> {
  const hues = (selector: string) =>
    page.evaluate(`[...new Set([...document.querySelectorAll('${selector}')].map((sign) => {
      const style = getComputedStyle(sign);
      return sign.matches('i') ? style.backgroundColor : style.getPropertyValue('--app');
    }))]`);
  assert.deepEqual(await hues('.pod i'), ['rgb(137, 209, 133)']);
  await page.locator('.view-menu').click();
  await page.getByRole('menuitem', { name: 'Fewer details' }).click();
  await page.locator('.row.mark').first().waitFor();
  assert.deepEqual(await hues('.quiet'), ['#89d185']);
}
