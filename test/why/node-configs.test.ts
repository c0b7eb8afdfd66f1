// @module-tag cpu-bound
import { afterAll, afterEach, expect, it } from 'vitest';
import type { Message } from '../../src/base/index.ts';
import { type Deployment, type Event, type Pod, pods, resourceRefs } from '../../src/kubernetes/api/index.ts';
import { createClient, createInformerFactory } from '../../src/kubernetes/client/index.ts';
import { isProblem, type Reason } from '../../src/why/index.ts';
import { createReasonKeeper, type FindOptions } from '../../src/why/keeper/index.ts';
import { withPatientWatches } from '../../src/editor/extension/cluster/connection/patient-watches.ts';
import { answerQuestion } from '../../src/editor/extension/views/why/answer-question.ts';
import { discloseReason } from '../../src/editor/extension/editing/documents/hidden-cause.ts';
import { withoutShortCut } from '../../src/editor/extension/editing/documents/lesson-scope.ts';
import { Census, describeCluster } from '../../src/editor/graph/index.ts';
import { startNodeLab } from '../lab/cluster/node-config/harness.ts';

const lab = await startNodeLab();
const { clock } = lab.world;
const manifests = '/etc/kubernetes/manifests';
const restart = '; systemctl restart kubelet';

function openWindow() {
  const client = createClient(withPatientWatches(lab.cluster.adminTransport, clock));
  const informers = createInformerFactory({ client, clock, onError: () => undefined });
  informers.start();
  const objects = {
    informer: (ref) => informers.informer(ref),
    events: (fieldSelector) => informers.informer<Event>(resourceRefs.Event, { fieldSelector }),
    readLog: async () => '',
    nowMs: () => clock.nowMs(),
  } satisfies FindOptions;
  return { informers, objects };
}
const { informers, objects } = openWindow();
const keeper = createReasonKeeper({ ...objects, clock });
afterAll(() => {
  keeper.dispose();
  informers.dispose();
  return lab.stop();
});

let brokenNode = '';
afterEach(async () => {
  await lab.repair(brokenNode);
  await clock.advanceUntil(() => keeper.current.length === 0, 90_000);
  expect(keeper.current).toEqual([]);
});

const say = ({ text, values = [] }: Message = { text: '' }) => text.replace(/\{(\d)\}/g, (_, at) => String(values[at]));

/** Resolves with the only problem. */
async function breakNode(node: string, line: string, waitMs = 8000): Promise<Reason> {
  await lab.ssh((brokenNode = node), line);
  await lab.advance(waitMs);
  const problems = keeper.current.filter(isProblem);
  expect(problems).toHaveLength(1);
  return problems[0] as Reason;
}

/** Types the command that a reason names. */
const follow = ({ next }: Reason) => lab.ssh(String(next?.values?.[0]).replace('ssh ', ''), String(next?.values?.[1]));

it.each([
  ['kubelet-fails', 'The kubelet of node-2 cannot start.', 's/^kind:/kind;/', '/var/lib/kubelet/config.yaml', 'yaml:'],
  [
    'kubelet-no-server',
    'The kubelet of node-2 cannot connect to the API server.',
    's/:6443/:1/',
    '/etc/kubernetes/kubelet.conf',
    'refused',
  ],
  [
    'kubelet-login',
    'The API server does not accept the kubelet of node-2.',
    '/client-key/d; s/client-cert.*/token: x/',
    '/etc/kubernetes/kubelet.conf',
    'Unauthorized',
  ],
  [
    'manifest-invalid',
    'The kubelet cannot make a pod from /etc/kubernetes/manifests/etcd.yaml.',
    's/^spec:/spec;/',
    `${manifests}/etcd.yaml`,
    'parse',
  ],
  [
    'static-pod-fails',
    'kube-scheduler fails to run.',
    's/--leader-elect/--lead/',
    `${manifests}/kube-scheduler.yaml`,
    'unknown flag',
  ],
  [
    'static-pod-fails',
    'kube-scheduler fails to run.',
    's/- kube-scheduler/- sched/',
    `${manifests}/kube-scheduler.yaml`,
    'not found',
  ],
  [
    'static-pod-fails',
    'kube-scheduler fails to run.',
    's/scheduler:v1/scheduler:v9/',
    `${manifests}/kube-scheduler.yaml`,
    ':v9',
  ],
  [
    'component-idle',
    'kube-apiserver has not begun its work.',
    's/:2379/:1/',
    `${manifests}/kube-apiserver.yaml`,
    'refused',
  ],
])(
  '%s (%s) after %s names the file, the error, and a command that shows it',
  async (id, sentence, edit, file, error) => {
    const line = `sed -i '${edit}' ${file}`;
    const reason = await (file.startsWith(manifests) ? breakNode('node-1', line) : breakNode('node-2', line + restart));
    expect([reason.id, say(reason.sentence)]).toEqual([id, sentence]);
    expect(sentence + say(reason.more)).toContain(file);
    expect(reason.proof?.parts[0]?.text).toContain(error);
    expect(await follow(reason)).toContain(error);
  },
);

it('a NotReady node has the reason of its kubelet, whose command repairs it', async () => {
  const reason = await breakNode('node-2', 'systemctl disable --now kubelet', 60_000);
  expect([reason.id, say(reason.sentence)]).toEqual(['kubelet-stopped', 'The kubelet of node-2 is stopped.']);
  await follow(reason);
  expect(await lab.status('node-2')).toMatchObject({ kubelet: { state: 'Running' } });
});

it('an edited component whose node is off leads to the Fault, not to ssh', async () => {
  await lab.ssh(
    (brokenNode = 'node-1'),
    `sed -i s/--leader-elect=true/--v=2/ ${manifests}/kube-scheduler.yaml; sleep 5`,
  );
  const faults = lab.client.resource(resourceRefs.Fault);
  await lab.passUntil(faults.create({ metadata: { name: 'off' }, spec: { type: 'NodeStopped', node: 'node-1' } }));
  await lab.advance(5000);
  const [reason] = keeper.current.filter(isProblem);
  await lab.passUntil(faults.delete({ name: 'off' }));
  expect([reason?.id, say(reason?.sentence)]).toEqual([
    'component-node-off',
    'kube-scheduler does not run, because node-1 is switched off.',
  ]);
  expect([say(reason?.next), reason?.fixes.map(({ title }) => say(title))]).toEqual([
    'Type “kubectl get faults”, and delete the Fault that stops the node.',
    ['Switch node-1 on again'],
  ]);
});

it('a node that was reset is a problem until its Node is deleted', async () => {
  const { id, sentence } = await breakNode('node-2', 'kubeadm reset --force');
  expect([id, say(sentence)]).toEqual(['kubelet-not-joined', 'node-2 has not joined the cluster.']);
  await lab.passUntil(lab.client.resource(resourceRefs.Node).delete({ name: 'node-2' }));
  await lab.advance(3000);
  expect(keeper.current.filter(isProblem)).toEqual([]);
});

it.each([
  ['kube-scheduler', 'scheduler-down', 'This pod gets no node, because the scheduler is down.'],
  [
    'kube-controller-manager',
    'controllers-down',
    'Nothing acts on this Deployment, because the controller manager is down.',
  ],
])('what waits for %s points to it', async (name, id, sentence) => {
  const cause = await breakNode('node-1', `mv ${manifests}/${name}.yaml /root`);
  expect([cause.id, say(cause.sentence)]).toEqual([
    'manifest-missing',
    `${name} does not run, because its manifest is missing.`,
  ]);
  expect(await follow(cause)).toBe(`/root/${name}.yaml\n`);
  const template = { metadata: { labels: { name } }, spec: { containers: [{ name, image: 'nginx' }] } };
  const deployment = {
    metadata: { name, namespace: 'default' },
    spec: { selector: { matchLabels: { name } }, template },
  };
  await lab.passUntil(lab.client.resource(resourceRefs.Deployment).create(deployment as unknown as Deployment));
  await lab.advance(3000);
  const effect = keeper.current.find((each) => each.id === id);
  expect([say(effect?.sentence), effect?.cause]).toEqual([sentence, cause.object]);
});

it('a mirror pod leads to its file', async () => {
  const pod = '{apiVersion: v1, kind: Pod, metadata: {name: web}, spec: {containers: [{name: web, image: ngnix}]}}';
  const { more, next, fixes } = await breakNode('node-2', `echo '${pod}' > ${manifests}/mine.yaml`);
  await lab.ssh('node-2', `rm ${manifests}/mine.yaml`);
  expect([more, next, ...fixes.map(({ title }) => title)].map((each) => say(each))).toEqual([
    'Did you mean nginx?',
    `This is a static pod. To change it, type “ssh node-2”, and edit ${manifests}/mine.yaml.`,
    'Shell on node-2',
  ]);
});

it('a window that opens without the API server explains that, unless it is a hidden cause', async () => {
  const reason = await breakNode('node-1', `sed -i /staticPodPath/d /var/lib/kubelet/config.yaml${restart}`);
  expect([reason.id, say(reason.sentence)]).toEqual([
    'manifest-folder',
    `The kubelet does not read the folder that has ${manifests}/etcd.yaml.`,
  ]);
  const late = openWindow();
  const sources = {
    ...late,
    reasonOf: () => undefined,
    shownReasons: () => [],
    createTrace: () => Promise.reject(new Error('sent')),
  };
  const ask = (hidden: string[]) =>
    lab.passUntil(answerQuestion({ type: 'send', url: 'http://web' }, { ...sources, hidden }));
  expect([(await ask([])).reasons, (await ask(['*'])).reasons]).toEqual([[reason], []]);
  late.informers.dispose();

  const view = { frame: undefined, about: undefined, pinnedNode: undefined, showsLivePods: true, nodesMax: 3 };
  const { stopped } = describeCluster(new Census(), { ...view, reasons: [reason] });
  expect([...stopped]).toEqual(['etcd', 'api', 'controllers', 'scheduler']);
  const own = { namespaces: [], names: [] };
  const hidden = [{ ...own, state: 'withoutCauses', lessonId: 'lesson', askedBy: 'step' }] as const;
  const told = discloseReason(reason, { hidden, scope: { ...own, hasFaults: true }, keptDown: [] });
  expect(JSON.stringify(told)).not.toMatch(/staticPodPath|manifests/);
  const inLesson = withoutShortCut(reason, { ...own, hasFaults: true });
  expect([reason, inLesson].map(({ fixes }) => fixes.map(({ kind }) => kind))).toEqual([
    ['open', 'restoreNodes'],
    ['open'],
  ]);
});

it('says that a pod had to make room for a static pod', async () => {
  const metadata = { name: 'large', namespace: 'default' };
  const containers = [
    { name: 'main', image: 'busybox', command: ['sleep', '1d'], resources: { requests: { cpu: '3' } } },
  ];
  const pod = { apiVersion: 'v1', kind: 'Pod', metadata, spec: { nodeName: 'node-2', containers } } as const;
  const pods = lab.client.resource(resourceRefs.Pod);
  await lab.passUntil(pods.create(pod));
  const reason = await breakNode('node-2', `sleep 5; echo '${JSON.stringify(pod)}' > ${manifests}/large.json`);
  await lab.ssh('node-2', `rm ${manifests}/large.json`);
  await lab.passUntil(pods.delete(metadata));
  expect(say(reason.sentence)).toBe('This pod was evicted because node-2 was short of resources.');
});

const configureContainerd = (line: string) =>
  `echo '${line}' > /etc/containerd/config.toml; systemctl restart containerd`;

it.each([
  ['kubelet-swap', `swapon /swap.img${restart}`, 'The kubelet of node-2 cannot start, because swap is on.'],
  [
    'containerd-stopped',
    'systemctl stop containerd',
    'The kubelet of node-2 cannot start, because containerd is stopped.',
  ],
])('%s names the command that brings the kubelet back', async (id, line, sentence) => {
  const reason = await breakNode('node-2', line);
  expect([reason.id, say(reason.sentence)]).toEqual([id, sentence]);
  expect(reason.down).toEqual(id === 'kubelet-swap' ? ['kubelet'] : ['kubelet', 'containerd']);
  await follow(reason);
  await lab.advance(11_000);
  expect((await lab.status('node-2')).kubelet.state).toBe('Running');
});

it.each([
  [
    'containerd-config',
    'disabled_plugins = ["cri"]',
    'The kubelet of node-2 cannot start, because containerd’s CRI plugin is disabled.',
    'Disabled plugins: cri',
  ],
  [
    'containerd-config',
    '[broken',
    'The kubelet of node-2 cannot start, because containerd cannot read its configuration.',
    'failed to load TOML',
  ],
])('%s explains %s', async (id, line, sentence, logged) => {
  const reason = await breakNode('node-2', configureContainerd(line));
  expect([reason.id, say(reason.sentence)]).toEqual([id, sentence]);
  expect(reason.down).toEqual(['kubelet', 'containerd']);
  expect(await follow(reason)).toContain(logged);
});

it('volume-nfs says which node the exports must allow', async () => {
  await lab.ssh('node-1', 'apt install nfs-kernel-server');
  const metadata = { name: 'client', namespace: 'default' };
  const containers = [{ name: 'main', image: 'nginx', volumeMounts: [{ name: 'v', mountPath: '/data' }] }];
  const spec = { nodeName: 'node-2', containers, volumes: [{ name: 'v', nfs: { server: 'node-1', path: '/srv' } }] };
  await lab.passUntil(
    lab.client.resource(pods).create({ apiVersion: 'v1', kind: 'Pod', metadata, spec } as unknown as Pod),
  );
  const reason = await breakNode('node-2', 'true', 20_000);
  await lab.passUntil(lab.client.resource(pods).delete(metadata));
  expect([reason.id, reason.more?.values?.[0]]).toEqual(['volume-nfs', 'node-2']);
  expect(say(reason.sentence)).toBe('The NFS server does not give this pod its folder.');
});
