import assert from 'node:assert/strict';
import { existsSync, readFileSync, writeFileSync } from 'node:fs';
import path from 'node:path';
import type { Frame } from 'playwright-core';
import { reloadWindow, runCommand, webviewWith } from '../../../scripts/browser.ts';
import { readLessonAt } from '../../../scripts/lesson/course.ts';
import { until } from '../../../scripts/lesson/until.ts';
import { inKorean } from '../../support/window/korean.ts';
import { storedLessonLabs } from '../../support/window/lesson-labs.ts';
import { agree, goOn, openLesson } from '../../support/window/take-lesson.ts';
import { terminalOf } from '../../support/window/terminal-parts.ts';
import type { UserWindow } from '../../support/window/user-window.ts';
import { partsOf } from '../../support/window/walk.ts';

const finished = ['first-app', 'labels'];

/** The prompt names the lab, vi's text outlives its terminal, and only the learner deletes a lab. */
export async function keepDraftsAndLabs({ page, step, lab, workspace }: UserWindow): Promise<void> {
  const { picture, toast } = partsOf(page);
  const terminal = terminalOf(page);
  const open = async (id: string): Promise<Frame> => openLesson(page, (await readLessonAt(id, 'ko')).title);
  const closeLesson = () =>
    page.locator('.tab[data-resource-name^="webview-drydock.lesson"]').click({ button: 'middle' });
  const draftOf = (name: string): string => path.join(lab, '..', 'unsaved', name);
  const typeIntoVi = async (line: string, text: string): Promise<void> => {
    await terminal.enter(line);
    await terminal.shows(':wq');
    await page.keyboard.type(`i${text}`);
    await terminal.shows(text);
  };
  const openRecord = async (): Promise<Frame> => {
    await runCommand(page, 'Drydock: Open Course Map');
    const map = await webviewWith(page, '[role=searchbox]');
    await map.getByText(inKorean('What I have done')).first().click();
    return map;
  };

  await step('the user’s terminal names the lesson’s lab, and says how to get back', async () => {
    await runCommand(page, 'Drydock: Open Drydock Terminal');
    await terminal.shows(/\nwork \$$/);
    await (await open('heal-and-scale')).locator('.option').first().click();
    await goOn(await webviewWith(page, '.option'));
    await terminal.shows(/레슨을 닫으세요\.\n\[레슨 실습\] heal-and-scale \$$/);
    await picture('kept-1-prompt');
  });
  await step('Retry keeps the text of a vi on a node, whose lab it deletes', async () => {
    const panel = await webviewWith(page, '[data-focus=retry]');
    await terminal.enter('ssh node-1');
    await terminal.shows(/#$/);
    await typeIntoVi('vi /root/node.yaml', 'kind: OnNode');
    await panel.locator('[data-focus=retry]').click();
    await agree(page);
    await toast('1-node.yaml').waitFor();
    await picture('kept-2-notification');
    await panel.locator('.replayed').waitFor();
    await terminal.shows(/1-node\.yaml[\s\S]*heal-and-scale \$$/);
    await picture('kept-3-line');
    assert.equal(readFileSync(draftOf('1-node.yaml'), 'utf8'), 'kind: OnNode\n');
  });
  await step('closing the lesson leaves vi running, and then gives the user’s prompt back', async () => {
    await typeIntoVi('vi discarded.yaml', 'kind: Discarded');
    await closeLesson();
    await page.locator('.statusbar-item', { hasText: inKorean('My lab') }).waitFor();
    await page.locator('.part.panel .terminal-wrapper.active').waitFor();
    await terminal.shows('kind: Discarded');
    await terminal.focus();
    await page.keyboard.press('Escape');
    await terminal.enter(':q!');
    await terminal.shows(/\nwork \$$/);
    assert.ok(!existsSync(draftOf('1-discarded.yaml')));
  });
  await step('a reload keeps the text too, and the next window says where', async () => {
    await typeIntoVi('vi mine.yaml', 'kind: Mine');
    await reloadWindow(page);
    await toast('1-mine.yaml')
      .getByRole('button', { name: inKorean('Open the copy') })
      .click();
    await page.locator('.view-line', { hasText: 'Mine' }).waitFor();
  });
  await step('the course map shows the labs’ size, and deletes the finished ones after asking', async () => {
    const lessons = await Promise.all(finished.map((id) => readLessonAt(id, 'en')));
    const progress = lessons.map(({ id, steps }) => [id, { doneSteps: steps.map((step) => step.id) }]);
    const file = path.join(workspace, 'progress.json');
    writeFileSync(file, JSON.stringify({ kind: 'DrydockProgress', lessons: Object.fromEntries(progress) }));
    await (await openRecord()).getByText(inKorean('Import…')).click();
    await page.locator('.quick-input-list', { hasText: 'progress.json' }).getByText('progress.json').click();
    await (await webviewWith(page, '.record')).locator('.record').nth(finished.length).waitFor();
    for (const id of finished) {
      await open(id);
      await until(
        () => `${id} has no lab`,
        () => existsSync(path.join(lab, '..', 'lesson-labs', id, 'lab', 'kubeconfig')),
      );
    }
    await closeLesson();

    const map = await openRecord();
    const button = map.locator('.stored-labs .button', { hasText: '2개' });
    await button.waitFor();
    await picture('kept-4-size');
    await button.click();
    await page.locator('.monaco-dialog-box').waitFor();
    await picture('kept-5-question');
    assert.deepEqual(storedLessonLabs(lab), ['first-app', 'heal-and-scale', 'labels']);
    await agree(page);
    await map.locator('.stored-labs .button').waitFor({ state: 'detached' });
    assert.deepEqual(storedLessonLabs(lab), ['heal-and-scale']);
  });
}
