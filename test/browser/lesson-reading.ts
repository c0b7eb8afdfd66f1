import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import path from 'node:path';
import type { Browser, Page } from 'playwright-core';
import { readLessonAt } from '../../scripts/lesson/course.ts';
import { root } from '../../scripts/root.ts';
import type { LessonStepView } from '../../src/editor/protocol/index.ts';
import { findViolations } from './axe.ts';
import { releasePage } from './graph-page.ts';
import { settle, settleForPicture } from './objects-page.ts';
import { laptopPage, openLessonPage, viewsOfLessons, widePage } from './lesson-fit.ts';
import { findHiddenParts, visibleShare } from './lesson-parts.ts';

/** With keys only: looks back at a reading from a later step, steps through its picture, and returns. */
export async function checkLessonReading(browser: Browser): Promise<void> {
  const script = readFileSync(path.join(root, 'dist', 'webview', 'lesson.js'), 'utf8');
  const page = await openLessonPage(browser, script, 'high-contrast');
  const { init, views } = await viewsOfLessons([await readLessonAt('raft', 'en')], 'en');
  const post = (data: object) =>
    page.evaluate(`dispatchEvent(new MessageEvent('message', ${JSON.stringify({ data })}))`);
  const show = (stepId: string) => post({ type: 'lesson', lesson: views.find(({ step }) => step.id === stepId) });
  const explanation = page.getByRole('button', { name: 'Explanation' });

  await post(init);
  await show('election');
  assert.equal(await explanation.count(), 0, 'a later reading would give the answer away');

  await show('replicate');
  await explanation.press('Enter');
  const dialog = page.getByRole('dialog');
  assert.deepEqual(await dialog.getByRole('heading').allInnerTexts(), ['Leader election']);
  await dialog.getByRole('button', { name: 'Next picture' }).press('Enter');
  await dialog.locator('[aria-live]', { hasText: 'The leader dies' }).waitFor();
  await show('replicate'); // as after a change in the cluster
  await dialog.locator('.dg-gone').scrollIntoViewIfNeeded();
  await settleForPicture(page, '23-lesson-reading');

  await page.keyboard.press('Escape');
  await explanation.and(page.locator(':focus')).waitFor();
  assert.deepEqual(await page.evaluate('sent'), [{ type: 'ready' }], 'looking back changes no progress');

  const reading = views.find(({ step }) => step.figures?.[0]?.frames[1]) ?? assert.fail('no reading with frames');
  const showStep: ShowStep = (changes) =>
    post({ type: 'lesson', lesson: { ...reading, step: { ...reading.step, ...changes } } });
  await checkWideReading(page, reading.step, showStep);
  await checkCrowdedStep(page, showStep);
  await releasePage(page);
}

type ShowStep = (changes: Partial<LessonStepView>) => Promise<unknown>;

const longText = 'A line of [the text](files/a.yaml).\n\n'.repeat(25);

/** Each diagram stays beside the text that leads up to it. */
async function checkWideReading(page: Page, { figures = [] }: LessonStepView, show: ShowStep): Promise<void> {
  const first = figures[0] ?? assert.fail('no diagram');
  await page.setViewportSize(widePage);
  await show({
    id: 'two',
    body: `${longText}![](a)\n\n${longText}![](b)\n\nThe end.`,
    figures: ['a', 'b'].map((name) => ({ ...first, path: name })),
  });
  const inViewAt = (top: number) =>
    page.evaluate(`document.querySelector('main').scrollTop = ${top};
      [...document.querySelectorAll('figure')].map((figure) => (${visibleShare})(figure) >= 1 && figure.offsetWidth > 600)`);
  assert.deepEqual(await inViewAt(0), [true, false]);
  assert.deepEqual(await inViewAt(200), [true, false]);
  assert.deepEqual(await inViewAt(9999), [false, true]);
  assert.match(await page.locator('main').innerText(), /text.*Picture 1.*text.*Picture 1.*The end/s);
  assert.deepEqual(await findViolations(page), []);
}

/** However little room there is, Tab reaches every control, and nothing covers the focused one. */
async function checkCrowdedStep(page: Page, show: ShowStep): Promise<void> {
  const crowded = (commandCount: number): Partial<LessonStepView> => ({
    type: 'do',
    isDone: false,
    body: longText.slice(0, longText.length * 0.6),
    task: 'Run them.',
    commands: Array.from({ length: commandCount }, (_, at) => ({ run: `echo ${at}`, hasButton: true })),
    checks: [{ id: 'name', text: 'Its name', isPassed: false, answer: '' }],
    advice: ['The pod is gone.'],
    hasBrokenInvariant: true,
  });
  await page.setViewportSize(laptopPage);
  await show({ ...crowded(3), id: 'paged' });
  await page.locator('.advice', { hasText: 'Retry this step' }).waitFor();
  assert.deepEqual(await findViolations(page), []);
  assert.deepEqual(await page.evaluate(`(${findHiddenParts})('opening')`), []);

  const isFocusOnTop = `{
    const { x, y, width, height } = document.activeElement.getBoundingClientRect();
    document.activeElement.contains(document.elementFromPoint(x + width / 2, y + height / 2));
  }`;
  for (const size of [laptopPage, { width: 252, height: 300 }]) {
    await page.setViewportSize(size);
    await show({ ...crowded(15), id: `crowded-${size.width}` });
    await page.locator('h1').focus();
    for (let stop = 0; (await page.locator('footer .primary:focus').count()) === 0; stop++) {
      await page.keyboard.press('Tab');
      await settle(page);
      assert.ok(stop < 50 && (await page.evaluate(isFocusOnTop)), `Tab stop ${stop} is hidden at ${size.width} px`);
    }
  }
}
