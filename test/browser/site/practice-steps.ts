import assert from 'node:assert/strict';
import { writeFileSync } from 'node:fs';
import path from 'node:path';
import type { Frame, Page } from 'playwright-core';
import { runCommand, webviewWith } from '../../../scripts/browser.ts';
import { readLessons, readPracticeCatalog } from '../../../scripts/lesson/course.ts';
import { formatProgressFile, type Lesson, noProgress } from '../../../src/editor/lessons/index.ts';
import { makeExercise, parseCode } from '../../../src/editor/practice/index.ts';
import { CourseVisit } from '../../support/site/course-visit.ts';
import { koreanTitleOf } from '../../support/site/korean-titles.ts';
import { focusFirstGroup, typeInTerminal, untilShown } from '../../support/site/site-tab.ts';
import { upload } from '../../support/site/site-files.ts';
import { inKorean } from '../../support/window/korean.ts';
import { pressNext } from '../../support/window/take-lesson.ts';
import { partsOf, type Step } from '../../support/window/walk.ts';
import { press, startShortExam } from '../practice-page.ts';

const [lessons, catalog] = await Promise.all([readLessons('ko', () => false), readPracticeCatalog()]);
const lessonOf = (id: string): Lesson => lessons.find((lesson) => lesson.id === id) ?? assert.fail(id);
const nextLabel = (id: string): string => inKorean('Next lesson · {0}', lessonOf(id).title);
const dayMs = 86_400_000;

/** A lesson leads into practice, and back into the course. The page is that of a first visit, in Korean. */
export async function goOnIntoPractice(page: Page, step: Step, scratch: string): Promise<void> {
  const { picture } = partsOf(page);
  const dialog = page.locator('.monaco-dialog-box');

  await step('the first screen links to the map', async () => {
    const welcome = await webviewWith(page, '.link.map:not(:empty)');
    await picture('onward-1-first');
    await welcome.locator('.link.map').press('Enter');
    await webviewWith(page, `.next .primary:text-is("${nextLabel('why-containers')}")`);
  });
  await step('a summary offers an exercise beside the next lesson', async () => {
    await new CourseVisit(page, lessons).take('heal-and-scale');
    const panel = await webviewWith(page, '[data-focus=next]');
    await pressNext(panel);
    await panel.locator('.at-end [data-focus=practise]').waitFor();
    await picture('onward-2-summary');
    await panel.locator('[data-focus=practise]').press('Enter');
    assert.deepEqual((await shownExercise(page)).explainedBy[0]?.lesson, 'heal-and-scale');
  });
  await step('once it is begun, another exercise asks first', async () => {
    const { lesson } = await shownExercise(page);
    await untilShown(page, lesson.id.slice(0, 8));
    await typeInTerminal(page, 'kubectl get pods -o wide; echo looked-$?');
    await untilShown(page, 'looked-0');
    await picture('onward-3-exercise');
    await run(page, 'command.nextExercise');
    await dialog.getByText(lesson.title).waitFor();
    await picture('onward-4-question');
    await page.keyboard.press('Escape');
  });
  await step('when it is solved, it lists what was typed, and leads back to the course', async () => {
    const solution = (await shownExercise(page)).solution.map(String);
    for (const line of solution) await typeInTerminal(page, line);
    const panel = await webviewWith(page, '.ways');
    assert.deepEqual(await panel.locator('.ways section:last-child li').allInnerTexts(), [
      'kubectl get pods -o wide; echo looked-$?',
      ...solution,
    ]);
    await panel.locator('.note').scrollIntoViewIfNeeded();
    await picture('onward-5-solved');
    await press(panel, 'Back to the course');
    await panel.locator('.facts', { hasText: lessonOf('desired-state').title }).waitFor();
  });
  await step('a review is scheduled, and the exam says its rules before its clock starts', async () => {
    const map = await openMap(page, 'Practise');
    await map.getByText(inKorean('Next review: {0}', '')).waitFor();
    await picture('onward-6-practice');
    const headings = await map.locator('.practice h2').allInnerTexts();
    const places = ['Mock exam', 'For teachers'].map((text) =>
      headings.findIndex((one) => one.startsWith(inKorean(text))),
    );
    assert.deepEqual(places, [headings.length - 2, headings.length - 1]);
    await startShortExam(map, 'CKAD');
    await dialog.getByText('66%').waitFor();
    await picture('onward-7-rules');
    await page.keyboard.press('Escape');
  });
  await step('only a lesson with a known time brings a review, which stands beside the next lesson', async () => {
    const finished = (id: string, finishedAtMs?: number) =>
      [id, { ...noProgress, doneSteps: lessonOf(id).steps.map((one) => one.id), finishedAtMs }] as const;
    const file = path.join(scratch, 'earlier.json');
    const progress = [finished('expose', Date.now() - 2 * dayMs), finished('pods'), finished('ingress')];
    writeFileSync(file, formatProgressFile(new Map(progress)));
    const records = await openMap(page, 'What I have done');
    await upload(page, file, () => press(records, 'Import…'));
    await records.locator('.record', { hasText: lessonOf('ingress').title }).waitFor();

    const buttons = [nextLabel('desired-state'), inKorean('Review with an exercise ({0} due)', 1)];
    const map = await openMap(page, 'Recommended order');
    await map.locator('.next button').nth(1).waitFor();
    assert.deepEqual(await map.locator('.next button').allInnerTexts(), buttons);
    await picture('onward-8-map');
    await map.locator('.hours button').scrollIntoViewIfNeeded();
    await picture('onward-9-hours');
    await run(page, 'command.welcome');
    const welcome = await webviewWith(page, '.go-on:not(:empty)');
    assert.deepEqual(await welcome.locator('.start:visible').allInnerTexts(), buttons);
    await picture('onward-10-welcome');
    await welcome.getByRole('button', { name: buttons[1] ?? '' }).press('Enter');
    assert.deepEqual((await shownExercise(page)).explainedBy[0]?.lesson, 'expose');
  });
  await step('an exercise that was only read is replaced without a question', async () => {
    // An exercise's terminal takes the focus when it opens, which would close a list.
    const untilTerminal = (code: string) => untilShown(page, `practice-${code.toLowerCase()} $`);
    const { code } = await shownExercise(page);
    await untilTerminal(code);
    await run(page, 'command.newTask');
    await page.locator('.quick-input-list .monaco-list-row', { hasText: inKorean('Any domain') }).click();
    const next = await webviewWith(page, `.code:not(:text-is("${code}"))`);
    await untilTerminal(await next.locator('.code').innerText());
  });
  await step('a command changes the language', async () => {
    await run(page, 'command.changeLanguage');
    await page.locator('.quick-input-list .monaco-list-row', { hasText: 'English' }).click();
    await webviewWith(page, '[data-focus=next]:text-is("Skip")');
  });
}

async function run(page: Page, command: Parameters<typeof koreanTitleOf>[0]): Promise<void> {
  await focusFirstGroup(page);
  await runCommand(page, koreanTitleOf(command));
}

async function openMap(page: Page, tab: string): Promise<Frame> {
  await run(page, 'command.openCourse');
  const map = await webviewWith(page, '[role=searchbox]');
  await map.locator('nav').getByText(inKorean(tab), { exact: true }).click();
  return map;
}

/** Waits until its goals are checked. */
async function shownExercise(page: Page) {
  const panel = await webviewWith(page, '.exercise .checks');
  const code = await panel.locator('.code').innerText();
  return makeExercise(catalog, parseCode(code) ?? assert.fail(code), 'ko') ?? assert.fail(code);
}
