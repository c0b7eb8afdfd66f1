import assert from 'node:assert/strict';
import { readFileSync, writeFileSync } from 'node:fs';
import path from 'node:path';
import type { Frame, Page } from 'playwright-core';
import { runCommand } from '../../../scripts/browser.ts';
import { readLessons } from '../../../scripts/lesson/course.ts';
import { formatProgressFile, noProgress } from '../../../src/editor/lessons/index.ts';
import { noRecord } from '../../../src/editor/practice/index.ts';
import { recordedFile } from '../../releases/releases.ts';
import { downloadClassCsv, enterClassCode, readClassGrid, showClass } from '../../support/site/site-class.ts';
import { upload } from '../../support/site/site-files.ts';
import { focusFirstGroup } from '../../support/site/site-tab.ts';
import { inKorean as t } from '../../support/window/korean.ts';
import { partsOf, type Step } from '../../support/window/walk.ts';
import { findViolations } from '../axe.ts';
import { exportOfPupil } from '../sample-class.ts';
import { title } from './teacher-window.ts';

/** What the teacher has given out and got back. */
interface Homework {
  readonly taskLink: string;
  readonly code: string;
  /** Of 강민아, who has done the lesson's task and the exercise, and of 김민지, who has done neither. */
  readonly exports: readonly string[];
}

const failingGoal = '파드 3개가 준비되었습니다';

/** The teacher reads the exports of a class. Further files are written into `scratch`. */
export async function reviewClass(
  page: Page,
  step: Step,
  scratch: string,
  { taskLink, code, exports }: Homework,
): Promise<void> {
  const { picture, toast } = partsOf(page);
  const write = (name: string, content: string | Buffer): string => {
    writeFileSync(path.join(scratch, name), content);
    return path.join(scratch, name);
  };
  const done = new Map([['first-app', { ...noProgress, commands: ['ls'] }]]);
  const solver = formatProgressFile(done, { ...noRecord, openedByCode: [{ code, isSolved: true, hintCount: 2 }] });
  const files = [...exports, write('=1+1 &amp;-drydock.json', Buffer.from(`\ufeff${solver}`, 'utf16le'))];
  let map!: Frame;

  await step('exports are uploaded together, and each file that is none is named', async () => {
    const bad = [
      write('cut.json', solver.slice(0, 200)),
      write('large.json', ' '.repeat(3e6)),
      write('photo.png', 'x'),
    ];
    await focusFirstGroup(page);
    map = await showClass(page, [...files, ...bad], 'ko');
    await map.getByText(t('Pupils: {0} · Files not read: {1}', 3, 3)).waitFor();
    assert.deepEqual(await map.locator('.class dt').allTextContents(), ['cut.json', 'large.json', 'photo.png']);
    await map.getByText(t('It is larger than {0} MB.', 2)).waitFor();
  });
  await step('the grid has only the begun lessons, and says who is stuck at which goal', async () => {
    const rows = await readClassGrid(map);
    assert.deepEqual(
      rows.map(({ name, stop }) => [name, stop.endsWith(failingGoal)]),
      [
        ['=1+1 &amp;', false],
        ['강민아', false],
        ['김민지', true],
      ],
    );
    const { lessons } = rows.at(-1) ?? assert.fail();
    assert.equal(Object.keys(lessons).length, 2);
    assert.ok(lessons[title]?.endsWith(failingGoal), lessons[title]);
  });
  await step('a link or a code shows who has solved the exercise, and a wrong code is refused', async () => {
    for (const entered of [taskLink, code.toLowerCase().replace('-', ' ')]) {
      assert.ok((await enterClassCode(map, 'ABC')).includes('12'));
      const answer = await enterClassCode(map, entered);
      assert.ok(answer.startsWith(t('Solved by {0} of {1} pupils', 2, 3)), answer);
    }
    assert.deepEqual(
      (await readClassGrid(map)).map(({ result }) => result),
      [`${t('solved')} · ${t('hints: {0}', 2)}`, t('solved'), t('not solved')],
    );
    await picture('site-class-small');
    assert.deepEqual(await findViolations(map), []);
  });
  await step('keys lead from the code to a lesson’s cell and its details', async () => {
    for (const key of ['Tab', 'Tab', 'Tab', 'Tab', 'PageDown', 'End', 'ArrowLeft', 'Enter'])
      await page.keyboard.press(key);
    await map.locator('dialog', { hasText: title }).getByText(failingGoal).waitFor();
    await picture('site-class-details');
    await page.keyboard.press('Escape');
    await map.locator('td[data-lesson]:focus').waitFor();
  });
  await step('the CSV is downloaded, and a name stays text', async () => {
    const file = await downloadClassCsv(map, scratch, 'ko');
    const [, other, , stuck] = readFileSync(file, 'utf8').split('\r\n');
    assert.equal(path.basename(file), 'drydock-class.csv');
    assert.ok(other?.startsWith(`"'=1+1`), other);
    assert.ok(stuck?.includes(`"${failingGoal}","${t('not solved')}",,`), stuck);
  });
  await step('too many files are refused, and 30 pupils of several releases keep the code', async () => {
    const choose = () => map.getByRole('button', { name: t('Other files…') }).click();
    await upload(
      page,
      Array.from({ length: 301 }, (_, at) => write(`${at}.json`, '')),
      choose,
    );
    await toast(t('You chose {0} files. Choose at most {1}.', 301, 300)).waitFor();
    await runCommand(page, 'Notifications: Clear All Notifications');

    const lessons = await readLessons('ko');
    const many = Array.from({ length: 26 }, (_, at) => write(`학생 ${at}.json`, exportOfPupil(lessons, at)));
    await upload(page, [...files, ...many, recordedFile('3bbbc089', 'progress-export.json')], choose);
    await map.getByText(t('Solved by {0} of {1} pupils', 2, 30)).waitFor();
    await picture('site-class-large');
    const isLegendInSight = "document.querySelector('.legend').getBoundingClientRect().bottom <= innerHeight";
    assert.equal(await map.evaluate(isLegendInSight), true);
    // The drawn code heads a column, and some have wide letters.
    await enterClassCode(map, '4DW7-VV2H');
    await map.locator('.class-grid thead', { hasText: '4DW7-VV2H' }).waitFor();
    assert.equal(await map.locator('.class-grid').evaluate((grid) => grid.scrollWidth - grid.clientWidth), 0);
  });
}
