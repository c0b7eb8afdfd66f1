import * as fc from 'fast-check';
import { expect, it } from 'vitest';
import {
  type JudgedPolicy,
  judgeConnection,
  type LabelSelector,
  type NetworkPolicyPeer,
  type NetworkPolicyPort,
  type PolicyEnd,
} from '../../../../src/kubernetes/api/index.ts';

// A small world, so that random policies often match: 8 addresses, 4 ports, 2 protocols.
const addresses = Array.from({ length: 8 }, (_, index) => `10.0.0.${index}`);
const ports = [80, 81, 82, 83];
const protocols = ['TCP', 'UDP'];
const namespaceLabels = { x: { team: 'a' }, y: { team: 'b' }, z: {} } as const;

const maybe = <T>(value: fc.Arbitrary<T>) => fc.option(value, { nil: undefined, freq: 3 });
const few = <T>(value: fc.Arbitrary<T>) => fc.array(value, { maxLength: 2 });
const namespace = fc.constantFrom('x', 'x', 'y', 'z');
const value = fc.constantFrom('a', 'b');
const selector = (key: string): fc.Arbitrary<LabelSelector> =>
  fc.oneof(
    fc.constant({}),
    value.map((one) => ({ matchLabels: { [key]: one } })),
    fc
      .tuple(fc.constantFrom('In', 'NotIn'), value)
      .map(([operator, one]) => ({ matchExpressions: [{ key, operator, values: [one] }] })),
    fc.constantFrom('Exists', 'DoesNotExist').map((operator) => ({ matchExpressions: [{ key, operator }] })),
  );
const cidr = (...bits: number[]) =>
  fc.tuple(fc.constantFrom(...addresses), fc.constantFrom(...bits)).map((parts) => parts.join('/'));
const peer: fc.Arbitrary<NetworkPolicyPeer> = fc.oneof(
  fc.record({ podSelector: selector('app') }),
  fc.record({ namespaceSelector: selector('team') }),
  fc.record({ namespaceSelector: selector('team'), podSelector: selector('app') }),
  fc.record({ ipBlock: fc.record({ cidr: cidr(0, 29, 30), except: few(cidr(31, 32)) }) }),
);
const protocol = fc.constantFrom(...protocols);
const portName = fc.constantFrom('web', 'admin');
const policyPort: fc.Arbitrary<NetworkPolicyPort> = fc.oneof(
  fc.record({ protocol }),
  fc.record({ protocol, port: fc.oneof(fc.constantFrom(...ports), portName) }),
  fc.record({ protocol, port: fc.constantFrom(80, 81), endPort: fc.constantFrom(81, 82) }),
);
const policy: fc.Arbitrary<JudgedPolicy> = fc.record({
  metadata: fc.record({ name: fc.constant('policy'), namespace }),
  spec: fc.record({
    podSelector: selector('app'),
    policyTypes: fc.subarray(['Ingress', 'Egress'], { minLength: 1 }),
    ingress: few(fc.record({ from: few(peer), ports: few(policyPort) }, { requiredKeys: [] })),
    egress: few(fc.record({ to: few(peer), ports: few(policyPort) }, { requiredKeys: [] })),
  }),
});
const pod = fc
  .record({
    namespace,
    labels: maybe(fc.record({ app: value })),
    ports: few(fc.record({ name: portName, protocol, containerPort: fc.constantFrom(...ports) })),
  })
  .map((one) => ({ ...one, namespaceLabels: namespaceLabels[one.namespace] }));
const ends = fc
  .array(maybe(pod), { minLength: addresses.length, maxLength: addresses.length })
  .map((pods) => pods.map((one, index): PolicyEnd => ({ ip: addresses[index] as string, pod: one })));

function fits({ matchLabels = {}, matchExpressions = [] }: LabelSelector, labels: Record<string, string> = {}) {
  const holds = ({ key, operator, values = [] }: (typeof matchExpressions)[number]) =>
    ({
      In: values.includes(labels[key] ?? ''),
      NotIn: !values.includes(labels[key] ?? ''),
      Exists: key in labels,
      DoesNotExist: !(key in labels),
    })[operator];
  return Object.entries(matchLabels).every(([key, one]) => labels[key] === one) && matchExpressions.every(holds);
}

/** The addresses of the small world that lie in a range. */
function spelledOut(range: string): string[] {
  const [last = 0, bits = 0] = range.slice('10.0.0.'.length).split('/').map(Number);
  const size = 2 ** (32 - bits);
  return addresses.filter((_, index) => Math.floor(index / size) === Math.floor(last / size));
}

/** Works like a firewall: writes out each `from to protocol port` that the policies close, and then opens some again. */
function closedBy(policies: readonly JudgedPolicy[], direction: string, all: readonly PolicyEnd[]): string[] {
  const closed = new Set<string>();
  const opened = new Set<string>();
  for (const { metadata, spec } of policies.filter((one) => one.spec.policyTypes?.includes(direction))) {
    const podsIn = (isIn: (name: string, labels: object) => boolean, wanted: LabelSelector = {}) =>
      all.filter(
        (end) => end.pod && isIn(end.pod.namespace, end.pod.namespaceLabels ?? {}) && fits(wanted, end.pod.labels),
      );
    const isOwn = (name: string) => name === metadata.namespace;
    const peersOf = ({ ipBlock, namespaceSelector, podSelector }: NetworkPolicyPeer) => {
      if (ipBlock === undefined)
        return podsIn(namespaceSelector ? (_, labels) => fits(namespaceSelector, { ...labels }) : isOwn, podSelector);
      const holes = (ipBlock.except ?? []).flatMap(spelledOut);
      return all.filter(({ ip }) => spelledOut(ipBlock.cidr).includes(ip) && !holes.includes(ip));
    };
    const portsOf = (server: PolicyEnd, { protocol: used, port, endPort }: NetworkPolicyPort) => {
      const named = (server.pod?.ports ?? []).filter((one) => one.name === port && one.protocol === used);
      const numbers =
        typeof port === 'string'
          ? named.map((one) => one.containerPort)
          : ports.slice((port ?? 80) - 80, (endPort ?? port ?? 83) - 79);
      return numbers.map((number) => `${used} ${number}`);
    };
    const write = (
      into: Set<string>,
      peers: readonly NetworkPolicyPeer[] = [],
      only: readonly NetworkPolicyPort[] = [],
    ) => {
      for (const own of podsIn(isOwn, spec.podSelector))
        for (const other of peers.length === 0 ? all : peers.flatMap(peersOf)) {
          const [from, to] = direction === 'Egress' ? [own, other] : [other, own];
          for (const port of only.length === 0 ? protocols.map((one) => ({ protocol: one })) : only)
            for (const text of portsOf(to, port)) into.add(`${from.ip} ${to.ip} ${text}`);
        }
    };
    write(closed);
    if (direction === 'Egress') for (const rule of spec.egress ?? []) write(opened, rule.to, rule.ports);
    else for (const rule of spec.ingress ?? []) write(opened, rule.from, rule.ports);
  }
  return [...closed].filter((line) => !opened.has(line)).sort();
}

it('drops exactly the connections that a firewall with every address written out drops', async () => {
  const direction = fc.constantFrom('Ingress' as const, 'Egress' as const);
  await fc.assert(
    fc.property(fc.array(policy, { minLength: 1, maxLength: 4 }), direction, ends, (policies, way, all) => {
      const dropped: string[] = [];
      for (const from of all)
        for (const to of all)
          for (const used of protocols)
            for (const port of ports)
              if (!judgeConnection(policies, way, { from, to, protocol: used, port }).isAllowed)
                dropped.push(`${from.ip} ${to.ip} ${used} ${port}`);
      expect(dropped.join('\n')).toBe(closedBy(policies, way, all).join('\n'));
    }),
    { numRuns: 400, seed: 1 },
  );
});
