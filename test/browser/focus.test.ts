import assert from 'node:assert/strict';
import { cpSync } from 'node:fs';
import path from 'node:path';
import type { Frame, Page } from 'playwright-core';
import { closeAllEditors, runCommand, webviewWith } from '../../scripts/browser.ts';
import { readLessonAt } from '../../scripts/lesson/course.ts';
import { until } from '../../scripts/lesson/until.ts';
import { it } from '../support/window/fixture.ts';
import { inKorean } from '../support/window/korean.ts';
import { clearWindow } from '../support/window/start-over.ts';
import { goOn, openLesson } from '../support/window/take-lesson.ts';
import { terminalOf } from '../support/window/terminal-parts.ts';
import { laptop, openWindow } from '../support/window/user-window.ts';
import { partsOf, type Step, withChat } from '../support/window/walk.ts';
import { followSteps } from './focus/panes.ts';
import { expectLayout, inFront } from './window-parts.ts';

/** A learner changes to Korean, and types without waiting for the window. */
it('texts, keys, panes and the focus go where the learner expects them', async ({ walk }) => {
  cpSync(
    path.join(import.meta.dirname, 'testdata', 'panes'),
    path.join(walk.scratch, 'work', '.drydock', 'lessons', 'panes'),
    { recursive: true },
  );
  const window = await openWindow(walk, {
    size: laptop,
    settings: {
      ...withChat.settings,
      'terminal.integrated.fontSize': 15,
      // Where it is installed, its rows are lower than their estimate.
      'terminal.integrated.fontFamily': 'NanumGothicCoding',
    },
    keepsWelcome: true,
  });
  await besideWelcome(window.page, window.step);
  await inLesson(window.page, window.step);
  await clearWindow({ ...window, translate: inKorean });
  await followSteps(window);
});

async function besideWelcome(page: Page, step: Step): Promise<void> {
  const { picture } = partsOf(page);
  const welcome = await webviewWith(page, 'button.start:not(:empty)', 180_000);
  await webviewWith(page, '.summary');
  await step('the welcome page’s button has the focus whenever the page gets it', async () => {
    await runCommand(page, 'View: Focus Last Editor Group');
    await welcome.locator('button.start:focus').waitFor({ state: 'detached' });
    await runCommand(page, 'View: Focus First Editor Group');
    await welcome.locator('button.start:focus').waitFor();
  });
  await step('the trees’ headers follow a change of language', async () => {
    const header = (...texts: string[]) => page.locator(`.pane-header[aria-label^="${texts.join(' - ')}"]`).waitFor();
    await page.locator('.activitybar [aria-label^="Drydock"]').first().click();
    await page.locator('.statusbar-item', { hasText: 'My lab · ' }).waitFor();
    await header('Cluster', 'My lab');
    await welcome.locator('button[lang=ko]').click();
    await header(inKorean('Cluster'), inKorean('My lab'));
    await header(inKorean('Lessons'));
    await picture('focus-1-headers');
  });
  await step('a new manifest leaves the graph in sight', async () => {
    const graph = page.locator('.tab', { hasText: inKorean('Cluster Graph') });
    await graph.click();
    await page.locator('.editor-group-container.active', { has: graph }).waitFor();
    await runCommand(page, 'Drydock: New Manifest');
    await expectLayout(page, inFront, ['Untitled-1', inKorean('Cluster Graph')]);
    await picture('focus-2-new-manifest');
  });
  await closeAllEditors(page);
}

async function inLesson(page: Page, step: Step): Promise<void> {
  const { picture, toast } = partsOf(page);
  const terminal = terminalOf(page);
  const open = async (): Promise<Frame> => openLesson(page, (await readLessonAt('heal-and-scale', 'ko')).title);
  await runCommand(page, 'Drydock: Open Drydock Terminal');
  await terminal.shows(/\nwork \$$/);
  const lesson = await open();
  await lesson.locator('.option').first().click();
  await goOn(lesson);
  await terminal.shows(/heal-and-scale \$$/);

  await step('keys that are typed as a lesson’s file opens replace its mark', async () => {
    const changed = page.locator('.view-line', { hasText: '7' });
    await lesson.locator('.link', { hasText: 'kubia-rc.yaml' }).first().click();
    await until(
      () => 'no key reaches the file',
      async () => {
        await page.keyboard.type('777');
        return (await changed.count()) > 0;
      },
      1,
    );
    assert.match((await changed.allInnerTexts()).join('\n'), /^\s+replicas:\s7+$/);
    await picture('focus-3-mark');
    await page.keyboard.press('ControlOrMeta+S');
    await page.locator('.tab.dirty').waitFor({ state: 'detached' });
  });
  await step('vi keeps the focus when the lesson is closed', async () => {
    await terminal.enter('vi notes.txt');
    await terminal.shows(':wq');
    await page.keyboard.type('ibefore');
    await terminal.shows('before');
    await page.locator('.tab[data-resource-name^="webview-drydock.lesson"]').click({ button: 'middle' });
    await expectLayout(page, ({ groups, bars }) => [groups.length, bars], [1, ['sidebar', 'panel', 'auxiliarybar']]);
    await page.locator('.statusbar-item', { hasText: `${inKorean('My lab')} · ` }).waitFor();
    await page.keyboard.type(' after');
    await terminal.shows('before after');
    await picture('focus-4-vi');
  });
  await step('a notification does not take Escape from vi', async () => {
    await runCommand(page, 'Drydock: Check This Computer');
    await toast(inKorean('Copy')).waitFor();
    await terminal.focus();
    await page.keyboard.press('Escape');
    await terminal.enter(':q!');
    await terminal.shows(/\nwork \$$/);
  });
  await step('after Close All Editors in a lesson, the panel has a Drydock terminal again', async () => {
    await open();
    await terminal.shows(/heal-and-scale \$$/);
    await terminal.focus();
    await closeAllEditors(page);
    await expectLayout(page, ({ bars }) => bars, ['sidebar', 'panel', 'auxiliarybar']);
    await terminal.shows(/^Drydock [\s\S]*\nwork \$$/);
    assert.equal(await page.locator('.terminal-wrapper').count(), 1);
    await picture('focus-5-close-all');
  });
  await step('a panel that was closed before the lesson stays closed', async () => {
    await runCommand(page, 'View: Toggle Panel Visibility');
    await expectLayout(page, ({ bars }) => bars, ['sidebar', 'auxiliarybar']);
    await open();
    await terminal.shows(/heal-and-scale \$$/);
    await closeAllEditors(page);
    await page.locator('.statusbar-item', { hasText: `${inKorean('My lab')} · ` }).waitFor();
    await expectLayout(page, ({ bars }) => bars, ['sidebar', 'auxiliarybar']);
    assert.equal(await page.locator('.terminal-wrapper').count(), 0);
  });
}
