import { afterAll, beforeAll, beforeEach, expect, it } from 'vitest';
import { isPodReady, type Pod } from '../../src/kubernetes/api/index.ts';
import { openScriptShell, type ScriptShell } from '../control-plane/controllers/script-shell.ts';
import { type SimulatedLab, startSimulatedLab } from '../support/simulated-lab.ts';
import { namesOf, type Resource, strategic } from '../support/resource.ts';
import { daemonSet, pod, workload } from './objects.ts';

const [oldImage, newImage] = ['httpd:2.4.38-alpine', 'httpd:2.4.39-alpine'];
let cluster: SimulatedLab;
let shell: ScriptShell;
let namespace: string;
let daemonSets: Resource;
let statefulSets: Resource;
let revisions: Resource;
let pods: Resource;

beforeAll(async () => {
  cluster = await startSimulatedLab({ nodes: 2 });
  shell = await openScriptShell(cluster);
});
afterAll(async () => {
  await shell.close();
  await cluster.stop();
});
beforeEach(async () => {
  namespace = await cluster.namespace();
  daemonSets = cluster.resource('apps/v1', 'daemonsets', namespace);
  statefulSets = cluster.resource('apps/v1', 'statefulsets', namespace);
  revisions = cluster.resource('apps/v1', 'controllerrevisions', namespace);
  pods = cluster.resource('v1', 'pods', namespace);
  return () => cluster.resource('v1', 'namespaces').delete(namespace);
});

const allPods = async () => (await pods.list()).items as unknown as readonly Pod[];
/** Lets time pass, and describes each pod. */
const settled = async (describe: (pod: Pod) => unknown) => {
  await cluster.advance(15_000);
  return (await allPods()).map((one) => `${describe(one)}${isPodReady(one) ? '' : ' not ready'}`).sort();
};
const imageOf = ({ spec }: Pod) => spec.containers[0]?.image;
const onNodes = () => settled((one) => `${one.spec.nodeName} ${imageOf(one)}`);
const byName = () => settled((one) => `${one.metadata.name} ${imageOf(one)}`);
const names = () => settled((one) => one.metadata.name);
const setImage = (sets: Resource, name: string, image: string) =>
  sets.patch(name, { spec: { template: { spec: { containers: [{ name: 'c', image }] } } } }, strategic);
const agent = (spec: object = {}) => daemonSet('agent', {}, { spec, container: { image: oldImage } });
const everywhere = (image: string) => [`node-1 ${image}`, `node-2 ${image}`];

it('[sig-apps] Daemon set [Serial] should run and stop simple daemon [Conformance]', async () => {
  await daemonSets.create(agent());
  expect(await onNodes()).toEqual(everywhere(oldImage));
  await pods.deleteCollection({ fieldSelector: 'spec.nodeName=node-1' });
  expect(await onNodes()).toEqual(everywhere(oldImage));
  await daemonSets.delete('agent');
  expect(await onNodes()).toEqual([]);
});

it('[sig-apps] Daemon set [Serial] should run and stop complex daemon [Conformance]', async () => {
  const paint = (color: string | null) =>
    cluster.resource('v1', 'nodes').patch('node-2', { metadata: { labels: { color } } });
  await daemonSets.create(agent({ nodeSelector: { color: 'blue' } }));
  expect(await onNodes()).toEqual([]);
  await paint('blue');
  expect(await onNodes()).toEqual([`node-2 ${oldImage}`]);
  await paint('green');
  expect(await onNodes()).toEqual([]);
  await daemonSets.patch('agent', { spec: { template: { spec: { nodeSelector: { color: 'green' } } } } });
  expect(await onNodes()).toEqual([`node-2 ${oldImage}`]);
  await paint(null);
});

it('[sig-apps] Daemon set [Serial] should retry creating failed daemon pods [Conformance]', async () => {
  await daemonSets.create(agent());
  const [failed = ''] = await names();
  await pods.sub('status').patch(failed, { status: { phase: 'Failed' } });
  expect(await onNodes()).toEqual(everywhere(oldImage));
  expect(await names()).not.toContain(failed);
});

it('[sig-apps] Daemon set [Serial] should update pod when spec was updated and update strategy is RollingUpdate [Conformance]', async () => {
  await daemonSets.create(agent());
  await onNodes();
  await setImage(daemonSets, 'agent', newImage);
  expect(await onNodes()).toEqual(everywhere(newImage));
  const { items } = await revisions.list();
  expect(items.map((one) => one['revision']).sort()).toEqual([1, 2]);
  const hash = items.find((one) => one['revision'] === 2)?.metadata.labels?.['controller-revision-hash'];
  expect((await pods.list({ labelSelector: `controller-revision-hash=${hash}` })).items).toHaveLength(2);
});

it('[sig-apps] Daemon set [Serial] should rollback without unnecessary restarts [Conformance]', async () => {
  await daemonSets.create(agent());
  const [, untouched] = await settled(({ spec, metadata }) => `${spec.nodeName} ${metadata.name}`);
  await setImage(daemonSets, 'agent', 'foo:non-existent');
  expect(await onNodes()).toEqual(['node-1 foo:non-existent not ready', `node-2 ${oldImage}`]);
  await setImage(daemonSets, 'agent', oldImage);
  expect(await onNodes()).toEqual(everywhere(oldImage));
  expect(await settled(({ spec, metadata }) => `${spec.nodeName} ${metadata.name}`)).toContain(untouched);
});

it('[sig-apps] Daemon set [Serial] should list and delete a collection of DaemonSets [Conformance]', async () => {
  await daemonSets.create(agent());
  await onNodes();
  expect(namesOf(await daemonSets.in(undefined).list({ labelSelector: 'app=agent' }))).toEqual(['agent']);
  await daemonSets.deleteCollection({ labelSelector: 'app=agent' });
  expect([namesOf(await daemonSets.list()), await onNodes()]).toEqual([[], []]);
});

it('[sig-apps] ControllerRevision [Serial] should manage the lifecycle of a ControllerRevision [Conformance]', async () => {
  const numbers = async () => {
    await cluster.advance(5000);
    return (await revisions.list({ labelSelector: 'app=agent' })).items.map((one) => one['revision']).sort();
  };
  await daemonSets.create(agent());
  expect(await numbers()).toEqual([1]);
  const [name = ''] = namesOf(await revisions.list());
  const { metadata, data } = await revisions.patch(name, { metadata: { labels: { e2e: 'patched' } } });
  const { labels, ownerReferences } = metadata;
  await revisions.create({ metadata: { name: 'second', labels, ownerReferences }, data, revision: 2 });
  expect(await numbers()).toEqual([1, 2]);
  await revisions.delete(name);
  expect(await numbers()).toEqual([2]);
  const second = await revisions.get('second');
  await revisions.update({ ...second, metadata: { ...second.metadata, labels: { ...labels, e2e: 'updated' } } });
  await setImage(daemonSets, 'agent', newImage);
  expect(await numbers()).toEqual([2, 3]);
  await revisions.deleteCollection({ labelSelector: 'e2e=updated' });
  expect(await numbers()).toEqual([3]);
});

/** Its pods are ready as long as they serve their page. */
const web = (replicas: number, more: object = {}) => {
  const readinessProbe = { httpGet: { path: '/index.html', port: 80 }, periodSeconds: 1, failureThreshold: 1 };
  return workload('StatefulSet', 'ss', replicas, more, { container: { image: oldImage, readinessProbe } });
};
const move = async (name: string, from: string, to: string) => {
  expect(await shell.run(`kubectl exec -n ${namespace} ${name} -- mv ${from} ${to}`)).toBe('');
  await cluster.advance(3000);
};
const page = '/usr/local/apache2/htdocs/index.html';
const breakProbe = (name: string) => move(name, page, '/tmp/');
const mendProbe = (name: string) => move(name, '/tmp/index.html', page);
const change = (spec: object) => statefulSets.patch('ss', { spec });
const images = (...all: readonly string[]) => all.map((image, ordinal) => `ss-${ordinal} ${image}`);
const comingsAndGoings = (summary: readonly string[]) => summary.filter((line) => !line.startsWith('MODIFIED'));

it('[sig-apps] StatefulSet Basic StatefulSet functionality [StatefulSetBasic] Scaling should happen in predictable order and halt if any stateful pod is unhealthy [Slow] [Conformance]', async () => {
  const watch = pods.watch();
  await statefulSets.create(web(1));
  await names();
  await breakProbe('ss-0');
  await change({ replicas: 3 });
  expect(await names()).toEqual(['ss-0 not ready']);
  await mendProbe('ss-0');
  expect(await names()).toEqual(['ss-0', 'ss-1', 'ss-2']);
  for (const name of await names()) await breakProbe(name);
  await change({ replicas: 0 });
  expect(await names()).toEqual(['ss-0 not ready', 'ss-1 not ready', 'ss-2 not ready']);
  for (const name of ['ss-2', 'ss-1']) await mendProbe(name);
  expect(await names()).toEqual([]);
  expect(comingsAndGoings(watch.summary()).join(', ')).toBe(
    'ADDED ss-0, ADDED ss-1, ADDED ss-2, DELETED ss-2, DELETED ss-1, DELETED ss-0',
  );
});

it('[sig-apps] StatefulSet Basic StatefulSet functionality [StatefulSetBasic] Burst scaling should run to completion even with unhealthy pods [Slow] [Conformance]', async () => {
  await statefulSets.create(web(1, { podManagementPolicy: 'Parallel' }));
  await names();
  await breakProbe('ss-0');
  await change({ replicas: 3 });
  expect(await names()).toEqual(['ss-0 not ready', 'ss-1', 'ss-2']);
  for (const name of ['ss-1', 'ss-2']) await breakProbe(name);
  await change({ replicas: 0 });
  expect(await names()).toEqual([]);
});

it('[sig-apps] StatefulSet Basic StatefulSet functionality [StatefulSetBasic] should perform rolling updates and roll backs of template modifications [Conformance]', async () => {
  await statefulSets.create(web(3));
  await names();
  const first = (await statefulSets.get('ss'))['status'].currentRevision;
  for (const [from, to] of [
    [oldImage, newImage],
    [newImage, oldImage],
  ] as const) {
    await breakProbe('ss-1');
    await setImage(statefulSets, 'ss', to);
    expect(await byName()).toEqual(images(from, `${from} not ready`, from));
    const watch = pods.watch({ resourceVersion: (await pods.list()).metadata.resourceVersion ?? '' });
    await mendProbe('ss-1');
    expect(await byName()).toEqual(images(to, to, to));
    expect(comingsAndGoings(watch.summary()).join(', ')).toBe(
      'DELETED ss-2, ADDED ss-2, DELETED ss-1, ADDED ss-1, DELETED ss-0, ADDED ss-0',
    );
  }
  expect((await statefulSets.get('ss'))['status']).toMatchObject({ currentRevision: first, updateRevision: first });
});

it('[sig-apps] StatefulSet Basic StatefulSet functionality [StatefulSetBasic] should perform canary updates and phased rolling updates of template modifications [Conformance]', async () => {
  const from = (partition: number) => ({ updateStrategy: { type: 'RollingUpdate', rollingUpdate: { partition } } });
  await statefulSets.create(web(3, from(3)));
  await names();
  await setImage(statefulSets, 'ss', newImage);
  expect(await byName()).toEqual(images(oldImage, oldImage, oldImage));
  await change(from(2));
  expect(await byName()).toEqual(images(oldImage, oldImage, newImage));
  for (const name of ['ss-0', 'ss-2']) await pods.delete(name);
  expect(await byName()).toEqual(images(oldImage, oldImage, newImage));
  await change(from(1));
  expect(await byName()).toEqual(images(oldImage, newImage, newImage));
  await change(from(0));
  expect(await byName()).toEqual(images(newImage, newImage, newImage));
  const { currentRevision, updateRevision } = (await statefulSets.get('ss'))['status'];
  expect(currentRevision).toBe(updateRevision);
});

it('[sig-apps] StatefulSet Basic StatefulSet functionality [StatefulSetBasic] Should recreate evicted statefulset [Conformance]', async () => {
  const samePort = { spec: { nodeName: 'node-1' }, container: { ports: [{ containerPort: 80, hostPort: 21017 }] } };
  await pods.create(pod('conflict', samePort));
  await names();
  const watch = pods.watch({ fieldSelector: 'metadata.name=ss-0' });
  await statefulSets.create(workload('StatefulSet', 'ss', 1, {}, samePort));
  await names();
  expect(watch.events.find(({ type }) => type === 'DELETED')?.object['status']).toMatchObject({
    phase: 'Failed',
    reason: 'NodePorts',
  });
  await pods.delete('conflict');
  expect(await names()).toEqual(['ss-0']);
});

it('[sig-apps] StatefulSet Basic StatefulSet functionality [StatefulSetBasic] should list, patch and delete a collection of StatefulSets [Conformance]', async () => {
  await statefulSets.create(web(1));
  await names();
  await change({ replicas: 2 });
  await setImage(statefulSets, 'ss', newImage);
  expect(await byName()).toEqual(images(newImage, newImage));
  expect(namesOf(await statefulSets.in(undefined).list({ labelSelector: 'app=ss' }))).toEqual(['ss']);
  await statefulSets.deleteCollection({ labelSelector: 'app=ss' });
  expect([namesOf(await statefulSets.list()), await names()]).toEqual([[], []]);
});
