// @module-tag hours
// @module-tag fixed-ports
import assert from 'node:assert/strict';
import { existsSync, mkdirSync, symlinkSync } from 'node:fs';
import path from 'node:path';
import type { Frame, Page } from 'playwright-core';
import { closeWelcome, runCommand, webviewWith } from '../../scripts/browser.ts';
import { lessonsFolder, readCourse, readCourseFile, readLessons } from '../../scripts/lesson/course.ts';
import { parseLearnerScript } from '../../src/editor/extension/course/player/learner-script.ts';
import type { Desk } from '../../src/editor/extension/course/player/player.ts';
import { inquiryMs, takeStep } from '../../scripts/lesson/learner.ts';
import { until, waiter } from '../../scripts/lesson/until.ts';
import { root } from '../../scripts/root.ts';
import { DisposableStore, messageOf } from '../../src/base/index.ts';
import type { LabSession } from '../../src/editor/extension/cluster/connection/session.ts';
import { isUnused } from '../../src/editor/extension/cluster/lab/unused-mark.ts';
import { secondKubeconfigIn } from '../../src/editor/extension/course/scene/lesson-files.ts';
import { readNodeMark } from '../../src/editor/extension/cluster/break/lesson-nodes.ts';
import { createLessonReach } from '../../src/editor/extension/course/scene/lesson-reach.ts';
import { createLessonScene } from '../../src/editor/extension/course/scene/lesson-scene.ts';
import { findProgram } from '../../src/editor/extension/views/terminal/find-program.ts';
import {
  type Lesson,
  type LessonSession,
  milestoneId,
  noProgress,
  startLessonSession,
} from '../../src/editor/lessons/index.ts';
import { resourceRefs } from '../../src/kubernetes/api/index.ts';
import { unlessGone } from '../../src/kubernetes/client/index.ts';
import { lockHolder } from '../../src/platform/real/index.ts';
import { sampleOf } from '../long/sample.ts';
import { inKorean } from '../support/window/korean.ts';
import { connectToLab, lessonLabOf, runningLessonLabs, storedLessonLabs } from '../support/window/lesson-labs.ts';
import { trialsInPanel } from '../support/window/panel-trials.ts';
import { chooseOption, cleanUp, goOnTo, openWay, pressNext, typeIntoFile } from '../support/window/take-lesson.ts';
import { terminalOf } from '../support/window/terminal-parts.ts';
import { StepInspector } from './step-in-view.ts';
import { untilBaseline } from '../support/window/stored-state.ts';
import { fillUsersLab } from './users-lab.ts';
import { it } from '../support/window/fixture.ts';
import { partsOf, startVsCode, type VsCode, type Walk } from '../support/window/walk.ts';
import { editOnDisk, WindowTerminal } from '../support/window/window-terminal.ts';

const lessonsMax = 3;
const takesWrongTurns = process.env['WRONG_TURNS'] !== '0';
const typesFiles = process.env['TYPING'] !== '0';
const hasUsersLab = process.env['USERS_LAB'] !== '0';
const language =
  (['ko', 'en'] as const).find((one) => one === (process.env['COURSE_LANGUAGE'] ?? 'ko')) ??
  assert.fail('COURSE_LANGUAGE is ko or en');
const translate = (text: string): string => (language === 'ko' ? inKorean(text) : text);
const inspector = new StepInspector(language);

/**
 * A sample of the lessons, in the lab's terminal of a window that has only git on its PATH. The scripted learner acts
 * through the window and never cleans up, and each step must pass on the lesson's page. The user's lab runs beside them.
 * Each step is measured as it opens and when it is done. test/editor/lessons/README.md lists the variables.
 */
it('a learner takes the whole course', async ({ walk }) => {
  const bin = path.join(walk.scratch, 'only-git');
  mkdirSync(bin);
  symlinkSync((await findProgram('git', process.env['PATH'] ?? '')) ?? assert.fail('no git'), path.join(bin, 'git'));
  const chosen = process.env['LESSONS']?.split(',').flatMap((id) => (id === 'core' ? readCourse(language).core : id));
  const code = await startVsCode(walk, 'c', {
    settings: { 'drydock.language': language, 'drydock.nodes': 1, 'terminal.integrated.scrollback': 10_000 },
    environment: { PATH: bin, VSCODE_CLI: '1' }, // with this, VS Code does not ask a login shell for its PATH
  });
  const all = (await readLessons(language)).map(({ id }) => id);
  await takeLessons(walk, code, chosen ?? sampleOf('lessons', all, lessonsMax));
});

async function takeLessons(walk: Walk, code: VsCode, ids: readonly string[]): Promise<void> {
  const { scratch, step } = walk;
  const workspace = path.join(scratch, 'work');
  const page = await code.open(workspace);
  await page.setViewportSize({ width: 1366, height: 768 });
  await closeWelcome(page);
  const assertUsersLab = hasUsersLab ? await fillUsersLab(walk, page, code.lab, workspace) : undefined;
  if (hasUsersLab) await assertOnlyGit(page);
  const takeDialogs = await recordDialogs(page);
  const done: Lesson[] = [];
  const read = async (id: string): Promise<Lesson> =>
    (await readLessons(language, (other) => done.some((one) => one.id === other.id))).find(
      (other) => other.id === id,
    ) ?? assert.fail('there is no such lesson');

  let panel: Frame | undefined;
  for (const id of ids) {
    await step(id, async () => {
      const lesson = await read(id);
      panel = await withTwoLessonLabsAtMost(code.lab, async () => {
        const opened = (panel && (await goOnTo(panel, lesson, language))) ?? (await openWay(page, lesson, language));
        await takeLesson(opened, code.lab, scratch, lesson);
        done.push(lesson);
        return opened;
      });
      assertLabsStay(code.lab, done.slice(0, -1));
      assert.deepEqual(await takeDialogs(), []);
    });
    const findings = inspector.takeFindings();
    await step(`each step of ${id} is in view`, async () => assert.ok(findings.length === 0, findings.join('\n')));
    if (assertUsersLab) await step(`the user’s lab is unchanged after ${id}`, assertUsersLab);
  }

  if (!ids.includes('namespaces') || assertUsersLab === undefined) return;
  await step('the user’s app in team-a outlives Clean up of the lesson on namespaces', async () => {
    await cleanUpFinished(page, code.lab, await read('namespaces'));
    assert.ok((await takeDialogs()).at(-1)?.includes(translate('Clean up this lesson?')));
    await assertUsersLab();
  });
}

/** Reopens a finished lesson, and presses Clean up. */
async function cleanUpFinished(page: Page, usersLab: string, lesson: Lesson): Promise<void> {
  const panel = await openWay(page, lesson, language);
  await cleanUp(panel);
  const lab = await connectToLab(lessonLabOf(usersLab, lesson.id));
  const { items } = await lab.client.resource(resourceRefs.Namespace).list().finally(lab.dispose);
  assert.deepEqual(
    items.map(({ metadata }) => metadata.name).filter((name) => !name.startsWith('kube-')),
    ['default'],
  );
  await terminalOf(page).shows(/\bnamespaces \$$/);
  await partsOf(page).picture('course-cleaned-up');
}

/** Resolves with a function that returns the texts of the dialogs that have opened since its last call. */
async function recordDialogs(page: Page): Promise<() => Promise<string[]>> {
  await page.evaluate(`{
    const open = document.getElementsByClassName('monaco-dialog-box');
    window.dialogs = [];
    new MutationObserver(() => {
      for (const dialog of open) if (!dialogs.includes(dialog)) dialogs.push(dialog);
    }).observe(document.body, { subtree: true, childList: true });
  }`);
  return () => page.evaluate('dialogs.splice(0).map((dialog) => dialog.textContent)');
}

/** Rejects if more than two lessons' labs run at once during `work`: the open one's, and one that starts ahead or ends. */
async function withTwoLessonLabsAtMost<T>(usersLab: string, work: () => Promise<T>): Promise<T> {
  const overlaps = new Set<string>();
  const timer = setInterval(async () => {
    const running = await runningLessonLabs(usersLab);
    if (running.length > 2) overlaps.add(running.join(' and '));
  }, inquiryMs);
  const result = await work().finally(() => clearInterval(timer));
  assert.deepEqual([...overlaps], []);
  return result;
}

/** Each finished lesson keeps its lab, and so does the project. */
function assertLabsStay(usersLab: string, finished: readonly Lesson[]): void {
  const stored = storedLessonLabs(usersLab);
  const ids = finished.filter(({ milestone, emptyMachines }) => !milestone && !emptyMachines).map(({ id }) => id);
  assert.deepEqual(
    ids.filter((id) => stored.includes(id)),
    ids,
  );
  if (finished.some(({ milestone }) => milestone)) assert.ok(stored.includes('_project'));
}

async function assertOnlyGit(page: Page): Promise<void> {
  const terminal = terminalOf(page);
  await terminal.enter('for p in git perl node ldd; do command -v $p >/dev/null && printf "<$p>"; done; echo');
  await terminal.shows('\n<git>\n');
}

async function takeLesson(panel: Frame, usersLab: string, home: string, lesson: Lesson): Promise<void> {
  const page = panel.page();
  const store = new DisposableStore();
  const storage = path.dirname(usersLab);
  const folder = lesson.milestone ? path.join(home, 'drydock-guestbook') : path.join(storage, 'lessons', lesson.id);
  const labId = lesson.milestone ? '_project' : lesson.id;
  const lab = lesson.emptyMachines ? path.join(storage, 'machines', labId, 'lab') : lessonLabOf(usersLab, labId);
  const cluster = store.add(await connectToLab(lab));
  // The last lesson's lab may still be ending, and the next one's may have started ahead.
  const isLeftOver = (id: string) => id !== labId && !isUnused(lessonLabOf(usersLab, id));
  const runsAlone = async () => !(await runningLessonLabs(usersLab)).some(isLeftOver);
  await until(() => 'the lab of an earlier lesson still runs', runsAlone, inquiryMs);
  await waitForScene(cluster, lesson, folder);
  // The learner reads values and checks in a session of its own, which the page has to agree with.
  const places = { cliPath: path.join(root, 'dist', 'cli.js'), folder, isOwnLab: true, onLog: () => undefined };
  const owner = lesson.milestone ? { ...lesson, id: milestoneId(1) } : lesson;
  const scene = {
    ...store.add(createLessonScene(cluster, owner, path.join(lessonsFolder, lesson.id), places)),
    ...(lesson.milestone && { project: await trialsInPanel(panel) }),
  };
  const { client } = cluster;
  const reach = createLessonReach(cluster, folder);
  const own = store.add(
    startLessonSession({ lesson, progress: noProgress, client, scene, reach, clock: cluster.clock }),
  );
  const { session, flush } = mirrorInPanel(own, panel);
  const tmpFolder = path.join(storage, 'terminal', 'own', 'trusted', 'tmp');
  const terminal = store.add(
    new WindowTerminal(panel, {
      openTitle: 'Drydock: Open Drydock Terminal',
      edit: (edit) => editOnDisk(page, tmpFolder, edit),
      beforeCommand: flush,
    }),
  );
  const desk: Desk = {
    ...{ lesson, sessions: [session], scene, client, terminal, waiter, folder, typed: new Set() },
    source: path.join(lessonsFolder, lesson.id),
    ...(typesFiles && { typeFile: (file, text) => typeIntoFile(panel, path.join(folder, file), text) }),
    settled: async () => undefined,
    killAndRestart: () => killCluster(page, lab),
  };
  try {
    for (const [index, script] of parseLearnerScript(readCourseFile(lesson.id, 'learner.yaml'), lesson).entries()) {
      await panel.locator('h1', { hasText: own.state.step.title }).waitFor();
      if (own.state.step.checks.length > 0) await untilBaseline(page, usersLab, lesson.id, own.state.step.id);
      await inspector.inspect(panel, cluster, own.state, 'opening');
      await takeStep(desk, takesWrongTurns && !lesson.milestone ? script : { ...script, wrong: [] });
      await flush();
      await panel.locator('[data-focus=next]:not([aria-disabled])').waitFor();
      await inspector.inspect(panel, cluster, own.state, 'end');
      if (index < lesson.steps.length - 1) await pressNext(panel);
      own.next();
    }
  } catch (error) {
    throw new Error(`step ${own.state.step.id}: ${messageOf(error)}\n${terminal.transcript.slice(-300)}`);
  } finally {
    store.dispose();
  }
}

/** Waits until the window has set the lesson's scene. */
function waitForScene(session: LabSession, lesson: Lesson, folder: string): Promise<void> {
  const isSet = async () => {
    if (lesson.emptyMachines) return (await readNodeMark(session)) !== undefined;
    const found = await unlessGone(session.client.resource(resourceRefs.Namespace).get({ name: lesson.namespace }));
    const isComplete = found !== undefined && found.metadata.labels?.['lab.drydock.dev/unfinished-scene'] === undefined;
    return isComplete && (lesson.secondCluster === undefined || existsSync(secondKubeconfigIn(folder)));
  };
  return until(() => 'the window sets no scene', isSet, inquiryMs);
}

/** A session whose answers are also given on the page, when `flush` is called. It never goes on by itself. */
function mirrorInPanel(own: LessonSession, panel: Frame): { session: LessonSession; flush: () => Promise<void> } {
  const actions = new Map<string, () => Promise<void>>();
  const session: LessonSession = {
    ...own,
    get state() {
      return own.state;
    },
    choose(questionId, optionId) {
      const { questions } = own.state.step;
      const at = questions.findIndex(({ id }) => id === questionId);
      actions.set(`choose ${at}`, () => chooseOption(panel, at, optionId));
      own.choose(questionId, optionId);
    },
    write(part, text) {
      const { asks, checks, compare } = own.state.step;
      const ask = asks.findIndex(({ id }) => id === part);
      const answer = checks.filter(({ kind }) => kind === 'answer').findIndex(({ id }) => id === part);
      actions.set(`write ${part}`, async () => {
        if (ask >= 0) await panel.locator('.ask input').nth(ask).fill(text);
        else if (answer >= 0) {
          await panel.locator('.checks input').nth(answer).fill(text);
          await panel.page().keyboard.press('Enter');
        } else if (compare !== undefined) {
          await panel.locator('[data-focus=sentence]').fill(text);
          await panel.locator('.field .button').click();
        }
      });
      own.write(part, text);
    },
    next: () => undefined,
  };
  const flush = async () => {
    for (const [key, action] of actions) {
      actions.delete(key);
      await action();
    }
  };
  return { session, flush };
}

async function killCluster(page: Page, lab: string): Promise<void> {
  const killed = await lockHolder(lab);
  await runCommand(page, 'Drydock: Kill Cluster Process');
  const isBack = async () => ![killed, undefined].includes(await lockHolder(lab));
  await until(() => 'the cluster does not start again', isBack, inquiryMs);
  await webviewWith(page, '.checks');
  (await connectToLab(lab)).dispose();
}
