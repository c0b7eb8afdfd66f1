/** Changes files in the editor. The context needs the permissions `clipboard-read` and `clipboard-write`. */
import path from 'node:path';
import type { Frame, Page } from 'playwright-core';
import { closeTab } from '../../../scripts/browser.ts';
import { lessonsFolder } from '../../../scripts/lesson/course.ts';
import { until } from '../../../scripts/lesson/until.ts';
import {
  applyEdit,
  type Edit,
  type FileAction,
  textAfter,
} from '../../../src/editor/extension/course/player/learner-script.ts';
import type { LessonStep } from '../../../src/editor/lessons/index.ts';
import { saveFile } from './site-tab.ts';

/** As in `[the count](files/web.yaml#replicas)`. */
const markdownLink = /\[([^\]]+)\]\(([^#)]+)/g;

/** Opens a file of the shown step by its link or button, changes it, and saves it. */
export async function changeFile(panel: Frame, lessonId: string, step: LessonStep, action: FileAction): Promise<void> {
  const page = panel.page();
  const name = path.basename(action.file);
  const link = [...step.body.matchAll(markdownLink)].find(([, , target]) => target === action.file);
  const label = link?.[1]?.replaceAll('`', '') ?? name;
  await panel.locator('main :is(.link, .work > .row button):visible', { hasText: label }).first().click();
  await page.locator(`.monaco-editor.focused[data-uri$="/${name}"]`).waitFor();

  if (await page.locator('.tab.dirty').isVisible()) await saveFile(page); // the link may have added a space for the cursor
  const isOwnText = action.from === undefined && action.text === undefined;
  const text = isOwnText ? await copyAll(page) : action.text;
  await replaceAll(page, textAfter({ ...action, text }, path.join(lessonsFolder, lessonId), ''));
}

/** Changes the file that `kubectl edit` has opened, and closes it. */
export async function changeEditedObject(page: Page, edit: Edit): Promise<void> {
  const uri = await page.locator('.monaco-editor.focused[data-uri*="kubectl-edit"]').getAttribute('data-uri');
  await replaceAll(page, applyEdit(await copyAll(page), edit));
  await closeTab(page, path.basename(uri ?? ''));
}

/** The editor draws only the lines in sight, so its text goes through the clipboard. */
async function copyAll(page: Page): Promise<string> {
  let text = '';
  await page.evaluate(`navigator.clipboard.writeText('')`);
  await page.keyboard.press('ControlOrMeta+A');
  await page.keyboard.press('ControlOrMeta+C');
  const isCopied = async () => (text = await page.evaluate<string>('navigator.clipboard.readText()')) !== '';
  await until(() => 'the editor copies nothing', isCopied, 100);
  return text;
}

/** Pastes, because the editor would indent typed lines. */
export async function replaceAll(page: Page, text: string): Promise<void> {
  await page.evaluate(`navigator.clipboard.writeText(${JSON.stringify(text)})`);
  await page.keyboard.press('ControlOrMeta+A');
  await page.keyboard.press('ControlOrMeta+V');
  await page.locator('.tab.dirty').waitFor();
  await saveFile(page);
}
