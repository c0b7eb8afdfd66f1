// @module-tag mocks-vscode
import { describe, expect, it, vi } from 'vitest';
import type { ClusterSession } from '../../../../../src/editor/extension/cluster/connection/session.ts';
import { Recreations } from '../../../../../src/editor/extension/views/why/recreations.ts';
import { restartWorkload } from '../../../../../src/editor/extension/views/workloads/change-rollout.ts';
import { runAgain } from '../../../../../src/editor/extension/views/workloads/run-again.ts';
import { showHistory } from '../../../../../src/editor/extension/views/workloads/show-history.ts';
import type { ObjectRef } from '../../../../../src/kubernetes/api/index.ts';
import type { ApiRequest } from '../../../../../src/kubernetes/client/index.ts';
import { createRealWorld } from '../../../../../src/platform/real/index.ts';
import { temporaryFolder } from '../../../../support/temporary-folder.ts';
import { apply, open } from '../../cluster/other-cluster/any-server.ts';
import { asUser, changedLines, startLab, tools } from './window.ts';

vi.mock('vscode', () => import('../../../../support/fake-vscode.ts'));

const { server, lab, openNamespace } = await startLab();
const patience = { timeout: 30_000 };
let count = 0;

/** A workload `web` in a namespace of its own, with a revision for each tag. Its pods wait at a gate. */
async function createWorkload(kind: string, tags: readonly string[], { spec = {}, metadata = {} } = {}) {
  const namespace = `workload-${++count}`;
  const run = await openNamespace(namespace);
  const ref: ObjectRef = { apiVersion: 'apps/v1', kind, name: 'web', namespace };
  const labels = { app: 'web' };
  for (const [index, tag] of tags.entries()) {
    const pod = { containers: [{ name: 'web', image: `nginx:${tag}` }], schedulingGates: [{ name: 'a.b/c' }] };
    const own = { selector: { matchLabels: labels }, template: { metadata: { labels }, spec: pod }, ...spec };
    await apply(lab, { apiVersion: 'apps/v1', kind, metadata: { name: 'web', namespace, ...metadata }, spec: own });
    await expect.poll(() => run(`kubectl rollout history ${kind}/web`), patience).toContain(`\n${index + 1} `);
  }
  const field = (path: string): Promise<string> => run(`kubectl get ${kind}/web -o jsonpath={${path}}`);
  const history =
    (session: ClusterSession = lab) =>
    () =>
      showHistory(tools, session, { ref });
  return { ref, namespace, run, field, history, image: () => field('.spec.template.spec.containers[0].image') };
}

/** The lab's session, and the commands in whose name it has written. */
function recording(): { session: ClusterSession; commands: unknown[] } {
  const commands: unknown[] = [];
  const request = (sent: ApiRequest) => {
    if (sent.verb !== 'get' && sent.verb !== 'list') commands.push(sent.command);
    return lab.transport.request(sent);
  };
  const session: ClusterSession = {
    ...lab,
    transport: { ...lab.transport, request },
    asOneAction: (_, run) => run(session),
  };
  return { session, commands };
}

describe.each(['Deployment', 'StatefulSet', 'DaemonSet'])('a %s', (kind) => {
  const name = `${kind.toLowerCase()}/web`;

  it('shows its revisions and their diff, and rolls back as kubectl does', async () => {
    const [ours, theirs] = await Promise.all([1, 2].map(() => createWorkload(kind, ['1.26', '1.27', '1.28'])));
    if (!ours || !theirs) throw new Error('no workload');
    const { session, commands } = recording();
    const seen = await asUser(ours.history(session), ['revision 1', 'Roll back']);
    const command = `kubectl rollout undo ${name} --to-revision=1 -n ${ours.namespace}`;
    expect(seen.lists[0]?.slice(1)).toEqual([
      'revision 3 current · changed: image · nginx:1.28',
      'revision 2 changed: image · nginx:1.27',
      'revision 1 nginx:1.26',
    ]);
    expect(changedLines(seen.opened[0])).toEqual(['- - image: nginx:1.28', '+ - image: nginx:1.26']);
    expect(seen.told).toEqual([`${kind} web rolled back to revision 1 · ${command}`]);
    expect(commands).toEqual(['kubectl rollout undo']);

    await theirs.run(`kubectl rollout undo ${name} --to-revision=1`);
    expect(await ours.field('.spec')).toBe(await theirs.field('.spec'));
    await expect.poll(() => ours.run(`kubectl rollout history ${name}`), patience).toMatch(/\n2 .*\n3 .*\n4 /);
  });

  it('restarts without a question, and names the command', async () => {
    const { ref, namespace, field, history } = await createWorkload(kind, ['1.27']);
    const { session, commands } = recording();
    const seen = await asUser(() => restartWorkload(session, ref));
    expect([seen.questions, commands]).toEqual([[], ['kubectl rollout restart']]);
    expect(seen.told).toEqual([`${kind} web restarted · kubectl rollout restart ${name} -n ${namespace}`]);
    expect(await field('.spec.template.metadata.annotations')).toContain('kubectl.kubernetes.io/restartedAt');
    await expect
      .poll(async () => (await asUser(history())).lists[0]?.[1], patience)
      .toBe('revision 2 current · restarted · nginx:1.27');
  });
});

describe('the history of a workload', () => {
  it('compares any two revisions, and the current one with the one before it', async () => {
    const { history, image } = await createWorkload('Deployment', ['1.26', '1.27', '1.28']);
    const seen = await asUser(history(), ['revision 3', 'Back to', 'revision 2', 'Compare', 'revision 1']);
    expect(seen.opened.map((sides) => changedLines(sides).map((line) => line.slice(-4)))).toEqual([
      ['1.27', '1.28'],
      ['1.28', '1.27'],
      ['1.26', '1.27'],
    ]);
    expect(seen.lists[1]?.slice(1)).toEqual(['Compare with another revision…', 'Back to the history']);
    expect(await image()).toBe('nginx:1.28');
  });

  it('says what each revision has changed, and that the age of one that came back is its first', async () => {
    const { run, history } = await createWorkload('Deployment', ['1.26', '1.27']);
    const changes = [
      'rollout restart deployment/web',
      'set env deployment/web A=1',
      'set resources deployment/web --limits=cpu=1',
      'rollout undo deployment/web --to-revision=3',
    ];
    for (const [index, change] of changes.entries()) {
      await run(`kubectl ${change}`);
      await expect.poll(() => run('kubectl rollout history deployment/web'), patience).toContain(`\n${index + 3} `);
    }
    const seen = await asUser(history());
    expect(seen.lists[0]?.slice(1)).toEqual([
      'revision 6 current · back to revision 3 · changed: environment, resources · nginx:1.27',
      'revision 5 changed: resources · nginx:1.27',
      'revision 4 changed: environment · nginx:1.27',
      'revision 2 changed: image · nginx:1.27',
      'revision 1 nginx:1.26',
    ]);
    expect(seen.details.map((text) => text.replace(/\d\w+/, 'AGE')).slice(0, 2)).toEqual([
      'first rolled out AGE ago',
      'AGE ago',
    ]);
  });

  it('says that a single revision has no way back, and shows it', async () => {
    const seen = await asUser((await createWorkload('Deployment', ['1.27'])).history(), ['revision 1']);
    expect(seen.lists).toEqual([
      ['This is the only revision, so there is no earlier one to roll back to', 'revision 1 current · nginx:1.27'],
    ]);
    expect(seen.opened).toEqual([[expect.stringContaining('image: nginx:1.27')]]);
  });

  it('warns before a rollback behind the back of Helm, which Cancel stops', async () => {
    const annotations = { 'meta.helm.sh/release-name': 'shop', 'meta.helm.sh/release-namespace': 'default' };
    const metadata = { annotations, labels: { 'app.kubernetes.io/managed-by': 'Helm' } };
    const { history, image } = await createWorkload('Deployment', ['1.26', '1.27'], { metadata });
    const seen = await asUser(history(), ['revision 1', 'Roll back'], { agrees: false });
    expect(seen.lists[0]?.at(-1)).toBe('Helm release shop manages Deployment web. Show its history');
    expect(seen.questions).toEqual([
      expect.stringContaining('The Helm release shop manages Deployment web. Helm will not'),
    ]);
    expect(await image()).toBe('nginx:1.27');
  });
});

it('a paused Deployment shows its history, and is neither restarted nor rolled back', async () => {
  const { ref, namespace, run, history, field } = await createWorkload('Deployment', ['1.26', '1.27']);
  await run('kubectl rollout pause deployment/web');
  await run('kubectl set image deployment/web web=nginx:1.28');
  const before = await field('.spec');
  const refusal = `Deployment web is paused, so nothing was changed. Resume it first: kubectl rollout resume deployment/web -n ${namespace}`;
  const seen = await asUser(history(), ['revision 1', 'Roll back']);
  expect(seen.lists[0]?.slice(1, 3)).toEqual([
    'not rolled out current · changed: image · nginx:1.28',
    'revision 2 changed: image · nginx:1.27',
  ]);
  expect([seen.questions, seen.told]).toEqual([[], [refusal]]);
  expect((await asUser(() => restartWorkload(lab, ref))).told).toEqual([refusal]);
  expect(await field('.spec')).toBe(before);
});

it('a restart says that OnDelete replaces no pod', async () => {
  const { ref } = await createWorkload('StatefulSet', ['1.27'], { spec: { updateStrategy: { type: 'OnDelete' } } });
  expect((await asUser(() => restartWorkload(lab, ref))).told[0]).toContain('replaced only when you delete it');
});

/** A Job `once` and a CronJob `nightly` in a namespace of their own. */
async function createJobs(script: string) {
  const namespace = `jobs-${++count}`;
  const run = await openNamespace(namespace);
  await run(`kubectl create job once --image=busybox -- ${script}`);
  await run(`kubectl create cronjob nightly --image=busybox --schedule=@yearly -- ${script}`);
  const { disk } = createRealWorld(temporaryFolder());
  const recreations = new Recreations(disk, { chosen: { session: undefined } } as never);
  const again =
    (kind: string, name: string, session: ClusterSession = lab) =>
    () =>
      runAgain(recreations, session, { apiVersion: 'batch/v1', kind, name, namespace });
  const field = (path: string): Promise<string> => run(`kubectl get job/once -o jsonpath={${path}}`);
  const names = async (): Promise<string[]> => (await run('kubectl get jobs -o jsonpath={..metadata.name}')).split(' ');
  return { run, again, field, names };
}

describe('Run Again', () => {
  it('replaces a finished Job by one that runs to its end', async () => {
    const { again, field } = await createJobs('true');
    await expect.poll(() => field('.status.completionTime'), patience).not.toBe('');
    const uid = await field('.metadata.uid');
    const seen = await asUser(again('Job', 'once'));
    expect(seen.questions).toEqual([expect.stringMatching(/their logs are deleted too\.$/)]);
    expect(seen.told).toEqual(['Job once runs again']);
    expect(await field('.metadata.uid')).not.toBe(uid);
    await expect.poll(() => field('.status.succeeded'), patience).toBe('1');
  });

  it('says that a running Job would be stopped, and leaves it after Cancel', async () => {
    const { again, field } = await createJobs('sleep 3600');
    const uid = await field('.metadata.uid');
    const seen = await asUser(again('Job', 'once'), [], { agrees: false });
    expect(seen.questions).toEqual([expect.stringContaining('It has not finished. Its pods are stopped')]);
    expect(await field('.metadata.uid')).toBe(uid);
  });

  it('deletes no Job that the server would not create again', async () => {
    const { run, again, field } = await createJobs('true');
    const uid = await field('.metadata.uid');
    await run('kubectl create quota none --hard=count/jobs.batch=0');
    await expect.poll(() => run('kubectl get quota none'), patience).toContain('1/0');
    await expect(asUser(again('Job', 'once'))).rejects.toThrow(/so it was not deleted: .*exceeded quota/);
    expect(await field('.metadata.uid')).toBe(uid);
  });

  it('says how to resume a suspended Job', async () => {
    const { run, again } = await createJobs('sleep 3600');
    await run('kubectl patch job/once -p {"spec":{"suspend":true}}');
    const seen = await asUser(again('Job', 'once'));
    expect([seen.questions, seen.told]).toEqual([[], [expect.stringContaining(`-p '{"spec":{"suspend":false}}'`)]]);
  });

  it('makes the Job of `kubectl create job --from` for a CronJob, and asks only while one is running', async () => {
    const { run, again, names } = await createJobs('sleep 3600');
    const first = await asUser(again('CronJob', 'nightly'));
    const [made = ''] = await names();
    expect([first.questions, first.told]).toEqual([
      [],
      [expect.stringContaining(`job ${made} --from=cronjob/nightly`)],
    ]);
    await run('kubectl create job typed --from=cronjob/nightly');
    const shape = '{.metadata.annotations}{.metadata.ownerReferences}{.spec.template.spec}';
    expect(await run(`kubectl get job/${made} -o jsonpath=${shape}`)).toBe(
      await run(`kubectl get job/typed -o jsonpath=${shape}`),
    );

    const second = await asUser(again('Job', 'typed'));
    expect(second.questions).toEqual([
      expect.stringMatching(/^Run CronJob nightly now\?\nOne of its Jobs is still running/),
    ]);
    expect((await run('kubectl get jobs -o name')).split('\n')).toHaveLength(4);
  });
});

it('another cluster gets one question for each action, and nothing after a no', async () => {
  const { ref, history, field, image } = await createWorkload('Deployment', ['1.26', '1.27']);
  const { again, run } = await createJobs('sleep 3600');
  const { session, asked, answers } = await open(server, 'admin');
  const actions = [
    () => asUser(history(session), ['revision 1', 'Roll back']),
    () => asUser(() => restartWorkload(session, ref)),
    () => asUser(again('Job', 'once', session)),
    () => asUser(again('CronJob', 'nightly', session)),
  ];
  const state = async () => [await field('.spec'), await run('kubectl get jobs -o jsonpath={.items[*].metadata.uid}')];
  const before = await state();
  answers.yes = false;
  for (const action of actions) await expect(action()).rejects.toThrow(/^no$/);
  expect(await state()).toEqual(before);

  answers.yes = true;
  asked.length = 0;
  const told: string[] = [];
  for (const action of actions) told.push(...(await action()).told);
  const inContext = expect.stringMatching(/ --context admin$/);
  expect(told).toEqual([inContext, inContext, 'Job once runs again', inContext]);
  expect(asked).toEqual([
    'Roll Deployment web back to revision 1?',
    'Restart Deployment web?',
    'Run Job once again?',
    'Run CronJob nightly now?',
  ]);
  expect(await image()).toBe('nginx:1.26');
});

it('an Application has the same picker, which its workload leads to', async () => {
  const annotations = { 'argocd.argoproj.io/tracking-id': `argocd_shop:apps/Deployment:workload-${count + 1}/web` };
  const { history, run } = await createWorkload('Deployment', ['1.26', '1.27'], { metadata: { annotations } });
  expect((await asUser(history())).lists[0]).toHaveLength(3); // without Argo CD, nothing manages it

  const schema = { openAPIV3Schema: { type: 'object', 'x-kubernetes-preserve-unknown-fields': true } };
  const versions = [{ name: 'v1alpha1', served: true, storage: true, schema }];
  await apply(lab, {
    apiVersion: 'apiextensions.k8s.io/v1',
    kind: 'CustomResourceDefinition',
    metadata: { name: 'applications.argoproj.io' },
    spec: {
      group: 'argoproj.io',
      scope: 'Namespaced',
      names: { kind: 'Application', plural: 'applications' },
      versions,
    },
  });
  await run('kubectl wait crd/applications.argoproj.io --for=condition=Established');
  const inArgo = await openNamespace('argocd');
  const deployed = (id: number, subject: string) => ({
    id,
    subject,
    revision: `${id}`.repeat(40),
    deployedAt: '2026-01-01T00:00:00Z',
  });
  await apply(lab, {
    apiVersion: 'argoproj.io/v1alpha1',
    kind: 'Application',
    metadata: { name: 'shop', namespace: 'argocd', annotations: { 'argocd.argoproj.io/skip-reconcile': 'true' } },
    spec: { syncPolicy: { automated: { selfHeal: true } } },
    status: { sync: { status: 'Synced' }, history: [deployed(1, 'First'), deployed(2, 'Second')] },
  });
  const refused = await asUser(history(), ['revision 1', 'Roll back'], { agrees: false });
  expect(refused.questions[0]).toContain('The Application shop manages Deployment web. It heals itself');

  const seen = await asUser(history(), ['Application shop', 'First', 'Roll back']);
  expect(seen.lists[1]?.slice(1)).toEqual(['commit 2222222 current · Second', 'commit 1111111 First']);
  expect(seen.opened[0]?.[0]).toContain('git diff 2222222 1111111');
  expect(await inArgo('kubectl get application/shop -o jsonpath={.spec.syncPolicy}{.operation.sync.revision}')).toBe(
    `{}${'1'.repeat(40)}`,
  );
});
