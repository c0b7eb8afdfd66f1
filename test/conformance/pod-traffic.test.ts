import { duplexPair } from 'node:stream';
import { text } from 'node:stream/consumers';
import { afterAll, beforeAll, beforeEach, expect, it } from 'vitest';
import { startHttpServer } from '../../src/control-plane/apiserver/http/index.ts';
import { version } from '../../src/lab/cluster/version.ts';
import { testCertificates } from '../control-plane/apiserver/http/harness.ts';
import { openScriptShell, type ScriptShell } from '../control-plane/controllers/script-shell.ts';
import { admin, type SimulatedLab, startSimulatedLab } from '../support/simulated-lab.ts';
import type { Loose, Resource } from '../support/resource.ts';
import { pod } from './objects.ts';

const image = 'registry.k8s.io/e2e-test-images/agnhost:2.39';
const nodeIps = ['172.18.0.2', '172.18.0.3'];
const netexec = ['netexec', '--http-port=8080', '--udp-port=8081'];

let cluster: SimulatedLab;
let shell: ScriptShell;
let server: Awaited<ReturnType<typeof startHttpServer>>;
let namespace: string;
let pods: Resource;
let services: Resource;

beforeAll(async () => {
  cluster = await startSimulatedLab({ systemPods: true });
  shell = await openScriptShell(cluster);
  const { apiServer, kubelets, network: dialer } = cluster.cluster;
  const certificates = await testCertificates();
  server = await startHttpServer({ apiServer, world: cluster.world, port: 0, certificates, kubelets, dialer, version });
});
beforeEach(async () => {
  if (pods !== undefined) await pods.deleteCollection();
  namespace = await cluster.namespace();
  pods = cluster.resource('v1', 'pods', namespace);
  services = cluster.resource('v1', 'services', namespace);
  await start('client', ['pause'], { nodeName: 'node-1' }, {}, 'client');
});
afterAll(async () => {
  await Promise.all([shell.close(), server.close()]);
  await cluster.stop();
});

/** Starts agnhost, and returns the pod's address when it is ready. */
async function start(name: string, args: readonly string[], spec = {}, container = {}, app = 'web'): Promise<string> {
  await pods.create(pod(name, { metadata: { labels: { app } }, spec, container: { image, args, ...container } }));
  const { status } = await cluster.eventually(`${name} is ready`, async () => {
    const found = await pods.get(name);
    return found['status'].containerStatuses?.[0].ready === true && found;
  });
  return status.podIP;
}

async function expose(name: string, spec: object = {}): Promise<Loose> {
  const ports = [{ name: 'http', port: 80, targetPort: 8080 }];
  const service = await services.create({ metadata: { name }, spec: { selector: { app: 'web' }, ports, ...spec } });
  await cluster.advance(2_000);
  return service;
}

async function change(name: string, spec: object): Promise<Loose> {
  const service = await services.patch(name, { spec });
  await cluster.advance(2_000);
  return service;
}

/** The lines that a script prints in a pod. */
async function sh(script: string, name = 'client'): Promise<readonly string[]> {
  return (await shell.run(`kubectl exec -n ${namespace} ${name} -- sh -c '${script}'`)).trimEnd().split('\n');
}

/** The different pods that answer 40 requests. */
const hostsAt = (address: string) =>
  sh(`for i in $(seq 40); do curl -s -m 2 ${address}/hostname || printf nobody; echo; done | sort -u`);
const askUdp = (ip: string, port: number, word = 'hostname') => `echo ${word} | nc -u -w 1 ${ip} ${port}; echo`;
const fullName = (name: string) => `${name}.${namespace}.svc.cluster.local`;

/** Asks each question over UDP and over TCP. Returns the answer to each. */
async function dig(...questions: readonly string[]): Promise<readonly string[]> {
  const ask = (way: string) =>
    sh(questions.map((question) => `echo $(dig ${way} +search +short ${question})`).join('; '));
  const answers = await ask('+notcp');
  expect(await ask('+tcp')).toEqual(answers);
  return answers;
}

it('[sig-network] DNS should provide DNS for the cluster [Conformance]', async () => {
  expect(await dig('kubernetes.default.svc.cluster.local A')).toEqual(['10.96.0.1']);
});

it('[sig-network] DNS should provide /etc/hosts entries for the cluster [Conformance]', async () => {
  const ip = await start('querier', ['pause'], { hostname: 'dns-querier-1', subdomain: 'dns-test-service' });
  const names = [fullName('dns-querier-1.dns-test-service'), 'dns-querier-1'];
  const lines = await sh(`for name in ${names.join(' ')}; do echo $(getent hosts $name); done`, 'querier');
  expect(lines).toEqual(names.map((name) => `${ip} ${name}`));
});

it('[sig-network] DNS should provide DNS for services [Conformance]', async () => {
  const ip = await start('web', netexec);
  await expose('headless', { clusterIP: 'None' });
  const { clusterIP } = (await expose('regular'))['spec'];
  const [headless, regular] = [fullName('headless'), fullName('regular')];
  expect(
    await dig(
      `${headless} A`,
      `${regular} A`,
      `_http._tcp.${headless} SRV`,
      `_http._tcp.${regular} SRV`,
      `-x ${clusterIP}`,
    ),
  ).toEqual([
    ip,
    clusterIP,
    `0 100 8080 ${ip.replaceAll('.', '-')}.${headless}.`,
    `0 100 80 ${regular}.`,
    `${regular}.`,
  ]);
});

it('[sig-network] DNS should resolve DNS of partial qualified names for services [LinuxOnly] [Conformance]', async () => {
  const { clusterIP } = (await expose('web'))['spec'];
  const names = ['web', `web.${namespace}`, `web.${namespace}.svc`];
  expect(await dig(...names, ...names.map((name) => `_http._tcp.${name} SRV`))).toEqual([
    ...names.map(() => clusterIP),
    ...names.map(() => `0 100 80 ${fullName('web')}.`),
  ]);
});

it('[sig-network] DNS should provide DNS for pods for Hostname [Conformance]', async () => {
  await expose('peers', { clusterIP: 'None' });
  await start('querier', ['pause'], { hostname: 'dns-querier-2', subdomain: 'peers' });
  expect(await sh('hostname; hostname -f', 'querier')).toEqual(['dns-querier-2', fullName('dns-querier-2.peers')]);
});

it('[sig-network] DNS should provide DNS for pods for Subdomain [Conformance]', async () => {
  const ip = await start('querier', ['pause'], { hostname: 'dns-querier-2', subdomain: 'peers' });
  await expose('peers', { clusterIP: 'None' });
  const name = fullName('dns-querier-2.peers');
  expect(await dig(name, `-x ${ip}`)).toEqual([ip, `${name}.`]);
});

it('[sig-network] DNS should provide DNS for ExternalName services [Conformance]', async () => {
  await expose('web', { type: 'ExternalName', externalName: 'foo.example.com' });
  expect(await dig('web CNAME')).toEqual(['foo.example.com.']);
  await change('web', { externalName: 'bar.example.com' });
  expect(await dig('web CNAME')).toEqual(['bar.example.com.']);
  const { spec } = await change('web', { type: 'ClusterIP', externalName: null });
  expect(await dig('web A')).toEqual([spec.clusterIP]);
});

it('[sig-network] DNS should support configurable pod DNS nameservers [Conformance]', async () => {
  await start('own', ['pause'], {
    dnsPolicy: 'None',
    dnsConfig: { nameservers: ['1.1.1.1'], searches: ['resolv.conf.local'] },
  });
  expect(await sh('/agnhost dns-suffix; /agnhost dns-server-list', 'own')).toEqual(['resolv.conf.local', '1.1.1.1']);
});

it('[sig-network] HostPort validates that there is no conflict between pods with same hostPort but different hostIP and protocol [LinuxOnly] [Conformance]', async () => {
  const onNode = { nodeName: 'node-2' };
  const withPort = (name: string, hostIP: string, protocol: string, containerPort: number) =>
    start(name, netexec, onNode, { ports: [{ hostPort: 54_323, hostIP, protocol, containerPort }] });
  await withPort('pod1', '127.0.0.1', 'TCP', 8080);
  await withPort('pod2', '172.18.0.3', 'TCP', 8080);
  await withPort('pod3', '172.18.0.3', 'UDP', 8081);
  await start('host', ['pause'], { ...onNode, hostNetwork: true });
  const script = `for ip in 127.0.0.1 172.18.0.3; do curl -s $ip:54323/hostname; echo; done; ${askUdp('172.18.0.3', 54_323)}`;
  expect(await sh(script, 'host')).toEqual(['pod1', 'pod2', 'pod3']);
});

/** Starts netexec on each node, and runs a command for each of them in a pod with this spec. */
async function askEachNode(spec: object, command: (ip: string) => string): Promise<readonly string[]> {
  const ips = [
    await start('one', netexec, { nodeName: 'node-1' }),
    await start('two', netexec, { nodeName: 'node-2' }),
  ];
  await start('tester', ['netexec', '--http-port=9080'], spec);
  return sh(ips.map(command).join('; '), 'tester');
}
const dial = (protocol: string, port: number) => (ip: string) =>
  `curl -s "localhost:9080/dial?request=hostname&protocol=${protocol}&host=${ip}&port=${port}&tries=1"; echo`;
const dialed = ['{"responses":["one"]}', '{"responses":["two"]}'];

it('[sig-network] Networking Granular Checks: Pods should function for intra-pod communication: http [NodeConformance] [Conformance]', async () => {
  expect(await askEachNode({}, dial('http', 8080))).toEqual(dialed);
});

it('[sig-network] Networking Granular Checks: Pods should function for intra-pod communication: udp [NodeConformance] [Conformance]', async () => {
  expect(await askEachNode({}, dial('udp', 8081))).toEqual(dialed);
});

it('[sig-network] Networking Granular Checks: Pods should function for node-pod communication: http [LinuxOnly] [NodeConformance] [Conformance]', async () => {
  expect(await askEachNode({ hostNetwork: true }, (ip) => `curl -s ${ip}:8080/hostName; echo`)).toEqual(['one', 'two']);
});

it('[sig-network] Networking Granular Checks: Pods should function for node-pod communication: udp [LinuxOnly] [NodeConformance] [Conformance]', async () => {
  expect(await askEachNode({ hostNetwork: true }, (ip) => askUdp(ip, 8081, 'hostName'))).toEqual(['one', 'two']);
});

/** Sends a request to the API server for something in the namespace. Returns the status, and the body or the Location. */
async function request(method: string, path: string): Promise<string> {
  const [near, far] = duplexPair();
  server.serve(far, admin);
  near.write(`${method} /api/v1/namespaces/${namespace}/${path} HTTP/1.0\r\nHost: 127.0.0.1\r\n\r\n`);
  const [head = '', body] = (await text(near)).split('\r\n\r\n');
  return `${head.split(' ')[1]} ${/^location: (.*)/im.exec(head)?.[1] ?? body}`;
}

/** Asks a pod and its Service through the API server, with each method. */
async function expectProxied(
  methods: readonly string[],
  path: string,
  expected: (method: string, target: string) => string,
) {
  await start(
    'agnhost',
    ['porter', '--json-response'],
    {},
    { env: [{ name: 'SERVE_PORT_80', value: 'foo' }], ports: [{ containerPort: 80 }] },
  );
  await expose('web', { ports: [{ port: 80 }] });
  for (const target of ['pods/agnhost', 'services/web'])
    for (const method of methods)
      expect(await request(method, `${target}/proxy${path}`)).toBe(expected(method, target));
}
const changingMethods = ['DELETE', 'OPTIONS', 'PATCH', 'POST', 'PUT'];
const ported = (method: string) => `200 ${method === 'HEAD' ? '' : `{"Method":"${method}","Body":"foo"}`}`;

it('[sig-network] Proxy version v1 A set of valid responses are returned for both pod and service Proxy [Conformance]', () =>
  expectProxied([...changingMethods, 'GET', 'HEAD'], '', (method, target) =>
    changingMethods.includes(method) ? ported(method) : `301 /api/v1/namespaces/${namespace}/${target}/proxy/`,
  ));

it('[sig-network] Proxy version v1 A set of valid responses are returned for both pod and service ProxyWithPath [Conformance]', () =>
  expectProxied([...changingMethods, 'GET', 'HEAD'], '/some/path/with/METHOD', ported));

it('[sig-network] Proxy version v1 should proxy through a service and a pod [Conformance]', async () => {
  const values = { 1080: '<a href="/rewriteme">test</a>', 160: 'foo', 162: 'bar' };
  const env = Object.entries(values).map(([port, value]) => ({ name: `SERVE_PORT_${port}`, value }));
  await start('porter', ['porter'], {}, { env, ports: [{ name: 'dest1', containerPort: 160 }] });
  await expose('web', {
    ports: [
      { name: 'portname1', port: 80, targetPort: 'dest1' },
      { name: 'portname2', port: 81, targetPort: 162 },
    ],
  });
  const targets = [
    'services/web:portname1',
    'services/http:web:portname2',
    'pods/porter:160',
    'pods/http:porter:162',
    'pods/porter:1080',
  ];
  const answers = await Promise.all(targets.map((target) => request('GET', `${target}/proxy/`)));
  expect(answers).toEqual([
    ...['foo', 'bar', 'foo', 'bar'].map((body) => `200 ${body}`),
    `200 <a href="/api/v1/namespaces/${namespace}/pods/porter:1080/proxy/rewriteme">test</a>`,
  ]);
});

it('[sig-network] Services should serve a basic endpoint from pods [Conformance]', async () => {
  await expose('web');
  const steps = [
    () => start('pod1', netexec),
    () => start('pod2', netexec),
    () => pods.delete('pod1'),
    () => pods.delete('pod2'),
  ];
  const seen: string[] = [];
  for (const step of steps) {
    await step();
    await cluster.advance(2_000);
    seen.push((await hostsAt('web')).join());
  }
  expect(seen).toEqual(['pod1', 'pod1,pod2', 'pod2', 'nobody']);
});

it('[sig-network] Services should serve multiport endpoints from pods [Conformance]', async () => {
  await start('pod1', ['netexec', '--http-port=100'], {}, { ports: [{ name: 'svc1', containerPort: 100 }] });
  await start('pod2', ['netexec', '--http-port=101'], {}, { ports: [{ name: 'svc2', containerPort: 101 }] });
  await expose('web', {
    ports: [
      { name: 'portname1', port: 80, targetPort: 'svc1' },
      { name: 'portname2', port: 81, targetPort: 'svc2' },
    ],
  });
  expect([await hostsAt('web:80'), await hostsAt('web:81')]).toEqual([['pod1'], ['pod2']]);
});

it('[sig-network] Services should serve endpoints on same port and different protocols [Conformance]', async () => {
  await start('pod1', ['netexec', '--http-port=80', '--udp-port=80']);
  const [tcp, udp] = ['TCP', 'UDP'].map((protocol) => ({ name: protocol.toLowerCase(), port: 80, protocol }));
  const both = () => sh(`curl -s -m 2 web/hostname; echo " over TCP"; printf "%s over UDP" $(${askUdp('web', 80)})`);
  await expose('web', { ports: [tcp, udp] });
  expect(await both()).toEqual(['pod1 over TCP', 'pod1 over UDP']);
  await change('web', { ports: [tcp] });
  expect(await both()).toEqual(['pod1 over TCP', ' over UDP']);
  await change('web', { ports: [udp] });
  expect(await both()).toEqual([' over TCP', 'pod1 over UDP']);
});

/** Two pods behind the Service web must answer at its name, its address and its node ports. */
async function expectReachable({ spec }: Loose): Promise<void> {
  await start('pod1', netexec);
  await start('pod2', netexec);
  await cluster.advance(2_000);
  const nodePorts = spec.type === 'NodePort' ? nodeIps.map((ip) => `${ip}:${spec.ports[0].nodePort}`) : [];
  for (const address of ['web', spec.clusterIP, ...nodePorts]) expect(await hostsAt(address)).toEqual(['pod1', 'pod2']);
}

it('[sig-network] Services should be able to create a functioning NodePort service [Conformance]', async () =>
  expectReachable(await expose('web', { type: 'NodePort' })));

async function changeFromExternalName(type: string): Promise<void> {
  await expose('web', { type: 'ExternalName', externalName: 'foo.example.com' });
  await expectReachable(await change('web', { type, externalName: null }));
}

it('[sig-network] Services should be able to change the type from ExternalName to ClusterIP [Conformance]', () =>
  changeFromExternalName('ClusterIP'));

it('[sig-network] Services should be able to change the type from ExternalName to NodePort [Conformance]', () =>
  changeFromExternalName('NodePort'));

async function changeToExternalName(type: string): Promise<void> {
  await expose('web', { type });
  const { clusterIP } = (await expose('externalsvc'))['spec'];
  const externalName = fullName('externalsvc');
  await change('web', { type: 'ExternalName', externalName, clusterIP: '', clusterIPs: null, ports: null });
  expect((await sh('nslookup web')).slice(3)).toEqual([
    `${fullName('web')}\tcanonical name = ${externalName}`,
    `Name:\t${externalName}`,
    `Address: ${clusterIP}`,
  ]);
}

it('[sig-network] Services should be able to change the type from ClusterIP to ExternalName [Conformance]', () =>
  changeToExternalName('ClusterIP'));

it('[sig-network] Services should be able to change the type from NodePort to ExternalName [Conformance]', () =>
  changeToExternalName('NodePort'));

/** How many of three pods answer one client, with each of these affinities in turn. */
async function countHosts(type: string, ...affinities: readonly string[]): Promise<readonly number[]> {
  for (const name of ['pod1', 'pod2', 'pod3']) await start(name, ['serve-hostname', '--port=8080']);
  const { spec } = await expose('web', { type });
  const counts: number[] = [];
  for (const sessionAffinity of affinities) {
    await change('web', { sessionAffinity, sessionAffinityConfig: null });
    const hosts = await hostsAt(type === 'NodePort' ? `${nodeIps[1]}:${spec.ports[0].nodePort}` : spec.clusterIP);
    counts.push(hosts.filter((host) => host.startsWith('pod')).length);
  }
  return counts;
}

it('[sig-network] Services should have session affinity work for service with type clusterIP [LinuxOnly] [Conformance]', async () =>
  expect(await countHosts('ClusterIP', 'ClientIP')).toEqual([1]));

it('[sig-network] Services should have session affinity work for NodePort service [LinuxOnly] [Conformance]', async () =>
  expect(await countHosts('NodePort', 'ClientIP')).toEqual([1]));

it('[sig-network] Services should be able to switch session affinity for service with type clusterIP [LinuxOnly] [Conformance]', async () =>
  expect(await countHosts('ClusterIP', 'ClientIP', 'None', 'ClientIP')).toEqual([1, 3, 1]));

it('[sig-network] Services should be able to switch session affinity for NodePort service [LinuxOnly] [Conformance]', async () =>
  expect(await countHosts('NodePort', 'ClientIP', 'None', 'ClientIP')).toEqual([1, 3, 1]));

/** A Service without a selector, whose ports 80 and 81 are in two slices. Returns who answers at each. */
async function askThroughSlices(...backends: readonly (readonly [ip: string, port: number])[]) {
  await expose('web', {
    selector: {},
    ports: backends.map((_, index) => ({ name: `port${index}`, port: 80 + index })),
  });
  for (const [index, [ip, port]] of backends.entries()) {
    await cluster.resource('discovery.k8s.io/v1', 'endpointslices', namespace).create({
      metadata: { name: `web-${index}`, labels: { 'kubernetes.io/service-name': 'web' } },
      addressType: 'IPv4',
      endpoints: [{ addresses: [ip], conditions: { ready: true } }],
      ports: [{ name: `port${index}`, port }],
    });
  }
  await cluster.advance(2_000);
  return [...(await hostsAt('web:80')), ...(await hostsAt('web:81'))];
}

it('[sig-network] EndpointSlice should support a Service with multiple ports specified in multiple EndpointSlices [Conformance]', async () => {
  const env = ['8090', '9090'].map((port) => ({ name: `SERVE_PORT_${port}`, value: port }));
  const ip = await start('pod1', ['porter'], {}, { env });
  expect(await askThroughSlices([ip, 8090], [ip, 9090])).toEqual(['8090', '9090']);
});

it('[sig-network] EndpointSlice should support a Service with multiple endpoint IPs specified in multiple EndpointSlices [Conformance]', async () => {
  const ips = [await start('pod1', netexec), await start('pod2', netexec)];
  expect(await askThroughSlices(...ips.map((ip) => [ip, 8080] as const))).toEqual(['pod1', 'pod2']);
});
