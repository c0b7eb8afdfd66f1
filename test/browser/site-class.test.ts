// @module-tag browser-only
import assert from 'node:assert/strict';
import { readFileSync, writeFileSync } from 'node:fs';
import path from 'node:path';
import type { Page } from 'playwright-core';
import { runCommand, webviewWith } from '../../scripts/browser.ts';
import { readLessons, readPracticeCatalog } from '../../scripts/lesson/course.ts';
import { formatProgressFile, noProgress } from '../../src/editor/lessons/index.ts';
import { formatCode, makeExercise, noRecord } from '../../src/editor/practice/index.ts';
import { recordedFile } from '../releases/releases.ts';
import { koreanTitleOf } from '../support/site/korean-titles.ts';
import { downloadClassCsv, enterClassCode, exportAs, readClassGrid, showClass } from '../support/site/site-class.ts';
import { upload } from '../support/site/site-files.ts';
import { createVisitor, runInTerminal, startSite, untilEditor } from '../support/site/site-tab.ts';
import { visitWithTerminal } from '../support/site/site-terminal.ts';
import { it } from '../support/window/fixture.ts';
import { inKorean } from '../support/window/korean.ts';
import { openLesson } from '../support/window/take-lesson.ts';
import { partsOf } from '../support/window/walk.ts';
import { findViolations } from './axe.ts';
import { exportOfPupil } from './sample-class.ts';

const lessonTitle = '두 가지 설정';
const failingGoal = '컨피그맵 second가 있습니다';
const lessonFiles = {
  'lesson.yaml': `id: settings
minutes: 5
namespace: settings
steps:
  - id: make
    type: do
    checks:
      - { id: first, object: configmaps/first }
      - { id: second, object: configmaps/second }
`,
  'ko.md': `# ${lessonTitle}

설정을 만듭니다.

## make: 컨피그맵 만들기

컨피그맵을 두 개 만드세요.

- check first: 컨피그맵 first가 있습니다
- check second: 컨피그맵 \`second\`가 있습니다
- hint: kubectl create configmap
`,
};
const recipe = { task: 1, seed: 7 };
const code = formatCode(recipe);

it('a teacher sees a class on the site', async ({ browser, scratch, steps: { step } }) => {
  const site = await startSite(scratch);
  const { context, problems } = await createVisitor(browser, site, { viewport: { width: 1366, height: 650 } });
  const page = await context.newPage();
  const { picture, toast } = partsOf(page);
  const write = (name: string, content: string | Buffer): string => {
    writeFileSync(path.join(scratch, name), content);
    return path.join(scratch, name);
  };
  const files: string[] = [];
  const classPage = () => webviewWith(page, '.class-grid');
  await visitWithTerminal(page, site.url);
  await addLesson(page);
  await page.goto(`${site.url}?lang=ko`);
  await untilEditor(page);

  await step('a pupil stops in a teacher’s lesson, opens a code, and exports', async () => {
    const panel = await openLesson(page, lessonTitle, koreanTitleOf('command.openCourse'));
    await page.locator('.xterm-rows:visible', { hasText: 'settings $' }).waitFor();
    await runInTerminal(page, 'kubectl create configmap first', 'first created');
    await panel.locator('li.passed', { hasText: 'first' }).waitFor();
    await runCommand(page, koreanTitleOf('command.openExercise'));
    await page.locator('.quick-input-title', { hasText: inKorean('Code of a puzzle, a task or an exam') }).waitFor();
    await page.keyboard.type(`${code}\n`);
    const exercise = makeExercise(await readPracticeCatalog(), recipe, 'ko');
    await webviewWith(page, `h1:has-text(${JSON.stringify(exercise?.lesson.title)})`);
    const file = await exportAs(page, '김민지', scratch, 'ko');
    assert.equal(JSON.parse(readFileSync(file, 'utf8')).practice.openedByCode[0].code, code);
    files.push(file);
  });
  await step('exports are uploaded together, and each file that is none is named', async () => {
    const done = new Map([['first-app', { ...noProgress, commands: ['ls'] }]]);
    const solver = formatProgressFile(done, { ...noRecord, openedByCode: [{ code, isSolved: true, hintCount: 2 }] });
    files.push(write('=1+1 &amp;-drydock.json', Buffer.from(`\ufeff${solver}`, 'utf16le')));
    const bad = [
      write('cut.json', solver.slice(0, 200)),
      write('large.json', ' '.repeat(3e6)),
      write('photo.png', 'x'),
    ];
    const map = await showClass(page, [...files, ...bad], 'ko');
    await map.getByText(inKorean('Pupils: {0} · Files not read: {1}', 2, 3)).waitFor();
    assert.deepEqual(await map.locator('.class dt').allTextContents(), ['cut.json', 'large.json', 'photo.png']);
    await map.getByText(inKorean('It is larger than {0} MB.', 2)).waitFor();
  });
  await step('the grid has only the begun lessons, with the teacher’s own and its failing goal', async () => {
    const [other, stuck] = await readClassGrid(await classPage());
    assert.deepEqual([other?.name, stuck?.name], ['=1+1 &amp;', '김민지']);
    assert.equal(Object.keys(stuck?.lessons ?? {}).length, 2);
    for (const text of [stuck?.lessons[lessonTitle], stuck?.stop]) assert.ok(text?.endsWith(failingGoal), text);
  });
  await step('a code shows who has solved it, and a wrong one is refused', async () => {
    const map = await classPage();
    assert.ok((await enterClassCode(map, 'ABC')).includes('12'));
    const answer = await enterClassCode(map, code.toLowerCase().replace('-', ' '));
    assert.ok(answer.startsWith(inKorean('Solved by {0} of {1} pupils', 1, 2)), answer);
    assert.deepEqual(
      (await readClassGrid(map)).map(({ result }) => result),
      [`${inKorean('solved')} · ${inKorean('hints: {0}', 2)}`, inKorean('not solved')],
    );
    await picture('site-class-small');
    assert.deepEqual(await findViolations(map), []);
  });
  await step('keys lead from the code to a lesson’s cell and its details', async () => {
    const map = await classPage();
    for (const key of ['Tab', 'Tab', 'Tab', 'Tab', 'PageDown', 'End', 'ArrowLeft', 'Enter'])
      await page.keyboard.press(key);
    await map.locator('dialog', { hasText: lessonTitle }).getByText(failingGoal).waitFor();
    await picture('site-class-details');
    await page.keyboard.press('Escape');
    await map.locator('td[data-lesson]:focus').waitFor();
  });
  await step('the CSV is downloaded, and a name stays text', async () => {
    const file = await downloadClassCsv(await classPage(), scratch, 'ko');
    const [, other, stuck] = readFileSync(file, 'utf8').split('\r\n');
    assert.equal(path.basename(file), 'drydock-class.csv');
    assert.ok(other?.startsWith(`"'=1+1`), other);
    assert.ok(stuck?.includes(`"${failingGoal}","${inKorean('not solved')}",,`), stuck);
  });
  await step('too many files are refused, and 30 pupils of several releases keep the code', async () => {
    const map = await classPage();
    const choose = () => map.getByRole('button', { name: inKorean('Other files…') }).click();
    await upload(
      page,
      Array.from({ length: 301 }, (_, at) => write(`${at}.json`, '')),
      choose,
    );
    await toast(inKorean('You chose {0} files. Choose at most {1}.', 301, 300)).waitFor();
    await runCommand(page, 'Notifications: Clear All Notifications');

    const lessons = await readLessons('ko');
    const many = Array.from({ length: 27 }, (_, at) => write(`학생 ${at}.json`, exportOfPupil(lessons, at)));
    await upload(page, [...files, ...many, recordedFile('3bbbc089', 'progress-export.json')], choose);
    await map.getByText(inKorean('Solved by {0} of {1} pupils', 1, 30)).waitFor();
    await picture('site-class-large');
    const isLegendInSight = "document.querySelector('.legend').getBoundingClientRect().bottom <= innerHeight";
    assert.equal(await map.evaluate(isLegendInSight), true);
    assert.equal(await map.locator('.class-grid').evaluate((grid) => grid.scrollWidth - grid.clientWidth), 0);
  });
  await step('no request has left the site or failed, and nothing has thrown', async () => {
    assert.deepEqual(
      problems.filter((text) => !text.includes('301')),
      [],
    ); // VS Code logs each error that it shows
  });
});

async function addLesson(page: Page): Promise<void> {
  const folder = '.drydock/lessons/settings';
  const writes = Object.entries(lessonFiles).map(
    ([name, text]) => `echo ${Buffer.from(text).toString('base64')} | base64 -d > ${folder}/${name}`,
  );
  await runInTerminal(page, [`mkdir -p ${folder}`, ...writes, 'echo wri""tten'].join(' && '), /written\s*work \$/);
}
