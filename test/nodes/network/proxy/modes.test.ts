// @module-tag cpu-bound
import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import type { Endpoint, ServiceSpec } from '../../../../src/kubernetes/api/index.ts';
import { parseCidr } from '../../../../src/linux/kernel/net/address.ts';
import {
  compileService,
  emptyRuleTable,
  type Hop,
  type ProxyConfig,
  updateRuleTable,
} from '../../../../src/nodes/network/index.ts';
import { reachableChains } from '../../../../src/linux/kernel/net/netfilter.ts';
import { NodeRules } from '../../../../src/nodes/network/proxy/node-rules.ts';
import { createSimulatedWorld } from '../../../../src/platform/simulated/index.ts';
import { newService, newSlice, tableOf } from '../objects.ts';

const clients = { pod: '10.244.0.99', node: '172.18.0.2', outside: '203.0.113.9', stranger: '198.51.100.9' };
const addresses = {
  clusterIp: ['10.96.0.20', 80],
  externalIp: ['192.0.2.7', 80],
  loadBalancer: ['192.0.2.8', 80],
  nodePort: ['172.18.0.2', 30_080],
} as const;
const three = [1, 2, 3].map((node) => ({ addresses: [`10.244.${node - 1}.2`], nodeName: `node-${node}` }));
const allModes = ['iptables', 'nftables', 'ipvs', 'userspace'] as const;

/** The rules of node-1 for the Service web. */
function rulesOf(config: Partial<ProxyConfig>, spec: Partial<ServiceSpec>, endpoints: readonly Endpoint[], seed = 1) {
  const world = createSimulatedWorld(seed);
  const rules = new NodeRules({
    name: 'node-1',
    ip: clients.node,
    clusterCidr: parseCidr('10.244.0.0/16'),
    serviceCidr: parseCidr('10.96.0.0/12'),
    world,
    hasAddress: (ip) => ip === clients.node,
  });
  const protocol = (spec.ports?.[0]?.protocol ?? 'TCP') as 'TCP' | 'UDP';
  const service = {
    ...newService('web', { ports: [{ port: 80, nodePort: 30_080 }], externalIPs: ['192.0.2.7'], ...spec }),
    status: { loadBalancer: { ingress: [{ ip: '192.0.2.8' }] } },
  };
  const setEndpoints = (next: readonly Endpoint[]) =>
    rules.setTable({
      ...tableOf([service, newSlice('web', next, [{ port: 8080, protocol }])]),
      config: { ...emptyRuleTable.config, ...config },
      zones: new Map([['node-1', 'zone-a']]),
    });
  setEndpoints(endpoints);
  const send = (sourceIp = clients.pod, to: keyof typeof addresses = 'clusterIp', trace?: (hop: Hop) => void) => {
    const [destinationIp, destinationPort] = addresses[to];
    const packet = { protocol, sourceIp, sourcePort: 40_000, destinationIp, destinationPort };
    return rules.translate(packet, { client: 'pod', isToNode: to === 'nodePort' }, trace);
  };
  const outcome = (...args: Parameters<typeof send>) => {
    const result = send(...args);
    return result?.kind === 'forward' ? result.ip : (result?.kind ?? 'no rule');
  };
  const outcomes = (count: number, ...args: Parameters<typeof send>) =>
    Array.from({ length: count }, () => outcome(...args));
  return { world, rules, setEndpoints, send, outcome, outcomes };
}

const distinct = (values: readonly string[]) => [...new Set(values)].sort();

describe('All modes', () => {
  it.each(allModes)('count and remember nothing of a question (%s)', (mode) => {
    const { rules, outcome } = rulesOf({ mode }, { sessionAffinity: 'ClientIP' }, three);
    const [destinationIp, destinationPort] = addresses.clusterIp;
    const packet = { protocol: 'TCP', sourceIp: clients.pod, sourcePort: 1, destinationIp, destinationPort } as const;
    const ask = () => {
      const answer = rules.translate(packet, { client: 'pod', isToNode: false, isQuestion: true }, undefined);
      return answer?.kind === 'forward' ? answer.ip : '';
    };
    const takesTurns = mode === 'ipvs' || mode === 'userspace';
    expect(distinct(Array.from({ length: 31 }, ask))).toHaveLength(takesTurns ? 1 : 3);
    const counts = [
      ...reachableChains(rules.baseChains()).flatMap((chain) => chain.rules().map(({ packets = 0 }) => packets)),
      ...rules.virtualServers().flatMap(({ servers }) => servers.map(({ connections }) => connections)),
    ];
    expect(Math.max(...counts)).toBe(0);
    const chosen = outcome();
    if (takesTurns) expect(chosen).toBe('10.244.0.2');
    expect(distinct(Array.from({ length: 10 }, ask))).toEqual([chosen]);
  });

  const policy = fc.constantFrom('Cluster', 'Local');
  const scene = fc.record({
    internalTrafficPolicy: policy,
    externalTrafficPolicy: policy,
    protocol: fc.constantFrom('TCP', 'UDP'),
    isGuarded: fc.boolean(),
    client: fc.constantFrom(...(Object.keys(clients) as (keyof typeof clients)[])),
    to: fc.constantFrom(...(Object.keys(addresses) as (keyof typeof addresses)[])),
    pods: fc.array(
      fc.record({
        node: fc.constantFrom('node-1', 'node-2'),
        state: fc.constantFrom('ready', 'ready', 'starting', 'leaving'),
        zone: fc.constantFrom('zone-a', 'zone-b', undefined),
      }),
      { maxLength: 4 },
    ),
  });

  it('reach the endpoints that the documentation of Services names', async () => {
    const check = fc.property(scene, ({ pods: drawn, client, to, protocol, isGuarded, ...policies }) => {
      const pods = drawn.map((pod, index) => ({ ...pod, ip: `10.244.5.${index}` }));
      const endpoints = pods.map(({ ip, node, state, zone }) => ({
        addresses: [ip],
        nodeName: node,
        conditions: { ready: state === 'ready', serving: state !== 'starting', terminating: state === 'leaving' },
        ...(zone && { hints: { forZones: [{ name: zone }] } }),
      }));
      const spec = {
        ...policies,
        ports: [{ port: 80, nodePort: 30_080, protocol }],
        loadBalancerSourceRanges: isGuarded ? ['203.0.113.0/24'] : [],
      };
      const inState = (state: string, among = pods) => among.filter((pod) => pod.state === state);
      const best = (among = pods) => inState(inState('ready', among).length > 0 ? 'ready' : 'leaving', among);
      const near = inState('ready').filter(({ zone }) => zone === 'zone-a');
      const cluster = near.length > 0 && inState('ready').every(({ zone }) => zone) ? near : best();
      const local = best(pods.filter(({ node }) => node === 'node-1'));
      const isInside = client === 'pod' || client === 'node';
      const isLocal =
        (to === 'clusterIp' ? policies.internalTrafficPolicy : policies.externalTrafficPolicy) === 'Local';
      const isKeptOut = isGuarded && to === 'loadBalancer' && client !== 'outside';
      for (const mode of ['iptables', 'nftables', 'ipvs'] as const) {
        // Clients in the cluster are free of the external policy. IPVS can't tell them from others.
        const isFree = to !== 'clusterIp' && isInside && (mode !== 'ipvs' || local.length === 0);
        const wanted = isKeptOut ? [] : isLocal && !isFree ? local : cluster;
        const seen = distinct(rulesOf({ mode }, spec, endpoints).outcomes(60, clients[client], to));
        if (wanted.length > 0) expect(seen, mode).toEqual(wanted.map(({ ip }) => ip));
        // As upstream, iptables' OUTPUT does not look at external addresses without endpoints.
        else if (seen[0] === 'no rule') expect([mode, client, best()]).toEqual(['iptables', 'node', []]);
        else if (!isKeptOut && best().length === 0) expect(seen, mode).toEqual(['reject']);
        else expect([['drop'], ['reject']], mode).toContainEqual(seen);
      }
      const ready = inState('ready').map(({ ip }) => ip);
      expect(distinct(rulesOf({ mode: 'userspace' }, spec, endpoints).outcomes(4, clients[client], to))).toEqual(
        ready.length > 0 ? ready : ['reject'],
      );
    });
    await fc.assert(check, { numRuns: 250, seed: 1 });
  });

  it.each(allModes)('%s hides the source only where the answer would not come back otherwise', (mode) => {
    const isHidden = (spec: Partial<ServiceSpec>, sourceIp: string, to: keyof typeof addresses) => {
      const result = rulesOf({ mode }, spec, three.slice(0, 1)).send(sourceIp, to);
      return result?.kind === 'forward' && result.masquerade;
    };
    const always = mode === 'userspace';
    expect([
      isHidden({}, clients.pod, 'clusterIp'),
      isHidden({}, '10.244.0.2', 'clusterIp'),
      isHidden({}, clients.node, 'clusterIp'),
      ...(['nodePort', 'externalIp', 'loadBalancer'] as const).flatMap((to) => [
        isHidden({}, clients.outside, to),
        isHidden({ externalTrafficPolicy: 'Local' }, clients.outside, to),
      ]),
    ]).toEqual([always, true, true, true, always, true, always, true, always]);
  });

  it.each(allModes)('%s keeps a client with its endpoint, until that leaves or the time is over', async (mode) => {
    const spec = { sessionAffinity: 'ClientIP', sessionAffinityConfig: { clientIP: { timeoutSeconds: 10 } } };
    const { world, setEndpoints, outcome, outcomes } = rulesOf({ mode }, spec, three);
    const first = distinct(outcomes(30));
    setEndpoints(three.filter(({ addresses }) => addresses[0] !== first[0]));
    const second = distinct(outcomes(30));
    setEndpoints(three);
    expect([first.length, second.length, distinct(outcomes(30))]).toEqual([1, 1, second]);
    const later: string[] = [];
    for (let turn = 0; turn < 30; turn++) later.push(await world.clock.advance(10_000).then(() => outcome()));
    expect(distinct(later)).toHaveLength(3);
  });

  it('tell the trace the rules that decided', () => {
    const traced = allModes.flatMap((mode) => {
      const lines = [`# ${mode}`];
      const tell = ({ place, rule, after, verdict }: Hop) =>
        lines.push(`${place}: ${rule} => ${verdict ?? `${after.destinationIp}:${after.destinationPort}`}`);
      rulesOf({ mode }, {}, three.slice(0, 1)).send(clients.pod, 'clusterIp', tell);
      rulesOf({ mode }, {}, []).send(clients.pod, 'clusterIp', tell);
      return lines;
    });
    expect(`\n${traced.join('\n')}\n`).toMatchInlineSnapshot(`
      "
      # iptables
      PREROUTING: -A PREROUTING -m comment --comment "kubernetes service portals" -j KUBE-SERVICES => 10.96.0.20:80
      KUBE-SERVICES: -A KUBE-SERVICES -d 10.96.0.20/32 -p tcp -m comment --comment "default/web cluster IP" -m tcp --dport 80 -j KUBE-SVC-LOLE4ISW44XBNF3G => 10.96.0.20:80
      KUBE-SVC-LOLE4ISW44XBNF3G: -A KUBE-SVC-LOLE4ISW44XBNF3G -m comment --comment "default/web -> 10.244.0.2:8080" -j KUBE-SEP-2OYZRSTTDHUPO7SU => 10.96.0.20:80
      KUBE-SEP-2OYZRSTTDHUPO7SU: -A KUBE-SEP-2OYZRSTTDHUPO7SU -p tcp -m comment --comment "default/web" -m tcp -j DNAT --to-destination 10.244.0.2:8080 => 10.244.0.2:8080
      FORWARD: -A FORWARD -m conntrack --ctstate NEW -m comment --comment "kubernetes service portals" -j KUBE-SERVICES => 10.96.0.20:80
      KUBE-SERVICES: -A KUBE-SERVICES -d 10.96.0.20/32 -p tcp -m comment --comment "default/web has no endpoints" -m tcp --dport 80 -j REJECT --reject-with icmp-port-unreachable => refused
      # nftables
      nat-prerouting: jump services => 10.96.0.20:80
      services: ip daddr . meta l4proto . th dport vmap @service-ips { 10.96.0.20 . tcp . 80 : goto service-PFISGYVC-default/web/tcp/ } => 10.96.0.20:80
      service-PFISGYVC-default/web/tcp/: numgen random mod 1 vmap { 0 : goto endpoint-WGD5CQAU-default/web/tcp/__10.244.0.2/8080 } => 10.96.0.20:80
      endpoint-WGD5CQAU-default/web/tcp/__10.244.0.2/8080: meta l4proto tcp dnat to 10.244.0.2:8080 => 10.244.0.2:8080
      filter-forward: ct state new jump service-endpoints-check => 10.96.0.20:80
      service-endpoints-check: ip daddr . meta l4proto . th dport vmap @no-endpoint-services { 10.96.0.20 . tcp . 80 comment "default/web" : goto reject-chain } => 10.96.0.20:80
      reject-chain: reject => refused
      # ipvs
      IPVS: TCP 10.96.0.20:80 rr -> 10.244.0.2:8080 => 10.244.0.2:8080
      IPVS: TCP 10.96.0.20:80 rr has no real server => refused
      # userspace
      PREROUTING: -A PREROUTING -m comment --comment "handle ClusterIPs; NOTE: this must be before the NodePort rules" -j KUBE-PORTALS-CONTAINER => 10.96.0.20:80
      KUBE-PORTALS-CONTAINER: -A KUBE-PORTALS-CONTAINER -d 10.96.0.20/32 -p tcp -m comment --comment "default/web:" -m tcp --dport 80 -j REDIRECT --to-ports 41326 => 172.18.0.2:41326
      kube-proxy: the process accepts the connection, and chooses 10.244.0.2:8080 => 10.244.0.2:8080
      PREROUTING: -A PREROUTING -m comment --comment "handle ClusterIPs; NOTE: this must be before the NodePort rules" -j KUBE-PORTALS-CONTAINER => 10.96.0.20:80
      KUBE-PORTALS-CONTAINER: -A KUBE-PORTALS-CONTAINER -d 10.96.0.20/32 -p tcp -m comment --comment "default/web:" -m tcp --dport 80 -j REDIRECT --to-ports 41326 => 172.18.0.2:41326
      kube-proxy: default/web has no endpoints => refused
      "
    `);
  });
});

describe('Chance', () => {
  it.each(['iptables', 'nftables'] as const)('in %s gives each endpoint the same share, whatever the seed', (mode) => {
    for (let seed = 1; seed <= 5; seed++) {
      const seen = rulesOf({ mode }, {}, three, seed).outcomes(3_000);
      for (const { addresses } of three)
        expect(Math.abs(seen.filter((ip) => ip === addresses[0]).length - 1_000)).toBeLessThan(100);
      expect(seen.some((ip, index) => ip === seen[index + 1])).toBe(true);
    }
  });
});

describe('IPVS', () => {
  const [a, b, c] = ['10.244.0.2', '10.244.1.2', '10.244.2.2'];
  /** The first connection stays open, and the others end at once. */
  const afterLongConnection = (scheduler: ProxyConfig['scheduler']) => {
    const { send } = rulesOf({ mode: 'ipvs', scheduler }, {}, three);
    return [0, 1, 2, 3, 4].map((turn) => {
      const result = send();
      if (result?.kind !== 'forward') return undefined;
      if (turn > 0) result.onClose?.();
      return result.ip;
    });
  };

  it.each([
    ['rr', [a, b, c, a, b]],
    ['wrr', [a, b, c, a, b]],
    ['lc', [a, b, c, b, c]],
    ['wlc', [a, b, c, b, c]],
    ['sed', [a, b, b, b, b]],
    ['nq', [a, b, b, b, b]],
  ] as const)('chooses with %s', (scheduler, expected) => expect(afterLongConnection(scheduler)).toEqual(expected));

  it('chooses by the source with sh, and by the destination with dh', () => {
    const sources = Array.from({ length: 20 }, (_, index) => `10.244.9.${index}`);
    const spread = (scheduler: 'sh' | 'dh') => {
      const { outcomes } = rulesOf({ mode: 'ipvs', scheduler }, {}, three);
      return distinct(sources.map((source) => distinct(outcomes(3, source)).join())).length;
    };
    expect([spread('sh'), spread('dh')]).toEqual([3, 1]);
  });

  it('keeps a removed endpoint with the weight 0 until its connection ends', () => {
    const { rules, send, setEndpoints } = rulesOf({ mode: 'ipvs' }, {}, three);
    const servers = () => rules.virtualServers()[0]?.servers.map((each) => [each.address, each.weight, each.active]);
    const open = send();
    setEndpoints(three.slice(2));
    expect(servers()).toEqual([
      [`${c}:8080`, 1, 0],
      [`${a}:8080`, 0, 1],
    ]);
    if (open?.kind === 'forward') open.onClose?.();
    expect(servers()).toEqual([[`${c}:8080`, 1, 0]]);
  });
});

describe('The table', () => {
  it('has no rules for headless and ExternalName Services', () => {
    expect(compileService(newService('db', { clusterIP: 'None' }), [newSlice('db', three)])).toEqual([]);
    expect(compileService({ ...newService('out', {}), spec: { type: 'ExternalName' } }, [])).toEqual([]);
  });

  it('knows the newest ports after many changes, and old tables stay as they were', async () => {
    const changes = fc.array(fc.tuple(fc.nat(30), fc.nat(3)), { minLength: 100, maxLength: 200 });
    const check = fc.property(changes, (steps) => {
      const ports = new Map<string, number>();
      let table = emptyRuleTable;
      const versions = steps.map(([index, port]) => {
        const clusterIP = `10.96.1.${index}`;
        const service = newService(`web-${index}`, { clusterIP, ports: port === 0 ? [] : [{ port }] });
        table = updateRuleTable(table, new Map([[`default/web-${index}`, compileService(service, [])]]));
        if (port === 0) ports.delete(clusterIP);
        else ports.set(clusterIP, port);
        return { byIp: table.byIp, expected: [...ports].sort().join() };
      });
      for (const { byIp, expected } of versions)
        expect(
          byIp
            .keys()
            .map((ip) => [ip, byIp.get(ip)?.map(({ port }) => port)])
            .sort()
            .join(),
        ).toBe(expected);
    });
    await fc.assert(check, { numRuns: 10, seed: 1 });
  });

  it('is new after a change, and keeps an address that another Service still has', () => {
    const shared = { externalIPs: ['192.0.2.7'] };
    const before = tableOf([newService('web', shared)], [newService('api', { ...shared, clusterIP: '10.96.0.30' })]);
    const after = updateRuleTable(before, new Map([['default/api', []]]));
    expect([
      before.byIp.keys().length,
      [...after.byIp].map(([ip, ports]) => [ip, ...ports.map(({ name }) => name)]),
    ]).toEqual([
      3,
      [
        ['10.96.0.20', 'default/web'],
        ['192.0.2.7', 'default/web'],
      ],
    ]);
  });
});
