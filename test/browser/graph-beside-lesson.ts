import assert from 'node:assert/strict';
import type { Browser } from 'playwright-core';
import { type GraphPage, openGraphPage, releasePage } from './graph-page.ts';
import { graphScenes } from './graph-scenes.ts';
import { settle, settleForPicture } from './objects-page.ts';
import { openTimeLine } from './time-line.ts';

/** The graph's share of a 1366×768 screen, beside a lesson and above a terminal. */
const size = { width: 802, height: 400 };

/** Checks that what a learner needs is in sight in a small panel. */
export async function checkGraphBesideLesson(browser: Browser): Promise<void> {
  for (const check of [
    checkNamespaces,
    checkLeftovers,
    checkProblems,
    checkForgottenRequest,
    checkClosingBoxes,
    checkBoxWidth,
    checkTimeLine,
  ]) {
    const panel = await openGraphPage(browser, size);
    await check(panel);
    assert.deepEqual(panel.problems, []);
    await releasePage(panel.page);
  }
}

async function checkNamespaces({ page, show, post }: GraphPage): Promise<void> {
  await show(graphScenes['namespaces']?.() ?? { items: [] });
  await post({ type: 'point', marks: [], apps: [], namespace: 'team-a', moreNamespaces: ['team-b'] });
  await settle(page);
  const headings = await page
    .locator('.row:not(.folded)')
    .evaluateAll((rows) => rows.map((row) => row.dataset['heading']));
  assert.deepEqual(headings.sort(), ['team-a', 'team-b']);
}

async function checkLeftovers({ page, show, post }: GraphPage): Promise<void> {
  await show(graphScenes['namespaces']?.() ?? { items: [] });
  await post({ type: 'point', marks: [], apps: [], lesson: 'shop', namespace: 'team-a' });
  await page.locator('.summary', { hasText: '2 of 2 pods ready' }).waitFor();
  assert.equal(await page.locator('.row[data-app]').count(), 1);
  await post({ type: 'showView', view: 'inside' });
  const inside = page.locator('.inside-view');
  await inside.getByText(/shop-/).first().waitFor({ state: 'attached' });
  assert.equal(await inside.getByText(/db-/).count(), 0);
  await page.getByRole('button', { name: 'Show all' }).click();
  await inside.getByText(/db-/).first().waitFor({ state: 'attached' });
  await post({ type: 'showView', view: 'apps' });
  await page.locator('.row.folded').first().waitFor();
}

async function checkProblems({ page, show }: GraphPage): Promise<void> {
  await show(graphScenes['why']?.() ?? { items: [] });
  await settle(page);
  // With these buttons and a wide font, the toolbar is at its fullest.
  await page.addStyleTag({
    content: '.tools { letter-spacing: .7px; } .tools :is(.slow, .follow-packet) { display: block !important; }',
  });
  assert.ok(await page.locator('.summary').evaluate((summary) => summary.scrollWidth <= summary.clientWidth));
  await settleForPicture(page, 'graph-full-toolbar');
  await page.setViewportSize({ width: 520, height: 320 });
  for (let problem = 0; problem < 4; problem++) {
    await page.locator('.problems').click();
    await settle(page);
    const fix = await page.locator('.box .action').first().boundingBox();
    const grid = await page.locator('.grid').boundingBox();
    assert.ok(fix && grid && fix.y + fix.height <= grid.y + grid.height, `the fix of problem ${problem} is in sight`);
  }
}

async function checkForgottenRequest({ page, show, post, sent }: GraphPage): Promise<void> {
  const change = (revision: string, timeMs: number) =>
    post({
      type: 'moments',
      reset: false,
      moments: [{ type: 'change', revision, timeMs, readyPods: 0, text: revision }],
    });
  await show({ items: [] });
  await post({ type: 'showView', view: 'request' });
  await change('5', 0);
  await page.getByText('Reading the request…').waitFor();
  await post({ type: 'story', revision: '5' });
  await page.getByText('forgets them when it restarts').waitFor();
  await change('9', 60_000);
  await settle(page);
  assert.deepEqual(
    (await sent()).filter(({ type }) => type === 'follow'),
    ['5', '9'].map((revision) => ({ type: 'follow', revision })),
  );
}

async function checkClosingBoxes({ page, show, post }: GraphPage): Promise<void> {
  const enterStep = (step: string) => post({ type: 'point', marks: [], apps: [], step });
  const [name, box] = [page.getByRole('rowheader').first(), page.locator('.box')];
  await show(graphScenes['namespaces']?.() ?? { items: [] });
  await enterStep('shop/first');
  for (const [close, focusesRow] of [
    [() => box.getByRole('button', { name: 'Close' }).click(), true],
    [() => box.getByRole('button').first().press('Escape'), true],
    [() => page.locator('[data-view=apps]').press('Escape'), false],
    [() => enterStep('shop/second'), true],
  ] as const) {
    await name.press('Enter');
    await enterStep('shop/first');
    await settle(page);
    assert.equal(await box.count(), 1);
    await close();
    await box.waitFor({ state: 'detached' });
    assert.equal(await page.locator('[role=rowheader]:focus').count(), Number(focusesRow));
  }
}

async function checkBoxWidth({ page, show }: GraphPage): Promise<void> {
  await show(graphScenes['why']?.() ?? { items: [] });
  const [text, box] = [await page.locator('.box p').boundingBox(), await page.locator('.box').boundingBox()];
  assert.ok(text && box && text.width > 0.9 * box.width, 'a long text has the whole width of its box');
}

async function checkTimeLine({ page, show, post }: GraphPage): Promise<void> {
  const add = (type: 'change' | 'trouble', revision: string) =>
    post({ type: 'moments', reset: false, moments: [{ type, revision, timeMs: 0, readyPods: 0, text: revision }] });
  const [time, past] = [page.locator('.time'), page.locator('.past')];
  await show(graphScenes['why']?.() ?? { items: [] });
  await add('change', '1');
  await add('change', '2');
  await settle(page);
  assert.equal(await time.isVisible(), false);
  await settleForPicture(page, 'graph-folded-timeline');
  await page.setViewportSize({ ...size, height: 700 });
  await time.waitFor();
  await page.setViewportSize(size);
  await time.waitFor({ state: 'hidden' });
  const fold = () => page.getByRole('button', { name: 'Show the timeline' }).click();
  for (const leavePast of [() => add('change', '4'), () => post({ type: 'showNow' }), fold]) {
    await (await openTimeLine(page)).press('Home');
    await post({ type: 'past', revision: '1', reset: true, items: [], more: false });
    await add('trouble', '3');
    assert.equal(await past.isVisible(), true, 'what the cluster does by itself does not end the look at the past');
    await leavePast();
    assert.equal(await past.isVisible(), false);
  }
  assert.equal(await time.isVisible(), false);
}
