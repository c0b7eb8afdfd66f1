import assert from 'node:assert/strict';
import { readFileSync, rmSync, writeFileSync } from 'node:fs';
import path from 'node:path';
import type { Browser } from 'playwright-core';
import { openFile, webviewWith } from '../../../scripts/browser.ts';
import { formatLessonsFile, lessonsFileName } from '../../../src/editor/lessons/index.ts';
import { formatExamCode } from '../../../src/editor/practice/index.ts';
import { replaceAll } from '../../support/site/edit-files.ts';
import type { OddHost } from '../../support/site/odd-host.ts';
import { download } from '../../support/site/site-files.ts';
import {
  countAlerts,
  focusFirstGroup,
  koreanLaptop,
  openSite,
  untilEditor,
  untilOffline,
  untilWelcome,
} from '../../support/site/site-tab.ts';
import { inKorean as t } from '../../support/window/korean.ts';
import { partsOf, type Step } from '../../support/window/walk.ts';
import { beginLesson, command, koreanText, openMap, readTemplate, title } from './teacher-window.ts';

/** The file of lessons comes, breaks and goes, on a host that answers a missing file with 200. */
export async function changePublishedLessons(
  browser: Browser,
  step: Step,
  scratch: string,
  host: OddHost,
): Promise<void> {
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
  const { page: author } = await openSite(browser, host, koreanLaptop);
  await step('another browser goes on with a published lesson', async () => {
    await untilWelcome(author);
    await command(author, 'newLesson');
    await author.locator('.quick-input-message', { hasText: 'helm' }).waitFor();
    await author.keyboard.type('helm\n');
    await webviewWith(author, `.facts:has-text("${title}")`);
  });
  await step('saving keeps a lesson that was published after the tab was loaded', async () => {
    const later = { folder: 'week-2', path: 'lesson.yaml', content: Buffer.from('id: week-2') };
    const withLater = formatLessonsFile([...published, later]);
    writeFileSync(file, withLater);
    await command(author, 'saveLessons');
    await author.locator('.quick-input-list-entry', { hasText: 'week-2' }).waitFor();
    const saved = readFileSync(await download(author, scratch, () => author.keyboard.press('Enter')), 'utf8');
    assert.equal(JSON.parse(saved).files.length, JSON.parse(withLater).files.length);
    writeFileSync(file, whole);
  });
  await step('saving asks before it replaces a published lesson', async () => {
    await focusFirstGroup(author);
    await openFile(author, 'ko.md');
    await replaceAll(author, koreanText.replace(title, '다른 제목'));
    await command(author, 'saveLessons');
    const keep = author.locator('.monaco-dialog-box .monaco-button', { hasText: t('Keep the site’s') });
    const saved = readFileSync(await download(author, scratch, () => keep.click()), 'utf8');
    assert.deepEqual([saved.includes(title), saved.includes('다른 제목')], [true, false]);
    await author.context().close();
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
}
