import assert from 'node:assert/strict';
import { mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import path from 'node:path';
import type { Page } from 'playwright-core';
import { answerInput, closeAllEditors, closeWelcome, runCommand, webviewWith } from '../../scripts/browser.ts';
import { readLessons, readPracticeCatalog } from '../../scripts/lesson/course.ts';
import { until } from '../../scripts/lesson/until.ts';
import { formatProgressFile, noProgress } from '../../src/editor/lessons/index.ts';
import { parsePath } from '../../src/editor/practice/fields.ts';
import {
  type Action,
  drawPuzzle,
  type Exercise,
  formatCode,
  makeExercise,
  parseCode,
} from '../../src/editor/practice/index.ts';
import { toYaml } from '../../src/formats/index.ts';
import { exportOfPupil } from './sample-class.ts';
import { inKorean } from '../support/window/korean.ts';
import { terminalOf } from '../support/window/terminal-parts.ts';
import { it } from '../support/window/fixture.ts';
import { partsOf, setTheme, startVsCode, type Step } from '../support/window/walk.ts';
import { press, startShortExam, agree, reload, storedIn, openPractice } from './practice-page.ts';

/** Longer than the views wait before they show a reason. */
const quietMs = 5000;
const catalog = await readPracticeCatalog();

interface Window {
  readonly page: Page;
  readonly step: Step;
  readonly workspace: string;
  /** The extension's global storage. */
  readonly storage: string;
}

/** Puzzles, a code, a short exam and a teacher's page: in Korean, on a laptop's screen, with nothing on the PATH. */
it('a learner practises with puzzles and an exam', async ({ walk }) => {
  const [bin, workspace] = [path.join(walk.scratch, 'no-bin'), path.join(walk.scratch, 'practice-class')];
  for (const folder of [bin, path.join(workspace, '.vscode')]) mkdirSync(folder, { recursive: true });
  writeFileSync(path.join(workspace, '.vscode', 'settings.json'), '{}');
  const code = await startVsCode(walk, 'practice', {
    settings: { 'drydock.language': 'ko' },
    environment: { PATH: bin, VSCODE_CLI: '1' },
  });
  const page = await code.open(workspace);
  await page.setViewportSize({ width: 1366, height: 768 });
  await closeWelcome(page);
  const window = { page, step: walk.step, workspace, storage: path.dirname(code.lab) };
  for (const part of [beginner, byCode, exam, examByCode, teacher]) await part(window);
});

const exerciseOf = (code: string) =>
  makeExercise(catalog, parseCode(code) ?? assert.fail(code), 'ko') ?? assert.fail(code);
async function beginner({ page, step, workspace }: Window): Promise<void> {
  const { picture } = partsOf(page);
  await step('without a finished lesson, the page names one, and a puzzle opens on request', async () => {
    const map = await openPractice(page);
    await map.locator('.callout .link').waitFor();
    await picture('practice-1-page');
    await press(map, 'One fault hides another');
    await agree(page, 'Include everything');
    const panel = await webviewWith(page, '.exercise h1');
    await terminalOf(page).prompt();
    await page.locator('.terminal-wrapper .xterm-rows > div').nth(15).waitFor({ state: 'attached' }); // it has the height
    await picture('practice-2-puzzle');
    for (const count of [1, 2, 3]) {
      await panel.locator('[data-focus=hint]').click();
      await panel.locator('.hint h2', { hasText: inKorean('Hint {0}', count) }).waitFor();
    }
    await panel.locator('[data-focus=lesson]').first().waitFor();
    await picture('practice-3-hints');
  });
  await step('a puzzle changes its language, and starts over', async () => {
    const panel = await webviewWith(page, '.exercise h1');
    const settings = path.join(workspace, '.vscode', 'settings.json');
    writeFileSync(settings, '{ "drydock.language": "en" }');
    await panel.locator('.hint', { hasText: 'There are two mistakes' }).waitFor();
    writeFileSync(settings, '{}');
    await press(panel, 'Start over');
    await agree(page, 'Start over');
    await panel.locator('[data-focus=hint]').waitFor();
    assert.equal(await panel.locator('.hint:not(.advice)').count(), 0);
  });
}

async function byCode({ page, step, storage }: Window): Promise<void> {
  const { picture } = partsOf(page);
  const wanted = catalog.faults.find(({ id }) => id === 'selector-value');
  const code = formatCode(drawPuzzle(catalog, { ...catalog, level: 1, wanted }, () => 0) ?? assert.fail());
  const shown = () => webviewWith(page, `.code:text("${code}")`);
  const left = () => ['exercises', 'lessons'].flatMap((name) => storedIn(path.join(storage, name)));
  const untilEarlierAreDeleted = () =>
    until(
      () => left().join(),
      () => left().length === 2,
    );
  await step('a wrong code says why it does not open, and a right one opens', async () => {
    const map = await openPractice(page);
    const enter = async (text: string) => {
      await map.locator('.practice [type=text]').fill(text);
      await map.locator('.practice [type=text]').press('Enter');
    };
    await map.locator('.practice [type=text]').fill('ABC');
    await map.locator('nav [aria-current=page]').dispatchEvent('click'); // as when the command's message comes late
    assert.equal(await map.locator('.practice [type=text]:focus').count(), 1, 'the field has lost the focus');
    await enter('ABC');
    await map.getByRole('alert').getByText('8자').waitFor();
    await enter(formatCode({ task: 255, seed: 1 }));
    await map.getByRole('alert').getByText('상위 버전의 Drydock').waitFor();
    await picture('practice-4-code');
    await enter(code.toLowerCase().replace('-', ' '));
    await (await shown()).locator('.checks').waitFor();
  });
  await step('a puzzle comes back after a reload, and no view marks its fault', async () => {
    await reload(page);
    await untilEarlierAreDeleted();
    await (await shown()).locator('.checks .waiting').first().waitFor();
    const graph = await webviewWith(page, '.cover');
    await page.waitForTimeout(quietMs);
    await picture('practice-5-quiet');
    assert.equal(await graph.locator('.pod, .dead, .nowhere').count(), 0);
    await graph.locator('.tab', { hasText: inKorean('Objects') }).click();
    await (await shown()).locator('[data-focus=hint]').click();
    await graph.locator('.ob-missing').first().waitFor();
    await graph.locator('.tab', { hasText: inKorean('Apps') }).click();
    await graph.locator('.nowhere').waitFor();
  });
  await step('a repair solves it, and the next puzzle leaves nothing of the earlier ones', async () => {
    const panel = await shown();
    await press(panel, 'Open the terminal');
    await solve(page, exerciseOf(code), storage);
    await panel.locator('.ways li', { hasText: 'kubectl set selector' }).waitFor();
    await panel.locator('.note').scrollIntoViewIfNeeded();
    await picture('practice-7-solved');
    const startedMs = performance.now();
    await press(panel, 'Next puzzle');
    await panel.locator('.checks .waiting').first().waitFor();
    console.log(`    the next puzzle took ${Math.round(performance.now() - startedMs)} ms`);
    await untilEarlierAreDeleted();
    const { namespace } = exerciseOf(await panel.locator('.code').innerText()).lesson;
    await terminalOf(page).enter('kubectl get ns -l lab.drydock.dev/lesson -o name | xargs echo left:');
    await terminalOf(page).shows(`left: namespace/${namespace}\n`);
  });
  await step('a task has a file for manifests, and its solution fits the panel', async () => {
    const { number } =
      catalog.tasks.find(({ solution }) => JSON.stringify(solution).includes('NetworkPolicy')) ?? assert.fail();
    await runCommand(page, 'Drydock: Open Puzzle or Task by Code');
    await answerInput(page, inKorean('Code of a puzzle, a task or an exam'), formatCode({ task: number, seed: 1 }));
    await agree(page, 'Open the exercise'); // a command has begun the puzzle before it
    const panel = await webviewWith(page, `.type:text("${inKorean('Task')}")`);
    await panel.locator('[data-focus=scratch]').click();
    await page.locator('.tab.active', { hasText: 'task.yaml' }).waitFor();
    for (const index of [0, 1, 2]) {
      await panel.locator('[data-focus=hint]').click();
      await panel.locator('.hint:not(.advice)').nth(index).waitFor();
    }
    await picture('practice-7-task');
    assert.ok(
      await panel
        .locator('.hint pre code')
        .first()
        .evaluate((block) => block.scrollWidth <= block.clientWidth),
    );
  });
}

async function exam({ page, step, storage }: Window): Promise<void> {
  const { picture } = partsOf(page);
  let solvedCount = 0;
  await step('an exam has no hints, its tasks come in any order, and its clock survives a reload', async () => {
    await startShortExam(await openPractice(page), 'CKAD');
    await page.locator('.monaco-dialog-box', { hasText: '삭제됩니다' }).waitFor(); // the task before it is not solved
    await agree(page, 'Start the exam');
    await (await webviewWith(page, '.exam-tasks')).locator('.checks').waitFor();
    await reload(page);
    const panel = await webviewWith(page, '.clock:text-matches("(29|30)분")');
    for (const button of (await panel.locator('.exam-tasks button').all()).reverse()) {
      await button.click();
      await button.and(panel.locator('[aria-current]')).waitFor();
      const title = await panel.locator('h1').innerText();
      assert.equal(await panel.locator('[data-focus=hint], .code').count(), 0);
      const tasks = storedIn(path.join(storage, 'exercises')).map((id) => exerciseOf(id.slice(-9)));
      const task =
        tasks.find(({ lesson }) => lesson.title.replaceAll('`', '') === title.replaceAll('`', '')) ??
        assert.fail(title);
      if (solvedCount === 2 || !canSolve(task)) continue;
      await press(panel, 'Open the terminal');
      await solve(page, task, storage);
      await button.getByText('✓').waitFor();
      assert.equal(await panel.locator('.result').count(), 0);
      solvedCount++;
      await picture('practice-8-exam');
    }
    await panel.locator('[data-focus=scratch], .checklist.complete').first().waitFor();
    await picture('practice-9-exam');
    await press(panel, 'End the exam');
    await agree(page, 'End the exam');
  });
  await step('the score has each domain, with solutions and lessons', async () => {
    const map = await webviewWith(page, '.score');
    assert.equal(await map.locator('summary', { hasText: '✓' }).count(), solvedCount);
    assert.equal(await page.locator('.tab', { hasText: inKorean('Course Map') }).count(), 1);
    await map.locator('.score:first-child .verdict.bad .primary').waitFor();
    assert.equal(await map.locator('.primary').count(), 1);
    await picture('practice-10-score');
    await map.locator('summary', { hasText: '✗' }).first().press('Enter');
    await map.locator('details[open] .link').scrollIntoViewIfNeeded();
    await setTheme(page, 'Light Modern');
    await picture('practice-11-solution');
    await until(
      () => 'the tasks stay',
      () => storedIn(path.join(storage, 'exercises')).length === 0,
    );
  });
}

const answer = (page: Page, title: string, text: string) => answerInput(page, inKorean(title), text);

async function examByCode({ page, step }: Window): Promise<void> {
  const { picture } = partsOf(page);
  await step('tasks from the list give one code, which starts their exam', async () => {
    const map = await openPractice(page);
    await press(map, 'Pick tasks…');
    const tasks = catalog.tasks.filter(({ domain }) => domain === 'design').slice(0, 2);
    for (const { title } of tasks) await page.locator('.quick-input-list').getByText(title.ko, { exact: true }).click();
    await picture('practice-11-list');
    await page.locator('.quick-input-widget .monaco-button', { hasText: 'OK' }).click();
    await answer(page, 'Time limit in minutes', '45');
    const code = await map.locator('.assignment code').innerText();
    await picture('practice-11-code');
    await map.locator('.practice [type=text]').fill(code);
    await press(map, 'Open the code');
    await agree(page, 'Start the exam');
    const panel = await webviewWith(page, '.clock:text-matches("4[45]분")');
    assert.equal(await panel.locator('.exam-tasks button').count(), 2);
    await press(panel, 'End the exam');
    await agree(page, 'End the exam');
    await webviewWith(page, `.verdict:has-text("${code}") .primary`);
  });
}

async function teacher({ page, step, workspace }: Window): Promise<void> {
  const choose = async (name?: string) => {
    const input = page.locator('.quick-input-widget input[type=text]');
    await page.locator('.quick-input-list .monaco-list-row', { hasText: '..' }).first().waitFor();
    if (name !== undefined) await input.fill(path.join(workspace, name));
    await page.locator('.quick-input-widget .monaco-button', { hasText: 'OK' }).click();
  };
  await step('a teacher sees who is stuck where, and which files are no exports', async () => {
    // In a map that is open already, the command could turn the page back after the first click.
    await closeAllEditors(page);
    const map = await openPractice(page);
    await press(map, 'What I have done');
    await press(map, 'Export…');
    await agree(page, 'Progress for a teacher');
    await answer(page, 'Your name', '학생 1');
    await choose();
    await page.locator('.statusbar-item', { hasText: '학생 1-drydock.json' }).waitFor();
    const stuck = formatProgressFile(new Map([['quiet-shop', { ...noProgress, commands: ['kubectl get pods'] }]]));
    const files = {
      '<img src=x>.json': stuck,
      ['학생 2.json'.normalize('NFD')]: Buffer.from(`\ufeff${stuck}`, 'utf16le'),
      'newer.json': readFileSync(path.join(workspace, '학생 1-drydock.json'), 'utf8').replace(
        'Version": 2',
        'Version": 3',
      ),
      'large.json': ' '.repeat(3_000_000),
      'notes.txt': 'no export',
    };
    for (const [name, content] of Object.entries(files)) writeFileSync(path.join(workspace, name), content);
    await press(map, 'For teachers: a class’s progress…');
    await choose('');
    await map.getByText(inKorean('Pupils: {0} · Files not read: {1}', 3, 3)).waitFor();
    assert.deepEqual(await map.locator('tbody th bdi').allTextContents(), ['<img src=x>', '학생 1', '학생 2']);
    await map.getByText(inKorean('Where several have stopped')).waitFor();
    await map.locator('tbody th').nth(1).click();
    assert.match(await map.locator('dialog').innerText(), /셀렉터의 잘못된 레이블 ×[\s\S]*힌트 \d개[\s\S]*\d+%/);
    await partsOf(page).picture('practice-12-pupil');
    await press(map, 'Close');
  });
  await step('30 pupils and all lessons fit the screen, keys reach the answers, and a CSV has them', async () => {
    const lessons = await readLessons('ko');
    for (let number = 3; number < 30; number++)
      writeFileSync(path.join(workspace, `학생 ${number}.json`), exportOfPupil(lessons, number));
    const map = await webviewWith(page, '.class-grid');
    await press(map, 'Read again');
    await map.locator('tbody tr').nth(29).waitFor();
    await partsOf(page).picture('practice-12-class');
    const hidden = await map
      .locator('.class-grid')
      .evaluate((grid) => [grid.scrollWidth - grid.clientWidth, grid.scrollHeight - grid.clientHeight]);
    assert.deepEqual(hidden, [0, 0]);
    await map.locator('thead th').first().click();
    for (const key of ['PageDown', 'ArrowRight', 'Enter']) await page.keyboard.press(key);
    await map.locator('dialog dd', { hasText: '=1+1 <b>9</b>' }).first().waitFor();
    await page.keyboard.press('Escape');
    await map.locator('tbody tr:nth-child(10) td:focus').waitFor();
    await press(map, 'Save as CSV…');
    await choose();
    await page.locator('.statusbar-item', { hasText: 'practice-class.csv' }).waitFor();
    assert.match(readFileSync(path.join(workspace, 'practice-class.csv'), 'utf8'), /^\ufeff"학생",.*"'=1\+1 <b>9/s);
    await setTheme(page, 'Dark High Contrast');
    await partsOf(page).picture('practice-12-contrast');
  });
  await step('starting the course over forgets the score, and an import brings it back', async () => {
    const map = await openPractice(page);
    await press(map, 'What I have done');
    await press(map, 'Start the course over…');
    await agree(page, 'Start over');
    await press(map, 'Practise');
    await map.locator('.callout .link').waitFor();
    await map.locator('.score').waitFor({ state: 'detached' });
    await press(map, 'What I have done');
    await press(map, 'Import…');
    await choose('학생 1-drydock.json');
    await press(map, 'Practise');
    await map.locator('.score').waitFor();
  });
  await step('after the wide page of a class, an exercise has its graph and terminal again', async () => {
    await press(await openPractice(page), 'One fault');
    await agree(page, 'Include everything');
    await terminalOf(page).prompt();
    await page.locator('.tab.active', { hasText: inKorean('Cluster Graph') }).waitFor();
    await partsOf(page).picture('practice-13-after-class');
  });
}

/** The walk reads no answers from the terminal, and opens no editor. */
const canSolve = ({ lesson, solution }: Exercise) =>
  lesson.steps.every(({ checks }) => checks.every(({ kind }) => kind !== 'answer')) &&
  solution.every((action) => typeof action === 'string' || !('in' in action));

async function solve(page: Page, { lesson, solution }: Exercise, storage: string): Promise<void> {
  const terminal = terminalOf(page);
  const folder = path.join(storage, 'lessons', lesson.id);
  for (const action of solution) {
    await terminal.prompt();
    const run = commandFor(action, (file, text) => writeFileSync(path.join(folder, file), text));
    await terminal.runs({ run }, () => terminal.enter(run));
  }
}

function commandFor(action: Action, write: (file: string, text: string) => void): string {
  if (typeof action === 'string') return action;
  if ('write' in action) {
    write(action.write, action.text);
    return `cat ${action.write}`;
  }
  if ('apply' in action) {
    write('task.yaml', toYaml(action.apply));
    return 'kubectl apply -f task.yaml';
  }
  assert.ok('set' in action);
  const patch = Object.entries(action.set).map(([field, value]) => {
    const keys = parsePath(field).map((key) => String(key).replaceAll('/', '~1'));
    return { op: value === null ? 'remove' : 'add', path: `/${keys.join('/')}`, value };
  });
  return `kubectl patch ${action.edit} --type=json -p '${JSON.stringify(patch)}'`;
}
