// @module-tag fixed-ports
// @module-tag isolated
import { existsSync, mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { describe, expect, it, onTestFinished } from 'vitest';
import { launchChromium } from '../../scripts/browser.ts';
import { readCourse, readLessons } from '../../scripts/lesson/course.ts';
import { playLesson } from '../../scripts/lesson/play-lesson.ts';
import { retryLesson } from '../../scripts/lesson/retry-lesson.ts';
import { needsRealTime } from '../../scripts/lesson/runtimes.ts';
import { packageVsix } from '../../scripts/package.ts';
import { isReplayable } from '../../src/editor/extension/cluster/lab/lab-ids.ts';
import { findProgram } from '../../src/editor/extension/views/terminal/find-program.ts';
import { cleanUp, takeLesson } from '../support/window/take-lesson.ts';
import { startVsCode } from '../support/window/walk.ts';
import { findWindowsNode, startOnWindows } from '../lab/cli/windows-host.ts';
import { findRecentKubectl } from '../tools/kubectl/kubectl.ts';
import { buildProgram } from '../support/program.ts';
import { sampleOf, sizeOf } from './sample.ts';

const program = await buildProgram();
const lessons = await readLessons('en');
const allIds = lessons.map(({ id }) => id);
const virtualIds: string[] = [];
const realIds: string[] = [];
for (const id of allIds) ((await needsRealTime(id)) ? realIds : virtualIds).push(id);

for (const id of sampleOf('reloads in virtual time', virtualIds, 3))
  it(`resumes each step of ${id} after a reload`, () => playLesson(id, { program, reloads: 'atStart' }));

const withOptionalWork = lessons.filter(({ steps }) =>
  steps.some((step) => step.isOptional && [step.commands, step.checks, step.asks, step.objects].flat().length > 0),
);
for (const { id } of sampleOf('without optional steps', withOptionalWork, 2))
  it(`plays ${id} without its optional steps`, () => playLesson(id, { program, onlyRequired: true }));

const revisions = lessons.flatMap(({ id, steps }) =>
  [...new Set(steps.flatMap(({ added, isOptional }) => (added > 0 && !isOptional ? added : [])))].map(
    (fromRevision) => ({ id, fromRevision }),
  ),
);
for (const { id, fromRevision } of sampleOf('revisions', revisions, 3))
  it(`plays the added steps of ${id}, which was finished before revision ${fromRevision}`, () =>
    playLesson(id, { program, onlyAdded: true, fromRevision }));

const replayable = withOptionalWork.filter((lesson) => isReplayable({ ...lesson, ownLab: true }));
const optionalStarts = replayable.flatMap(({ id, steps }) =>
  steps
    .filter(({ isOptional, checks }) => isOptional && checks.length > 0)
    .slice(-1)
    .map((step) => ({ id, stepId: step.id })),
);
for (const { id, stepId } of sampleOf('from an optional step', optionalStarts, 2))
  it(`starts ${id} at the last of its optional steps`, () =>
    retryLesson(id, { button: 'Start here', stepId }, { program }));

// A lesson may use a fixed port, so only different lessons are played side by side.
describe('the Python variant', () => {
  const ids = readCourse('en').variants.flatMap(([, ...others]) => others.map(({ id }) => id));
  it.concurrent.each(sampleOf('variants', ids, 1))('%s is played', (id) => playLesson(id, { program }));
});

describe('a lab in real time', () => {
  it.concurrent.each(sampleOf('reloads', realIds, 1))('resumes each step of %s after a reload', (id) =>
    playLesson(id, { program, reloads: 'atStart' }),
  );
});

describe('the system’s terminal', () => {
  it.concurrent.each(sampleOf('the system’s terminal', allIds, 1))('plays %s', (id) =>
    playLesson(id, { program, terminal: 'system' }),
  );
});

describe('the real kubectl', () => {
  it.concurrent.for(sampleOf('the real kubectl', allIds, 2))('plays %s', (id, { skip }) =>
    playLesson(id, {
      program,
      kubectl: findRecentKubectl()?.path ?? skip('there is no kubectl 1.34 or later on the PATH'),
    }),
  );
});

it('plays the lesson about Helm with the real helm', async ({ skip }) => {
  const helm = (await findProgram('helm', process.env['PATH'] ?? '')) ?? skip('there is no helm on the PATH');
  await playLesson('web-service', { program, helm });
});

it.concurrent.for(['first-app', 'docker-build'])('plays %s on a Windows process', async (id, { skip }) => {
  const node = findWindowsNode() ?? skip('there is no Wine with a Node.js for Windows');
  await playLesson(id, { program, start: (_, home, args) => startOnWindows(node, program, home, args) });
});

let packaged: Promise<string> | undefined;
const windows = [
  ['ko', 'Dark', ['why-containers', 'many-containers']],
  ['ko', 'Light', ['cluster-tour', 'no-room', 'rbac']],
  ['ko', 'Dark', ['scheduler', 'access', 'real-clusters']],
  ['en', 'Light', ['pod-network', 'frozen-cluster', 'admission']],
  ['en', 'Dark', ['api-rest', 'kube-proxy', 'node-down']],
] as const;
it.each(sampleOf('VS Code', windows, 1))(
  'takes lessons in VS Code on the system’s shell: %s, %s, %j',
  async (language, theme, ids) => {
    const scratch = mkdtempSync(path.join(tmpdir(), 'dw-'));
    onTestFinished(() => rmSync(scratch, { recursive: true, force: true, maxRetries: 3 }));
    const browser = await launchChromium();
    onTestFinished(() => browser.close());
    const settings = {
      'drydock.language': language,
      'drydock.lessonButtons': 'all',
      'drydock.terminal': 'system', // the walk whole-course has the lab's terminal
      'workbench.colorTheme': `Default ${theme} Modern`,
    };
    packaged ??= packageVsix();
    const code = await startVsCode({ browser, scratch, vsix: await packaged }, 'lessons', { settings });
    onTestFinished(() => code.stop());
    const page = await code.open(path.join(scratch, 'work'));
    for (const [at, id] of ids.slice(0, sizeOf(1, ids.length)).entries())
      await cleanUp(await takeLesson(page, code.lab, id, language, ids.slice(0, at)));
    expect(existsSync(path.join(code.lab, '..', 'terminal', 'bin')), 'the files of the system’s shell').toBe(true);
  },
);
