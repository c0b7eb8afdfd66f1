import { mkdirSync, writeFileSync } from 'node:fs';
import { mkdtemp } from 'node:fs/promises';
import path from 'node:path';
import type { Page } from 'playwright-core';
import { buildRelease } from '../../test/releases/build-release.ts';
import { swapBuild } from '../../test/support/window/swap-build.ts';
import { openLesson } from '../../test/support/window/take-lesson.ts';
import { terminalOf } from '../../test/support/window/terminal-parts.ts';
import { startVsCode, type VsCode } from '../../test/support/window/walk.ts';
import { closeWelcome, launchChromium, runCommand, webviewWith } from '../browser.ts';
import { readLessonAt } from '../lesson/course.ts';
import { packageVsix } from '../package.ts';
import { root } from '../root.ts';
import { type Opening, timeOpening } from './lesson-labs.ts';
import { costRow, middleOf, type Row } from './row.ts';
import { logMarks } from './waits.ts';

/** These are imported as finished. None of them follows another, so each leads to a lesson that is not begun. */
const finishedIds = ['first-app', 'manifest', 'rollout', 'namespaces', 'statefulset'];
/** A learner reads a summary for longer. */
const readingMs = 5000;

/** Goes from five summaries to the next lesson, in turn in today's VS Code and in that of 0.6.0. */
export async function measureNextLesson(folder: string): Promise<readonly Row[]> {
  const vsix = await packageVsix();
  const browser = await launchChromium();
  const sides: { readonly code: VsCode; readonly page: Page; readonly openings: Opening[] }[] = [];
  try {
    for (const checkout of [root, buildRelease('30858290').checkout]) {
      const scratch = await mkdtemp(path.join(folder, 'n'));
      const code = await startVsCode({ browser, vsix, scratch }, 'n');
      swapBuild(scratch, checkout);
      await browser.contexts().at(-1)?.addInitScript(logMarks);
      const workspace = path.join(scratch, 'learner');
      mkdirSync(workspace);
      const page = await code.open(workspace);
      sides.push({ code, page, openings: [] });
      await page.setViewportSize({ width: 1366, height: 768 });
      await closeWelcome(page);
      await importFinished(page, workspace);
    }
    for (const id of finishedIds) {
      for (const { page, openings } of sides) openings.push(await timeNext(page, id));
      console.log(id, JSON.stringify(sides.map(({ openings }) => openings.at(-1))));
    }
    return (['step', 'terminal'] as const).map((mark) => {
      const [ours = 0, peer] = sides.map(({ openings }) => middleOf(openings.map((opening) => opening[mark])));
      return costRow(`from Next on a summary to the next lesson's ${mark}; peer: 0.6.0`, ours, 'ms', peer);
    });
  } finally {
    for (const { code } of sides) await code.stop();
    await browser.close();
  }
}

async function importFinished(page: Page, workspace: string): Promise<void> {
  const lessons = await Promise.all(finishedIds.map((id) => readLessonAt(id, 'en')));
  const progress = lessons.map(({ id, steps }) => [id, { doneSteps: steps.map((step) => step.id) }]);
  const file = { kind: 'DrydockProgress', lessons: Object.fromEntries(progress) };
  writeFileSync(path.join(workspace, 'progress.json'), JSON.stringify(file));
  await runCommand(page, 'Drydock: Open Course Map');
  const map = await webviewWith(page, '[role=searchbox]');
  await map.getByText('What I have done').first().click();
  await map.getByText('Import…').click();
  await page.locator('.quick-input-list').getByText('progress.json').click();
  await map
    .locator('.record')
    .nth(finishedIds.length - 1)
    .waitFor();
}

async function timeNext(page: Page, finishedId: string): Promise<Opening> {
  const panel = await openLesson(page, (await readLessonAt(finishedId, 'en')).title);
  const next = panel.locator('[data-focus=next]');
  await terminalOf(page).shows(new RegExp(`${finishedId} \\$$`));
  while (!(await next.innerText()).includes(' · ')) {
    await next.click();
    await page.waitForTimeout(readingMs / 10);
  }
  await page.waitForTimeout(readingMs);
  return timeOpening(page, next, new RegExp(`(?<![\\w-])(?!${finishedId} )[\\w-]+ \\$$`));
}
