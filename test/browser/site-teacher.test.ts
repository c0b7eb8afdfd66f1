// @module-tag browser-only
import assert from 'node:assert/strict';
import { readFileSync, writeFileSync } from 'node:fs';
import path from 'node:path';
import type { Page } from 'playwright-core';
import { openFile, runCommand, webviewWith } from '../../scripts/browser.ts';
import { until } from '../../scripts/lesson/until.ts';
import { replaceAll } from '../support/site/edit-files.ts';
import { koreanTitleOf } from '../support/site/korean-titles.ts';
import { startOddHost } from '../support/site/odd-host.ts';
import { exportAs } from '../support/site/site-class.ts';
import { download } from '../support/site/site-files.ts';
import {
  focusFirstGroup,
  koreanLaptop,
  openSite,
  runInTerminal,
  startSite,
  untilShown,
  untilWelcome,
} from '../support/site/site-tab.ts';
import { it } from '../support/window/fixture.ts';
import { inKorean as t } from '../support/window/korean.ts';
import { goOn } from '../support/window/take-lesson.ts';
import { partsOf } from '../support/window/walk.ts';
import { reviewClass } from './site/class-steps.ts';
import { changePublishedLessons } from './site/published-steps.ts';
import { beginLesson, command, koreanText, openMap, readTemplate, title } from './site/teacher-window.ts';

it('a teacher writes a lesson, gives it to a class, and sees who is stuck', async ({
  browser,
  scratch,
  steps: { step },
}) => {
  const site = await startSite(scratch);
  const { page: teacher, problems } = await openSite(browser, site, koreanLaptop);
  const { picture, toast } = partsOf(teacher);
  const links = { lesson: '', task: '' };
  const taskCode = () => new URL(links.task).searchParams.get('code') ?? assert.fail(links.task);
  const exports: string[] = [];
  const handIn = async (pupil: Page, name: string) => {
    await focusFirstGroup(pupil);
    const file = await exportAs(pupil, name, scratch, 'ko');
    exports.push(file);
    await pupil.context().close();
    return JSON.parse(readFileSync(file, 'utf8'));
  };

  await step('the teacher writes a lesson', async () => {
    await untilWelcome(teacher);
    await teacher.keyboard.press('F1');
    await teacher.keyboard.type('Drydock: Write a New Lesson');
    await teacher.locator('.quick-input-list-entry', { hasText: koreanTitleOf('command.newLesson') }).click();
    await teacher.locator('.quick-input-title', { hasText: t('Name of the new lesson') }).waitFor();
    await teacher.keyboard.type('week-1\n');
    await webviewWith(teacher, '.facts:has-text("내 레슨")');
    await focusFirstGroup(teacher);
    await openFile(teacher, 'ko.md');
    await replaceAll(teacher, koreanText);
    await webviewWith(teacher, `.facts:has-text("${title}")`);
    await picture('site-teacher-writes');
  });
  await step('a mistake is reported when it is saved, and one in the other language when it is published', async () => {
    await replaceAll(teacher, koreanText.replace('## scale:', '## scael:'));
    await toast(t('The lesson {0} has a mistake: {1}', 'week-1', '').trim()).waitFor();
    await picture('site-teacher-mistake');
    await replaceAll(teacher, koreanText);
    await openFile(teacher, 'en.md');
    await replaceAll(teacher, '# Left behind\n');
    await command(teacher, 'saveLessons');
    await toast(t('If you teach in one language, delete {0}.', 'en.md')).waitFor();
    await focusFirstGroup(teacher);
    await replaceAll(teacher, readTemplate('en.md'));
    await teacher.keyboard.press('ControlOrMeta+Home'); // the warning is at the first line
    await teacher.locator('.squiggly-warning').waitFor();
    await command(teacher, 'saveLessons');
    await toast(
      t('This is still the text of the sample lesson. Translate your lesson here, or delete {0}.', 'en.md'),
    ).waitFor();
    await picture('site-teacher-left-behind');
    await focusFirstGroup(teacher);
    await replaceAll(teacher, readTemplate('en.md').replace('My lesson', 'Week 1'));
  });
  await step('the teacher saves it as one file, and puts that beside index.html', async () => {
    const file = await download(teacher, scratch, () => command(teacher, 'saveLessons'));
    await toast('index.html').waitFor();
    await picture('site-teacher-saved');
    writeFileSync(path.join(site.folder, path.basename(file)), readFileSync(file));
  });
  await step('the map copies the links to the lesson and to a task', async () => {
    const map = await openMap(teacher);
    await map.getByText(t('Copy a link…')).click();
    await teacher.locator('.quick-input-list-entry', { hasText: title }).click();
    links.lesson = await copiedBy(teacher, () => teacher.getByText(t('The whole lesson')).click());
    assert.equal(links.lesson, `${site.url}?lesson=teacher.week-1`);
    await picture('site-teacher-link');

    await map.locator('nav button', { hasText: t('Practise') }).click();
    await map.getByText(t('Pick tasks…')).click();
    await teacher.locator('.quick-input-list-entry').first().waitFor();
    await teacher.keyboard.insertText('클러스터 범위의 권한');
    await teacher.locator('.quick-input-list-entry', { hasText: '클러스터 범위의 권한' }).first().click();
    await teacher.keyboard.press('Enter');
    links.task = await copiedBy(teacher, () => map.locator('.assignment').getByText(t('Copy the link')).click());
  });
  await step('one pupil solves the exercise, and finishes the lesson’s task', async () => {
    const { page } = await openSite(browser, site, koreanLaptop, links.task);
    const task = await webviewWith(page, 'main:has-text("look-")');
    await untilShown(page, '$');
    const [user, resource, , name] = await task.locator('main code').allInnerTexts();
    await runInTerminal(page, `kubectl create clusterrole ${name} --verb=list --resource=${resource}`, 'created');
    await runInTerminal(
      page,
      `kubectl create clusterrolebinding ${name} --clusterrole=${name} --user=${user}`,
      'binding.',
    );
    await task.getByText('사용자는 오브젝트가 아닙니다').waitFor();

    await page.goto(links.lesson);
    const lesson = await beginLesson(page);
    await runInTerminal(page, 'kubectl scale deployment/web --replicas=3', 'scaled');
    await goOn(lesson);
    await handIn(page, '강민아');
  });
  await step('another gets stuck in the lesson, and only opens the exercise by its code', async () => {
    const { page, problems: ofPupil } = await openSite(browser, site, koreanLaptop, links.lesson);
    await beginLesson(page);
    await runInTerminal(page, 'kubectl scale deployment/web --replicas=2', 'scaled');
    await partsOf(page).picture('site-teacher-student');
    await runCommand(page, koreanTitleOf('command.openExercise'));
    await page.locator('.quick-input-title', { hasText: t('Code of a puzzle, a task or an exam') }).waitFor();
    await page.keyboard.type(`${taskCode()}\n`);
    await webviewWith(page, 'main:has-text("look-")');
    await untilShown(page, '$');
    assert.deepEqual(ofPupil, []);
    assert.equal((await handIn(page, '김민지')).practice.openedByCode[0].code, taskCode());
  });

  const problemCount = problems.length; // VS Code logs each error that it shows, such as the lesson's mistakes
  await reviewClass(teacher, step, scratch, { taskLink: links.task, code: taskCode(), exports });
  await step('meanwhile no request has left the site or failed, and nothing has thrown', async () =>
    assert.deepEqual(
      problems.slice(problemCount).filter((text) => !text.includes('301')),
      [],
    ),
  );
});

it('the lessons beside the site come and go, and the course stays', async ({ browser, scratch, steps: { step } }) =>
  changePublishedLessons(browser, step, scratch, await startOddHost(await startSite(scratch))));

async function copiedBy(page: Page, act: () => Promise<void>): Promise<string> {
  await page.evaluate("navigator.clipboard.writeText('')");
  await act();
  const read = () => page.evaluate<string>('navigator.clipboard.readText()');
  await until(
    () => 'nothing was copied',
    async () => (await read()) !== '',
    100,
  );
  return read();
}
