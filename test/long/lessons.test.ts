import { existsSync, mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { afterAll, expect, it, onTestFinished } from 'vitest';
import { launchChromium } from '../../scripts/browser.ts';
import { lessonsFolder, readCourse, readLessons } from '../../scripts/lesson/course.ts';
import { type PlayOptions, playLessons } from '../../scripts/lesson/play-lessons.ts';
import { packageVsix } from '../../scripts/package.ts';
import { findProgram } from '../../src/editor/extension/terminal/find-program.ts';
import { takeLesson } from '../browser/take-lesson.ts';
import { startVsCode } from '../browser/walk.ts';
import { findWindowsNode, startOnWindows } from '../lab/cli/windows-host.ts';
import { buildProgram } from '../tools/kubectl/cluster.ts';
import { findKubectls } from '../tools/kubectl/kubectl.ts';

const program = await buildProgram();
afterAll(program.remove);
const play = (ids: readonly string[], options: Partial<PlayOptions>) =>
  playLessons(
    ids.map((id) => path.join(lessonsFolder, id)),
    { program, log: console.log, ...options },
  );

it('plays the Python ways in the lab’s terminal', async () => {
  const ids = readCourse('en').ways.flatMap(([, ...others]) => others.map(({ id }) => id));
  expect(await play(ids, {})).toEqual([]);
});

it('plays every lesson with the programs of the system’s terminal', async () => {
  const ids = (await readLessons('en')).map(({ id }) => id);
  expect(await play(ids, { terminal: 'system' })).toEqual([]);
});

it('resumes every step of every lesson after a reload', async () => {
  const ids = (await readLessons('en')).map(({ id }) => id);
  expect(await play(ids, { reloads: true })).toEqual([]);
});

it('plays the added steps of lessons that were finished without them', async () => {
  const ids = (await readLessons('en')).filter(({ steps }) => steps.some(({ added }) => added > 0)).map(({ id }) => id);
  expect(await play(ids, { onlyAdded: true })).toEqual([]);
});

it('plays every lesson with the real kubectl', async ({ skip }) => {
  const kubectl = findKubectls()[0]?.path ?? skip('there is no kubectl on the PATH');
  expect(
    await play(
      (await readLessons('en')).map(({ id }) => id),
      { kubectl },
    ),
  ).toEqual([]);
});

it('plays the lesson about Helm with the real helm', async ({ skip }) => {
  const helm = (await findProgram('helm', process.env['PATH'] ?? '')) ?? skip('there is no helm on the PATH');
  expect(await play(['web-service'], { helm })).toEqual([]);
});

it('plays the first lessons on a Windows process', async ({ skip }) => {
  const node = findWindowsNode() ?? skip('there is no Wine with a Node.js for Windows');
  expect(
    await play(['first-app', 'docker-build'], { start: (_, home) => startOnWindows(node, program, home) }),
  ).toEqual([]);
});

let packaged: Promise<string> | undefined;
it.each([
  ['ko', 'Dark', ['why-containers', 'many-containers']],
  ['ko', 'Light', ['cluster-tour', 'no-room', 'rbac']],
  ['ko', 'Dark', ['scheduler', 'access', 'real-clusters']],
  ['en', 'Light', ['pod-network', 'frozen-cluster', 'admission']],
  ['en', 'Dark', ['api-rest', 'kube-proxy', 'node-down']],
] as const)('takes lessons in VS Code on the system’s shell: %s, %s, %j', async (language, theme, ids) => {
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
  for (const [at, id] of ids.entries()) await takeLesson(page, code.lab, id, language, ids.slice(0, at));
  expect(existsSync(path.join(code.lab, '..', 'terminal', 'bin')), 'the files of the system’s shell').toBe(true);
});
