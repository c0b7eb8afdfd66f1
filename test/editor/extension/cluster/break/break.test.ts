import { afterEach, beforeEach, expect, it } from 'vitest';
import {
  type DaemonSet,
  daemonSets,
  faults,
  type NewObject,
  nodes,
  type ObjectRef,
  type Pod,
  pods,
} from '../../../../../src/kubernetes/api/index.ts';
import { type Client, createClient } from '../../../../../src/kubernetes/client/index.ts';
import {
  breakChoices,
  needsRepair,
  repairAll,
  setSpeed,
} from '../../../../../src/editor/extension/cluster/break/break-choices.ts';
import { addNode } from '../../../../../src/editor/extension/cluster/break/node-maintenance.ts';
import { Lab } from '../../../../simulation/lab.ts';

let lab: Lab;
let client: Client;

const text = (message: string, ...values: readonly (string | number)[]) =>
  message.replace(/\{(\d+)\}/g, (_whole, index: string) => String(values[Number(index)]));
const choicesOf = (ref: Partial<ObjectRef>) =>
  breakChoices(client, { apiVersion: 'v1', kind: 'Node', name: 'node-2', ...ref }, text);
const labelsOf = async (ref: Partial<ObjectRef> = {}) => (await choicesOf(ref)).map(({ label }) => label);
const pick = async (label: string, ref: Partial<ObjectRef> = {}) => {
  const choice = (await choicesOf(ref)).find((each) => each.label === label);
  await lab.passUntil(Promise.resolve(choice?.run()));
  await lab.advance(1_000);
};
const node = (name: string) => client.resource(nodes).get({ name });

beforeEach(async () => {
  lab = new Lab({ seed: 1, nodes: 2 });
  await lab.boot();
  client = createClient(lab.cluster.adminTransport);
  await lab.advance(2_000);
});
afterEach(async () => {
  await lab.shutDown();
  expect(lab.violations).toEqual([]);
});

it('says what can be broken about a node, and offers to repair what is broken', async () => {
  const all = [
    'Power off node-2',
    'Cut node-2 off from the control plane',
    'Cut the network between node-2 and node-1',
    'Slow down the network between node-2 and node-1',
    'Drop packets between node-2 and node-1',
    'Use up the CPU of node-2 for 30 s',
    'Use up the memory of node-2',
    'Fill the disk of node-2',
    'Use up the process IDs (PIDs) of node-2',
    'Stop the kubelet on node-2',
    'Stop kube-proxy on node-2',
    'Cordon node-2',
    'Drain node-2',
  ];
  expect(await labelsOf()).toEqual(all);
  await pick('Cut the network between node-2 and node-1');
  await pick('Power off node-2');
  expect((await labelsOf()).slice(0, 3)).toEqual([
    'Switch node-2 on again',
    'Restore the network between node-2 and node-1',
    'Cut node-2 off from the control plane',
  ]);
  expect((await labelsOf({ name: 'node-1' }))[0]).toBe('Restore the network between node-1 and node-2');
  await pick('Switch node-2 on again');
  await pick('Restore the network between node-2 and node-1');
  expect(await labelsOf()).toEqual(all);
});

it('has only translated words in its menu, also for a fault that is active', async () => {
  await pick('Power off node-2');
  const choices = await breakChoices(client, { apiVersion: 'v1', kind: 'Node', name: 'node-2' }, () => '번역');
  expect(new Set(choices.flatMap(({ label, detail }) => [label, detail]))).toEqual(new Set(['번역']));
});

it('tells lost packets from a slow wire, and a full disk from a lack of processes', async () => {
  await pick('Drop packets between node-2 and node-1');
  await pick('Fill the disk of node-2');
  expect((await labelsOf()).slice(0, 3)).toEqual([
    'Stop dropping packets between node-2 and node-1',
    'Free the disk of node-2',
    'Power off node-2',
  ]);
  await pick('Slow down the network between node-2 and node-1');
  await pick('Use up the process IDs (PIDs) of node-2');
  expect((await client.resource(faults).list()).items).toHaveLength(4);
});

it('stops a part of the control plane and starts it again, from its line in the tree or from its pod', async () => {
  const line = { kind: 'ComponentStatus', name: 'kube-scheduler' };
  const pod = { kind: 'Pod', namespace: 'kube-system', name: 'kube-scheduler-node-1' };
  expect(await labelsOf(pod)).toEqual(['Stop kube-scheduler']);
  await pick('Stop kube-scheduler', pod);
  expect(await labelsOf(line)).toEqual(['Start kube-scheduler again']);
  await pick('Start kube-scheduler again', line);
  expect((await client.resource(faults).list()).items).toEqual([]);
  await pick('Stop kube-proxy on node-2');
  const proxy = { namespace: 'kube-system', name: 'kube-proxy-x7k2p' };
  const spec = { nodeName: 'node-2', containers: [{ name: 'c', image: 'nginx:1.27' }] };
  await client.resource(pods).create({ metadata: proxy, spec });
  expect(await labelsOf({ ...pod, ...proxy })).toEqual(['Start kube-proxy on node-2 again']);
  await client.resource(pods).delete(proxy, { gracePeriodSeconds: 0 });
});

it('empties a node, and repairs everything at once', async () => {
  const spec = { nodeName: 'node-2', containers: [{ name: 'c', image: 'nginx:1.27' }] };
  const pod = { metadata: { name: 'web', namespace: 'default' }, spec } as unknown as NewObject<Pod>;
  await lab.passUntil(client.resource(pods).create(pod));
  const labels = { app: 'logs' };
  const template = { metadata: { labels }, spec: { containers: spec.containers } };
  await lab.passUntil(
    client.resource(daemonSets).create({
      metadata: { name: 'logs', namespace: 'default' },
      spec: { selector: { matchLabels: labels }, template },
    } as unknown as NewObject<DaemonSet>),
  );
  await lab.advance(5_000);
  await pick('Stop web answering', { kind: 'Pod', name: 'web', namespace: 'default' });
  expect(await labelsOf({ kind: 'Pod', name: 'web', namespace: 'default' })).toEqual([
    'Let web answer again',
    'Fill the memory of web',
  ]);
  await pick('Drain node-2');
  await lab.advance(40_000);
  const left = (await client.resource(pods).list({ namespace: 'default' })).items;
  const places = left.map(({ metadata, spec: { nodeName } }) => `${metadata.generateName} ${nodeName}`);
  expect(places.sort()).toEqual(['logs- node-1', 'logs- node-2']);
  await lab.passUntil(setSpeed(client, 5));
  expect(await lab.passUntil(needsRepair(client))).toBe(true);
  await lab.passUntil(repairAll(client));
  await lab.advance(1_000);
  expect(await lab.passUntil(needsRepair(client))).toBe(false);
  expect([(await node('node-2')).spec.unschedulable, lab.cluster.clock.speed]).toEqual([undefined, 1]);
  expect((await client.resource(faults).list()).items).toEqual([]);
});

it('says why something cannot be broken, and leaves nothing behind', async () => {
  const spec = { nodeName: 'node-2', containers: [{ name: 'c', image: 'ngnix' }] };
  const pod = { metadata: { name: 'web', namespace: 'default' }, spec } as unknown as NewObject<Pod>;
  await lab.passUntil(client.resource(pods).create(pod));
  await lab.advance(5_000);
  await expect(pick('Fill the memory of web', { kind: 'Pod', name: 'web', namespace: 'default' })).rejects.toThrow(
    'no container of pod "web" is running',
  );
  expect((await client.resource(faults).list()).items).toEqual([]);
});

it('adds a node, also in place of one that was deleted', async () => {
  expect(await lab.passUntil(addNode(client))).toBe('node-3');
  await lab.passUntil(client.resource(nodes).delete({ name: 'node-2' }));
  await lab.advance(1_000);
  expect(await lab.passUntil(addNode(client))).toBe('node-2');
  await lab.advance(5_000);
  expect((await client.resource(nodes).list()).items.map(({ metadata }) => metadata.name)).toEqual([
    'node-1',
    'node-2',
    'node-3',
  ]);
});
