// @module-tag mocks-vscode
import path from 'node:path';
import { afterAll, beforeEach, expect, it, vi } from 'vitest';
import { message } from '../../../../../src/base/index.ts';
import { type ClusterSession, connectSession } from '../../../../../src/editor/extension/cluster/connection/session.ts';
import { guard } from '../../../../../src/editor/extension/cluster/other-cluster/write-guard.ts';
import { applyFix } from '../../../../../src/editor/extension/views/why/apply-fix.ts';
import { changeLive } from '../../../../../src/editor/extension/views/why/change-live.ts';
import { recreate, StillDeleting } from '../../../../../src/project/apply/send/recreate.ts';
import { Recreations } from '../../../../../src/editor/extension/views/why/recreations.ts';
import { newStatusError, resourceRefs } from '../../../../../src/kubernetes/api/index.ts';
import { unlessGone } from '../../../../../src/kubernetes/client/index.ts';
import { createRealWorld } from '../../../../../src/platform/real/index.ts';
import { createSimulatedClock } from '../../../../../src/platform/simulated/clock.ts';
import { lastAppliedOf } from '../../../../../src/tools/kubectl/index.ts';
import type { FieldChange } from '../../../../../src/why/index.ts';
import { apply } from '../../cluster/other-cluster/any-server.ts';
import { startLabServer } from '../../cluster/other-cluster/lab-server.ts';

const warn = vi.hoisted(() => vi.fn());
vi.mock('vscode', () => ({
  l10n: { t: (text: string) => text },
  workspace: { isTrusted: true },
  window: { showWarningMessage: warn, setStatusBarMessage: vi.fn() },
}));
vi.mock('../../../../../src/editor/extension/editing/targets/source-of-object.ts', () => ({
  sourceOfObject: async () => undefined,
}));
vi.mock('../../../../../src/editor/extension/editing/manifests/find-manifest.ts', () => ({
  findManifest: async () => ({ uri: { path: '/web.yaml' }, manifest: inFile }),
}));
const inFile = vi.hoisted(() => ({ header: {}, body: {} }));
const changeFile = vi.hoisted(() => vi.fn());
vi.mock('../../../../../src/editor/extension/views/why/change-file.ts', () => ({ changeFile }));

const { home, host } = await startLabServer();
const lab = await connectSession(home.write('lab', host.kubeconfig), 30_000, () => undefined);
afterAll(() => lab.dispose());
const pods = lab.client.resource(resourceRefs.Pod);
const ref = { apiVersion: 'v1', kind: 'Pod', namespace: 'n', name: 'web' };
const changes = [{ path: ['spec', 'hostname'], value: 'new' }];
let uid = '';

beforeEach(async () => {
  warn.mockReset();
  const namespace = (ref.namespace += 'n');
  await lab.client.resource(resourceRefs.Namespace).create({ metadata: { name: namespace } } as never);
  const spec = { hostname: 'old', schedulerName: 'none', containers: [{ name: 'a', image: 'nginx' }] };
  const pod = { metadata: { namespace, name: 'web' }, spec };
  ({ uid } = (await vi.waitFor(() => pods.create(pod as never), 30_000)).metadata);
});

const hostname = async () => (await unlessGone(pods.get(ref)))?.spec.hostname;
const setFinalizers = (finalizers: readonly string[]) => pods.patch(ref, { metadata: { finalizers } });

function openWindow(
  session: ClusterSession | undefined,
  disk = createRealWorld(path.join(home.folder, ref.namespace)).disk,
) {
  const around = {
    chosen: { session },
    language: {} as never,
    complain: (error: unknown) => expect.fail(String(error)),
  };
  return new Recreations(disk, around);
}
const fix = (session: ClusterSession, window = openWindow(undefined), wanted = changes) =>
  changeLive(session, ref, wanted, true, (...args) => window.run(...args));

/** As with a real cluster, each create waits for `permit`. */
const guarded = (permit: () => Promise<void>): ClusterSession => ({ ...lab, transport: guard(lab.transport, permit) });
const refusal = newStatusError(403, 'Forbidden', 'denied');

async function setQuota(podsMax: string): Promise<void> {
  const quotas = lab.client.resource(resourceRefs.ResourceQuota);
  const metadata = { namespace: ref.namespace, name: 'few' };
  await quotas.create({ metadata, spec: { hard: { pods: podsMax } } } as never);
  await expect.poll(async () => (await quotas.get(metadata)).status?.used).toEqual({ pods: '1' });
}

it('creates the object however long its deletion takes', async () => {
  await setFinalizers(['example.com/hold']);
  const clock = createSimulatedClock(0);
  const sleep = vi.spyOn(clock, 'sleep');
  const outcome = changeLive(lab, ref, changes, true, (...args) => recreate(...args, undefined, clock)).catch(
    (error) => error,
  );
  for (let hours = 1; hours <= 20; hours++) {
    await expect.poll(() => sleep.mock.calls.length).toBeGreaterThanOrEqual(hours);
    await clock.advance(3_600_000);
  }
  expect(await outcome).toBeInstanceOf(StillDeleting);
  await setFinalizers([]);
  await (await outcome).done;
  expect(await hostname()).toBe('new');
});

it('deletes nothing if the replacement is invalid, its copy can’t be saved, or a quota is overdrawn', async () => {
  await expect(fix(lab, undefined, [{ path: ['spec', 'hostname'], value: '!' }])).rejects.toThrow('is invalid');
  const fullDisk = { writeAtomic: () => Promise.reject(new Error('no space')) };
  await expect(fix(lab, openWindow(undefined, fullDisk as never))).rejects.toThrow('no space');
  await setQuota('0');
  await expect(fix(lab)).rejects.toThrow('exceeded quota');
  expect((await pods.get(ref)).metadata.uid).toBe(uid);
});

it('takes the place of the old object in a full quota, and keeps no copy', async () => {
  await setQuota('1');
  await fix(lab);
  expect(await hostname()).toBe('new');
  await pods.delete(ref);
  await openWindow(lab).offerUnfinished();
  expect(warn).not.toHaveBeenCalled();
});

it('puts the original back if the replacement is refused after all', async () => {
  await expect(fix(guarded(vi.fn().mockRejectedValueOnce(refusal)))).rejects.toThrow('denied');
  expect(await hostname()).toBe('old');
  await openWindow(lab).offerUnfinished();
  expect(warn).not.toHaveBeenCalled();
});

it('offers its copy at once if the original is refused too, and again until the user discards it', async () => {
  await expect(
    fix(
      guarded(() => Promise.reject(refusal)),
      openWindow(lab),
    ),
  ).rejects.toThrow('denied');
  await expect.poll(() => warn.mock.calls).toHaveLength(1);
  warn.mockResolvedValue('Discard');
  await openWindow(lab).offerUnfinished();
  await openWindow(lab).offerUnfinished();
  expect(warn).toHaveBeenCalledTimes(2);
});

it('is finished by the next window of the same cluster, if its own has closed', async () => {
  const neverAnswered = vi.fn(() => new Promise<void>(() => undefined));
  void fix(guarded(neverAnswered));
  await expect.poll(() => neverAnswered.mock.calls).toHaveLength(1);
  warn.mockResolvedValue('Create');
  await openWindow({ ...lab, kubeconfigPath: 'other' } as ClusterSession).offerUnfinished();
  expect(await hostname()).toBeUndefined();
  await openWindow(lab).offerUnfinished();
  expect(await hostname()).toBe('new');
});

function clickWithFile(body: object, object: typeof ref, wanted: readonly FieldChange[]) {
  inFile.body = body;
  changeFile.mockImplementation(async (_, file) => file);
  const tools = {
    recreations: openWindow(undefined),
    language: { clusterChanged: vi.fn(), sourcesOf: async () => [] },
  };
  return applyFix(lab, tools as never, { kind: 'change', title: message('New'), object, changes: wanted });
}

it('recreates the object without the other edits of its file', async () => {
  await clickWithFile({ spec: { hostname: 'old', containers: [{ name: 'a', image: 'redis' }] } }, ref, changes);
  expect((await pods.get(ref)).spec).toMatchObject({ hostname: 'new', containers: [{ image: 'nginx' }] });
});

it('changes an image, and neither undoes a scale nor sends the other edits of the file', async () => {
  const object = { ...ref, apiVersion: 'apps/v1', kind: 'Deployment' };
  const web = (replicas: number, ...containers: readonly object[]) => ({
    apiVersion: 'apps/v1',
    kind: 'Deployment',
    metadata: { name: 'web', namespace: ref.namespace },
    spec: {
      replicas,
      selector: { matchLabels: { app: 'web' } },
      template: { metadata: { labels: { app: 'web' } }, spec: { schedulerName: 'none', containers } },
    },
  });
  const [wrong, right] = ['ngnix:1.26', 'nginx:1.26'].map((image) => ({ name: 'web', image })) as [object, object];
  const imageOf = (index: number) => [
    { path: ['spec', 'template', 'spec', 'containers', index, 'image'], value: 'nginx:1.26' },
  ];
  await apply(lab, web(1, wrong));
  await lab.client.resource(resourceRefs.Deployment).patch(ref, { spec: { replicas: 2 } });

  await clickWithFile(web(0, { name: 'new', image: 'redis' }, wrong), object, imageOf(0));
  const live = await lab.get(object);
  expect(live).toMatchObject(web(2, right));
  expect(JSON.parse(lastAppliedOf(live) ?? '')).toMatchObject(web(1, right));
  expect(changeFile.mock.lastCall?.[2]).toEqual(imageOf(1));
});
