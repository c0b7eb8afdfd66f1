import { readdirSync, rmSync } from 'node:fs';
import path from 'node:path';
import type { Page } from 'playwright-core';
import { closeAllEditors, runCommand } from '../../../scripts/browser.ts';
import { until } from '../../../scripts/lesson/until.ts';
import { lockHolder } from '../../../src/platform/real/index.ts';
import { agree } from './take-lesson.ts';
import { type Files, type UserWindow, writeFiles } from './user-window.ts';

/** Gives a walk's next part an empty window, a folder with only these files, and a new lab that runs. */
export async function startOver(window: UserWindow, files: Files = {}): Promise<void> {
  const { page, lab, translate } = window;
  await replaceFiles(window, files);

  const before = await lockHolder(lab);
  await runCommand(page, 'Drydock: Reset Cluster');
  await agree(page);
  const isNew = async (): Promise<boolean> => ![before, undefined].includes(await lockHolder(lab));
  await until(() => 'the lab does not start again', isNew, 100);
  await page.locator('.statusbar-item', { hasText: `${translate('My lab')} · ` }).waitFor();
}

/** Gives a walk's next part an empty window, and an Explorer with only these files. The lab stays as it is. */
export async function replaceFiles(window: UserWindow, files: Files): Promise<void> {
  const { page, workspace } = window;
  await clearWindow(window);

  for (const name of readdirSync(workspace)) rmSync(path.join(workspace, name), { recursive: true });
  writeFiles(workspace, files);
  await runCommand(page, 'Refresh Explorer');
  const [first] = Object.keys(files);
  if (first !== undefined) await untilIndexed(page, path.basename(first));
}

/** *Go to File* reads the folder when it opens. Until that has ended, each search uses the list from the time before. */
async function untilIndexed(page: Page, name: string): Promise<void> {
  const input = page.locator('.quick-input-widget input').first();
  const row = page.locator('.quick-input-list .monaco-list-row', { hasText: name }).first();
  await page.keyboard.press('ControlOrMeta+P');
  const searchAgain = async (): Promise<boolean> => {
    if (await row.isVisible()) return true;
    for (const text of ['', name]) await input.fill(text);
    return false;
  };
  await until(() => `Go to File does not find ${name}`, searchAgain, 1000);
  await input.press('Escape');
}

/** Closes the editors, a lesson, the terminals and the notifications. Unsaved text is lost. */
export async function clearWindow({ page, translate }: UserWindow): Promise<void> {
  const unsaved = page.locator('.tab.dirty');
  for (let count = await unsaved.count(); count > 0; count = await unsaved.count()) {
    await unsaved.first().click();
    await runCommand(page, 'View: Revert and Close Editor');
    await unsaved.nth(count - 1).waitFor({ state: 'detached' });
  }

  await runCommand(page, 'Terminal: Kill All Terminals');
  await closeAllEditors(page);
  const inOwnLab = new RegExp(`${translate('My lab')} · |Drydock: ${translate('stopped')}`);
  await page.locator('.statusbar-item', { hasText: inOwnLab }).waitFor();
  await page.locator('.part.sidebar').waitFor(); // a lesson gives it back
  await runCommand(page, 'Notifications: Clear All Notifications');
}
