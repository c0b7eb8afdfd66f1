import assert from 'node:assert/strict';
import { setTimeout as sleep } from 'node:timers/promises';
import type { Frame, Page } from 'playwright-core';
import type { LabSession } from '../../src/editor/extension/cluster/connection/session.ts';
import { stageOf } from '../../src/editor/extension/course/scene/lesson-pointer.ts';
import { isAboutGraph, type LessonState, layoutOf } from '../../src/editor/lessons/index.ts';
import { unlessGone } from '../../src/kubernetes/client/index.ts';
import { findHiddenParts, findPinningFaults, visibleShare } from './lesson-parts.ts';
import { inKorean } from '../support/window/korean.ts';
import { partsOf, setTheme } from '../support/window/walk.ts';

/** The panes move and the graph draws a little after the page. What is still hidden after this time is a finding. */
const settleMsMax = 6000;
const lookMs = 200;
const subjectShareMin = 0.9;
const themeLabels = new Map([
  ['light', 'Light Modern'],
  ['dark', 'Dark Modern'],
  ['high-contrast', 'Dark High Contrast'],
]);

type Moment = 'opening' | 'end';

/** Measures in VS Code that a step's subject is in view and its page keeps the rules, and takes pictures of steps. */
export class StepInspector {
  private readonly findings: string[] = [];
  private readonly themes = process.env['THEMES']?.split(',') ?? (process.env['SCREENSHOTS'] === '1' ? ['dark'] : []);
  private theme = 'dark';
  private readonly language: string;

  constructor(language: string) {
    this.language = language;
    for (const theme of this.themes)
      assert.ok(themeLabels.has(theme), `THEMES takes ${[...themeLabels.keys()]}, not "${theme}"`);
  }

  /** Records and prints what is out of view, with a picture. A finding does not reject. */
  async inspect(panel: Frame, cluster: LabSession, state: LessonState, moment: Moment): Promise<void> {
    const { lesson, step } = state;
    let deadlineMs = performance.now() + settleMsMax;
    let hidden = await findHidden(panel, cluster, state, moment);
    while (hidden.length > 0 && performance.now() < deadlineMs) {
      await sleep(lookMs);
      if (await isReplaying(panel.page(), this.language)) deadlineMs = performance.now() + settleMsMax;
      hidden = await findHidden(panel, cluster, state, moment);
    }

    const number = String(lesson.steps.findIndex(({ id }) => id === step.id) + 1).padStart(2, '0');
    const name = `${this.language}/${lesson.id}-${number}-${step.id}`;
    if (hidden.length > 0) {
      const finding = `${lesson.id}/${step.id} (${this.language}, ${moment}): ${hidden.join(', ')}`;
      this.findings.push(finding);
      console.log(`    ${finding}`);
      await partsOf(panel.page()).picture(`hidden/${name}-${moment}`);
    }
    if (moment === 'opening') return;
    if (step.type !== 'read') await panel.evaluate(`document.querySelector('main').scrollBy(0, 1e6)`); // to the result
    await this.takePictures(panel, `steps/${name}`);
  }

  /** Returns the findings since the last call. */
  takeFindings(): readonly string[] {
    return this.findings.splice(0);
  }

  /** Begins with the current theme, which saves one switch. */
  private async takePictures(panel: Frame, name: string): Promise<void> {
    for (const theme of this.themes.toSorted((a, b) => Number(b === this.theme) - Number(a === this.theme))) {
      if (theme !== this.theme) await setTheme(panel.page(), themeLabels.get(theme) ?? theme);
      this.theme = theme;
      await panel.locator(`body.vscode-${theme}`).waitFor();
      await partsOf(panel.page()).picture(`${name}-${theme}`);
    }
  }
}

async function findHidden(panel: Frame, cluster: LabSession, state: LessonState, moment: Moment): Promise<string[]> {
  if (!(await isFrameVisible(panel))) return ['the lesson is out of view'];
  const page = panel.page();
  const isReading = layoutOf(state.lesson, state.step.id).pane === 'reading';
  const isWide = await panel.evaluate<boolean>('innerWidth >= 1000');
  if (isReading !== isWide)
    return [isReading ? 'the reading does not take the window' : 'the lesson covers the window'];

  const hidden = await panel.evaluate<string[]>(`(${findHiddenParts})('${moment}')`);
  hidden.push(...(await panel.evaluate<string[]>(`(${findPinningFaults})()`)));
  if (isReading || state.step.about === undefined) return hidden;
  const mayCoverGraph = moment === 'opening' || !isAboutGraph(state.lesson, state.step);
  const showsFile =
    state.step.files.length > 0 && (await page.locator('.editor-instance .monaco-editor:visible').count()) > 0;
  if ((mayCoverGraph && showsFile) || (await isSubjectInView(page))) return hidden;
  return (await subjectExists(cluster, state)) ? [...hidden, 'the subject is out of view'] : hidden;
}

/** False before the learner has made the step's subject, after it is deleted, and while the API server is down. */
async function subjectExists({ client, discovery }: LabSession, state: LessonState): Promise<boolean> {
  const { about, packet } = stageOf(state, undefined, discovery);
  const subject = about ?? packet;
  const served = subject && discovery.ofKind(subject.apiVersion, subject.kind);
  if (subject === undefined || served === undefined) return false;
  const read = unlessGone(client.resource(served).get(subject));
  return (await read.catch((error) => console.log(`    ${subject.name} is not measured: ${error}`))) !== undefined;
}

/** A replay in *Inside* hides a new pod until it comes to that pod's step. */
async function isReplaying(page: Page, language: string): Promise<boolean> {
  const name = language === 'ko' ? inKorean('Pause') : 'Pause';
  const buttons = page.frames().map((frame) => frame.locator('.inside-bar').getByRole('button', { name, exact: true }));
  return (await Promise.all(buttons.map((button) => button.isVisible().catch(() => false)))).includes(true);
}

async function isSubjectInView(page: Page): Promise<boolean> {
  const hasSubject = `[...document.querySelectorAll('[data-subject]')].some((node) =>
    node.checkVisibility({ visibilityProperty: true }) && (${visibleShare})(node) >= ${subjectShareMin})`;
  for (const frame of page.frames()) {
    // A frame that is being replaced can't answer.
    if ((await frame.evaluate(hasSubject).catch(() => false)) && (await isFrameVisible(frame))) return true;
  }
  return false;
}

/** A panel behind another tab keeps its page, but VS Code hides the outer frame. */
async function isFrameVisible(frame: Frame): Promise<boolean> {
  const parent = frame.parentFrame();
  return parent === null || ((await (await frame.frameElement()).isVisible()) && (await isFrameVisible(parent)));
}
