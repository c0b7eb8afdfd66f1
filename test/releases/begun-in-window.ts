/**
 * Lessons that a release since 0.6 leaves half finished. The release and today's code each open them with their own
 * lesson library, and play them with their own scripted learner. The lab's home is the workspace and the editor's storage.
 */
import { cpSync, existsSync, mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { registerHooks } from 'node:module';
import path from 'node:path';
import { pathToFileURL } from 'node:url';
import { expect, onTestFinished } from 'vitest';
import { root } from '../../scripts/root.ts';
import type { Lesson } from '../../src/editor/lessons/index.ts';
import type { LessonLibrary } from '../../src/editor/extension/course/library/lesson-library.ts';
import type { Program } from '../support/program.ts';
import { buildRelease } from './build-release.ts';
import type { Release } from './releases.ts';
import { StoredLab } from './stored-lab.ts';
import { importFromExtension } from './extension-module.ts';

interface BegunInWindow {
  readonly release: Release;
  readonly name: string;
  /** A teacher's lesson is in testdata/pack. */
  readonly owner: 'course' | 'teacher';
  /** The lab's folder, as the release names it. */
  readonly labFolder: string;
  /** The last step that the release takes. */
  readonly lastStep: string;
}

/** docker-build has an image, and a container that holds a port of the computer. rollout is left in a stuck rollout. */
export const begunInWindow: readonly BegunInWindow[] = [
  {
    release: '30858290',
    name: 'docker-build',
    owner: 'course',
    labFolder: 'lesson-labs/docker-build/lab',
    lastStep: 'run',
  },
  { release: '30858290', name: 'by-name', owner: 'teacher', labFolder: 'lab', lastStep: 'begin' },
  { release: 'ff99b666', name: 'rollout', owner: 'course', labFolder: 'lesson-labs/rollout/lab', lastStep: 'stuck' },
  { release: 'ff99b666', name: 'by-name', owner: 'teacher', labFolder: 'lab', lastStep: 'begin' },
  { release: '3a4ebb62', name: 'rollout', owner: 'course', labFolder: 'lesson-labs/rollout/lab', lastStep: 'stuck' },
  { release: '3a4ebb62', name: 'by-name', owner: 'teacher', labFolder: 'lab', lastStep: 'begin' },
  { release: '64255d3e', name: 'rollout', owner: 'course', labFolder: 'lesson-labs/rollout/lab', lastStep: 'stuck' },
  { release: '64255d3e', name: 'by-name', owner: 'teacher', labFolder: 'lab', lastStep: 'begin' },
];

/** The source and the build of a release, or today's. */
type Version = Program & { readonly checkout: string };

/** Takes the first steps with the release's own code, stops the lab, and returns the paths of what is stored. */
export async function beginInWindow(lab: StoredLab, begun: BegunInWindow): Promise<string[]> {
  const { release, name, owner, labFolder, lastStep } = begun;
  const old = buildRelease(release);
  const source = path.join(import.meta.dirname, 'testdata', 'pack', name);
  if (owner === 'teacher') cpSync(source, lab.file('.drydock', 'lessons', name), { recursive: true });
  const window = await openWindow(old, lab, begun);
  writeFileSync(path.join(window.folder, 'mine.txt'), '메모');
  await window.takeSteps(window.lesson.steps.findIndex(({ id }) => id === lastStep) + 1);
  await lab.stop();
  return [labFolder, 'lessons', 'state.json', ...(owner === 'teacher' ? ['.drydock'] : [])];
}

/** Opens what the release has stored with today's code, and takes the other steps. */
export async function finishInWindow(today: Program, begun: BegunInWindow): Promise<void> {
  const lab = new StoredLab(today).unpack(begun.release, `begun-${begun.name}.tar.gz`);
  const { library, lesson, folder, takeSteps } = await openWindow({ ...today, checkout: root }, lab, begun);
  const ids = lesson.steps.map(({ id }) => id);
  expect(readFileSync(path.join(folder, 'mine.txt'), 'utf8')).toBe('메모');
  expect(library.progressOf(lesson.id).doneSteps).toEqual(ids.slice(0, ids.indexOf(begun.lastStep) + 1));
  await takeSteps(ids.length);
  expect(library.progressOf(lesson.id).doneSteps).toEqual(ids);
}

async function openWindow(version: Version, lab: StoredLab, { name, owner, labFolder }: BegunInWindow) {
  const urlOf = (file: string) => pathToFileURL(path.join(version.checkout, `${file}.ts`)).href;
  const load = (file: string) => import(urlOf(file));
  // vi.mock would need Vite, which is slow to load the scripted learner.
  const hooks = registerHooks({
    resolve: (specifier, context, next) =>
      next(specifier === 'vscode' ? urlOf('test/support/fake-vscode') : specifier, context),
  });
  onTestFinished(() => hooks.deregister());
  const { installSmallCourse, openLibrary } = await load('test/editor/extension/open-library');
  const { labIdOf } = await importFromExtension(version.checkout, 'lab-ids');

  const ofCourse = path.join(version.checkout, 'lessons', name);
  const course = installSmallCourse(lab.home);
  if (owner === 'course') cpSync(ofCourse, path.join(course, name), { recursive: true });
  const stateFile = lab.file('state.json');
  const state = new Map(Object.entries(existsSync(stateFile) ? JSON.parse(readFileSync(stateFile, 'utf8')) : {}));
  const library: LessonLibrary = await openLibrary({ home: lab.home, state, workspace: lab.home });
  const lesson = (await library.find(await library.resolve(name))) as Lesson;
  const folder = await library.folderOf(lesson);
  const labId: string | undefined = labIdOf(lesson, library.progressOf);
  expect(path.posix.join(labId ?? '', 'lab')).toBe(labFolder);

  /** Takes the open step and those after it, up to this index, and saves the progress. */
  async function takeSteps(end: number): Promise<void> {
    const { openDesk, shellOptionsOf } = await load('scripts/lesson/play-lesson');
    const { takeStep } = await load('scripts/lesson/learner');
    const { connectSession } = await importFromExtension(version.checkout, 'session');
    const { parseLearnerScript, readLearnerScript } = await importFromExtension(version.checkout, 'learner-script');
    const { PlayerTerminals } = await importFromExtension(version.checkout, 'player-terminals');

    mkdirSync(lab.file(labFolder), { recursive: true });
    const { kubeconfig } = await lab.start(version, lab.file(labFolder));
    const session = await connectSession(kubeconfig, 90_000, () => undefined);
    const running = { home: lab.home, folder: lab.file(labFolder), time: 'real', session };
    const terminals = new PlayerTerminals(await shellOptionsOf(running, version));
    const source = owner === 'course' ? ofCourse : library.sourceOf(lesson);
    const isOwnLab = labId !== undefined;
    const stored = { ...library.progressOf(lesson.id), isInOwnLab: isOwnLab };
    const copy = { source, folder, lesson, korean: lesson };
    const desk = await openDesk(copy, { lab: running, terminals, isOwnLab }, { program: version }, [stored, stored]);
    try {
      for (const script of parseLearnerScript(readLearnerScript(source), lesson).slice(stored.doneSteps.length, end))
        await takeStep(desk, { ...script, wrong: [] });
      const { progress } = desk.sessions[0].state;
      library.saveProgress(lesson.id, progress);
      await expect.poll(() => state.get(`lesson.${lesson.id}`)).toMatchObject({ doneSteps: progress.doneSteps });
      writeFileSync(stateFile, JSON.stringify(Object.fromEntries(state)));
    } finally {
      await desk.close();
      await terminals.stop();
      session.dispose();
    }
  }
  return { library, lesson, folder, takeSteps };
}
