import dgram from 'node:dgram';
import { Resolver } from 'node:dns/promises';
import { once } from 'node:events';
import * as fc from 'fast-check';
import { beforeEach, describe, expect, it } from 'vitest';
import { decodeDns, encodeDns } from '../../../src/linux/kernel/net/dns-message.ts';
import { defaultCorefile } from '../../../src/formats/index.ts';
import { createNetwork, type Network } from '../../../src/nodes/network/index.ts';
import type { PodNetwork } from '../../../src/linux/kernel/net/pod-network.ts';
import { createSimulatedWorld, type SimulatedWorld } from '../../../src/platform/simulated/index.ts';
import { addPod, newService, newSlice, viewOf } from './objects.ts';

let world: SimulatedWorld;
let network: Network;
let pod: PodNetwork;
let log: string[];

const many = Array.from({ length: 100 }, (_, index) => ({ addresses: [`10.244.1.${index + 100}`] }));
const view = viewOf(
  [
    newService('web', { ports: [{ name: 'http', port: 80 }] }),
    newService('many', { clusterIP: 'None' }),
    newService('alias', { type: 'ExternalName', clusterIP: '', externalName: 'web.default.svc.cluster.local' }),
  ],
  [newSlice('many', many)],
);

beforeEach(() => {
  world = createSimulatedWorld(7);
  network = createNetwork({ world, clusterCidr: '10.244.0.0/16', serviceCidr: '10.96.0.0/12' });
  network.addNode({ name: 'node-1', internalIp: '172.18.0.2', podCidr: '10.244.0.0/24' });
  pod = addPod(network.addNode({ name: 'node-2', internalIp: '172.18.0.3', podCidr: '10.244.1.0/24' }), 'a');
  log = [];
  network.serveDns(view, (line) => log.push(line));
  log = [];
});

/** The addresses or the error, and how many seconds that took. */
async function lookUp(name: string): Promise<string> {
  const startMs = world.clock.nowMs();
  const result = pod
    .lookup(name)
    .then(String, (error: Error) => error.message)
    .then((text) => `${text} after ${(world.clock.nowMs() - startMs) / 1000} s`);
  await world.clock.advance(10_000);
  return result;
}

describe('The cluster DNS', () => {
  it("is understood by Node.js's own resolver", async () => {
    const door = dgram.createSocket('udp4').bind(0, '127.0.0.1');
    await once(door, 'listening');
    door.on('message', (question, client) => {
      const onDatagram = ({ data }: { data: Uint8Array }) => door.send(data, client.port, client.address);
      pod.bindUdp(0, { onDatagram }).send(question, '10.96.0.10', 53);
    });
    const resolver = new Resolver();
    resolver.setServers([`127.0.0.1:${door.address().port}`]);
    const web = 'web.default.svc.cluster.local';
    const answers = [
      resolver.resolve4(web, { ttl: true }),
      resolver.resolve6(web),
      resolver.resolve4('nope.default.svc.cluster.local'),
      resolver.resolve4('alias.default.svc.cluster.local'),
      resolver.resolveCname('alias.default.svc.cluster.local'),
      resolver.resolveSrv(`_http._tcp.${web}`).then((records) => records.map(({ name, port }) => `${name}:${port}`)),
      resolver.resolvePtr('20.0.96.10.in-addr.arpa'),
      resolver.resolvePtr('100.1.244.10.in-addr.arpa'),
      resolver.resolveTxt('dns-version.cluster.local'),
      resolver.resolveSoa('cluster.local').then(({ nsname, minttl }) => [nsname, minttl]),
    ].map((answer) => answer.catch(({ code }) => code));
    expect(await Promise.all(answers).finally(() => door.close())).toEqual([
      [{ address: '10.96.0.20', ttl: 30 }],
      'ENODATA',
      'ENOTFOUND',
      ['10.96.0.20'],
      [web],
      [`${web}:80`],
      [web],
      ['10-244-1-100.many.default.svc.cluster.local'],
      [['1.1.0']],
      ['ns.dns.cluster.local', 30],
    ]);
  });

  it('sends over TCP what is too long for a datagram', async () => {
    const { answers, overTcp } = await pod.query('many.default.svc.cluster.local', 'A');
    expect([answers.length, overTcp]).toEqual([100, true]);
  });

  it('is behind the filter, so a pod that may not send waits five seconds and finds no name', async () => {
    let isAllowed = false;
    network.setFilter({
      allows: ({ protocol, destinationPort }, _from, to) =>
        isAllowed && `${protocol} ${to?.pod?.name}:${destinationPort}` === 'UDP coredns:53',
    });
    expect(await lookUp('web')).toBe('getaddrinfo EAI_AGAIN web after 5 s');
    isAllowed = true;
    expect([await lookUp('web'), await lookUp('many')]).toEqual([
      '10.96.0.20 after 0 s',
      'getaddrinfo EAI_AGAIN many after 5 s', // needs TCP
    ]);
  });

  it('goes on without its node, and answers nothing while it is stopped', async () => {
    network.removeNode('node-1');
    expect(await lookUp('web')).toBe('10.96.0.20 after 0 s');
    network.serveDns(undefined);
    expect(await lookUp('web')).toBe('getaddrinfo EAI_AGAIN web after 5 s');
  });

  it('does not read a question that is full of records', () => {
    const record = { name: 'web', type: 'A' as const, address: '1.1.1.1' };
    let answerCount = 0;
    const socket = pod.bindUdp(0, { onDatagram: () => answerCount++ });
    const counts = [1, 3].map((length) => {
      const additionals = Array.from({ length }, () => record);
      const question = { id: 1, isResponse: false, name: 'web', type: 1, answers: [], additionals };
      socket.send(encodeDns({ ...question, rcode: 'NOERROR' }), '10.96.0.10', 53);
      return answerCount;
    });
    expect(counts).toEqual([1, 1]);
  });

  it('survives any bytes', async () => {
    const question = encodeDns({
      id: 1,
      isResponse: false,
      name: 'web.default.svc.cluster.local',
      type: 1,
      rcode: 'NOERROR',
      answers: [],
      udpBytes: 1232,
    });
    const socket = pod.bindUdp(0, { onDatagram: ({ data }) => expect(decodeDns(data)?.isResponse).toBe(true) });
    const change = fc.tuple(fc.nat(question.length - 1), fc.nat(255));
    await fc.assert(
      fc.property(fc.array(change, { maxLength: 3 }), (changes) => {
        const bytes = question.slice();
        for (const [at, byte] of changes) bytes[at] = byte;
        socket.send(bytes, '10.96.0.10', 53);
      }),
      { numRuns: 1000 },
    );
  });
});

describe('The Corefile', () => {
  const withPlugins = (lines: string) => defaultCorefile.replace('    ready\n', `${lines}\n`);

  it('forwards a stub domain to a server in a pod', async () => {
    const socket = pod.bindUdp(5353, {
      onDatagram({ data, remoteIp, remotePort }) {
        const question = decodeDns(data);
        if (question === undefined) return;
        const answers = [{ name: question.name, type: 'A' as const, address: remoteIp }];
        socket.send(encodeDns({ ...question, isResponse: true, answers }), remoteIp, remotePort);
      },
    });
    network.configureDns(`${defaultCorefile}consul.local:53 {\n  forward . ${pod.ip}:5353\n}`);
    expect([await lookUp('db.consul.local'), await lookUp('example.com')]).toEqual([
      '10.244.0.254 after 0 s',
      'getaddrinfo ENOTFOUND example.com after 0 s',
    ]);
    socket.dispose();
    expect([await lookUp('db.consul.local'), ...log]).toEqual([
      'getaddrinfo EAI_AGAIN db.consul.local after 0 s',
      '[ERROR] plugin/errors: 2 db.consul.local. A: read udp 10.244.1.2:5353: read: connection refused',
    ]);
  });

  it('lists hosts, rewrites names, and logs each question of a search', async () => {
    network.configureDns(
      withPlugins(
        'log\nhosts {\n 10.1.2.3 db.example.com\n fallthrough\n}\nrewrite name shop.example.com web.default.svc.cluster.local',
      ),
    );
    expect([await lookUp('db.example.com'), await lookUp('shop.example.com.')]).toEqual([
      '10.1.2.3 after 0 s',
      '10.96.0.20 after 0 s',
    ]);
    expect(log.map((line) => line.replace(/.*"A IN (\S+) .*" (\w+) .*/, '$1 $2'))).toEqual([
      'db.example.com.default.svc.cluster.local. NXDOMAIN',
      'db.example.com.svc.cluster.local. NXDOMAIN',
      'db.example.com.cluster.local. NXDOMAIN',
      'db.example.com. NOERROR',
      'shop.example.com. NOERROR',
    ]);
  });

  it.each(['my.lab cluster.local', 'in-addr.arpa cluster.local 10.96.0.0/12 my.lab'])(
    'serves each of the zones %s',
    async (zones) => {
      network.configureDns(defaultCorefile.replace('cluster.local', zones));
      expect([await lookUp('web'), await lookUp('web.default.svc.my.lab')]).toEqual(
        Array(2).fill('10.96.0.20 after 0 s'),
      );
    },
  );

  it('needs a zone that is not a reverse one', () => {
    expect(network.configureDns(defaultCorefile.replace('cluster.local', ''))).toMatch(
      'non-reverse zone name must be used',
    );
  });

  it.each([
    ['kube-dns', '10.96.0.20 after 0 s'],
    ['core-dns', expect.stringMatching('EAI_AGAIN')],
  ])('without endpoints, is reached only if its Service selects it: k8s-app=%s', async (label, result) => {
    const service = newService('kube-dns', { clusterIP: '10.96.0.10', selector: { 'k8s-app': label } });
    const system = { ...service, metadata: { ...service.metadata, namespace: 'kube-system' } };
    network.serveDns(viewOf([...view.services(), system], []));
    expect(await lookUp('web')).toEqual(result);
  });

  it('may forward to CoreDNS itself without freezing anything', async () => {
    network.configureDns('. {\n forward . 10.96.0.10 10.96.0.10\n}');
    expect(await lookUp('web')).toBe('getaddrinfo EAI_AGAIN web after 0 s');
  });

  it('forwards a long answer through itself once for UDP and once for TCP', async () => {
    const rewrites = Array.from({ length: 8 }, (_, index) => `rewrite name n${index} n${index + 1}`).join('\n');
    const hosts = `hosts {\n 1.1.1.1${' end'.repeat(300)}\n fallthrough\n}`;
    network.configureDns(`. {\n log\n${rewrites}\n rewrite name n8 end\n${hosts}\n forward . 10.96.0.10\n}`);
    expect([(await pod.query('n0', 'A')).answers.length, log.length]).toEqual([300, 18]);
  });

  it('logs the time of an answer in plain digits', async () => {
    const socket = pod.bindUdp(5353, {
      onDatagram: ({ data, remoteIp, remotePort }) =>
        world.clock.schedule(0.071, () => socket.send(data.with(2, 0x81), remoteIp, remotePort)),
    });
    network.configureDns(`. {\n log\n forward . ${pod.ip}:5353\n}`);
    await lookUp('web.');
    expect(log).toEqual([expect.stringMatching(/^\[INFO\] 10\.244\.1\.2:\d+ - .* 0\.000071s$/)]);
  });

  it.each([
    [
      withPlugins('redy'),
      "7 - Error during parsing: Unknown directive 'redy'. This lab has kubernetes, forward, hosts, rewrite and log",
    ],
    ['. {\n forward . nowhere\n}', '2 - Error during parsing: not an IP address or file: "nowhere"'],
    [`. {\n forward .${' 1.1.1.1'.repeat(16)}\n}`, '2 - Error during parsing: more than 15 TOs configured: 16'],
    [`. {\n hosts {\n 1.1.1.1${' a'.repeat(5_000)}\n}\n}`, '3 - Error during parsing: this lab takes 5000 words'],
    ['. {\n log', "2 - Error during parsing: Unexpected EOF, expecting '}'"],
  ])('is refused if it is wrong, and the old one stays: %#', async (corefile, problem) => {
    expect([network.configureDns(corefile), await lookUp('web')]).toEqual([
      `/etc/coredns/Corefile:${problem}`,
      '10.96.0.20 after 0 s',
    ]);
  });
});
