import assert from 'node:assert/strict';
import { cpSync, readFileSync } from 'node:fs';
import path from 'node:path';
import type { Frame, Page } from 'playwright-core';
import { closeTab, openFile, reloadWindow, runCommand, webviewWith } from '../../scripts/browser.ts';
import { namedDesktopCode } from '../../scripts/desktop-code.ts';
import { root } from '../../scripts/root.ts';
import { it } from '../support/window/fixture.ts';
import { clearWindow } from '../support/window/start-over.ts';
import { untilStored } from '../support/window/stored-state.ts';
import { goOn } from '../support/window/take-lesson.ts';
import { terminalOf } from '../support/window/terminal-parts.ts';
import { laptop, openWindow } from '../support/window/user-window.ts';
import { partsOf, type Step } from '../support/window/walk.ts';
import { keepPromptInView } from './layout/prompt.ts';
import { laptopPage } from './lesson-fit.ts';
import { expectLayout, inFront, type Layout, readLayout } from './window-parts.ts';

const title = 'ReplicationControllers: healing and scaling';
const graph = 'Cluster Graph: Lesson lab';

/** A lesson takes the window of a user who is at work, and gives it back. */
it('the panes follow a lesson, and the user’s layout comes back', async ({ walk }) => {
  cpSync(path.join(root, 'media', 'sample-workspace'), path.join(walk.scratch, 'at-work'), { recursive: true });
  const window = await openWindow(walk, {
    folder: 'at-work',
    size: laptop,
    settings: { 'workbench.editor.enablePreview': false },
  });
  const { page, step, lab } = window;
  const readSettings = () => readFileSync(path.join(lab, '..', '..', '..', 'settings.json'), 'utf8');
  const settings = readSettings();
  const own = await setUpWork(page);
  await onLaptop(page, own, step);
  await laterOn(page, lab, own, step);
  await step('no setting has changed', async () => assert.equal(readSettings(), settings));

  await clearWindow(window);
  await page.setViewportSize(laptop);
  await keepPromptInView(window);
});

/** Two columns with an unsaved file, the side bar, and a terminal in the panel. */
async function setUpWork(page: Page): Promise<Layout> {
  await openFile(page, 'kubia-rc.yaml');
  await page.locator('.view-line').first().click();
  await page.keyboard.type(' # mine');
  await page.keyboard.press('ControlOrMeta+2');
  await openFile(page, 'kubia-service.yaml');
  await runCommand(page, 'Drydock: Open Drydock Terminal');
  await terminalOf(page).prompt();
  await expectLayout(page, ({ groups, bars }) => [groups.map(({ tabs }) => tabs), bars], [
    ['*kubia-rc.yaml•', '*kubia-service.yaml'],
    ['sidebar', 'panel'],
  ]);
  return readLayout(page);
}

async function openLesson(page: Page): Promise<Frame> {
  await runCommand(page, 'Drydock: Open Lesson');
  await page
    .locator('.quick-input-list .monaco-list-row', { hasText: 'Containers: why we use them' })
    .first()
    .waitFor();
  assert.doesNotMatch(await page.locator('.quick-input-list').innerText(), /\p{sc=Hangul}/u);
  await page.keyboard.type(title);
  await page.locator('.quick-input-list .monaco-list-row.focused', { hasText: title }).waitFor();
  await page.keyboard.press('Enter');
  return webviewWith(page, '.bar');
}

const closeLesson = (page: Page) => page.locator('.tab', { hasText: title }).first().click({ button: 'middle' });

async function onLaptop(page: Page, own: Layout, step: Step): Promise<void> {
  const terminal = terminalOf(page);
  await step('a lesson gets the full height, and the terminal its rows below the graph', async () => {
    const lesson = await openLesson(page);
    await expectLayout(page, (layout) => [inFront(layout), layout.bars], [[title, graph, title], []]);
    await terminal.shows(/heal-and-scale \$$/);
    const size = await lesson.evaluate<typeof laptopPage>('({ width: innerWidth, height: innerHeight })');
    // VS Code rounds, and some versions have thinner borders.
    const isAsMeasured = [size.width - laptopPage.width, size.height - laptopPage.height].every(
      (px) => px >= -1 && px <= 10,
    );
    assert.ok(isAsMeasured, `the lesson has ${JSON.stringify(size)}`);
    await page.locator('.terminal-wrapper .xterm-rows > div').nth(9).waitFor();
    await partsOf(page).picture('70-layout');
  });
  await step('files open above the terminal, and the graph comes back after kubectl edit', async () => {
    await terminal.enter('kubectl edit node node-3');
    await expectLayout(page, inFront, [title, 'node-node-3.yaml', title]);
    await closeTab(page, 'node-3.yaml');
    await expectLayout(page, inFront, [title, graph, title]);
    await page.locator('.tab', { hasText: title }).first().click();
    await openFile(page, 'nginx-deployment.yaml');
    await expectLayout(page, inFront, [title, 'nginx-deployment.yaml', title]);
    await closeTab(page, 'nginx-deployment.yaml');
  });
  await step('the user’s layout comes back, and the terminal’s program goes on in the panel', async () => {
    await terminal.enter('cat');
    await closeLesson(page);
    await expectLayout(page, (layout) => layout, own);
    await terminal.enter('still here');
    await terminal.shows(/\nstill here\nstill here$/);
  });
  await step('after its program, the terminal is back in the user’s folder and namespace, and has k', async () => {
    await page.keyboard.press('Control+C');
    await terminal.shows(/at-work \$$/);
    await page.keyboard.type('k get servicea\t');
    await terminal.shows(/k get serviceaccounts$/);
    await terminal.enter(' default -o jsonpath=in:{.metadata.namespace}');
    await terminal.shows('in:default');
  });
}

/** True if a stored editor group has the lesson behind another tab. */
function hasHiddenLesson(state: string): boolean {
  let isHidden = false;
  JSON.parse(state, (_, group: { editors?: { value: string }[]; mru: number[] } | null) => {
    isHidden ||=
      group?.editors?.some(({ value }, at) => value.includes('drydock.lesson') && at !== group.mru[0]) === true;
    return group;
  });
  return isHidden;
}

async function laterOn(page: Page, lab: string, own: Layout, step: Step): Promise<void> {
  await step('it also comes back after a reload, with the lesson’s tab hidden', async () => {
    await openLesson(page);
    await expectLayout(page, inFront, [title, graph, title]);
    await page.locator('.tab .monaco-icon-label', { hasText: 'kubia-rc.yaml' }).click(); // the tabs may still scroll
    // In a browser, VS Code stores a window's state only every few seconds, and not at a reload.
    if (!namedDesktopCode) await untilStored(page, lab, 'memento/workbench.parts.editor', hasHiddenLesson);
    page.once('dialog', (dialog) => void dialog.accept());
    await reloadWindow(page);
    await webviewWith(page, '.summary');
    await closeLesson(page);
    await expectLayout(page, (layout) => layout, own);
  });
  await step('a large screen keeps its side bar, and a file finds room after the graph was closed', async () => {
    await page.setViewportSize({ width: 1920, height: 1080 });
    await closeTab(page, 'kubia-service.yaml');
    const lesson = await openLesson(page);
    await expectLayout(page, (layout) => [inFront(layout), layout.bars], [[title, graph, title], ['sidebar']]);
    await partsOf(page).picture('71-layout-large');
    await closeTab(page, graph);
    await lesson.locator('.option').first().click();
    await goOn(lesson);
    await lesson.locator('.link', { hasText: 'kubia-rc.yaml' }).click();
    await expectLayout(page, inFront, [title, 'kubia-rc.yaml', title]);
  });
}
