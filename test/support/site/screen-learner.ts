import assert from 'node:assert/strict';
import type { Frame, Page } from 'playwright-core';
import { runCommand } from '../../../scripts/browser.ts';
import { readCourseFile } from '../../../scripts/lesson/course.ts';
import { inquiryMs } from '../../../scripts/lesson/learner.ts';
import { until } from '../../../scripts/lesson/until.ts';
import { messageOf } from '../../../src/base/index.ts';
import {
  type Action,
  type Command,
  parseLearnerScript,
  type StepScript,
} from '../../../src/editor/extension/course/player/learner-script.ts';
import { inputRoleOf, isRepeatable, settleMs } from '../../../src/editor/extension/course/player/player.ts';
import {
  fillIn,
  type Lesson,
  type LessonCheck,
  type LessonProgress,
  type LessonStep,
  wordsOfFound,
  wordsOfPorts,
} from '../../../src/editor/lessons/index.ts';
import { inKorean } from '../window/korean.ts';
import { trialsInPanel } from '../window/panel-trials.ts';
import { chooseOption, pressNext } from '../window/take-lesson.ts';
import { partsOf } from '../window/walk.ts';
import { WindowTerminal } from '../window/window-terminal.ts';
import { changeEditedObject, changeFile } from './edit-files.ts';
import { koreanTitleOf } from './korean-titles.ts';
import { readStoredProgress } from './stored-progress.ts';

const readingMs = Number(process.env['READING_SECONDS'] ?? 0) * 1000;

/**
 * Plays a lesson's learner.yaml on its Korean page, without the wrong turns. It has no connection to the lab, so it acts
 * only through the screen. The stored progress tells it when a step has begun, and which objects the texts name.
 */
export class ScreenLearner {
  private readonly page: Page;
  private readonly panel: Frame;
  private readonly lesson: Lesson;
  private readonly scripts: readonly StepScript[];
  private readonly terminal: WindowTerminal;

  constructor(panel: Frame, lesson: Lesson) {
    this.page = panel.page();
    this.panel = panel;
    this.lesson = lesson;
    this.scripts = parseLearnerScript(readCourseFile(lesson.id, 'learner.yaml'), lesson);
    this.terminal = new WindowTerminal(panel, {
      openTitle: koreanTitleOf('command.openTerminal'),
      edit: (edit) => changeEditedObject(this.page, edit),
    });
  }

  /** Takes the open step and those after it. It stops when the step `endId` has begun, or the last one is done. */
  async takeSteps(endId?: string): Promise<void> {
    const { steps } = this.lesson;
    const title = await this.panel.locator('h1').innerText();
    const start = fillIn(steps, await this.readValues()).findIndex((step) => step.title === title);
    assert.notEqual(start, -1, `no step has the title ${title}`);
    for (const step of steps.slice(start)) {
      try {
        await this.untilBegun(step);
        if (step.id === endId) return;
        if (readingMs > 0) await this.panel.waitForTimeout(readingMs);
        await this.solve(step);
        if (process.env['SCREENSHOTS'] === '1')
          await partsOf(this.page).picture(`steps/site-${this.lesson.id}-${step.id}`);
        if (step !== steps.at(-1)) await pressNext(this.panel);
      } catch (error) {
        throw new Error(`step ${step.id}: ${messageOf(error)}\n${this.terminal.transcript.slice(-300)}`);
      }
    }
  }

  /** Runs a line of the test's own, which must succeed. Resolves with its output. */
  async type(line: string): Promise<string> {
    const { output, hasFailed } = await this.terminal.run({ run: line });
    assert.ok(!hasFailed, `"${line}" fails: ${output}`);
    return output;
  }

  /** Replaces the text of one of a step's files. */
  async write(stepId: string, file: string, text: string): Promise<void> {
    const step = this.lesson.steps.find(({ id }) => id === stepId) ?? assert.fail('there is no such step');
    await this.act(step, { file, text, from: undefined, edit: undefined }, []);
  }

  dispose(): void {
    this.terminal.dispose();
  }

  /** Work that is done before a step has its baseline does not count as new. */
  private async untilBegun(step: LessonStep): Promise<void> {
    await this.panel.locator('h1', { hasText: fillIn(step.title, await this.readValues()) }).waitFor();
    if (step.checks.length + step.commands.length === 0) return;
    const hasBegun = async () => {
      const { baseline, sceneId, doneSteps } = await this.readProgress();
      if (step.checks.length === 0) return sceneId !== undefined;
      assert.ok(!doneSteps.includes(step.id), 'the step passes before the learner does anything');
      return baseline?.stepId === step.id;
    };
    if (this.lesson.milestone) await trialsInPanel(this.panel); // waits for the project's images
    await until(() => 'the step does not begin', hasBegun, inquiryMs);
  }

  private async solve(step: LessonStep): Promise<void> {
    const { panel } = this;
    const { values, first, instead, more, sees } = this.scripts[this.lesson.steps.indexOf(step)] ?? assert.fail();
    for (const [at, value] of [...values.values()].entries()) await panel.locator('.ask input').nth(at).fill(value);
    for (const [at, { options }] of step.questions.entries())
      await chooseOption(panel, at, options.find(({ isRight }) => isRight)?.id ?? '');
    if (step.compare !== undefined) {
      await panel.locator('[data-focus=sentence]').fill('내 말로 쓴 문장입니다.');
      await panel.locator('.field .button').click();
    }

    this.terminal.clear();
    const actions = [...first, ...(instead ?? step.commands), ...more];
    for (const action of actions) await this.act(step, action, sees);
    await this.lookUntilSeen(step, actions, sees);
    for (const [at, check] of step.checks.filter(({ kind }) => kind === 'answer').entries()) {
      const answer = await this.readAnswer(fillIn(check, await this.readValues()));
      await panel.locator('.checks input').nth(at).fill(answer);
      await panel.locator('.checks input').nth(at).press('Enter');
    }

    await panel.locator('[data-focus=next]:not([aria-disabled])').waitFor();
    if (step.checks.length > 0) assert.equal(await panel.locator('.checks li.waiting').count(), 0);
    if (actions.some((action) => 'speed' in action)) await this.setSpeed(1);
  }

  private async act(step: LessonStep, action: Action, expected: readonly string[]): Promise<void> {
    if ('run' in action) return this.run(step, action, expected);
    if ('file' in action) return changeFile(this.panel, this.lesson.id, step, action);
    if ('speed' in action) return this.setSpeed(action.speed);
    if ('passed' in action) {
      const position = step.checks.findIndex(({ id }) => id === action.passed) + 1;
      return this.panel.locator(`.checks li.passed:nth-child(${position})`).waitFor({ state: 'attached' });
    }
    assert.ok('trial' in action, 'a lab in a tab cannot be killed');
    const trials = await trialsInPanel(this.panel);
    await trials.runTrial(action.trial);
    const report = trials.state.reports.get(action.trial);
    assert.equal(report?.phase, 'passed', JSON.stringify(report));
  }

  /** A script types faster than pods start. So a command that needs one is tried again. It may fail with `expected`. */
  private async run(step: LessonStep, command: Command, expected: readonly string[]): Promise<void> {
    const attempt = async () => {
      const line = command.run.includes('{{') ? fillIn(command.run, await this.readValues()) : command.run;
      if (line.includes('…')) return false;
      const role = inputRoleOf({ lesson: this.lesson, step }, this.terminal, command.run);
      const { output, hasFailed } = await this.terminal.run({ ...command, ...role, run: line });
      if (command.until !== undefined) return output.includes(command.until);
      const isExpected = !hasFailed || expected.some((text) => output.includes(text));
      assert.ok(isExpected || isRepeatable(line, output), `"${line}" fails`);
      return isExpected;
    };
    await until(() => `"${command.run}" does not print ${command.until ?? 'an answer'}`, attempt, settleMs);
  }

  private async lookUntilSeen(step: LessonStep, actions: readonly Action[], sees: readonly string[]): Promise<void> {
    const unseen = () => sees.find((text) => !this.terminal.output.includes(text));
    const looks = actions.filter((action) => 'run' in action && !action.keepsRunning && isRepeatable(action.run, ''));
    const attempt = async () => {
      for (const look of looks) if (unseen() !== undefined) await this.act(step, look, ['']);
      return unseen() === undefined;
    };
    await until(() => `no command prints "${unseen()}"`, attempt, settleMs);
  }

  private async readAnswer(check: LessonCheck): Promise<string> {
    assert.ok(check.kind === 'answer');
    if (check.is !== undefined) return check.is;
    const { group, resource, name, labelSelector } = check.resource;
    const objects = `${group === '' ? resource : `${resource}.${group}`} ${name ?? `-l ${labelSelector}`}`;
    const field = `${name === undefined ? 'items.0.' : ''}${check.path}`.replaceAll(/\.(\d+)/g, '[$1]');
    const output = await this.type(`kubectl get ${objects} -n ${check.namespace} -o jsonpath='<{.${field}}>'; echo`);
    return /<(.+)>/.exec(output)?.[1] ?? assert.fail(`kubectl prints no value: ${output}`);
  }

  private async setSpeed(speed: number): Promise<void> {
    await runCommand(this.page, koreanTitleOf('command.speedUp'));
    const label = speed === 1 ? inKorean('Normal speed') : inKorean('{0} times as fast', speed);
    await this.page.locator('.quick-input-list .monaco-list-row').getByText(label, { exact: true }).click();
  }

  /** What the placeholders stand for now. */
  private async readValues(): Promise<Readonly<Record<string, string>>> {
    const progress = await this.readProgress();
    return { ...progress.values, ...wordsOfFound(progress.found), ...wordsOfPorts(this.lesson, progress) };
  }

  private readProgress(): Promise<LessonProgress> {
    return readStoredProgress(this.page, this.lesson.id);
  }
}
