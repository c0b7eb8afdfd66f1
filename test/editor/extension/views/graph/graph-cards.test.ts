// @module-tag mocks-vscode
import { expect, it, onTestFinished, vi } from 'vitest';
import { root } from '../../../../../scripts/root.ts';
import { createObjectStore } from '../../../../../src/editor/extension/cluster/connection/object-store.ts';
import {
  type Disclosure,
  fullDisclosure,
  type HiddenCause,
} from '../../../../../src/editor/extension/editing/documents/disclosure.ts';
import { initialiseLanguage } from '../../../../../src/editor/extension/ui/l10n.ts';
import { EventFeed } from '../../../../../src/editor/extension/views/graph/graph-events.ts';
import { sendUsage } from '../../../../../src/editor/extension/views/graph/graph-usage.ts';
import { type PodItem, podColumnsOf, toGraphItem } from '../../../../../src/editor/graph/index.ts';
import type { GraphEvents, GraphUsage } from '../../../../../src/editor/protocol/index.ts';
import { podMetrics, resourceRefs } from '../../../../../src/kubernetes/api/index.ts';
import { createClient, type Transport } from '../../../../../src/kubernetes/client/index.ts';
import { openScriptShell } from '../../../../control-plane/controllers/script-shell.ts';
import { startSimulatedLab } from '../../../../support/simulated-lab.ts';

vi.mock('vscode', () => import('../../../../support/fake-vscode.ts'));

async function openLab() {
  const lab = await startSimulatedLab();
  const shell = await openScriptShell(lab);
  const { clock } = lab.world;
  const { adminTransport } = lab.cluster;
  /** The field selector of each open watch of events. */
  const eventWatches = new Set<{ readonly fields: unknown }>();
  const transport: Transport = {
    request: (request) => adminTransport.request(request),
    watch(request, sink) {
      const entry = { fields: request.query?.fieldSelector };
      if (request.resource === 'events') eventWatches.add(entry);
      const watch = adminTransport.watch(request, sink);
      return { dispose: () => (eventWatches.delete(entry), watch.dispose()) };
    },
  };
  const client = createClient(transport);
  const objects = createObjectStore(client, clock, (_, error) => expect.unreachable(String(error)), {
    watchList: false,
  });
  for (const kind of ['Pod', 'ReplicaSet', 'Job'] as const) objects.informer(resourceRefs[kind] as never);
  const discovery = { ofGroupKind: () => podMetrics };
  const session = { objects, clock, client, discovery, transport: { nowMs: () => clock.nowMs() } };

  const sources = { session: session as never, disclosure: fullDisclosure, panel: { visible: true } };
  let shown: GraphEvents['byUid'] = {};
  const feed = new EventFeed(
    () => sources,
    ({ byUid }) => (shown = byUid),
  );
  onTestFinished(async () => {
    feed.dispose();
    objects.dispose();
    await shell.close();
    await lab.stop();
  });
  const openCard = async (name: string, kind: 'Deployment' | 'CronJob' = 'Deployment') => {
    const ref = { namespace: 'default', name };
    const { metadata } = await lab.send({ verb: 'get', ...resourceRefs[kind], ...ref });
    feed.follow([{ apiVersion: '', kind, ...ref, uid: metadata.uid }]);
    await lab.advance(200);
  };
  const events = () => Object.values(shown).flat();
  const lines = () => events().map(({ object, reason }) => `${object.replace(/-.*/, '')} ${reason}`);
  return { lab, run: shell.run, session, sources, feed, eventWatches, openCard, events, lines };
}

it("a card has the last events of a workload, its ReplicaSets and its pods, and follows what's new", async () => {
  const { run, openCard, events, lines, feed, eventWatches } = await openLab();
  await run('kubectl create deployment web --image=nginx\nsleep 20s');
  await run('kubectl create deployment web-2 --image=nginx\nsleep 20s');
  await openCard('web');
  expect(lines()).toEqual(['Scheduled', 'Pulling', 'Pulled', 'Created', 'Started'].map((word) => `pod/web ${word}`));
  expect(events().filter(({ object }) => object.includes('web-2-'))).toEqual([]);

  await run('kubectl scale deployment web --replicas=0\nsleep 1m');
  expect(lines().slice(-3).toSorted()).toEqual([
    'deployment/web ScalingReplicaSet',
    'pod/web Killing', // the pod is gone
    'replicaset/web SuccessfulDelete',
  ]);
  expect(events().at(-1)?.age).toMatch(/^(59|60)s$/);

  expect(eventWatches.size).toBe(1);
  feed.follow([]);
  expect(eventWatches.size).toBe(0);
});

it("a CronJob's card has the events of its Jobs", async () => {
  const { run, openCard, lines } = await openLab();
  await run("kubectl create cronjob tick --image=busybox --schedule='* * * * *' -- true\nsleep 80s");
  await openCard('tick', 'CronJob');
  expect(lines()).toEqual(expect.arrayContaining(['job/tick Completed', 'cronjob/tick SawCompletedJob']));
});

it('a card counts a repeated warning, and a hidden panel watches nothing', async () => {
  const { run, openCard, events, sources, feed, eventWatches } = await openLab();
  await run('kubectl create deployment web --image=busybox -- false\nsleep 3m');
  await openCard('web');
  const backOff = events().find(({ reason }) => reason === 'BackOff');
  expect([backOff?.isWarning, Number(backOff?.count) > 1]).toEqual([true, true]);

  sources.panel.visible = false;
  feed.follow();
  expect(eventWatches.size).toBe(0);
});

it("a card translates the lab's own words", async () => {
  const { lab, run, openCard, events } = await openLab();
  await run('kubectl create deployment web --image=nginx --replicas=0');
  const { metadata } = await lab.send({ verb: 'get', ...resourceRefs.Deployment, namespace: 'default', name: 'web' });
  const message = "The lab's Alertmanager is a placeholder, so an AlertmanagerConfig is not checked and has no effect.";
  const involvedObject = { kind: 'Deployment', namespace: 'default', name: 'web', uid: metadata.uid };
  await lab.resource('v1', 'events', 'default').create({ metadata: { name: 'hint' }, involvedObject, message });
  initialiseLanguage(root, 'ko');
  onTestFinished(() => initialiseLanguage(root, 'en'));
  await openCard('web');
  expect(events().at(-1)?.message).toMatch(/^실습 환경의 Alertmanager/);
});

it('a card has no events while a lesson hides a cause that they could show', async () => {
  const { lab, run, openCard, events, sources } = await openLab();
  await run('kubectl create deployment web --image=nginx\nsleep 20s');
  await openCard('web');
  const cause: HiddenCause = { state: 'withoutCauses', lessonId: 'a', askedBy: 'step', namespaces: [], names: [] };
  const countWith = async (hidden: Partial<HiddenCause>, hasFaults = false) => {
    const scope = { namespaces: [], names: [], hasFaults };
    sources.disclosure = { hidden: [{ ...cause, ...hidden }], scope, keptDown: [] } as Disclosure;
    await lab.advance(1000);
    return events().length;
  };
  expect(await countWith({ namespaces: ['default'] })).toBe(0);
  expect(await countWith({ namespaces: ['lesson'] })).toBe(5);
  expect(await countWith({ names: ['web'] })).toBe(0);
  expect(await countWith({ isWholeLab: true })).toBe(0);
  expect(await countWith({ namespaces: ['lesson'] }, true)).toBe(0);
});

async function readUsage({ lab }: Awaited<ReturnType<typeof openLab>>, session: object): Promise<GraphUsage> {
  const sent: GraphUsage[] = [];
  const feed = sendUsage({ session: session as never }, lab.world.clock, (message) => sent.push(message));
  const usage = await lab.eventually('the usage', () => sent[0], 1000);
  feed.dispose();
  return usage;
}

it('the list has the restarts, age, CPU and memory that kubectl prints', async () => {
  const opened = await openLab();
  const { lab, run, session } = opened;
  const crashesOnce = 'test -e /tmp/ran || { touch /tmp/ran; exit 1; }; sleep 1d';
  const container = { name: 'web', image: 'busybox', command: ['sh', '-c', crashesOnce] };
  await lab.resource('v1', 'pods', 'default').create({
    metadata: { name: 'web' },
    spec: {
      containers: [
        { ...container, volumeMounts: [{ name: 'tmp', mountPath: '/tmp' }] },
        { name: 'proxy', image: 'nginx' },
      ],
      volumes: [{ name: 'tmp', emptyDir: {} }],
    },
  });
  await run('sleep 20m30s');
  const { use } = await readUsage(opened, session);
  const [pod] = session.objects.informer(resourceRefs.Pod).lister.list();
  const item = toGraphItem(pod as never, 'v1', 'Pod') as PodItem;
  const { restarts, age, cpu, memory } = podColumnsOf(item, use, session.clock.nowMs());

  const cellsOf = async (command: string) => (await run(`kubectl ${command} --no-headers`)).trim().split(/ {2,}/);
  expect(restarts).toBe('1 (20m ago)');
  expect([restarts, age]).toEqual((await cellsOf('get pods')).slice(3));
  expect([cpu, memory]).toEqual((await cellsOf('top pods')).slice(1));
});

it('says why CPU and memory are missing', async () => {
  const opened = await openLab();
  const { session } = opened;
  const failing = { resource: () => ({ list: () => Promise.reject(new Error('unavailable')) }) };
  const gapOf = async (change: object) => (await readUsage(opened, { ...session, ...change })).gap;
  expect(await gapOf({})).toBeUndefined();
  expect(await gapOf({ discovery: { ofGroupKind: () => undefined } })).toBe('noMetrics');
  expect(await gapOf({ client: failing })).toBe('noMetrics');
});

it('among many pods, a card watches only their warnings, and nobody asks for metrics', async () => {
  const opened = await openLab();
  const { lab, run, openCard, eventWatches, session, lines } = opened;
  await run('kubectl create deployment web --image=nginx --replicas=0');
  const spec = { containers: [{ name: 'a', image: 'nginx' }], schedulingGates: [{ name: 'later' }] };
  for (let count = 0; count <= 500; count++)
    await lab.resource('v1', 'pods', 'default').create({ metadata: { name: `idle-${count}` }, spec });
  await run('kubectl scale deployment web --replicas=1\nsleep 20s');
  await openCard('web');
  expect(eventWatches.size).toBe(2);
  expect(lines().toSorted()).toEqual(['deployment/web ScalingReplicaSet', 'replicaset/web SuccessfulCreate']);
  expect((await readUsage(opened, session)).gap).toBe('tooMany');
});
