// @module-tag cpu-bound
import { afterAll, beforeAll, expect, it } from 'vitest';
import { encodeText } from '../../../src/base/index.ts';
import { type Container, type Pod, resourceRefs, type TrafficGenerator } from '../../../src/kubernetes/api/index.ts';
import { createSender } from '../../../src/lab/controllers/traffic-sender.ts';
import { createNetwork } from '../../../src/nodes/network/index.ts';
import type { Clock } from '../../../src/platform/index.ts';
import {
  ingressHost,
  type RequestOptions,
  type SentRequest,
  sendRequests,
  startTraffic,
  type TrafficOptions,
} from '../../../src/project/trial/traffic/index.ts';
import { type NodeLab, startNodeLab } from '../../lab/cluster/node-config/harness.ts';

const namespace = 'default';
let lab: NodeLab;
const uids = new Map<string, string | undefined>();

const busybox = (script: string): Partial<Container> => ({ image: 'busybox', command: ['sh', '-c', script] });
const apps: Readonly<Record<string, Partial<Container>>> = {
  web: {},
  guarded: {},
  closed: busybox('sleep 9999'),
  cutting: busybox(
    `while true; do printf 'HTTP/1.1 200 OK\\r\\nContent-Length: 9\\r\\n\\r\\nhalf' | nc -l -p 80 -w 1; done`,
  ),
  silent: busybox('nc -lk -p 80 -e sleep 9999'),
};

async function createPod(name: string, container: Partial<Container>): Promise<Pod> {
  const spec = { terminationGracePeriodSeconds: 0, containers: [{ name, image: 'nginx', ...container }] };
  const pods = lab.client.resource(resourceRefs.Pod);
  return lab.passUntil(pods.create({ metadata: { namespace, name, labels: { app: name } }, spec }));
}

beforeAll(async () => {
  lab = await startNodeLab();
  const { client } = lab;
  for (const [name, container] of Object.entries(apps)) uids.set(name, (await createPod(name, container)).metadata.uid);
  const names = [...Object.keys(apps), 'empty'];
  for (const name of names) {
    const service = { metadata: { namespace, name }, spec: { selector: { app: name }, ports: [{ port: 80 }] } };
    await lab.passUntil(client.resource(resourceRefs.Service).create(service));
  }
  const rules = names.map((name) => ({
    host: `${name}.example.com`,
    http: { paths: [{ path: '/', pathType: 'Prefix', backend: { service: { name, port: { number: 80 } } } }] },
  }));
  const ingress = { metadata: { namespace, name: 'all' }, spec: { rules } };
  await lab.passUntil(client.resource(resourceRefs.Ingress).create(ingress));
  const from = [{ podSelector: { matchLabels: { app: 'closed' } } }];
  const spec = { podSelector: { matchLabels: { app: 'guarded' } }, ingress: [{ from }] };
  await lab.passUntil(client.resource(resourceRefs.NetworkPolicy).create({ metadata: { namespace, name: 'a' }, spec }));
  await lab.advance(30_000);
});
afterAll(() => lab.stop());

async function send(url: RequestOptions['urls'][number], more: Partial<RequestOptions> = {}) {
  const [request] = await lab.passUntil(sendRequests(lab.client, { namespace, urls: [url], ...more }));
  return request as SentRequest;
}

async function start(url: string, more: Partial<TrafficOptions> = {}) {
  const requests: SentRequest[] = [];
  const options = { namespace, urls: [url], perSecond: 10, onRequest: (one: SentRequest) => requests.push(one) };
  return { requests, ...(await lab.passUntil(startTraffic(lab.client, { ...options, ...more }))) };
}

const listGenerators = async () =>
  (await lab.passUntil(lab.client.resource(resourceRefs.TrafficGenerator).list())).items;

it.each<[string, SentRequest['result'], string | undefined]>([
  ['http://web', 200, 'web'],
  ['http://web.default.svc.cluster.local/none', 404, 'web'],
  ['http://none', 'unknown-host', undefined],
  ['http://example.com', 'unknown-host', undefined],
  ['http://empty', 'refused', undefined],
  ['http://closed', 'refused', 'closed'],
  ['http://cutting', 'cut', 'cutting'],
  ['https://web:80', 'cut', 'web'],
  ['http://silent', 'timeout', 'silent'],
])('a request for %s ends with %s, and names its pod', async (url, result, app) => {
  const request = await send(url);
  expect([request.result, request.pod, request.isDenied]).toEqual([result, app && uids.get(app), undefined]);
});

it.each<[string, number, string | undefined]>([
  ['http://web.example.com', 200, 'web'],
  ['https://web.example.com', 200, 'web'],
  ['http://closed.example.com', 502, 'closed'],
  ['http://empty.example.com', 503, undefined],
  ['http://other.example.com', 404, undefined],
])('a request for the Ingress %s ends with %s, and names the pod behind it', async (url, result, app) => {
  const request = await send({ url, via: ingressHost });
  expect([request.result, request.pod]).toEqual([result, app && uids.get(app)]);
});

it('a request for a gateway names the pod behind it', async () => {
  const { client } = lab;
  const labels = { 'lab.drydock.dev/gateway-api': 'on' };
  await lab.passUntil(client.resource(resourceRefs.Namespace).patch({ name: 'kube-system' }, { metadata: { labels } }));
  await lab.advance(5000);
  const group = 'gateway.networking.k8s.io';
  const create = (kind: string, resource: string, spec: object) => {
    const body = { apiVersion: `${group}/v1`, kind, metadata: { name: 'front' }, spec };
    return lab.passUntil(client.transport.request({ verb: 'create', group, version: 'v1', resource, namespace, body }));
  };
  await create('Gateway', 'gateways', {
    gatewayClassName: 'nginx',
    listeners: [{ name: 'a', protocol: 'HTTP', port: 8080 }],
  });
  const rules = [{ backendRefs: [{ name: 'web', port: 80 }] }];
  await create('HTTPRoute', 'httproutes', { parentRefs: [{ name: 'front' }], hostnames: ['shop.test'], rules });
  await lab.advance(20_000);
  expect(await send({ url: 'http://shop.test', via: 'front-nginx:8080' })).toMatchObject({
    result: 200,
    pod: uids.get('web'),
  });
});

it('a stall of the lab does not count towards the timeout', async () => {
  const { clock, tls } = lab.world;
  const network = createNetwork({ world: lab.world, clusterCidr: '10.244.0.0/16', serviceCidr: '10.96.0.0/12' });
  const node = network.addNode({ name: 'node-1', internalIp: '172.18.0.2', podCidr: '10.244.0.0/24' });
  node.host.listen(80, ({ writer }) =>
    clock.schedule(61_000, () => void writer.write(encodeText('HTTP/1.1 204\r\n\r\n'))),
  );
  const stallEndMs = clock.elapsedMs() + 60_000;
  const schedule: Clock['schedule'] = (ms, run) => clock.schedule(Math.max(ms, stallEndMs - clock.elapsedMs()), run);
  const machineClock = Object.assign(Object.create(clock) as Clock, { schedule });
  const generator = { metadata: { name: 'a' }, spec: { namespace, targets: [{ url: 'http://172.18.0.2' }] } };
  const sender = await createSender(generator as unknown as TrafficGenerator, {
    network,
    clock,
    machineClock,
    tls,
    client: () => lab.client,
  });
  expect(await lab.passUntil(sender.sendOnce())).toMatchObject([{ result: 204, durationMs: 61_000 }]);
  network.dispose();
});

it('a request that a NetworkPolicy drops says so at once, also behind an Ingress', async () => {
  const denied = { result: 'timeout', isDenied: true, durationMs: 0 };
  expect(await send('http://guarded')).toMatchObject(denied);
  expect(await send({ url: 'http://guarded.example.com', via: ingressHost })).toMatchObject(denied);
  expect(await send('http://guarded', { pod: 'closed' })).toMatchObject({ result: 200 });
});

it('a request can be a POST, and report the start of the body', async () => {
  expect(await send({ url: 'http://web', post: '{}' }, { bodyBytesMax: 6 })).toMatchObject({
    result: 405,
    body: '<html>',
  });
});

it.each([
  [{ urls: [] }, 'spec.targets: Required'],
  [{ urls: ['tcp://web:80'] }, 'must be an http or https URL'],
  [{ urls: [{ url: 'http://web', via: 'a b' }] }, 'must be HOST or HOST:PORT'],
  [{ perSecond: 5000 }, 'must be between 1 and 200'],
  [{ pod: 'none' }, 'pods "none" not found'],
])('the lab refuses traffic with %j', async (options, text) => {
  await expect(start('http://web', options)).rejects.toThrow(text);
});

it('traffic keeps its rate although nothing answers, and its stop waits for the requests under way', async () => {
  const { requests, stop } = await start('http://silent');
  await lab.advance(3000);
  await lab.passUntil(stop());
  const gaps = requests.slice(1).map(({ atMs }, index) => atMs - (requests[index]?.atMs ?? 0));
  expect(requests.length).toBeGreaterThanOrEqual(30);
  expect([new Set(gaps), new Set(requests.map(({ result }) => result))]).toEqual([
    new Set([100]),
    new Set(['timeout']),
  ]);
  expect(await listGenerators()).toEqual([]);
});

it('a target that hangs gets no more than the limit, and does not hold up another', async () => {
  const { requests, stop } = await start('', { urls: ['http://silent', 'http://web'], underWayMax: 5 });
  await lab.advance(3000);
  await lab.passUntil(stop());
  expect(requests.filter(({ target }) => target === 0)).toHaveLength(5);
  expect(requests.filter(({ result }) => result === 200).length).toBeGreaterThanOrEqual(30);
});

it('a request names a pod that has gone before it got any', async () => {
  const pods = lab.client.resource(resourceRefs.Pod);
  await createPod('brief', {});
  await lab.advance(5000);
  const { metadata, status } = await lab.passUntil(pods.get({ namespace, name: 'brief' }));
  const { requests, stop } = await start('', { urls: ['http://web', `http://${status?.podIP}`], perSecond: 1 });
  await lab.passUntil(pods.delete(metadata));
  await lab.advance(600);
  await lab.passUntil(stop());
  expect(requests.filter(({ target }) => target === 1)).toMatchObject([
    { result: expect.any(String), pod: metadata.uid },
  ]);
});

it('traffic ends with the pod that sends it', async () => {
  const { metadata } = await createPod('sender', busybox('sleep 9999'));
  await lab.advance(5000);
  const { ended, stop } = await start('http://web', { pod: 'sender' });
  await lab.passUntil(lab.client.resource(resourceRefs.Pod).delete(metadata));
  await lab.passUntil(ended);
  await expect(lab.passUntil(stop())).rejects.toThrow('has stopped sending');
  expect(await listGenerators()).toEqual([]);
});

it('traffic ends when its client goes, whether that has begun to watch or not', async () => {
  const generators = lab.client.resource(resourceRefs.TrafficGenerator);
  const create = () =>
    lab.passUntil(
      generators.create({ metadata: {}, spec: { namespace, targets: [{ url: 'http://web' }], perSecond: 1 } }),
    );
  const [watched, unwatched] = [await create(), await create()];
  const sink = { onEvents: () => undefined, onClose: () => undefined };
  const watch = generators.watch({ fieldSelector: `metadata.name=${watched.metadata.name}` }, sink);
  await lab.advance(1000);
  watch.dispose();
  await lab.advance(100);
  expect(await listGenerators()).toEqual([unwatched]);
  await lab.advance(60_000);
  expect(await listGenerators()).toEqual([]);
});
