import type { Browser, Page } from 'playwright-core';
import { type Listing, drawnKinds, type GraphItem } from '../../src/editor/graph/index.ts';
import { partsOf } from '../support/window/walk.ts';
import { type GraphPage, type GraphPageOptions, openGraphPage } from './graph-page.ts';

/** Nothing is missing. */
export const wholeListing: Listing = {
  isComplete: true,
  listed: Object.keys(drawnKinds),
  forbidden: [],
  tooMany: [],
};

/** Opens the graph panel at the tab *Objects*. Nothing moves, so that places can be measured at once. */
export async function openObjectsPage(browser: Browser, options: GraphPageOptions): Promise<GraphPage> {
  const panel = await openGraphPage(browser, options);
  await panel.page.emulateMedia({ reducedMotion: 'reduce' });
  await panel.show({ items: [] });
  await panel.post({ type: 'showView', view: 'objects' });
  return panel;
}

/** Sends all objects anew, and waits until each is drawn, also where the tab would open as an overview. */
export async function showItems(panel: GraphPage, items: readonly GraphItem[]): Promise<void> {
  await sendItems(panel, items);
  await leaveOverview(panel.page);
}

/** Presses *All objects* if the tab has opened as an overview. */
export async function leaveOverview(page: Page): Promise<void> {
  await page.evaluate("if (document.querySelector('.ov-node')) document.querySelector('.ob-other').click()");
  await settle(page);
}

/** The same, but it leaves the choice of the picture to the tab. */
export async function sendItems({ page, post }: GraphPage, items: readonly GraphItem[]): Promise<void> {
  await page.locator('.ob-pane').waitFor();
  await post({ type: 'objects', reset: true, upserted: items, deleted: [], more: false, listing: wholeListing });
  await settle(page);
}

/** Waits until the panel has drawn what it was sent, also a layout that it has put off. */
export async function settle(page: Pick<Page, 'evaluate'>): Promise<void> {
  await page.evaluate(`(async () => {
    await new Promise((resolve) => setTimeout(resolve)); // after the messages
    // One frame reports a new size, the next draws, and the third reports the scrolling.
    do for (let frame = 0; frame < 3; frame++) await new Promise(requestAnimationFrame);
    while (document.querySelector('.ob-pane[data-stale]')?.checkVisibility());
  })()`);
}

/** Waits until the panel is drawn. With SCREENSHOTS=1, it then saves a picture in the folder `screens`. */
export async function settleForPicture(page: Page, name: string): Promise<void> {
  await settle(page);
  if (process.env['SCREENSHOTS'] === '1') await partsOf(page).picture(name);
}

/** What is cut off or overlaps, as the browser has drawn it. */
export function findFlaws(page: Pick<Page, 'evaluate'>): Promise<readonly string[]> {
  return page.evaluate(`(() => {
    const flaws = [];
    const all = (selector, root = document) => [...root.querySelectorAll(selector)];
    const rect = (element) => element.getBoundingClientRect();
    const meet = (a, b, x, y) => a.left < b.right - x && b.left < a.right - x && a.top < b.bottom - y && b.top < a.bottom - y;
    const boxes = all('.ob-box').map((box) => ({ box, key: box.dataset.key ?? box.dataset.node, card: rect(box.querySelector('.ob-front')) }));
    for (const [index, { box, key, card }] of boxes.entries()) {
      if (card.left < 0 || card.right > innerWidth) flaws.push(key + ' is outside of the page');
      for (const other of boxes.slice(0, index)) if (meet(card, other.card, 0, 0)) flaws.push(key + ' covers ' + other.key);
      for (const why of all('.ob-why rect', box))
        if (rect(why).bottom > card.bottom) flaws.push(key + ': its Why? reaches into the next box');
      const kind = all('.ob-kind', box).map((text) => text.textContent).join('');
      if (!box.matches('.ob-compact, .ov-node') && (kind === '' || kind.includes('…'))) flaws.push(key + ' lacks its kind');
      const parts = all('text, .ob-sign, .ob-glyph', box).filter((part) => !part.closest('.ob-why, .ob-number, .ob-flag') && rect(part).width > 0);
      for (const [at, part] of parts.entries()) {
        const { left, right, top, bottom } = rect(part);
        if (left < card.left || right > card.right || top < card.top || bottom > card.bottom + 1)
          flaws.push(key + ': “' + part.textContent + '” is outside of its box');
        for (const other of parts.slice(0, at))
          if (meet(rect(part), rect(other), 1, 5)) flaws.push(key + ': “' + part.textContent + '” covers “' + other.textContent + '”');
      }
    }
    for (const word of all('.ob-word text, .ob-aside'))
      for (const { key, card } of boxes) if (meet(rect(word), card, 0, 0)) flaws.push('“' + word.textContent + '” covers ' + key);
    for (const part of all('.ob-scroller, .ob-foot, .ob-details'))
      if (part.scrollWidth > part.clientWidth + 1 || rect(part).bottom > innerHeight) flaws.push(part.className + ' is cut off');
    return flaws;
  })()`);
}

/** Moves the pointer to the arrowhead of a line, and returns what its tooltip says. */
export async function pointAtLine(page: Pick<Page, 'locator'>, selector: string): Promise<string> {
  await page.locator(`${selector}[data-line] .ob-head`).last().hover({ force: true });
  return (await page.locator('.ob-tip').innerText()).replace(/\n+/g, ' ');
}
