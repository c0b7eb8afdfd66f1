/** What a teacher and the pupils do in a Korean tab. */
import { readFileSync } from 'node:fs';
import path from 'node:path';
import type { Frame, Page } from 'playwright-core';
import { runCommand, webviewWith } from '../../../scripts/browser.ts';
import { root } from '../../../scripts/root.ts';
import { koreanTitleOf } from '../../support/site/korean-titles.ts';
import { focusFirstGroup, untilShown } from '../../support/site/site-tab.ts';
import { goOn } from '../../support/window/take-lesson.ts';

export const title = '1주차 실습';
export const readTemplate = (name: string): string => readFileSync(path.join(root, 'media', 'my-lesson', name), 'utf8');
export const koreanText = readTemplate('ko.md').replace('내 레슨', title);

export async function command(page: Page, name: 'newLesson' | 'saveLessons'): Promise<void> {
  await focusFirstGroup(page);
  await runCommand(page, koreanTitleOf(`command.${name}`));
}

export async function openMap(page: Page): Promise<Frame> {
  await runCommand(page, koreanTitleOf('command.openCourse'));
  return webviewWith(page, '[role=searchbox]');
}

/** Answers the first step of the lesson that a link has opened. */
export async function beginLesson(page: Page): Promise<Frame> {
  const lesson = await webviewWith(page, `.facts:has-text("${title}")`);
  await lesson.locator('.option').first().click();
  await goOn(lesson);
  await untilShown(page, '$');
  await lesson.locator('.checks').waitFor();
  return lesson;
}
