// @module-tag virtual-time
import { writeFileSync } from 'node:fs';
import path from 'node:path';
import { afterAll, expect, it, onTestFinished, vi } from 'vitest';
import { lessonsFolder, readLessonAt } from '../../../scripts/lesson/course.ts';
import { withLab } from '../../../scripts/lesson/lab.ts';
import { createTerminal } from '../../../scripts/lesson/terminal.ts';
import { connectSession } from '../../../src/editor/extension/cluster/connection/session.ts';
import { convertWorkload } from '../../../src/editor/extension/course/scene/migrations/convert-workload.ts';
import { copyLessonFiles, lessonKubeconfig } from '../../../src/editor/extension/course/scene/lesson-files.ts';
import { createLessonReach } from '../../../src/editor/extension/course/scene/lesson-reach.ts';
import { createLessonScene } from '../../../src/editor/extension/course/scene/lesson-scene.ts';
import { type LessonProgress, noProgress, parseLesson, startLessonSession } from '../../../src/editor/lessons/index.ts';
import { spawnLab } from '../../support/spawned-lab.ts';
import { buildProgram } from '../../support/program.ts';
import { temporaryFolder } from '../../support/temporary-folder.ts';

const timeout = 90_000;
vi.setConfig({ testTimeout: timeout, hookTimeout: timeout });
const home = temporaryFolder();
const program = await buildProgram();
const running = await spawnLab(program, home);
const cluster = await connectSession(running.kubeconfig, timeout, () => undefined);
afterAll(() => cluster.dispose());

/** Sets the scene from the released manifest, with a learner who has begun this step. `upgrade` opens today's lesson. */
async function beginReleased(id: string, stepId: string) {
  const lesson = await readLessonAt(id, 'en');
  const [source, folder] = [path.join(lessonsFolder, id), path.join(home, id)];
  const places = { cliPath: program.cliPath, folder, onLog: () => undefined };
  const { client, clock } = cluster;
  const open = async (version: typeof lesson, from: string, progress: LessonProgress) => {
    const scene = createLessonScene(cluster, version, from, places);
    const session = startLessonSession({ lesson, scene, progress, client, clock, reach: createLessonReach(cluster) });
    onTestFinished(() => {
      session.dispose();
      return scene.clear();
    });
    await expect.poll(() => session.state.scene, { timeout }).not.toBe('setting');
    expect(session.state.scene).toBe('set');
    await session.evaluated();
    return session;
  };
  const ids = lesson.steps.filter(({ type }) => type !== 'read').map((step) => step.id);
  const released = await open(
    { ...lesson, converts: [], start: [`${id}.yaml`] },
    path.join(import.meta.dirname, 'testdata', 'released-scenes'),
    { ...noProgress, doneSteps: ids.slice(0, ids.indexOf(stepId)), shownStep: stepId },
  );
  released.dispose();
  await copyLessonFiles(source, folder, false);
  const terminal = createTerminal(folder, program.cliPath, await lessonKubeconfig(folder, id, running.kubeconfig));
  const run = async (command: string) => (await terminal.run({ run: command })).output;
  const pods = async () => (await run('kubectl get pods -l app=kubia -o name')).trim().split('\n');
  const upgrade = async () => {
    const before = await pods();
    const session = await open(lesson, source, released.state.progress);
    expect(await run('kubectl get rc -o name')).toBe('');
    expect(await pods()).toEqual(before);
    await session.evaluated();
    const { progress, step, results } = session.state;
    expect(progress.doneSteps).toEqual(released.state.progress.doneSteps);
    return {
      session,
      ticks: step.checks.flatMap((check) => (results.get(check.id)?.passed ? check.id : [])),
      finished: () => expect.poll(() => session.state.progress.doneSteps, { timeout }).toContain(stepId),
    };
  };
  return { run, pods, upgrade };
}

it.each([
  ['desired-state', 'too-few', 'kubectl delete POD'],
  ['labels', 'release', 'kubectl label POD app=sick --overwrite'],
  ['behind-the-scenes', 'start', 'kubectl delete POD'],
  ['expose', 'create', 'kubectl expose deployment kubia --name kubia-http'],
])('lets a learner go on at %s/%s, without a free tick', async (id, stepId, command) => {
  const { run, pods, upgrade } = await beginReleased(id, stepId);
  const [pod = ''] = await pods();
  const { session, ticks, finished } = await upgrade();
  expect(ticks).toEqual([]);
  await run(command.replace('POD', pod));
  if (session.state.step.questions.length > 0) session.choose('', 'kubelet');
  await finished();
});

it('lets a learner describe the Deployment that was a ReplicationController', async () => {
  const { run, upgrade } = await beginReleased('object-model', 'describe');
  const { session, ticks, finished } = await upgrade();
  expect(ticks).toEqual([]);
  expect(await run('kubectl describe deployment kubia')).toContain('Events:');
  await run('kubectl describe service kubia');
  session.choose('', 'events');
  await finished();
});

it('keeps the learner’s replica count and waiting pod while the scheduler is stopped', async () => {
  const { run, pods, upgrade } = await beginReleased('cluster-tour', 'stop-one');
  await run('kubectl apply -f files/stop-scheduler.yaml');
  await expect.poll(() => run('kubectl get pods -n kube-system'), { timeout }).not.toContain('kube-scheduler');
  await run('kubectl scale rc/kubia --replicas=3');
  await expect.poll(pods, { timeout }).toHaveLength(3);
  const { session, ticks, finished } = await upgrade();
  expect(ticks).not.toContain('asked');
  session.write('copies', '3');
  await session.evaluated();
  await run('kubectl exec client -- curl -sS http://kubia');
  await finished();
});

it.each([1, 2, 3])('finishes a conversion that was interrupted at its wait %i', async (last) => {
  const { run, pods, upgrade } = await beginReleased('behind-the-scenes', 'relay');
  let waits = 0;
  const interrupted = convertWorkload(
    cluster.client,
    'behind-the-scenes',
    { name: 'kubia', to: 'Deployment' },
    async (holds) => {
      await expect.poll(holds, { timeout }).toBe(true);
      if (++waits === last) throw new Error('closed');
    },
  );
  await expect(interrupted).rejects.toThrow('closed');
  expect((await upgrade()).ticks).toEqual([]);
  await run('kubectl scale deployment/kubia --replicas=2');
  await expect.poll(pods, { timeout }).toHaveLength(2);
  expect(await run('kubectl get rs -o name')).toBe('replicaset.apps/kubia\n');
});

it.each([
  ['object: pods/web, to: Deployment', 'like replicationcontrollers/web'],
  ['object: replicationcontrollers, to: Deployment', 'like replicationcontrollers/web'],
  ['object: replicationcontrollers/web, to: Job', 'ReplicaSet or Deployment'],
])('refuses { %s }', (fields, message) => {
  const structure = `{ id: a, minutes: 1, namespace: a, converts: [{ ${fields} }], steps: [{ id: s, type: recap }] }`;
  expect(() => parseLesson(structure, '# A\n## s: S')).toThrow(message);
});

it('restores the Corefile of a learner who cleans up halfway', async () => {
  const source = path.join(lessonsFolder, 'pod-network');
  const lesson = { ...(await readLessonAt(source, 'en')), start: ['files/dns.yaml'] };
  const scene = createLessonScene(cluster, lesson, source, {
    cliPath: program.cliPath,
    folder: home,
    onLog: () => undefined,
  });
  const settings = () =>
    cluster.get({ apiVersion: 'v1', kind: 'ConfigMap', namespace: 'kube-system', name: 'coredns' });
  const original = { data: { Corefile: expect.not.stringContaining('hosts') } };
  await scene.set();
  expect(await settings()).not.toMatchObject(original);
  await scene.clear();
  await expect.poll(settings).toMatchObject(original);
});

it('sets a scene whose file has a definition, and then an object of its kind', async () => {
  const source = temporaryFolder();
  const group = 'example.com';
  const version = { name: 'v1', served: true, storage: true, schema: { openAPIV3Schema: { type: 'object' } } };
  const definition = {
    apiVersion: 'apiextensions.k8s.io/v1',
    kind: 'CustomResourceDefinition',
    metadata: { name: `backups.${group}` },
    spec: { group, scope: 'Namespaced', names: { kind: 'Backup', plural: 'backups' }, versions: [version] },
  };
  const backup = { apiVersion: `${group}/v1`, kind: 'Backup', metadata: { name: 'daily' } };
  writeFileSync(path.join(source, 'both.yaml'), [definition, backup].map((one) => JSON.stringify(one)).join('\n'));
  const lesson = { ...(await readLessonAt('pods', 'en')), start: ['both.yaml'] };
  await withLab({ program, time: 'virtual', isOnDisk: false }, async ({ session }) => {
    await createLessonScene(session, lesson, source, { cliPath: program.cliPath, folder: home, onLog() {} }).set();
    expect(await session.get({ ...backup, name: 'daily', namespace: lesson.namespace })).toMatchObject(backup);
  });
});
