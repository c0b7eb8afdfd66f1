// @module-tag fixed-ports
// @module-tag isolated
import { execFileSync, spawnSync } from 'node:child_process';
import { cpSync, readFileSync, writeFileSync } from 'node:fs';
import path from 'node:path';
import { expect, it, onTestFinished } from 'vitest';
import { lessonsFolder, readLessonAt } from '../../scripts/lesson/course.ts';
import { playLesson } from '../../scripts/lesson/play-lesson.ts';
import { connectSession } from '../../src/editor/extension/cluster/connection/session.ts';
import { runDrydock } from '../../src/editor/extension/runtime/cluster-process.ts';
import { copyProjectFiles, readReference } from '../../src/editor/extension/course/project/project-files.ts';
import { createScene } from '../../src/editor/extension/course/project/project-scene.ts';
import { setCordon, trialLabel } from '../../src/project/trial/disruptions/index.ts';
import type { TrialReport } from '../../src/project/trial/command/report.ts';
import { milestoneId } from '../../src/editor/lessons/index.ts';
import { type KubernetesObject, resourceRefs } from '../../src/kubernetes/api/index.ts';
import { createHome, kubeconfigOf } from '../editor/extension/cluster/other-cluster/home.ts';
import { spawnLab } from '../support/spawned-lab.ts';
import { findKubectls } from '../tools/kubectl/kubectl.ts';
import { buildProgram, sharedCacheFolder } from '../support/program.ts';
import { temporaryFolder } from '../support/temporary-folder.ts';
import { hasKubernetes, startKubernetes } from './kube-apiserver.ts';
import { sampleOf } from './sample.ts';

const program = await buildProgram();
const namespace = 'guestbook';
const milestones = [1, 2, 3, 4, 5, 6, 7, 8];
const tried = sampleOf('milestones', milestones, 1);
const sourceOf = (milestone: number): string => path.join(lessonsFolder, milestoneId(milestone));

it.concurrent.each(tried)(
  'fails the trial of each near miss in milestone %i, and passes other solutions',
  (milestone) => playLesson(sourceOf(milestone), { program, withAllTrials: true }),
);

it('has manifests that Kubernetes’ own API server accepts with strict validation', async ({ skip }) => {
  if (!hasKubernetes) skip('Kubernetes’ control plane and etcd are not on the PATH');
  const kubectl = findKubectls()[0]?.path ?? skip('there is no kubectl on the PATH');
  const kubernetes = await startKubernetes();
  onTestFinished(kubernetes.stop);
  const home = createHome();
  const kubeconfig = home.write('kubeconfig', kubeconfigOf({ admin: kubernetes.admin }));
  const flags = [`--kubeconfig=${kubeconfig}`, '--context=admin', '--validate=strict', '--warnings-as-errors'];
  const validate = (input: string) =>
    execFileSync(kubectl, ['apply', ...flags, '-f', '-'], { input, stdio: 'pipe', env: { HOME: home.folder } });
  for (const milestone of milestones)
    validate([...(await readReference(lessonsFolder, milestone)).values()].join('---\n'));
  const web = (await readReference(lessonsFolder, 8)).get('web.yaml') ?? '';
  expect(() => validate(web.replace('preStop', 'prestop'))).toThrow('unknown field');
});

it('ends with a guestbook that passes drydock trial', async () => {
  const folder = temporaryFolder();
  const files = path.join(folder, 'files');
  await copyProjectFiles(sourceOf(8), folder);
  for (const [name, manifest] of await readReference(lessonsFolder, 8)) writeFileSync(path.join(files, name), manifest);
  const home = temporaryFolder();
  const own = { HOME: home, USERPROFILE: home, XDG_CACHE_HOME: sharedCacheFolder, DRYDOCK_DOWNLOADS: 'off' };
  const env = { ...process.env, ...own, DRYDOCK_LAB: undefined, DRYDOCK_KUBECONFIG: undefined };
  const command = ['--', program.cliPath, 'trial', '--json'];
  const { status, stdout, stderr } = spawnSync(process.execPath, command, { cwd: files, env, encoding: 'utf8' });
  expect(status, stdout + stderr).toBe(0);
  const { scenarios } = JSON.parse(stdout) as TrialReport;
  expect(scenarios.map(({ id, verdict }) => `${id} ${verdict}`)).toEqual(
    expect.arrayContaining([
      'rollout/default/deployment/api passed',
      'rollout/default/deployment/web passed',
      'data/default/deployment/db passed',
      'drain passed',
    ]),
  );
});

/** A new lab and an empty folder for the project. */
async function startProject() {
  const folder = temporaryFolder();
  const cluster = await spawnLab(program, folder);
  onTestFinished(async () => void (await cluster.stop()));
  const session = await connectSession(cluster.kubeconfig, 60_000, () => undefined);
  onTestFinished(() => session.dispose());
  const options = { cliPath: program.cliPath, folder, onLog: console.log };
  const openMilestone = async (milestone: number) => {
    await copyProjectFiles(sourceOf(milestone), folder);
    const scene = createScene(session, await readLessonAt(sourceOf(milestone), 'en'), sourceOf(milestone), options);
    await scene.set();
    return scene;
  };
  const lab = { cliPath: program.cliPath, dataDir: folder, kubeconfigPath: cluster.kubeconfig };
  return { folder, lab, client: session.client, openMilestone };
}

it('grows through all milestones in one namespace, and repeats their trials', async () => {
  const { folder, lab, openMilestone } = await startProject();
  for (const milestone of milestones) {
    const { project } = await openMilestone(milestone);
    expect(project?.state.supplied).toEqual([]);
    const solutions = path.join(sourceOf(milestone), 'solutions');
    cpSync(solutions, path.join(folder, 'files'), { recursive: true });
    await runDrydock(lab, ['kubectl', 'apply', '-n', namespace, '-f', solutions]);
    if (!tried.includes(milestone)) continue;
    const { steps } = await readLessonAt(sourceOf(milestone), 'en');
    const trials = steps.flatMap(({ checks }) => checks).filter((check) => check.kind === 'trial');
    for (const { trial } of [...trials, ...trials]) {
      await project?.runTrial(trial);
      const report = project?.state.reports.get(trial);
      expect(report?.phase, `${trial}: ${JSON.stringify(report)}`).toBe('passed');
    }
  }
});

it('builds on the learner’s files, and leaves nothing of an interrupted drain', async () => {
  const { folder, client, openMilestone } = await startProject();
  await openMilestone(1);
  const web = (await readReference(lessonsFolder, 1)).get('web.yaml') ?? '';
  writeFileSync(path.join(folder, 'files', 'web.yaml'), web.replace('replicas: 2', 'replicas: 3'));
  writeFileSync(path.join(folder, 'files', 'extra.yaml'), 'apiVersion: v1\nkind: Secret\nmetadata: { name: extra }');
  const broken = path.join(folder, 'files', 'web-service.yaml');
  writeFileSync(broken, 'kind: [');
  expect((await openMilestone(2)).project?.state).toMatchObject({
    supplied: ['Service web'],
    fileErrors: [{ message: expect.stringContaining('web-service.yaml') }],
  });
  const scene = await openMilestone(8);
  expect((await client.resource(resourceRefs.Deployment).get({ namespace, name: 'web' })).spec.replicas).toBe(3);
  await client.resource(resourceRefs.Secret).get({ namespace, name: 'extra' });
  expect(readFileSync(broken, 'utf8')).toBe('kind: [');

  const nodes = client.resource(resourceRefs.Node);
  const listCordoned = async () =>
    (await nodes.list()).items.flatMap(({ metadata, spec }) => (spec.unschedulable ? metadata.name : []));
  await nodes.patch({ name: 'node-3' }, { spec: { unschedulable: true } });
  await client
    .resource(resourceRefs.PodDisruptionBudget)
    .create({ metadata: { namespace, name: 'all' }, spec: { minAvailable: 99, selector: {} } });
  void scene.project?.runTrial('drain');
  await expect.poll(listCordoned, { timeout: 120_000 }).toHaveLength(2);
  await scene.dispose();
  expect(await listCordoned()).toEqual(['node-3']);
  expect((await client.resource(resourceRefs.Pod).list({ labelSelector: trialLabel })).items).toEqual([]);

  await setCordon(client, 'node-1', true); // as a crash leaves it
  await openMilestone(8);
  expect(await listCordoned()).toEqual(['node-3']);
});

it('takes back the answers that a look at a later milestone has supplied', async () => {
  const { folder, client, openMilestone } = await startProject();
  const read = (name: string) => readFileSync(path.join(folder, 'files', name), 'utf8');
  await openMilestone(8);
  const edited = `${read('hpa.yaml')}# mine\n`;
  writeFileSync(path.join(folder, 'files', 'hpa.yaml'), edited);
  await openMilestone(3);
  expect([read('ingress.yaml'), read('hpa.yaml')]).toEqual(['', edited]);
  expect(read('api.yaml')).toContain((await readReference(lessonsFolder, 2)).get('api.yaml'));
  expect((await client.resource(resourceRefs.Ingress).list({ namespace })).items).toEqual([]);
  expect(JSON.stringify(await client.resource(resourceRefs.Deployment).get({ namespace, name: 'api' }))).not.toContain(
    'Probe',
  );
  expect((await client.resource(resourceRefs.PersistentVolumeClaim).list({ namespace })).items).toHaveLength(1);
});

it('restores the learner’s newest work from files with other names', async () => {
  const { folder, client, openMilestone } = await startProject();
  await (await openMilestone(3)).clear();
  const database = (await readReference(lessonsFolder, 2)).get('db.yaml') ?? '';
  const ingress = (await readReference(lessonsFolder, 3)).get('ingress.yaml') ?? '';
  writeFileSync(path.join(folder, 'files', 'set.yaml'), database.replace('Deployment', 'StatefulSet'));
  writeFileSync(path.join(folder, 'files', 'mine.yaml'), ingress.replace(/name: .*/, 'name: mine'));
  expect((await openMilestone(5)).project?.state.supplied).toEqual([]);
  const namesOf = async (kind: 'Deployment' | 'StatefulSet' | 'Ingress') =>
    (await client.resource<KubernetesObject>(resourceRefs[kind]).list({ namespace })).items.map(
      ({ metadata }) => metadata.name,
    );
  expect(await namesOf('Deployment')).toEqual(['api', 'web']);
  expect(await namesOf('StatefulSet')).toEqual(['db']);
  expect(await namesOf('Ingress')).toEqual(['mine']);
});
