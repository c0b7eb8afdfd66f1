// @module-tag cpu-bound
import { beforeEach, describe, expect, it } from 'vitest';
import { parse } from 'yaml';
import { judgeConnection, type KubernetesObject } from '../../../../src/kubernetes/api/index.ts';
import { createNetwork, type Network, startPolicyAgent } from '../../../../src/nodes/network/index.ts';
import type { PodNetwork } from '../../../../src/linux/kernel/net/pod-network.ts';
import { createSimulatedWorld, type SimulatedWorld } from '../../../../src/platform/simulated/index.ts';
import { FakeApi } from '../../../kubernetes/client/fake-api.ts';
import { newService, newSlice, tableOf } from '../objects.ts';
import { type PolicyCase, recipes, upstreamCases } from './cases.ts';

const probes = [
  ['TCP', 80],
  ['TCP', 81],
  ['UDP', 80],
  ['UDP', 81],
] as const;
let world: SimulatedWorld;
let api: FakeApi;
let network: Network;
let pods: Map<string, PodNetwork>;
let policyCount: number;

const put = (resource: string, metadata: object, spec?: object) =>
  api.put(resource, { metadata, spec } as unknown as KubernetesObject);
const putPod = (namespace: string, name: string, labels: object) => {
  const ports = probes.map(([protocol, port]) => ({
    name: `${protocol.toLowerCase()}-${port}`,
    protocol,
    containerPort: port,
  }));
  put('pods', { namespace, name, labels }, { containers: [{ ports }] });
};
const apply = async (...policies: readonly string[]) => {
  for (const text of policies)
    put('networkpolicies', { namespace: text[0], name: `policy-${++policyCount}` }, parse(text.slice(2)));
  await world.clock.advance(1);
};
const pod = (name: string) => pods.get(name) as PodNetwork;
const passes = (from: string, ip: string, port = 80, protocol: 'TCP' | 'UDP' = 'TCP') =>
  network.tracePacket(from, protocol, ip, port)?.verdict !== 'dropped';

beforeEach(() => {
  world = createSimulatedWorld(1);
  api = new FakeApi();
  network = createNetwork({ world, clusterCidr: '10.244.0.0/16', serviceCidr: '10.96.0.0/12' });
  const [one, two] = [0, 1].map((index) =>
    network.addNode({
      name: `node-${index + 1}`,
      internalIp: `172.18.0.${index + 2}`,
      podCidr: `10.244.${index}.0/24`,
    }),
  );
  pods = new Map();
  policyCount = 0;
  for (const namespace of 'xyz') {
    put('namespaces', { name: namespace, labels: { ns: namespace } });
    for (const name of 'abc') {
      putPod(namespace, name, { pod: name });
      const key = `${namespace}/${name}`;
      const sandbox = { sandboxId: key, namespace, name, hostname: name, hostNetwork: false };
      pods.set(
        key,
        (name === 'c' ? two : one)?.cni.add({ ...sandbox, dnsSearches: [], hostAliases: [] }) as PodNetwork,
      );
    }
  }
  startPolicyAgent({ transport: api, world, network });
});

async function check({ policies, closed, open = [] }: PolicyCase): Promise<void> {
  await apply(...policies);
  const ends = [
    ...Array.from(pods, ([name, { ip }]) => [name, ip] as const),
    ...network.nodes.map(({ name, internalIp }) => [name, internalIp] as const),
  ];
  const fits = (patterns: readonly string[], line: string) =>
    patterns.some((pattern) => {
      const [from, , to, port = '.*'] = pattern.split(' ');
      return new RegExp(`^(${from}) > (${to}) (${port})$`).test(line);
    });
  const always = ['node-1 > ./[ab]', 'node-2 > ./c'];
  const wrong: string[] = [];
  for (const [from, source] of ends)
    for (const [to, ip] of [...ends, ['outside', '192.0.2.1'] as const])
      for (const [protocol, port] of probes) {
        const line = `${from} > ${to} ${protocol}/${port}`;
        const isOpen = from === to || !fits(closed, line) || fits([...open, ...always], line);
        if (passes(source, ip, port, protocol) !== isOpen)
          wrong.push(`${line} should be ${isOpen ? 'open' : 'closed'}`);
      }
  expect(wrong).toEqual([]);
}

describe('recipes', () => it.each(Object.entries(recipes))('%s', (_, recipe) => check(recipe)));
describe('upstream', () => it.each(Object.entries(upstreamCases))('%s', (_, one) => check(one)));

const onlyFromYb = `x {podSelector: {}, policyTypes: [Ingress], ingress: [{from: [{namespaceSelector: {matchLabels: {ns: y}}, podSelector: {matchLabels: {pod: b}}}]}]}`;

it('watches pods and namespaces only while there is a policy', async () => {
  const watches = () => ['networkpolicies', 'pods', 'namespaces'].map((resource) => api.watchCount(resource));
  await apply();
  expect(watches()).toEqual([1, 0, 0]);
  await apply(onlyFromYb);
  expect([watches(), passes(pod('z/a').ip, pod('x/a').ip)]).toEqual([[1, 1, 1], false]);
  api.remove('networkpolicies', 'policy-1', 'x');
  await apply();
  expect([watches(), passes(pod('z/a').ip, pod('x/a').ip)]).toEqual([[1, 0, 0], true]);
});

it('follows the labels of pods and namespaces', async () => {
  const seen: boolean[] = [];
  for (const change of [
    () => apply(onlyFromYb),
    () => putPod('z', 'a', { pod: 'b' }),
    () => put('namespaces', { name: 'z', labels: { ns: 'y' } }),
    () => putPod('z', 'a', {}),
  ]) {
    await change();
    await apply();
    seen.push(passes(pod('z/a').ip, pod('x/a').ip));
  }
  expect(seen).toEqual([false, false, true, false]);
});

it('lets a dropped connection time out, and lets answers and open connections pass', async () => {
  pod('x/a').listen(80, ({ reader, writer }) => void reader.read().then((bytes) => bytes && writer.write(bytes)));
  const before = await pod('z/a').connect(pod('x/a').ip, 80);
  await apply(onlyFromYb, 'x {podSelector: {}, policyTypes: [Egress]}');
  for (const { reader, writer } of [before, await pod('y/b').connect(pod('x/a').ip, 80)]) {
    void writer.write(Uint8Array.of(7));
    expect(await reader.read()).toEqual(Uint8Array.of(7));
  }
  let code: unknown;
  pod('z/a')
    .connect(pod('x/a').ip, 80)
    .catch((error: { code: string }) => (code = error.code));
  await world.clock.advance(126_000);
  expect(code).toBeUndefined();
  await world.clock.advance(1000);
  expect(code).toBe('ETIMEDOUT');
});

describe('behind a Service', () => {
  beforeEach(() => {
    const service = newService('web', { type: 'NodePort', ports: [{ port: 80, nodePort: 30080 }] });
    const endpoint = { addresses: [pod('x/a').ip], nodeName: 'node-1', conditions: { ready: true } };
    for (const node of network.nodes) node.setRules(tableOf([service, newSlice('web', [endpoint])]));
  });

  it('counts the address and the port of the pod, not those of the Service', async () => {
    const egress = (rule: string) => `y {podSelector: {}, policyTypes: [Egress], egress: [${rule}]}`;
    await apply(egress('{to: [{ipBlock: {cidr: 10.96.0.0/12}}]}'), egress('{ports: [{port: 80}]}'));
    expect(passes(pod('y/c').ip, '10.96.0.20')).toBe(false);
    await apply(egress('{to: [{namespaceSelector: {}}], ports: [{port: 8080}]}'));
    expect(passes(pod('y/c').ip, '10.96.0.20')).toBe(true);
  });

  it('sees the client of a node port on its own node, and only the node behind another', async () => {
    await apply(onlyFromYb);
    const through = (from: string) => ['172.18.0.2', '172.18.0.3'].map((node) => passes(from, node, 30080));
    expect([pod('y/b').ip, pod('z/b').ip, '172.18.0.1'].map((from) => through(from)[0])).toEqual([true, false, false]);
    expect(through('172.18.0.1')[1]).toBe(false);
    await apply('x {podSelector: {}, policyTypes: [Ingress], ingress: [{from: [{ipBlock: {cidr: 172.18.0.3/32}}]}]}');
    expect(through('172.18.0.1')).toEqual([false, true]);
  });
});

describe('a pod that the API does not show', () => {
  const closed = 'x {podSelector: {matchLabels: {pod: closed}}, policyTypes: [Ingress, Egress]}';
  const start = (labels: Record<string, string>) => {
    const names = { sandboxId: 'new', namespace: 'x', name: 'new', uid: 'first', hostname: 'new', labels };
    return network.node('node-1')?.cni.add({ ...names, hostNetwork: false, dnsSearches: [], hostAliases: [] }).ip ?? '';
  };
  const bothWays = (ip: string) => [passes(ip, pod('y/a').ip), passes(pod('y/a').ip, ip)];

  it('is guarded before the agent has seen it', async () => {
    await apply(closed);
    expect(bothWays(start({ pod: 'closed' }))).toEqual([false, false]);
  });

  it('keeps its last labels after a deletion by force, also if another pod takes its name', async () => {
    const podIP = start({});
    const show = (uid: string, labels: object, status: object) => {
      const metadata = { namespace: 'x', name: 'new', uid, labels };
      api.put('pods', { metadata, spec: { containers: [] }, status } as unknown as KubernetesObject);
    };
    show('first', { pod: 'closed' }, { podIP });
    await apply(closed);
    api.remove('pods', 'new', 'x');
    await apply();
    expect(bothWays(podIP)).toEqual([false, false]);
    show('second', {}, {});
    await apply();
    expect(bothWays(podIP)).toEqual([false, false]);
  });
});

it('reads an ipBlock once, not for each connection', () => {
  let readCount = 0;
  const ipBlock = {
    get cidr() {
      readCount++;
      return '10.0.0.0/9';
    },
  };
  const spec = { podSelector: {}, policyTypes: ['Ingress' as const], ingress: [{ from: [{ ipBlock }] }] };
  const to = { ip: '10.244.0.2', pod: { namespace: 'x', labels: {}, namespaceLabels: {}, ports: [] } };
  const allows = (ip: string) =>
    judgeConnection([{ metadata: { name: 'p', namespace: 'x' }, spec }], 'Ingress', {
      from: { ip, pod: undefined },
      to,
      protocol: 'TCP',
      port: 80,
    }).isAllowed;
  expect([allows('10.127.0.1'), allows('10.128.0.1'), readCount]).toEqual([true, false, 1]);
});
