// @module-tag fixed-ports
import assert from 'node:assert/strict';
import { cpSync, readFileSync, writeFileSync } from 'node:fs';
import path from 'node:path';
import { openFile, runCommand, webviewWith } from '../../scripts/browser.ts';
import { root } from '../../scripts/root.ts';
import { isAlive, lockHolder } from '../../src/platform/real/index.ts';
import { it } from '../support/window/fixture.ts';
import { lessonLabOf, storedLessonLabs } from '../support/window/lesson-labs.ts';
import { clearWindow } from '../support/window/start-over.ts';
import { goOn, openLesson } from '../support/window/take-lesson.ts';
import { terminalOf } from '../support/window/terminal-parts.ts';
import { openWindow, type UserWindow } from '../support/window/user-window.ts';
import { partsOf } from '../support/window/walk.ts';
import { readAsBook } from './course/book.ts';
import { chooseWays } from './course/ways.ts';

it('a learner finds their way through the course, and a teacher adds to it', async ({ walk }) => {
  const folder = path.join(walk.scratch, 'work');
  cpSync(path.join(root, 'media', 'sample-workspace'), folder, { recursive: true });
  cpSync(path.join(root, 'media', 'my-lesson'), path.join(folder, '.drydock', 'lessons', 'my-lesson'), {
    recursive: true,
  });
  const window = await openWindow(walk, { settings: { 'drydock.autoStart': 'never' } });
  await readExtensionPage(window);
  await readAsBook(window);

  await clearWindow(window);
  await runCommand(window.page, 'Drydock: Start Cluster');
  await window.page.locator('.statusbar-item', { hasText: 'My lab · 3 nodes' }).waitFor();
  await useCourseMap(window);

  await clearWindow(window);
  await chooseWays(window);
});

/** The page that VS Code shows for a VSIX that was packed without a repository. */
function readExtensionPage({ page, step }: UserWindow): Promise<void> {
  return step('the extension’s page has no broken picture and no dead link', async () => {
    await page.locator('.activitybar [aria-label^="Extensions"]').first().click();
    await page.locator('.extension-list-item .name', { hasText: 'Drydock' }).first().click();
    const readme = await webviewWith(page, 'h2:has-text("The first minute")');
    await partsOf(page).picture('91-extension-page');
    assert.equal(await readme.locator('img:not([src^=https]), a:not([href^=http], [href^="#"])').count(), 0);
    await page.locator('.activitybar [aria-label^="Explorer"]').first().click();
  });
}

/** The map, the glossary, the learner's record and a teacher's new lesson. */
async function useCourseMap({ page, step, lab, workspace }: UserWindow): Promise<void> {
  const { picture } = partsOf(page);
  const openMap = async (tab: string) => {
    await runCommand(page, 'Drydock: Open Course Map');
    const map = await webviewWith(page, '[role=searchbox]');
    await map.locator('nav button', { hasText: tab }).click();
    return map;
  };
  const chooseFile = async (name: string, said: string) => {
    await page.locator('.quick-input-list .monaco-list-row', { hasText: 'kubia' }).first().waitFor();
    await page.locator('.quick-input-widget input[type=text]').fill(path.join(workspace, name));
    await page.locator('.quick-input-widget .monaco-button', { hasText: 'OK' }).click();
    await page.locator('.statusbar-item', { hasText: said }).waitFor();
  };

  await step('the course map shows the way, and finds lessons by a term in either language', async () => {
    const map = await openMap('Recommended order');
    await map.locator('[aria-current=step]', { hasText: 'Containers: why we use them' }).waitFor();
    await map.getByText(/0 of \d+ lessons and 0 of \d+ broken clusters done./).waitFor();
    await map.locator('section:last-child', { hasText: /About \d+ hours to go./ }).waitFor();
    await picture('60-course-map');
    await map.getByRole('searchbox').fill('축출');
    assert.equal(await map.locator('.lesson strong').first().innerText(), 'Nodes: failure, eviction and taints');
    assert.match(await map.locator('.passage mark').first().innerText(), /^eviction$/i);
    await map.locator('dt', { hasText: /^eviction$/ }).waitFor();
    await picture('61-course-search');
  });
  await step('a term is explained in a lesson and in a manifest', async () => {
    const lesson = await openLesson(page, 'Authentication and authorization: 401 and 403');
    await webviewWith(page, '.summary'); // the graph opens beside it
    await lesson.locator('.term', { hasText: 'token' }).hover();
    await lesson.locator('.meaning', { hasText: 'A secret string that proves who you are.' }).waitFor();
    await picture('62-term');
    await lesson.locator('.option').first().click();
    await lesson.locator('button.notes').click();
    await lesson.locator('.note textarea').fill('401 <> 403');
    await openFile(page, 'kubia-rc.yaml');
    await page.locator('.view-line').getByText('replicas', { exact: true }).first().click();
    await runCommand(page, 'Show or Focus Hover');
    await page.locator('.monaco-hover', { hasText: 'One of several pods created from the same template.' }).waitFor();
    await picture('63-manifest-term');
  });
  await step('what was done can be printed, exported, reset and imported again', async () => {
    const map = await openMap('What I have done');
    const note = map.locator('.record li', { hasText: '401 <> 403' });
    await note.waitFor();
    await picture('64-record');
    await map.getByText('Save for printing…').click();
    await chooseFile('record.html', 'record.html');
    assert.match(readFileSync(path.join(workspace, 'record.html'), 'utf8'), /<li>401 &#60;&#62; 403<\/li>/);
    await map.getByText('Export…').click();
    await page.locator('.monaco-dialog-box .monaco-button', { hasText: 'All my work' }).click();
    await chooseFile('work.tgz', 'work.tgz');
    assert.equal(storedLessonLabs(lab).length, 1);
    await map.getByText('Start the course over…').click();
    await page.locator('.monaco-dialog-box .monaco-button', { hasText: 'Start over' }).click();
    await map.getByText('What you do in a lesson is listed here').waitFor();
    assert.deepEqual(storedLessonLabs(lab), []);
    await page.locator('.statusbar-item', { hasText: 'My lab · 3 nodes' }).waitFor();
    await map.getByText('Import…').click();
    await chooseFile('work.tgz', 'Lessons imported');
    await note.waitFor();
  });
  await step('the editor applies a lesson’s file in the lesson’s namespace, and the graph comes back', async () => {
    const lesson = await openLesson(page, 'ReplicationControllers: healing and scaling');
    await lesson.locator('.option').first().click();
    await lesson.locator('[data-focus=next]:not([aria-disabled])').click();
    await lesson.locator('.link', { hasText: 'kubia-rc.yaml' }).click();
    await page.locator('.breadcrumbs-control', { hasText: 'heal-and-scale' }).waitFor();
    await partsOf(page).lens('not in the cluster').waitFor();
    await partsOf(page).lens('Apply').click();
    await partsOf(page).lens('1/1 ready').waitFor();
    await goOn(lesson);
    await page.locator('.tab.active', { hasText: 'Cluster Graph: Lesson lab' }).waitFor();
  });
  await step('until the next lesson’s lab runs, the graph is empty and the terminal says why it waits', async () => {
    const graph = await webviewWith(page, '.pod');
    const map = await openMap('Recommended order');
    const pid = (await lockHolder(lessonLabOf(lab, 'heal-and-scale'))) ?? assert.fail('the lab does not run');
    process.kill(pid, 'SIGSTOP'); // the next lab waits for this one to end
    try {
      await map.locator('.lesson strong', { hasText: 'Labels and selectors' }).click();
      await terminalOf(page).shows(/when the lesson’s lab is ready\.$/);
      await graph.locator('.summary', { hasNotText: 'ready' }).waitFor();
      assert.ok(await page.locator('.statusbar-item', { hasText: 'Lesson lab: starting' }).isVisible());
      await picture('64-between-labs');
    } finally {
      if (isAlive(pid)) process.kill(pid, 'SIGCONT');
    }
    await terminalOf(page).shows(/labels \$$/);
    await graph.locator('.pod').first().waitFor();
  });
  await step('a teacher’s lesson opens, follows its files, and has its mistakes marked', async () => {
    await runCommand(page, 'Drydock: Write a New Lesson');
    await page.locator('.quick-input-title', { hasText: 'Name of the new lesson' }).waitFor();
    await page.locator('.quick-input-widget input[type=text]').press('Enter');
    const lesson = await webviewWith(page, 'h1:has-text("From one to three")');
    const texts = path.join(workspace, '.drydock', 'lessons', 'my-lesson', 'en.md');
    writeFileSync(texts, readFileSync(texts, 'utf8').replace('From one to three', 'Three of a kind'));
    await page.locator('.view-line', { hasText: 'minutes' }).click();
    await page.keyboard.press('End');
    await page.keyboard.type(' ');
    await page.keyboard.press('ControlOrMeta+S');
    await lesson.locator('h1', { hasText: 'Three of a kind' }).waitFor();
    await page.keyboard.type('\nuses');
    await page.keyboard.press('Control+Space');
    await page.locator('.suggest-widget', { hasText: 'usesWholeCluster' }).waitFor();
    await page.locator('.squiggly-error').first().waitFor();
    await picture('65-teacher');
    await runCommand(page, 'View: Revert and Close Editor');
    await page.locator('.tab.dirty').waitFor({ state: 'detached' });
  });
}
