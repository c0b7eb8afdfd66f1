import assert from 'node:assert/strict';
import type { Browser, Page } from 'playwright-core';
import { shopFlow, shopItems, shopPodName } from '../editor/graph/close-scenes.ts';
import { type GraphPage, openGraphPage, releasePage } from './graph-page.ts';
import { settle } from './objects-page.ts';

/** Checks the close level of *Apps* in the room that it has beside a lesson. */
export async function checkCloseUp(browser: Browser): Promise<void> {
  const panel = await openGraphPage(browser, { width: 820, height: 370 });
  await panel.page.emulateMedia({ reducedMotion: 'reduce' });
  await panel.show({ items: [...shopItems(3), shopFlow(0, { count: 3 }), shopFlow(1, { count: 1 })] });
  await panel.page.locator('.pod.close').first().waitFor();
  for (const check of [checkKeysAndMenus, checkFacts, checkRollout, checkWideName, checkFailures]) await check(panel);
  assert.deepEqual(panel.problems, []);
  await releasePage(panel.page);
}

/** Texts that a Service's line crosses, and pods whose content does not fit their box. */
export const flawsOfCloseUp = (page: Page): Promise<readonly string[]> =>
  page.evaluate(`{
    const points = [...document.querySelectorAll('.row.close > svg path, .calls path')].flatMap((path) => {
      const matrix = path.getScreenCTM();
      return Array.from({ length: path.getTotalLength() / 4 }, (_, at) => path.getPointAtLength(at * 4).matrixTransform(matrix));
    });
    [...document.querySelectorAll('.row.close :is(.share, .text, .one-line, .name, .pod)')].filter((part) => {
      const { left, right, top, bottom } = part.getBoundingClientRect();
      const isCrossed = points.some(({ x, y }) => x > left + 1 && x < right - 1 && y > top + 1 && y < bottom - 1);
      return isCrossed || (part.matches('.name, .pod') && part.scrollHeight > part.clientHeight + 2);
    }).map((part) => part.textContent);
  }`);

async function checkKeysAndMenus({ page }: GraphPage): Promise<void> {
  await page.locator('[role=rowheader]').focus();
  await page.keyboard.press('ArrowRight');
  assert.equal(
    await page.locator(':focus').getAttribute('aria-label'),
    `shop, node-1: 1 pod, ${shopPodName(0)}, 1/1 Running, 10.244.0.5, 0 restarts, app=shop, container web, Running, nginx:1.27, port 8080, emptyDir cache → /cache, 75% · 3 connections`,
  );
  await page.keyboard.press('Enter');
  await page.locator('.box', { hasText: 'runs on node-1' }).waitFor();
  await page.keyboard.press('Escape');
  const kinds = { '.pod': 'Pod', '.service': 'Service', '[role=rowheader]': 'Deployment', '.head': 'Node' };
  for (const [selector, kind] of Object.entries(kinds)) {
    await page.locator(selector).first().click({ button: 'right' });
    assert.equal(JSON.parse((await page.locator('.grid').getAttribute('data-vscode-context')) ?? '').ref.kind, kind);
  }
}

/** The markup includes the tooltips and what a screen reader says. */
async function checkFacts({ page }: GraphPage): Promise<void> {
  const facts = ['10.244.', '10.96.', 'nginx', '8080', 'app=shop', '/cache', 'restarts', '3 connections'];
  await settle(page);
  const markup = await page.locator('.grid').innerHTML();
  assert.deepEqual(
    facts.filter((fact) => markup.includes(fact)),
    facts,
  );
}

async function checkRollout({ page, show }: GraphPage): Promise<void> {
  await page.setViewportSize({ width: 820, height: 420 }); // the new pod needs a second line
  await show({ items: [...shopItems(3, [3, 1]), shopFlow(0, { count: 3 })] });
  await settle(page);
  assert.deepEqual((await page.locator('.version').allInnerTexts()).toSorted(), ['new', 'old', 'old', 'old']);
  assert.match(await page.locator('.row.close').innerText(), /4 ready, 3 desired/);
  assert.deepEqual(await flawsOfCloseUp(page), []);
}

/** The layout counts letters, so a name of wide ones is longer than the line that it gets. */
async function checkWideName({ page, show }: GraphPage): Promise<void> {
  const name = 'mmmmmmmmmm-wwwwwwwwww-m2w4m';
  await show({ items: shopItems(3).map((item) => (item.name === shopPodName(0) ? { ...item, name } : item)) });
  await settle(page);
  const isEndShown = await page.locator('.pod .name', { hasText: name }).evaluate((line) => {
    const range = line.ownerDocument.createRange();
    range.selectNodeContents(line);
    const [text, box] = [range.getBoundingClientRect(), line.getBoundingClientRect()];
    return text.right <= box.right + 1 && text.bottom <= box.bottom + 2;
  });
  assert.ok(isEndShown);
  assert.deepEqual(await flawsOfCloseUp(page), []);
}

async function checkFailures({ page, show }: GraphPage): Promise<void> {
  await show({ items: [...shopItems(3), shopFlow(0, { failure: 'Refused' })] });
  for (const level of ['close', 'card', 'chip', 'mark', 'cell']) {
    await page.locator(`.row.${level} .failure`, { hasText: '✕' }).waitFor();
    assert.match((await page.locator('[role=rowheader]').getAttribute('aria-label')) ?? '', /calls refused/);
    if (level === 'cell') return;
    await page.locator('.view-menu').click();
    await page.getByRole('menuitem', { name: 'Fewer details' }).click();
  }
}
