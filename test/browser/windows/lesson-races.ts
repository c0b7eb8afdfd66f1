import assert from 'node:assert/strict';
import { existsSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import path from 'node:path';
import type { Frame, Page } from 'playwright-core';
import { runCommand, webviewWith } from '../../../scripts/browser.ts';
import { readLessonAt } from '../../../scripts/lesson/course.ts';
import { until } from '../../../scripts/lesson/until.ts';
import { isLocked } from '../../../src/editor/extension/cluster/lab/lab-folder.ts';
import { lockHolder } from '../../../src/platform/real/index.ts';
import { inKorean } from '../../support/window/korean.ts';
import { lessonLabOf } from '../../support/window/lesson-labs.ts';
import { agree, openLesson, pressNext } from '../../support/window/take-lesson.ts';
import { terminalOf } from '../../support/window/terminal-parts.ts';
import type { UserWindow } from '../../support/window/user-window.ts';
import { partsOf } from '../../support/window/walk.ts';

/** A lesson has one owner, whatever overlaps. No lesson may be begun. It ends in Korean, with a stopped lab. */
export async function overlapInLessons({ page, step, code, scratch, workspace }: UserWindow): Promise<void> {
  const labOf = (id: string) => lessonLabOf(code.lab, id);
  const open = async (id: string, window: Page = page) => openLesson(window, (await readLessonAt(id, 'en')).title);
  const atStep = (panel: Frame, number: number) =>
    panel
      .locator('.bar button')
      .nth(number - 1)
      .and(panel.locator('[aria-current]'))
      .waitFor();

  await step('a double click on Next skips no reading', async () => {
    const panel = await open('labels');
    await panel.locator('.option').first().click();
    const next = panel.locator('[data-focus=next]:not([aria-disabled])');
    await next.waitFor();
    await panel.locator('.note').scrollIntoViewIfNeeded();
    await next.evaluate(async (button) => {
      button.click();
      await new Promise((resolve) => setTimeout(resolve, 20));
      if (button.isConnected) button.click();
    });
    await atStep(panel, 2);
    await panel.locator('.note').scrollIntoViewIfNeeded();
    await next.dblclick({ delay: 150 });
    await atStep(panel, 3);
    await panel.locator('[data-focus=back]').click(); // its answer comes after those of all earlier clicks
    await atStep(panel, 2);
  });
  await step('a second window follows a replay, and never says that the work is gone', async () => {
    const panel = await open('manifest');
    const startAt = async (number: number) => {
      await panel
        .locator('.bar button')
        .nth(number - 1)
        .click();
      await agree(page);
      await atStep(panel, number);
      await panel.locator('.replayed').waitFor();
    };
    await startAt(5);
    const second = await code.open(path.join(scratch, 'third'));
    await second.locator('.statusbar-item', { hasText: /Drydock|3 nodes/ }).waitFor();
    const other = await open('manifest', second);
    await atStep(other, 5);
    await terminalOf(second).shows(/manifest \$$/);
    await other.evaluate(`globalThis.texts = new Set();
      new MutationObserver(() => texts.add(document.body.innerText)).observe(document.body, { childList: true, subtree: true })`);
    await startAt(7);
    await atStep(other, 7);
    await other.locator('[data-focus=next], [data-focus=lead]').waitFor();
    assert.doesNotMatch(await other.evaluate<string>('[...texts].join()'), /no longer has what you made/);
    await second.close();
  });
  await step('the next lesson’s lab starts during the recap, and is deleted if it is not used', async () => {
    const { id, steps } = await readLessonAt('first-app', 'en');
    const lessons = { [id]: { doneSteps: steps.map((step) => step.id) } };
    writeFileSync(path.join(workspace, 'progress.json'), JSON.stringify({ kind: 'DrydockProgress', lessons }));
    await runCommand(page, 'Drydock: Open Course Map');
    const map = await webviewWith(page, '[role=searchbox]');
    await map.getByText('What I have done').first().click();
    await map.getByText('Import…').click();
    await page.locator('.quick-input-list').getByText('progress.json').click();
    await page.locator('.statusbar-item', { hasText: 'Lessons imported' }).waitFor();
    const ahead = labOf('heal-and-scale');
    // Only a lab that has never had a folder starts ahead, and starting the course over leaves that folder.
    assert.equal(await isLocked(ahead), false);
    rmSync(path.dirname(ahead), { recursive: true, force: true });
    const untilAhead = () =>
      until(
        () => 'no lab has started ahead',
        () => isLocked(ahead),
      );

    await open(id);
    await untilAhead();
    await open('labels');
    await until(
      () => 'the unused lab stays',
      () => !existsSync(path.dirname(ahead)),
    );

    const panel = await open(id);
    await untilAhead();
    const pid = await lockHolder(ahead);
    await pressNext(panel);
    await panel.locator('.lesson-summary').waitFor();
    await pressNext(panel);
    await terminalOf(page).shows(/heal-and-scale \$$/);
    await terminalOf(page).enter('kubectl get nodes');
    await terminalOf(page).shows('node-3');
    assert.equal(await lockHolder(ahead), pid);
    await partsOf(page).picture('races-next-lesson');
  });
  await step('a change of language gives new texts, and starts no stopped lab', async () => {
    await runCommand(page, 'Drydock: Stop Cluster');
    await page.locator('.statusbar-item', { hasText: 'stopped' }).waitFor();
    const file = path.join(scratch, 'profile', 'User', 'settings.json');
    await runCommand(page, 'Preferences: Open User Settings (JSON)');
    await page.locator('.monaco-editor.focused[data-uri$="settings.json"]').waitFor();
    await page.keyboard.press('ControlOrMeta+A');
    await page.keyboard.insertText(
      JSON.stringify({ ...JSON.parse(readFileSync(file, 'utf8')), 'drydock.language': 'ko' }),
    );
    await page.keyboard.press('ControlOrMeta+S');
    await page
      .locator('.tab', { hasText: (await readLessonAt('heal-and-scale', 'ko')).title })
      .first()
      .waitFor();
    await page.locator('.statusbar-item', { hasText: inKorean('stopped') }).waitFor();
    await partsOf(page).picture('races-stopped');
    assert.equal(await isLocked(labOf('heal-and-scale')), false);
  });
}
