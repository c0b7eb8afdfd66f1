import { mkdtempSync } from 'node:fs';
import path from 'node:path';
import { afterAll, expect, it, onTestFinished } from 'vitest';
import { assertNoDiagnostics, trySummary } from '../../../scripts/lesson/check-summary.ts';
import { lessonsFolder, readLessonAt } from '../../../scripts/lesson/course.ts';
import { createTerminal } from '../../../scripts/lesson/terminal.ts';
import { resourceRefs } from '../../../src/kubernetes/api/index.ts';
import { setControlPlanes } from '../../../src/editor/extension/cluster/break/etcd-members.ts';
import { copyLessonFiles, lessonKubeconfig } from '../../../src/editor/extension/course/scene/lesson-files.ts';
import { createLessonReach } from '../../../src/editor/extension/course/scene/lesson-reach.ts';
import { createLessonScene } from '../../../src/editor/extension/course/scene/lesson-scene.ts';
import { SceneError } from '../../../src/editor/extension/course/scene/scene-error.ts';
import { connectSession } from '../../../src/editor/extension/cluster/connection/session.ts';
import { noProgress, startLessonSession } from '../../../src/editor/lessons/index.ts';
import { spawnLab } from '../../support/spawned-lab.ts';
import { buildProgram } from '../../support/program.ts';
import { temporaryFolder } from '../../support/temporary-folder.ts';
import { runOnNode } from '../../../src/editor/extension/cluster/connection/run-command.ts';

const timeout = 90_000;
const home = temporaryFolder();
const program = await buildProgram();
const running = await spawnLab(program, home);
const cluster = await connectSession(running.kubeconfig, timeout, () => undefined);
afterAll(() => cluster.dispose());

async function open(id: string, progress = noProgress) {
  const { cliPath } = program;
  const lesson = await readLessonAt(id, 'en');
  const [source, folder] = [path.join(lessonsFolder, id), path.join(home, id)];
  await copyLessonFiles(source, folder, false);
  const scene = createLessonScene(cluster, lesson, source, { cliPath, folder, onLog: () => undefined });
  const session = startLessonSession({
    lesson,
    scene,
    progress,
    client: cluster.client,
    reach: createLessonReach(cluster),
    clock: cluster.clock,
  });
  onTestFinished(async () => {
    session.dispose();
    await scene.clear();
  }, timeout);
  await expect.poll(() => session.state.scene, { timeout }).not.toBe('setting');
  /** As a Run button does. */
  const run = async (command: string) => {
    const kubeconfig = await lessonKubeconfig(folder, lesson.namespace, running.kubeconfig);
    return (await createTerminal(folder, cliPath, kubeconfig).run({ run: command })).output;
  };
  return { session, run };
}

it('keeps the learner’s own commands of a broken cluster, and only the note after a reset', { timeout }, async () => {
  const { session, run } = await open('no-room');
  await expect.poll(() => session.state.results.size, { timeout }).toBeGreaterThan(0);
  session.writeNote('cordon');
  await run('kubectl get pods -l app=shop');
  await run('kubectl uncordon node-3');
  await expect
    .poll(() => session.state.progress, { timeout })
    .toMatchObject({
      doneSteps: ['shop'],
      commands: ['kubectl get pods -l app=shop', 'kubectl uncordon nodes/node-3'],
    });
  await session.reset();
  expect(session.state.progress).toEqual({
    ...noProgress,
    note: 'cordon',
    sceneId: expect.any(String),
    labStartTime: expect.any(String),
  });
  expect(await run('kubectl get node node-3 -o jsonpath={.spec.unschedulable}')).toBe('true');
});

it('goes on to a step that has moved before the one that the progress shows', { timeout }, async () => {
  const progress = { ...noProgress, doneSteps: ['guess', 'too-few'], shownStep: 'too-few' };
  const { session } = await open('desired-state', progress);
  session.next();
  expect(session.state.step.id).toBe('too-many');
});

it('does not begin while another lesson uses the whole cluster', { timeout }, async () => {
  const first = await open('no-room');
  const { session } = await open('access');
  expect(session.state.scene).toEqual(new SceneError('taken', 'no-room'));
  await first.session.cleanUp();
  await session.reset();
  expect(session.state.scene).toBe('set');
});

it('neither uses nor deletes a namespace of the user that has the lesson’s name', { timeout }, async () => {
  const { run } = await open('first-app');
  await run('kubectl create namespace admission');
  const { session } = await open('admission');
  await session.reset();
  expect(session.state.scene).toEqual(new SceneError('in use', 'admission'));
  expect(await run('kubectl get namespace admission -o jsonpath={.status.phase}')).toBe('Active');
});

it('says when the work of earlier steps is gone, as after an import', { timeout }, async () => {
  const doneSteps = ['guess', 'run'];
  const { session } = await open('first-app', { ...noProgress, doneSteps, sceneId: 'of another cluster' });
  expect(session.state.scene).toBe('lost');
  await session.reset();
  expect((await open('first-app', { ...session.state.progress, doneSteps })).session.state.scene).toBe('set');
});

it('breaks a cluster again whose fault has ended, as it does at a restart', { timeout }, async () => {
  const first = await open('frozen-cluster');
  first.session.dispose();
  const patch = 'kubectl patch fault last-night --subresource=status --type=merge -p "status: {phase: Ended}"';
  expect(await first.run(patch)).toBe('fault.lab.drydock.dev/last-night patched\n');
  const { run } = await open('frozen-cluster', first.session.state.progress);
  expect(await run('kubectl get faults -o jsonpath={.items[*].status.phase}')).toBe('Active');
});

it('after a restart, waits for the step’s earlier commands, and keeps a request that had passed', {
  timeout,
}, async () => {
  const first = await open('api-rest');
  first.session.dispose();
  const { session } = await open('api-rest', {
    ...first.session.state.progress,
    doneSteps: ['guess', 'verbose', 'read'],
    labStartTime: '2020-01-01T00:00:00Z',
    baseline: { stepId: 'create', value: { seen: {}, logLines: {}, passed: ['created', 'ready'] } },
  });
  expect(session.state.scene).toBe('restarted');
  session.resume();
  const passed = () => [...session.state.results].flatMap(([id, result]) => (result.passed ? id : []));
  await expect.poll(passed, { timeout }).toEqual(['created']);
});

it('after a restart before a step, does not wait for an invariant that is not due', { timeout }, async () => {
  const first = await open('security-context');
  first.session.dispose();
  const ids = first.session.state.lesson.steps.map(({ id }) => id);
  const { session } = await open('security-context', {
    ...first.session.state.progress,
    doneSteps: ids.slice(0, ids.indexOf('capability')),
    labStartTime: '2020-01-01T00:00:00Z',
  });
  expect([session.state.step.id, session.state.scene]).toEqual(['capability', 'set']);
});

it('counts a restart of the lab only when the step has asked for it', { timeout }, async () => {
  const first = await open('etcd-backup');
  first.session.dispose();
  await first.run('kubectl create configmap note --from-literal=word=hello');
  const uid = await first.run('kubectl get pods -l app=witness -o jsonpath={.items[0].metadata.uid}');
  const counts = async (passed: readonly string[]) => {
    const { session } = await open('etcd-backup', {
      ...first.session.state.progress,
      doneSteps: ['guess'],
      values: { word: passed.length > 0 ? 'hello' : 'other' },
      labStartTime: '2020-01-01T00:00:00Z',
      baseline: { stepId: 'kill', value: { seen: { killed: [`${uid}/-1`] }, logLines: {}, passed } }, // one restart ago
    });
    session.write('word', 'hello');
    const passes = (id: string) =>
      session.state.results.get(id)?.passed ?? session.state.progress.doneSteps.includes('kill');
    await expect.poll(() => passes('note'), { timeout }).toBe(true);
    return passes('killed');
  };
  expect([await counts([]), await counts(['note'])]).toEqual([false, true]);
});

it('keeps the work of a lesson that was begun before it used the nodes', { timeout }, async () => {
  const first = await open('etcd-backup');
  first.session.dispose();
  await first.run('kubectl create configmap note');
  await runOnNode(cluster, 'node-1', 'rm /var/lib/drydock-lesson');
  const { session, run } = await open('etcd-backup', { ...first.session.state.progress, doneSteps: ['guess', 'kill'] });
  expect(session.state.scene).toBe('set');
  expect(await run('kubectl get configmap note -o name')).toBe('configmap/note\n');
});

it('removes only the tokens made during join-node, also after a failed set-up', { timeout }, async () => {
  const createToken = async () => (await runOnNode(cluster, 'node-1', 'kubeadm token create')).trim();
  const old = await createToken();
  await runOnNode(cluster, 'node-1', 'echo x > /root/.kube/config');
  const { session } = await open('join-node');
  expect(session.state.scene).toBeInstanceOf(Error);
  await session.reset();
  await createToken();
  await session.cleanUp();
  expect((await runOnNode(cluster, 'node-1', 'kubeadm token list')).match(/^\w{6}\.\w{16}/gm)).toEqual([old]);
});

it('keeps what the learner sets with kubectl config', { timeout }, async () => {
  const { run } = await open('namespaces');
  await run('kubectl config set-context --current --namespace=team-a');
  expect(await run('kubectl get pods')).toBe('No resources found in team-a namespace.\n');
});

it('refuses a summary with a wrong field, a pod that does not start, or a failing command', { timeout }, async () => {
  const summaryWith = (field: string, run = 'kubectl get pods') => ({
    definition: 'A pod.',
    atWork: 'Every day.',
    file: {
      name: 'pod.yaml',
      content: `apiVersion: v1\nkind: Pod\nmetadata: { name: demo }\nspec: { containers: [{ name: web, ${field} }] }`,
    },
    commands: [{ run, purpose: '' }],
    page: undefined,
  });
  const folder = mkdtempSync(path.join(home, 'summary-'));
  const terminal = createTerminal(folder, program.cliPath, cluster.kubeconfigPath);
  const context = { cluster, lesson: await readLessonAt('first-app', 'en'), terminal, folder };
  expect(() => assertNoDiagnostics(summaryWith('imag: nginx'))).toThrow(/pod\.yaml: .*no field "imag"/);
  await expect(trySummary(summaryWith('image: nginx', 'kubectl gte'), context)).rejects.toThrow('"kubectl gte" fails');
  await terminal.run({ run: 'kubectl delete pod demo' });
  await expect(trySummary(summaryWith('image: luksa/kubai'), context)).rejects.toThrow(
    /^Pod demo does not become healthy: .*ImagePull/,
  );
  await terminal.run({ run: 'kubectl delete pod demo' });
});

it('keeps the outage of a lesson about control planes, and heals etcd for any other', { timeout }, async () => {
  const { client } = cluster;
  const [members, planes] = [client.resource(resourceRefs.RaftMember), client.resource(resourceRefs.ControlPlane)];
  const status = async () => (await planes.get({ name: 'lab' })).status;
  const loseQuorum = async () => {
    await setControlPlanes(client, 3);
    await expect.poll(status, { timeout }).toMatchObject({ readyReplicas: 3 });
    for (const name of ['etcd-2', 'etcd-3']) await members.patch({ name }, { spec: { state: 'Stopped' } });
  };
  await open('quorum');
  await loseQuorum();
  const reopened = await open('quorum');
  expect([reopened.session.state.scene, (await status()).hasQuorum]).toEqual(['set', false]);
  await reopened.session.cleanUp();
  expect(await status()).toMatchObject({ replicas: 1, hasQuorum: true });

  await loseQuorum();
  expect((await open('first-app')).session.state.scene).toBe('set');
  expect(await status()).toMatchObject({ replicas: 3, hasQuorum: true });
});

it('does not count a command that has failed, also after a reload', { timeout }, async () => {
  const first = await open('labels', { ...noProgress, doneSteps: ['guess', 'why-labels'] });
  await expect.poll(() => first.session.state.results.size, { timeout }).toBeGreaterThan(0);
  const type = async ({ session, run }: typeof first, command: string, exitCode: number) => {
    session.commandStarted(command);
    await run(command);
    await session.commandEnded(command, exitCode);
  };
  const failed = { text: 'The command has failed. Read its message in the terminal, and try again.', values: [] };
  await type(first, 'kubectl get pods -l app=kubia -o jsonpath={.items[99]}', 1);
  await first.session.evaluated();
  expect(first.session.state.results.get('selected')?.missing).toEqual(failed);
  first.session.dispose();
  const second = await open('labels', first.session.state.progress);
  await expect.poll(() => second.session.state.results.get('selected')?.missing, { timeout }).toEqual(failed);
  await type(second, 'kubectl get pods -l app=kubia', 0);
  await expect.poll(() => second.session.state.results.get('selected')?.missing, { timeout }).toBeUndefined();
});

it('sets the scene of a finished lesson only when a new step is opened', { timeout }, async () => {
  const doneSteps = (await readLessonAt('pods', 'en')).steps.filter(({ added }) => added === 0).map(({ id }) => id);
  const stored = { ...noProgress, doneSteps, shownStep: 'recap', isCleanedUp: true, sceneId: 'deleted' };
  const { session } = await open('pods', stored);
  expect(session.state.progress).toBe(stored);
  session.open('complete');
  await expect.poll(() => session.state.results.size, { timeout }).toBeGreaterThan(0);
  expect(session.state).toMatchObject({ scene: 'set', progress: { doneSteps, isCleanedUp: false } });
});
