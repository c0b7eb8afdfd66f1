import assert from 'node:assert/strict';
import { existsSync, mkdirSync, symlinkSync } from 'node:fs';
import path from 'node:path';
import type { Frame, Page } from 'playwright-core';
import { closeWelcome, runCommand, webviewWith } from '../../scripts/browser.ts';
import { lessonsFolder, readCourseFile, readLessons } from '../../scripts/lesson/course.ts';
import { parseLearnerScript } from '../../src/editor/extension/replay/learner-script.ts';
import type { Desk } from '../../src/editor/extension/replay/player.ts';
import { inquiryMs, takeStep } from '../../scripts/lesson/learner.ts';
import { until, waiter } from '../../scripts/lesson/until.ts';
import { root } from '../../scripts/root.ts';
import { DisposableStore, messageOf } from '../../src/base/index.ts';
import { connectSession, type LabSession } from '../../src/editor/extension/connection/session.ts';
import { secondKubeconfigIn } from '../../src/editor/extension/lessons/lesson-files.ts';
import { readNodeMark } from '../../src/editor/extension/lessons/lesson-nodes.ts';
import { createLessonReach } from '../../src/editor/extension/lessons/lesson-reach.ts';
import { createLessonScene } from '../../src/editor/extension/lessons/lesson-scene.ts';
import { findProgram } from '../../src/editor/extension/terminal/find-program.ts';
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
import { trialsInPanel } from './panel-trials.ts';
import { cleanUp, openWay, pressNext, typeIntoFile } from './take-lesson.ts';
import { terminalOf } from './terminal-parts.ts';
import { untilBaseline } from './stored-state.ts';
import { partsOf, startVsCode, type VsCode, type Walk, waitMsMax } from './walk.ts';
import { WindowTerminal } from './window-terminal.ts';

/**
 * Every lesson in Korean, in the lab's terminal of a window that has only git on its PATH. The scripted learner acts
 * through the window, and each step must pass on the lesson's page. LESSONS=a,b takes only these.
 */
export async function wholeCourseWalk(walk: Walk): Promise<void> {
  const bin = path.join(walk.scratch, 'only-git');
  mkdirSync(bin);
  symlinkSync((await findProgram('git', process.env['PATH'] ?? '')) ?? assert.fail('no git'), path.join(bin, 'git'));
  const waiting = process.env['LESSONS']?.split(',') ?? (await readLessons('ko')).map(({ id }) => id);
  // A lesson that fails may leave the cluster broken, so the next one gets a new window.
  for (let count = 1; waiting.length > 0; count++) {
    const code = await startVsCode(walk, `c${count}`, {
      settings: { 'drydock.language': 'ko', 'terminal.integrated.scrollback': 10_000 },
      environment: { PATH: bin, VSCODE_CLI: '1' }, // with this, VS Code does not ask a login shell for its PATH
    });
    try {
      await takeLessons(walk, code, waiting);
    } finally {
      await code.stop();
    }
  }
}

/** Takes lessons from the list until one fails. */
async function takeLessons({ scratch, step }: Walk, code: VsCode, waiting: string[]): Promise<void> {
  const page = await code.open(path.join(scratch, 'work'));
  await page.setViewportSize({ width: 1366, height: 768 });
  await closeWelcome(page);
  const done: string[] = [];
  for (let id = waiting.shift(); id !== undefined; id = waiting.shift()) {
    const lesson = (await readLessons('ko', (other) => done.includes(other.id))).find((other) => other.id === id);
    await step(id, async () => {
      await takeLesson(page, code.lab, scratch, lesson ?? assert.fail('there is no such lesson'));
      if (done.length === 0 && !lesson?.emptyMachines) await assertOnlyGit(page);
      done.push(id);
    });
    if (done.at(-1) !== id) return;
  }
}

async function assertOnlyGit(page: Page): Promise<void> {
  const terminal = terminalOf(page);
  await terminal.enter('for p in git perl node ldd; do command -v $p >/dev/null && printf "<$p>"; done; echo');
  await terminal.shows('\n<git>\n');
}

async function takeLesson(page: Page, lab: string, home: string, lesson: Lesson): Promise<void> {
  const store = new DisposableStore();
  const folder = lesson.milestone ? path.join(home, 'drydock-guestbook') : path.join(lab, '..', 'lessons', lesson.id);
  const panel = await openWay(page, lesson, 'ko');
  const kubeconfig = path.join(lab, lesson.emptyMachines ? `../machines/${lesson.id}/lab` : '', 'kubeconfig');
  await until(
    () => 'the window starts no lab',
    () => existsSync(kubeconfig),
    inquiryMs,
  );
  const cluster = store.add(await connectSession(kubeconfig, waitMsMax, () => undefined));
  await waitForScene(cluster, lesson, folder);
  // The learner reads values and checks in a session of its own, which the page has to agree with.
  const places = { cliPath: path.join(root, 'dist', 'cli.js'), folder, onLog: () => undefined };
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
  const tmpFolder = path.join(lab, '..', 'terminal', 'own', 'trusted', 'tmp');
  const terminal = store.add(new WindowTerminal(page, panel, tmpFolder, flush));
  const desk: Desk = {
    ...{ lesson, sessions: [session], scene, client, terminal, waiter, folder, typed: new Set() },
    source: path.join(lessonsFolder, lesson.id),
    typeFile: (file, text) => typeIntoFile(panel, path.join(folder, file), text),
    settled: async () => undefined,
    killAndRestart: () => killCluster(page, lab),
  };
  try {
    for (const [index, script] of parseLearnerScript(readCourseFile(lesson.id, 'learner.yaml'), lesson).entries()) {
      await panel.locator('h1', { hasText: own.state.step.title }).waitFor();
      if (own.state.step.checks.length > 0) await untilBaseline(page, lab, lesson.id, own.state.step.id);
      await takeStep(desk, lesson.milestone ? { ...script, wrong: [] } : script);
      await flush();
      await panel.locator('[data-focus=next]:not([aria-disabled])').waitFor();
      if (index === Math.max(0, lesson.steps.length - 2)) await partsOf(page).picture(`course-${lesson.id}`);
      if (index < lesson.steps.length - 1) await pressNext(panel);
      own.next();
    }
    store.dispose();
    await panel.locator('.note').scrollIntoViewIfNeeded();
    if (lesson.emptyMachines) return; // it has nothing to clean up
    await cleanUp(panel);
    await terminalOf(page).shows(/\bwork \$$/); // the terminal stays, and leaves the lesson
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
      const option = `.option:has([value="${optionId}"])`;
      actions.set(`choose ${at}`, () => panel.locator('fieldset').nth(at).locator(option).click());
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
  (await connectSession(path.join(lab, 'kubeconfig'), waitMsMax, () => undefined)).dispose();
}
