/** A pupil who is halfway through a teacher's lesson. The lab's home is both the workspace and the editor's storage. */
import { cpSync, readFileSync, writeFileSync } from 'node:fs';
import path from 'node:path';
import { pathToFileURL } from 'node:url';
import { expect } from 'vitest';
import { buildRelease } from './build-release.ts';
import type { Release } from './releases.ts';
import type { StoredLab } from './stored-lab.ts';
import { importFromExtension } from './extension-module.ts';

interface BegunLesson {
  readonly release: Release;
  readonly name: string;
  /** The lab's folder, as the release names it. */
  readonly labFolder: string;
  readonly emptyMachines: boolean;
}

/** `helm` is `week-nine` with a name and a namespace that the course took in the next release. */
export const begunLessons: readonly BegunLesson[] = [
  { release: '2bb8cc2a', name: 'helm', labFolder: 'lab', emptyMachines: false },
  { release: '204befc7', name: 'week-nine', labFolder: 'lab', emptyMachines: false },
  { release: '204befc7', name: 'bare-metal', labFolder: 'machines/bare-metal/lab', emptyMachines: true },
];

const timeout = 90_000;

/** Takes the first step with the release's own code, stops the lab, and returns the paths of what is stored. */
export async function beginLesson(
  lab: StoredLab,
  { release, name, labFolder, emptyMachines }: BegunLesson,
): Promise<string[]> {
  const old = buildRelease(release);
  const load = (file: string) => import(pathToFileURL(path.join(old.checkout, `${file}.ts`)).href);
  const { readLessonAt } = await load('scripts/lesson/course');
  const { noProgress, startLessonSession } = await load('src/editor/lessons/index');
  const { connectSession } = await importFromExtension(old.checkout, 'session');
  const { copyLessonFiles } = await importFromExtension(old.checkout, 'lesson-files');
  const { createLessonReach } = await importFromExtension(old.checkout, 'lesson-reach');
  const { createLessonScene } = await importFromExtension(old.checkout, 'lesson-scene');

  const source = lab.file('.drydock', 'lessons', name);
  const folder = lab.file('lessons', name);
  cpSync(path.join(import.meta.dirname, 'testdata', 'pack', emptyMachines ? name : 'week-nine'), source, {
    recursive: true,
  });
  const structure = path.join(source, 'lesson.yaml');
  writeFileSync(structure, readFileSync(structure, 'utf8').replaceAll('week-nine', name));
  await copyLessonFiles(source, folder, false);
  writeFileSync(path.join(folder, 'mine.txt'), '메모');

  const { kubeconfig } = await lab.start(old, lab.file(labFolder), emptyMachines);
  const cluster = await connectSession(kubeconfig, timeout, () => undefined);
  const lesson = await readLessonAt(source, 'en');
  const session = startLessonSession({
    lesson,
    scene: createLessonScene(cluster, lesson, source, {}),
    progress: noProgress,
    client: cluster.client,
    clock: cluster.clock,
    reach: createLessonReach(cluster, folder),
    // 0.4 takes this in place of a clock.
    schedule(delayMs: number, run: () => void) {
      const timer = setTimeout(run, delayMs);
      return { dispose: () => clearTimeout(timer) };
    },
  });
  await expect.poll(() => session.state.scene, { timeout }).toBe('set');
  await lab.run(emptyMachines ? 'ssh node-2 echo begun >/root/state' : `kubectl create configmap begun -n ${name}`);
  await expect.poll(() => session.state.progress.doneSteps, { timeout }).toEqual(['begin']);
  writeFileSync(lab.file('state.json'), JSON.stringify({ [`lesson.${name}`]: session.state.progress }));
  session.dispose();
  cluster.dispose();
  await lab.stop();
  return [labFolder, '.drydock', 'lessons', 'state.json'];
}
