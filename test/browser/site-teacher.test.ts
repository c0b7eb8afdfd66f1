// @module-tag browser-only
import assert from 'node:assert/strict';
import { readFileSync, rmSync, writeFileSync } from 'node:fs';
import path from 'node:path';
import type { Page } from 'playwright-core';
import { openFile, runCommand, webviewWith } from '../../scripts/browser.ts';
import { until } from '../../scripts/lesson/until.ts';
import { formatLessonsFile, lessonsFileName } from '../../src/editor/lessons/index.ts';
import { formatExamCode } from '../../src/editor/practice/index.ts';
import { replaceAll } from '../support/site/edit-files.ts';
import { koreanTitleOf } from '../support/site/korean-titles.ts';
import { startOddHost } from '../support/site/odd-host.ts';
import { exportAs } from '../support/site/site-class.ts';
import { download } from '../support/site/site-files.ts';
import {
  countAlerts,
  focusFirstGroup,
  koreanLaptop,
  openSite,
  runInTerminal,
  startSite,
  untilEditor,
  untilOffline,
  untilShown,
  untilWelcome,
} from '../support/site/site-tab.ts';
import { it } from '../support/window/fixture.ts';
import { inKorean as t } from '../support/window/korean.ts';
import { goOn } from '../support/window/take-lesson.ts';
import { partsOf } from '../support/window/walk.ts';
import { reviewClass } from './site/class-steps.ts';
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

it('the lessons beside the site come and go, and the course stays', async ({ browser, scratch, steps: { step } }) => {
  const host = await startOddHost(await startSite(scratch));
  host.missingStatus = 200;
  const file = path.join(host.folder, lessonsFileName);
  const texts = { 'lesson.yaml': readTemplate('lesson.yaml').replaceAll('my-lesson', 'helm'), 'ko.md': koreanText };
  const files = Object.entries({ ...texts, 'start/web.yaml': readTemplate('start/web.yaml') });
  const published = files.map(([name, text]) => ({ folder: 'helm', path: name, content: Buffer.from(text) }));
  const whole = formatLessonsFile(published);
  const { page } = await openSite(browser, host, koreanLaptop);
  const { toast, picture } = partsOf(page);
  const go = async (query = '') => {
    await page.goto(host.url + query);
    await untilEditor(page);
  };
  const countRows = async () => {
    const map = await openMap(page);
    await map.locator('.lesson').first().waitFor();
    return map.locator('li .lesson', { hasText: title }).count();
  };

  await step('a missing file is silent on a host that answers 200', async () => {
    await untilOffline(page);
    assert.deepEqual([await countRows(), await countAlerts(page)], [0, 0]);
  });
  await step('the next start has the file, as Notepad saves it, and a bare name stays the course’s', async () => {
    writeFileSync(file, `\ufeff${whole.replaceAll('\n', '\r\n')}`);
    await go('?lesson=helm');
    await webviewWith(page, '.facts:has-text("Helm")');
    await go('?lesson=teacher.helm');
    await beginLesson(page);
  });
  await step('another browser goes on with a published lesson, and saving asks before it replaces that', async () => {
    const { page: other } = await openSite(browser, host, koreanLaptop);
    await untilWelcome(other);
    await command(other, 'newLesson');
    await other.locator('.quick-input-message', { hasText: 'helm' }).waitFor();
    await other.keyboard.type('helm\n');
    await webviewWith(other, `.facts:has-text("${title}")`);
    await focusFirstGroup(other);
    await openFile(other, 'ko.md');
    await replaceAll(other, koreanText.replace(title, '다른 제목'));
    await command(other, 'saveLessons');
    const keep = other.locator('.monaco-dialog-box .monaco-button', { hasText: t('Keep the site’s') });
    const saved = readFileSync(await download(other, scratch, () => keep.click()), 'utf8');
    assert.deepEqual([saved.includes(title), saved.includes('다른 제목')], [true, false]);
    await other.context().close();
  });
  await step('saving keeps a lesson that was published after the tab was loaded', async () => {
    const later = { folder: 'week-2', path: 'lesson.yaml', content: Buffer.from('id: week-2') };
    const withLater = formatLessonsFile([...published, later]);
    const { page: author } = await openSite(browser, host, koreanLaptop);
    await untilWelcome(author);
    await command(author, 'newLesson'); // the palette offers saving only to someone who has a lesson
    await author.locator('.quick-input-message', { hasText: 'helm' }).waitFor();
    await author.keyboard.type('helm\n');
    await webviewWith(author, `.facts:has-text("${title}")`);
    writeFileSync(file, withLater);
    await command(author, 'saveLessons');
    await author.locator('.quick-input-list-entry', { hasText: 'week-2' }).waitFor();
    const saved = readFileSync(await download(author, scratch, () => author.keyboard.press('Enter')), 'utf8');
    await author.context().close();
    assert.equal(JSON.parse(saved).files.length, JSON.parse(withLater).files.length);
    writeFileSync(file, whole);
  });
  await step('the lesson goes on without the host', async () => {
    host.connection = 'refusing';
    await go();
    await webviewWith(page, 'h1:has-text("늘리기")');
    host.connection = 'up';
  });
  await step('a broken file is named, and the last good one stays', async () => {
    writeFileSync(file, whole.slice(0, 500));
    await go();
    await toast(lessonsFileName).waitFor();
    await picture('site-teacher-broken');
    assert.equal(await countRows(), 1);
  });
  await step('without the file the lesson is gone, and with it the progress is back', async () => {
    rmSync(file);
    await go('?lesson=teacher.helm');
    await toast(t('The link names no lesson of this course. You can choose one on the course map.')).waitFor();
    assert.equal(await countRows(), 0);
    writeFileSync(file, whole);
    await go('?lesson=teacher.helm');
    await webviewWith(page, 'h1:has-text("늘리기")');
  });
  await step('a wrong code is refused, and an exam’s link asks before the clock starts', async () => {
    await go('?code=AAAA-AAAA');
    await page.locator('.notification-toast:has(.codicon-error)').waitFor();
    await go(`?code=${formatExamCode({ tasks: [58, 59], seed: 1, minutes: 10 })}`);
    await page.locator('.monaco-dialog-box', { hasText: '10' }).waitFor();
    await picture('site-teacher-exam');
  });
});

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
