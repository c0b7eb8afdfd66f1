import assert from 'node:assert/strict';
import { statSync, writeFileSync } from 'node:fs';
import path from 'node:path';
import type { Frame, Page } from 'playwright-core';
import { runCommand, webviewWith } from '../../../scripts/browser.ts';
import {
  lessonsFolder,
  readCourse,
  readCourseFile,
  readLessonAt,
  readLessons,
} from '../../../scripts/lesson/course.ts';
import {
  type Action,
  parseLearnerScript,
  textAfter,
} from '../../../src/editor/extension/course/player/learner-script.ts';
import { until } from '../../../scripts/lesson/until.ts';
import { setSpeed } from '../../../src/editor/extension/cluster/break/break-choices.ts';
import type { ClusterSession } from '../../../src/editor/extension/cluster/connection/session.ts';
import { fillIn, fillInKnown } from '../../../src/editor/lessons/fill-in.ts';
import {
  type Lesson,
  type LessonCheck,
  noProgress,
  valueAt,
  variantsOf,
  wordsOfPorts,
} from '../../../src/editor/lessons/index.ts';
import { inKorean } from './korean.ts';
import { connectToLab, lessonLabOf } from './lesson-labs.ts';
import { untilBaseline } from './stored-state.ts';
import { terminalOf } from './terminal-parts.ts';
import { typeText } from './typist.ts';
import { partsOf } from './walk.ts';

/** Opens a lesson from the course map, and returns its page. The site's palette has its own `mapTitle` in Korean. */
export async function openLesson(page: Page, title: string, mapTitle = 'Drydock: Open Course Map'): Promise<Frame> {
  await runCommand(page, mapTitle);
  const map = await webviewWith(page, '[role=searchbox]');
  await map.locator('nav button').first().click();
  await map.locator('.lesson strong').getByText(title, { exact: true }).click();
  return webviewWith(page, `.facts:has-text(${JSON.stringify(title)})`);
}

/** Opens a lesson that is not begun. For another way than the usual one, it presses that way's button. */
export async function openWay(page: Page, { id, title }: Lesson, language: 'en' | 'ko'): Promise<Frame> {
  const [usual, ...others] = variantsOf(readCourse(language).variants, id);
  const way = others.find((other) => other.id === id);
  if (usual === undefined || way === undefined) return openLesson(page, title);
  const panel = await openLesson(page, (await readLessonAt(usual.id, language)).title);
  await panel.locator('.bar button').first().click(); // the usual way may be done
  await panel.getByRole('button', { name: way.name }).click();
  return webviewWith(page, `.facts:has-text(${JSON.stringify(title)})`);
}

/** Goes to the next step that is no reading. */
export async function goOn(panel: Frame): Promise<void> {
  do {
    const title = await panel.locator('h1').elementHandle();
    await pressNext(panel);
    await title?.waitForElementState('hidden');
  } while ((await panel.locator('main .reading').count()) > 0);
}

/** Presses the button of a finished lesson that leads to `next`. Undefined if it has none. */
export async function goOnTo(panel: Frame, next: Lesson, language: 'en' | 'ko'): Promise<Frame | undefined> {
  const readOn = language === 'ko' ? inKorean('Read on ↓') : 'Read on ↓';
  if (!(await panel.locator('.at-end').isVisible())) await pressNext(panel); // shows the summary
  await panel.locator('.at-end').waitFor();
  await panel.locator('.note').scrollIntoViewIfNeeded();
  await panel.locator('[data-focus=next]', { hasNotText: readOn }).waitFor();
  const button = panel.locator('.at-end button, .off-core', { hasText: next.title }).first();
  if (!(await button.isVisible())) return undefined;
  await button.click();
  await panel.locator('.facts', { hasText: next.title }).waitFor();
  return panel;
}

/** Reads to the end first, because otherwise Next only brings the results into sight. */
export async function pressNext(panel: Frame): Promise<void> {
  const next = panel.locator('[data-focus=next]:not([aria-disabled])');
  await next.waitFor();
  await panel.locator('.note').scrollIntoViewIfNeeded();
  await next.click();
}

/** Answers a step's question. Asks for it first, if it still waits for the commands. */
export async function chooseOption(panel: Frame, questionIndex: number, optionId: string): Promise<void> {
  await panel.locator('fieldset, [data-focus=question]').first().waitFor();
  // In one call, because the question may replace its button at any time.
  await panel.evaluate(`document.querySelector('[data-focus=question]')?.click()`);
  await panel.locator('fieldset').nth(questionIndex).locator(`.option:has([value="${optionId}"])`).click();
}

/** Presses the main button of a dialog. */
export const agree = (page: Page): Promise<void> =>
  page.locator('.monaco-dialog-box .monaco-button:not(.secondary)').click();

/** Presses Clean up, and agrees to delete the lesson's lab. Its terminal gets a new shell. */
export async function cleanUp(panel: Frame): Promise<void> {
  const button = panel.locator('[data-focus=clean]');
  const terminal = panel.page().locator('.tab:has(.codicon-server)', { hasNotText: 'Drydock' }).first();
  await terminal.waitFor({ state: 'attached' }); // a recap hides it
  await button.click();
  await agree(panel.page());
  await button.waitFor({ state: 'detached' });
  await terminalOf(panel.page()).shows(/[$#]$/);
}

/** Opens a file of the shown step by its link, replaces its text key by key, and saves it. */
export async function typeIntoFile(panel: Frame, file: string, text: string): Promise<void> {
  // The typist relies on Drydock's indentation, which only plain manifests get.
  if (!/^kind: (?!Kustomization)/m.test(text) || text.includes('{{')) return writeFileSync(file, text);
  const page = panel.page();
  writeFileSync(file, '');
  await panel
    .locator('main button, main .link')
    .filter({ hasText: path.basename(file) })
    .first()
    .click();
  const tab = page.locator(`.tab.active[data-resource-name="${path.basename(file)}"]`);
  await page
    .locator(`.monaco-editor.focused[data-uri$="/${path.basename(file)}"] .view-lines`, { hasNotText: 'kind' })
    .waitFor();
  await typeText(page, text, 'fast');
  await page.keyboard.press('ControlOrMeta+S');
  await tab.and(page.locator(':not(.dirty)')).waitFor();
  // The tab loses its dot when the save begins.
  await until(
    () => `${file} stays empty`,
    () => statSync(file).size > 0,
  );
}

/**
 * Takes a whole lesson in a window whose commands all have buttons. Leaves a picture of each step. done: the lessons
 * that were taken there before, because a recap may repeat a question of theirs.
 */
export async function takeLesson(
  page: Page,
  lab: string,
  id: string,
  language: 'en' | 'ko',
  done: readonly string[] = [],
  atStepStart?: (stepId: string, panel: Frame) => Promise<void>,
): Promise<Frame> {
  await webviewWith(page, '.summary', 180_000); // a busy machine starts slowly
  const lessons = await readLessons(language, (other) => done.includes(other.id));
  const told = lessons.find((other) => other.id === id) as Lesson;
  const ports = wordsOfPorts(told, noProgress);
  const scripts = parseLearnerScript(fillInKnown(readCourseFile(id, 'learner.yaml'), ports), told);
  const { steps } = fillIn(told, { ...ports, ...Object.fromEntries(scripts.flatMap(({ values }) => [...values])) });
  const panel = await openWay(page, told, language);
  await panel.locator('h1').waitFor();
  const cluster = await connectToLab(lessonLabOf(lab, id));
  const act = async (action: Action) => {
    if ('speed' in action) await setSpeed(cluster.client, action.speed);
    if ('kill' in action) {
      await page.locator('.xterm-rows', { hasText: ' created' }).first().waitFor(); // only an answered write is safe
      await runCommand(page, 'Drydock: Kill Cluster Process');
    }
    if ('file' in action) {
      const file = path.join(lab, '..', 'lessons', id, action.file);
      await panel
        .locator('.link', { hasText: path.basename(file) })
        .first()
        .click();
      await page.locator(`.monaco-editor.focused[data-uri$="/${path.basename(file)}"]`).waitFor();
      const text = textAfter(action, path.join(lessonsFolder, id), path.join(lab, '..', 'lessons', id));
      writeFileSync(file, fillInKnown(text, ports));
    }
    if (!('run' in action)) return;
    await page.locator('.terminal-wrapper.active .xterm').first().click();
    await terminalOf(page).runs(action, () => page.keyboard.type(`${action.run}\n`));
  };
  try {
    for (const [index, step] of steps.entries()) {
      const { values, first = [], instead = [], more = [] } = scripts[index] ?? {};
      await panel.locator('h1', { hasText: step.title }).waitFor();
      for (const value of values?.values() ?? []) await panel.locator('.ask input').fill(value);
      if (step.checks.length > 0) await untilBaseline(page, lab, id, step.id);
      await atStepStart?.(step.id, panel);
      const hasButtons = step.commands.length > 0 && step.commands.every(({ shown }) => shown !== '');
      const isTypedRepair = step.type === 'repair' && !hasButtons;
      if (isTypedRepair) {
        await panel.locator('main .row .button').first().click(); // opens the terminal
        await terminalOf(page).shows(/[$#]$/);
      } else if (step.commands.length > 0) await panel.locator('.command').first().waitFor();
      for (const action of [
        ...first.filter((one) => 'file' in one || isTypedRepair),
        ...instead.filter((one) => 'file' in one), // the buttons run its commands
        ...(isTypedRepair ? step.commands : []),
      ])
        await act(action);
      for (const button of await panel.locator('.command button').all()) {
        await button.and(panel.locator(':not([aria-disabled])')).waitFor();
        const run = (await button.locator('..').locator('.command-line').innerText()).trim();
        const keepsRunning = step.commands.some((command) => command.keepsRunning && command.run === run);
        await terminalOf(page).runs({ run, keepsRunning }, () => button.click());
        // The script may wait for a tick before its next command, as a learner does.
        const next = instead[instead.findIndex((action) => 'run' in action && action.run === run) + 1];
        const awaited = next && 'passed' in next ? step.checks.findIndex((check) => check.id === next.passed) : -1;
        if (awaited >= 0) await panel.locator('.checks li').nth(awaited).and(panel.locator('.passed')).waitFor();
      }
      for (const action of more) await act(action);
      for (const [at, check] of step.checks.filter(({ kind }) => kind === 'answer').entries()) {
        await panel
          .locator('.checks input')
          .nth(at)
          .fill(await answerOf(cluster, check));
        await page.keyboard.press('Enter');
      }
      if (step.compare !== undefined) {
        await panel
          .locator('[data-focus=sentence]')
          .fill(language === 'ko' ? '내 말로 쓴 문장입니다.' : 'In my own words.');
        await panel.locator('.field .button').click();
      }
      for (const [at, { options }] of step.questions.entries())
        await chooseOption(panel, at, options.find(({ isRight }) => isRight)?.id ?? '');
      assert.equal(await panel.locator('fieldset').count(), step.questions.length, `the questions of ${step.id}`);
      await panel.locator('[data-focus=next]:not([aria-disabled])').waitFor();
      await panel.locator('.note').scrollIntoViewIfNeeded();
      await partsOf(page).picture(`lesson-${id}-${index + 1}`);
      if (index < steps.length - 1) await pressNext(panel);
    }
    return panel;
  } catch (error) {
    await partsOf(page).picture(`failed-lesson-${id}`);
    throw error;
  } finally {
    cluster.dispose();
  }
}

async function answerOf({ transport }: ClusterSession, check: LessonCheck): Promise<string> {
  if (check.kind !== 'answer') return '';
  if (check.is !== undefined) return check.is;
  const { group, resource, name, labelSelector } = check.resource;
  if (group === 'lab.drydock.dev')
    return String(valueAt((await transport.get(`/apis/${group}/v1alpha1/${resource}/${name}`)) as object, check.path));
  const query =
    name === undefined
      ? `labelSelector=${labelSelector}`
      : `fieldSelector=metadata.name=${name},metadata.namespace=${check.namespace}`;
  return String(valueAt((await transport.get(`/api/v1/${resource}?${query}`)) as object, `items.0.${check.path}`));
}
