// @module-tag mocks-vscode
/** test/long/released-data.test.ts records these archives. */
import { readFileSync, writeFileSync } from 'node:fs';
import path from 'node:path';
import { expect, it, onTestFinished, vi } from 'vitest';
import { connectSession } from '../../src/editor/extension/cluster/connection/session.ts';
import { labIdOf } from '../../src/editor/extension/cluster/lab/lab-ids.ts';
import { createLessonReach } from '../../src/editor/extension/course/scene/lesson-reach.ts';
import { type Lesson, noProgress, startLessonSession } from '../../src/editor/lessons/index.ts';
import { installSmallCourse, openLibrary } from '../editor/extension/open-library.ts';
import { buildProgram } from '../support/program.ts';
import { StoredLab } from './stored-lab.ts';
import { begunLessons } from './teachers-pack.ts';

vi.mock('vscode', () => import('../support/fake-vscode.ts'));

const timeout = 90_000;
const today = await buildProgram();

/** The teacher's upgrade step for a check on a pod's former name. */
function selectProxyByLabel(file: string): void {
  const former = 'condition: Ready, of: pods/kube-proxy-node-2';
  writeFileSync(file, readFileSync(file, 'utf8').replace(former, 'pods: k8s-app=kube-proxy, ready: 3'));
}

it.for(begunLessons)(
  "goes on with a teacher's lesson $name of $release",
  { timeout: 2 * timeout },
  async ({ release, name, emptyMachines }) => {
    const lab = new StoredLab(today).unpack(release, `begun-${name}.tar.gz`);
    installSmallCourse(lab.home);
    selectProxyByLabel(lab.file('.drydock', 'lessons', name, 'lesson.yaml'));
    const state = new Map(Object.entries(JSON.parse(readFileSync(lab.file('state.json'), 'utf8'))));
    const library = await openLibrary({ home: lab.home, state, workspace: lab.home });
    const lesson = (await library.find(await library.resolve(name))) as Lesson;
    const folder = await library.folderOf(lesson);
    expect(readFileSync(path.join(folder, 'mine.txt'), 'utf8')).toBe('메모');

    const { kubeconfig } = await lab.start(
      today,
      lab.file(labIdOf(lesson, library.progressOf) ?? '', 'lab'),
      emptyMachines,
    );
    const cluster = await connectSession(kubeconfig, timeout, () => undefined);
    onTestFinished(() => cluster.dispose());
    const namesake = await library.find(name);
    expect(namesake?.namespace).toBe(name === 'helm' ? lesson.namespace : undefined);
    if (namesake !== undefined) {
      expect(library.progressOf(name)).toEqual(noProgress);
      await expect(library.sceneOf(namesake, cluster).set()).rejects.toMatchObject({ reason: 'in use' });
      await library.sceneOf(namesake, cluster).clear();
    }

    const { client, clock } = cluster;
    const scene = library.sceneOf(lesson, cluster);
    const progress = { ...library.progressOf(lesson.id), shownStep: 'finish' };
    const session = startLessonSession({
      lesson,
      scene,
      progress,
      client,
      clock,
      reach: createLessonReach(cluster, folder),
    });
    onTestFinished(() => session.dispose());
    await expect.poll(() => session.state.scene, { timeout }).toBe('set');
    await session.evaluated();
    expect(session.state.progress).toMatchObject({ doneSteps: ['begin'], sceneId: progress.sceneId });
    await lab.run(
      emptyMachines
        ? 'ssh node-2 sed -i s/begun/finished/ /root/state'
        : `kubectl scale deploy/web --replicas=3 -n ${name}`,
    );
    await expect.poll(() => session.state.progress.doneSteps, { timeout }).toEqual(['begin', 'finish']);
    if (emptyMachines) return;

    await scene.clear();
    await expect(lab.run('kubectl get namespace', name)).rejects.toThrow('not found');
  },
);
