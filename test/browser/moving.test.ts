import assert from 'node:assert/strict';
import { copyFileSync, existsSync, mkdirSync, readdirSync, readFileSync, writeFileSync } from 'node:fs';
import path from 'node:path';
import type { Frame, Page } from 'playwright-core';
import { answerInput, closeWelcome, runCommand, webviewWith } from '../../scripts/browser.ts';
import { readLessonAt } from '../../scripts/lesson/course.ts';
import { formatProgressFile, noProgress } from '../../src/editor/lessons/index.ts';
import { formatCode, lessonIdOf } from '../../src/editor/practice/index.ts';
import { it } from '../support/window/fixture.ts';
import { inKorean } from '../support/window/korean.ts';
import { openLesson } from '../support/window/take-lesson.ts';
import { terminalOf } from '../support/window/terminal-parts.ts';
import { partsOf, startVsCode, type Walk } from '../support/window/walk.ts';
import { agree } from './practice-page.ts';

const task = { task: 1, seed: 1 };
/** The open step of each lesson, counted from 1, and a file that its learner has changed. */
const begun = [
  { id: 'labels', stepNumber: 6, file: 'files/any-kubia.yaml' },
  { id: 'rollout', stepNumber: 10, file: 'files/shop.yaml' },
];

/** In Korean, between two profiles with their own home folders. */
it('all work moves to another computer, and its lessons go on there', async ({ walk }) => {
  const old = await startComputer(walk, 'a');
  const archive = path.join(old.work, 'work.tgz');

  await walk.step('a learner works in two lessons, the project, an exercise and the terminal', async () => {
    const progress = new Map();
    for (const { id, stepNumber, file } of begun) {
      const doneSteps = (await readLessonAt(id, 'ko')).steps.slice(0, stepNumber - 1).map((step) => step.id);
      progress.set(id, { ...noProgress, doneSteps, sceneId: 'earlier', isInOwnLab: true });
      write(old.stored('lessons', id, file), `# mine in ${id}\n`);
    }
    progress.set('project-1', { ...noProgress, doneSteps: ['plan', 'pods'], sceneId: 'earlier', isInOwnLab: true });
    write(old.projectFile, '# mine in the project\n');
    writeFileSync(path.join(old.work, 'progress.json'), formatProgressFile(progress));
    await importFile(old.page, 'progress.json');
    await old.page.locator('.statusbar-item', { hasText: inKorean('Lessons imported: {0} of {1}', 3, 3) }).waitFor();

    const panel = await openTask(old.page);
    await panel.locator('[data-focus=hint]').click();
    await panel.locator('.hint:not(.advice)').waitFor();
    const terminal = terminalOf(old.page);
    await terminal.prompt();
    await terminal.enter(`echo '# my task' > task.yaml; echo 'alias hi="echo mo""ved"' > ~/.bashrc; echo wri""tten`);
    await terminal.shows('written');
  });
  await walk.step('the export offers two things, and says what the archive has', async () => {
    await runCommand(old.page, 'Drydock: Export Progress or Work');
    await old.page.locator('.monaco-dialog-box').waitFor();
    await partsOf(old.page).picture('moving-1-export');
    await agree(old.page, 'All my work');
    await chooseFile(old.page, archive);
    await partsOf(old.page).toast(inKorean('Of the open folder, it has only the lessons.')).waitFor();
    await partsOf(old.page).picture('moving-2-exported');
  });
  await old.stop();

  const { page, stored, work, projectFile } = await startComputer(walk, 'b');
  await walk.step('the import asks for trust before it writes a file', async () => {
    copyFileSync(archive, path.join(work, 'work.tgz'));
    await importFile(page, 'work.tgz');
    await page.locator('.monaco-dialog-box', { hasText: '~/.bashrc' }).waitFor();
    await partsOf(page).picture('moving-3-trust');
    assert.equal(existsSync(stored('lessons', 'labels')), false);
    await agree(page, 'Trust and import all');
    await partsOf(page).toast(formatCode(task)).waitFor();
    await partsOf(page).picture('moving-4-imported');
    await runCommand(page, 'Notifications: Clear All Notifications');
  });
  await walk.step('the exercise has its file and its hint, and the terminal its alias', async () => {
    await (await openTask(page)).locator('.hint:not(.advice)').waitFor();
    assert.equal(readFileSync(stored('lessons', lessonIdOf(task), 'task.yaml'), 'utf8'), '# my task\n');
    const terminal = terminalOf(page);
    await terminal.prompt();
    await terminal.enter('hi');
    await terminal.shows('moved');
  });
  for (const { id, stepNumber, file } of begun)
    await walk.step(`${id} goes on at step ${stepNumber} with the learner’s file`, async () => {
      const panel = await openLesson(page, (await readLessonAt(id, 'ko')).title);
      await panel.getByRole('button', { name: inKorean('Rebuild the lab') }).click();
      await page.locator('.monaco-dialog-box').waitFor();
      await partsOf(page).picture(`moving-5-${id}-question`);
      await agree(page, 'Rebuild the lab');
      await panel.locator('.replayed').waitFor({ timeout: 180_000 });
      await partsOf(page).picture(`moving-6-${id}`);

      assert.notEqual(
        await panel
          .locator('.bar button')
          .nth(stepNumber - 1)
          .getAttribute('aria-current'),
        null,
      );
      assert.equal(readFileSync(stored('lessons', id, file), 'utf8'), `# mine in ${id}\n`);
      assert.ok(!readdirSync(stored('lessons', id)).includes('drydock-backup'));
    });
  await walk.step('the project, which has no replay, goes on with its step and its file', async () => {
    const project = await readLessonAt('project-1', 'ko');
    const panel = await openLesson(page, project.title);
    const goOn = panel.getByRole('button', { name: inKorean('Go on with my files and steps') });
    await goOn.waitFor();
    await partsOf(page).picture('moving-7-project-offer');
    await goOn.click();
    await panel.locator('h1', { hasText: project.steps[2]?.title ?? '' }).waitFor();
    await goOn.waitFor({ state: 'detached' });
    await panel.locator('[data-focus=next]').waitFor();
    await partsOf(page).picture('moving-8-project');
    assert.equal(readFileSync(projectFile, 'utf8'), '# mine in the project\n');
  });
  await walk.step('the progress for a teacher has every done step, and none counts as shown', async () => {
    const file = path.join(work, 'teacher.json');
    await runCommand(page, 'Drydock: Export Progress or Work');
    await agree(page, 'Progress for a teacher');
    await answerInput(page, inKorean('Your name'), '');
    await chooseFile(page, file);
    await page.locator('.statusbar-item', { hasText: 'teacher.json' }).waitFor();
    const { lessons } = JSON.parse(readFileSync(file, 'utf8'));
    for (const { id, stepNumber } of begun)
      assert.deepEqual([lessons[id].doneSteps.length, lessons[id].playedSteps], [stepNumber - 1, []]);
    assert.deepEqual(lessons['project-1'].doneSteps, ['plan', 'pods']);
  });
});

async function startComputer(walk: Walk, name: string) {
  const home = path.join(walk.scratch, `home-${name}`);
  const work = path.join(home, 'work');
  write(path.join(work, 'mine.txt'), '');
  const code = await startVsCode(walk, name, { settings: { 'drydock.language': 'ko' }, environment: { HOME: home } });
  const page = await code.open(work);
  await page.setViewportSize({ width: 1366, height: 650 });
  await closeWelcome(page);
  const stored = (...names: readonly string[]) => path.join(code.lab, '..', ...names);
  return { page, work, stop: code.stop, stored, projectFile: path.join(home, 'drydock-guestbook/files/web.yaml') };
}

function write(file: string, text: string): void {
  mkdirSync(path.dirname(file), { recursive: true });
  writeFileSync(file, text);
}

async function importFile(page: Page, name: string): Promise<void> {
  await runCommand(page, 'Drydock: Import Progress or Work');
  await page.locator('.quick-input-list').getByText(name).click();
}

/** Only for a file in the open folder, because the dialog ignores OK while it changes its folder. */
async function chooseFile(page: Page, file: string): Promise<void> {
  await page.locator('.quick-input-list .monaco-list-row', { hasText: '..' }).first().waitFor();
  await page.locator('.quick-input-widget input[type=text]').fill(file);
  await page.locator('.quick-input-widget .monaco-button', { hasText: 'OK' }).click();
}

async function openTask(page: Page): Promise<Frame> {
  await runCommand(page, 'Drydock: Open Puzzle or Task by Code');
  await answerInput(page, inKorean('Code of a puzzle, a task or an exam'), formatCode(task));
  return webviewWith(page, `.type:text("${inKorean('Task')}")`);
}
