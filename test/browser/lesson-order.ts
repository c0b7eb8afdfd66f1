import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import path from 'node:path';
import type { Browser, Page } from 'playwright-core';
import { readLessonAt } from '../../scripts/lesson/course.ts';
import { root } from '../../scripts/root.ts';
import type { LessonStepView } from '../../src/editor/protocol/index.ts';
import { releasePage } from './graph-page.ts';
import { openLessonPage, viewsOfLessons } from './lesson-fit.ts';
import { isTextInView } from './lesson-parts.ts';

type ShowStep = (changes: Partial<LessonStepView>) => Promise<unknown>;

/** Takes a step of the course with keys only, from its explanation to its result. */
export async function checkLessonOrder(browser: Browser): Promise<void> {
  const page = await openLessonPage(browser, readFileSync(path.join(root, 'dist', 'webview', 'lesson.js'), 'utf8'));
  const { init, views } = await viewsOfLessons([await readLessonAt('probes', 'en')], 'en');
  const post = (data: object) =>
    page.evaluate(`dispatchEvent(new MessageEvent('message', ${JSON.stringify({ data })}))`);
  const view = views.find(({ step }) => step.id === 'readiness') ?? assert.fail('no such step');
  const show: ShowStep = (changes) => post({ type: 'lesson', lesson: { ...view, step: { ...view.step, ...changes } } });
  await post(init);

  await checkMainButton(page, show);
  await checkRequests(page, show);
  await checkReplies(page, show);

  await post({ type: 'lesson', lesson: views.find(({ step }) => step.id === 'write') });
  await page.getByText('See the earlier example').press('Enter');
  await page.locator('.examples pre', { hasText: 'livenessProbe' }).waitFor();
  await releasePage(page);
}

const isInView = (page: Page, selector: string): Promise<boolean> =>
  page.evaluate(`(${isTextInView})(document.querySelector('${selector}'))`);

const linesOf = async (page: Page, selector: string): Promise<readonly string[]> =>
  (await page.locator(selector).innerText()).split(/\n+/);

async function checkMainButton(page: Page, show: ShowStep): Promise<void> {
  const body = 'A line.\n\n'.repeat(15);
  await show({ body });
  assert.equal(await isInView(page, '.task'), false);
  await page.getByRole('button', { name: 'To the task' }).press('Enter');
  assert.ok(await isInView(page, '.work:focus'));
  assert.equal(await page.locator('fieldset').count(), 0);

  await show({ body, areQuestionsWaiting: false });
  assert.equal(await page.locator('[aria-live]').textContent(), 'Answer the question below to go on.');
  await page.getByRole('button', { name: 'To the question' }).press('Enter');
  await show({ body });
  assert.ok(await isInView(page, 'fieldset:focus'), 'a question stays when a check fails again');
}

async function checkRequests(page: Page, show: ShowStep): Promise<void> {
  await show({ id: 'by-link' });
  await page.getByRole('button', { name: 'Show the question' }).press('Enter');
  assert.ok(await isInView(page, 'fieldset:focus'));

  await show({ id: 'by-next', body: '', checks: [] });
  await page.locator('[data-focus=next]').press('Enter');
  assert.ok(await isInView(page, 'fieldset:focus'));

  await show({ id: 'prediction', type: 'predict', areQuestionsWaiting: false });
  assert.equal(await page.locator('fieldset ~ .commands').count(), 1, 'a prediction comes before the commands');
}

async function checkReplies(page: Page, show: ShowStep): Promise<void> {
  const options = ['Two', 'Three'].map((text) => ({ id: text, text }));
  const reply = { isRight: false, text: 'It is replaced.' };
  const questions = [{ id: '', text: 'How many?', options, choice: 'Two', reply }];
  await show({ id: 'recap', type: 'recap', areQuestionsWaiting: false, questions });
  assert.deepEqual(await linesOf(page, 'fieldset'), ['How many?', 'Two', 'Not quite. It is replaced.', 'Three']);

  const guess = {
    title: 'One dies',
    question: 'How many?',
    text: 'Two',
    isRight: false,
    reply: reply.text,
    rightAnswer: 'Three',
  };
  const expected = ['One dies', 'How many?', 'You expected', 'Two'];
  await show({ id: 'guess', guess });
  assert.deepEqual(await linesOf(page, '.said'), expected);
  await show({ id: 'guess', guess, isDone: true });
  assert.deepEqual(await linesOf(page, '.said'), [...expected, 'It is replaced.', 'Right answer', 'Three']);
}
