// @module-tag also-long
// @module-tag virtual-time
import { describe, expect, it, vi } from 'vitest';
import { connectSession } from '../../../src/editor/extension/cluster/connection/session.ts';
import { createLessonScene } from '../../../src/editor/extension/course/scene/lesson-scene.ts';
import { resourceRefs } from '../../../src/kubernetes/api/index.ts';
import { firstSeed, openPracticeLab } from './lab.ts';
import { playSolution } from './play-task.ts';
import { runOnNode } from '../../../src/editor/extension/cluster/connection/run-command.ts';
import { sweepOf } from '../../support/gate-sample.ts';

vi.setConfig({ testTimeout: 240_000 });
const lab = await openPracticeLab();

/** A few with different actions and checks. */
const sample = ['create-deployment', 'kustomize-overlay', 'find-in-logs', 'least-rights', 'repair-service'];
const tasks = sweepOf(
  'tasks',
  lab.catalog.tasks,
  lab.catalog.tasks.filter(({ id }) => sample.includes(id)),
  20,
);

describe('the scripted learner', () => {
  for (const task of tasks) it(`solves ${task.id}`, () => playSolution(lab, task, firstSeed));

  it('can resume and clean up a lesson that has left the API server down', () => {
    const exercise = lab.make({ task: 75, seed: 1 });
    const lesson = { ...exercise.lesson, nodes: { setUp: [], cleanUp: [{ ssh: 'node-1', run: 'rm /root/away' }] } };
    return lab.play(exercise, async ({ act, cluster, session }) => {
      await act([
        { ssh: 'node-1', run: ['mv /etc/kubernetes/manifests/kube-apiserver.yaml /root/away', '! kubectl get ns'] },
      ]);
      const logged: string[] = [];
      const reloaded = await connectSession(cluster.kubeconfigPath, 0, (line) => logged.push(line));
      const sceneOf = (other: object) =>
        createLessonScene(reloaded, { ...lesson, ...other }, '', { cliPath: '', folder: '', onLog() {} });
      try {
        const nodes = reloaded.objects.informer(resourceRefs.Node);
        expect(await sceneOf({}).set()).toBe(session.state.progress.sceneId);
        await expect(sceneOf({ id: 'other', nodes: undefined }).set()).rejects.toMatchObject({ subject: lesson.id });
        await sceneOf({}).clear();
        await nodes.waitForSync();
        expect([logged, await runOnNode(reloaded, 'node-1', 'ls /root')]).toEqual([[], '']);
      } finally {
        reloaded.dispose();
      }
    });
  });

  it('can solve an exercise whose set-up was interrupted', () => {
    const exercise = lab.make({ task: 106, seed: 1 });
    return lab.play(exercise, async ({ cluster, solve, expectSolved, session }) => {
      await runOnNode(cluster, 'node-1', 'rm /var/lib/drydock-lesson'); // the set-up writes it last
      await session.reset();
      await solve(exercise.solution);
      await expectSolved('the solution');
    });
  });
});

it('has no text that a comma has cut short, as in { en: a, b, ko: c }', () => {
  const texts = lab.catalog.tasks.flatMap(({ title, text, result, hints, checks, keeps = [] }) => [
    ...[title, text, result, ...hints],
    ...[...checks, ...keeps].map((check) => check.text),
    ...checks.flatMap(({ unmet }) => unmet ?? []),
  ]);
  expect(texts.filter((text) => Object.keys(text).join() !== 'en,ko')).toEqual([]);
});
