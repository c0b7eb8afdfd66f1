// @module-tag core
import { afterAll, beforeAll, expect, it } from 'vitest';
import { type Ipv4Range, rangesContain } from '../../src/formats/index.ts';
import { allocate } from '../../src/add-ons/metallb/allocator.ts';
import { readPools } from '../../src/add-ons/metallb/validation.ts';
import { services } from '../../src/kubernetes/api/index.ts';
import { deployment, service } from './manifests.ts';
import { type NetworkLab, startNetworkLab, webhook } from './network-lab.ts';

const definition = (kind: string, plural = `${kind.toLowerCase()}s`) => {
  const schema = { openAPIV3Schema: { type: 'object', 'x-kubernetes-preserve-unknown-fields': true } };
  const versions = [{ name: 'v1beta1', served: true, storage: true, schema }];
  return {
    ...{ apiVersion: 'apiextensions.k8s.io/v1', kind: 'CustomResourceDefinition' },
    metadata: { name: `${plural}.metallb.io` },
    spec: { group: 'metallb.io', scope: 'Namespaced', names: { kind, plural }, versions },
  };
};
const object = (kind: string, name: string, spec: object, metadata = {}) => ({
  apiVersion: 'metallb.io/v1beta1',
  kind,
  metadata: { namespace: 'mine', name, ...metadata },
  spec,
});
const pool = (name: string, range: string, spec = {}, metadata = {}) =>
  object('IPAddressPool', name, { addresses: [range], ...spec }, metadata);
const balanced = (name: string, spec = {}, port = {}) =>
  service(
    'default',
    name,
    { port: 8080, targetPort: 80, ...port },
    { type: 'LoadBalancer', selector: { app: 'web' }, ...spec },
  );

let lab: NetworkLab;
let saved: readonly Ipv4Range[] = [];
const ipOf = async (name: string) =>
  (await lab.client.resource(services).get({ namespace: 'default', name })).status?.loadBalancer?.ingress?.[0]?.ip;
beforeAll(async () => {
  lab = await startNetworkLab({ savePools: async (ranges) => void (saved = ranges) });
  await lab.apply(
    balanced('shop', { externalTrafficPolicy: 'Local' }, { nodePort: 30080 }),
    definition('IPAddressPool'),
    definition('L2Advertisement'),
  );
  await lab.apply(
    deployment('mine', 'controller', {
      image: 'quay.io/metallb/controller:v0.15.3',
      args: ['--ml-secret-name=members'],
    }),
    deployment(
      'mine',
      'speaker',
      { image: 'quay.io/metallb/speaker:v0.15.3', volumeMounts: [{ name: 'key', mountPath: '/key' }] },
      { volumes: [{ name: 'key', secret: { secretName: 'members' } }] },
    ),
    service('mine', 'metallb-webhook-service', { port: 443, targetPort: 9443 }, { selector: { app: 'controller' } }),
    webhook('metallb-webhook-configuration', 'metallb.io', ['*'], 'metallb-webhook-service'),
  );
  await lab.run('sleep 10s');
});
afterAll(() => lab.stop());

it('takes a Service from the built-in load balancer, and leaves it pending without a pool', async () => {
  expect(await ipOf('shop')).toBeUndefined();
  expect(await lab.get('127.0.0.1', 8080)).toMatch('ECONNREFUSED');
  expect(await lab.reasons()).toMatchObject([
    {
      id: 'service-no-address',
      object: { name: 'shop' },
      sentence: { text: 'MetalLB has no address for this Service.' },
    },
  ]);
  expect(await lab.run('kubectl logs -n mine deployment/speaker')).toMatch("placeholder for MetalLB's speaker");
});

it('gives an address that pods reach at once, and the terminal once it is advertised', async () => {
  await lab.apply(pool('first', '10.0.2.20-10.0.2.40'));
  expect(await lab.run('kubectl describe service shop')).toMatch(/Assigned IP \["10.0.2.20"\].*use localhost:30080/s);
  expect((await lab.ask('http://10.0.2.20:8080'))[0]).toBe(200);
  expect(await lab.get('10.0.2.20', 8080)).toMatch('EHOSTUNREACH');
  expect((await lab.follow('10.0.2.20:8080')).path.at(-1)?.failure?.text).toMatch('L2Advertisement');
  await lab.apply(object('L2Advertisement', 'all', {}));
  expect(await lab.get('10.0.2.20', 8080)).toMatch('200 OK');
  expect((await lab.follow('10.0.2.20:8080')).path.at(-1)?.detail).toBe('200');
  expect(await lab.why()).toEqual([]);
});

it("keeps a pool's unused addresses from the real network", async () => {
  expect(await lab.get('10.0.2.40', 80)).toMatch('EHOSTUNREACH');
  expect(await lab.get('10.0.2.41', 80)).toBe('notInLab');
  expect(['10.0.2.40', 'a.10.0.2.40.nip.io', '10.0.2.41'].map((host) => rangesContain(saved, host))).toEqual([
    true,
    true,
    false,
  ]);
});

it.each([
  ['overlaps with already defined CIDR', pool('bad', '10.0.2.32/28')],
  ['invalid end IP "40"', pool('bad', '10.0.3.20-40')],
  ['invalid CIDR "10.0.3.1"', pool('bad', '10.0.3.1')],
  ['private ranges', pool('bad', '127.0.0.0/24')],
  ['private ranges', pool('bad', '10.96.0.0/24')],
  ['must be created in mine namespace', pool('bad', '10.0.3.0/24', {}, { namespace: 'default' })],
])('refuses a pool: %s', async (refusal, bad) => expect(await lab.apply(bad)).toMatch(refusal));

it('keeps addresses and its certificate over a restart', async () => {
  await lab.run('kubectl delete pod -n mine -l app=controller\nsleep 5s');
  expect(await lab.apply(pool('first', '10.0.2.10-10.0.2.40'), balanced('next'))).toMatch('first configured');
  expect([await ipOf('shop'), await ipOf('next')]).toEqual(['10.0.2.20', '10.0.2.10']);
});

it('gives the Services back when it is removed', async () => {
  await lab.run('kubectl delete -n mine deployment/controller crd/ipaddresspools.metallb.io\nsleep 5s');
  expect([await ipOf('shop'), saved]).toEqual(['127.0.0.1', []]);
  expect(await lab.get('127.0.0.1', 8080)).toMatch('200 OK');
});

it('follows the annotations of Services, and the rules of pools', () => {
  const pools = readPools([
    pool('a', '10.1.0.0/31', { avoidBuggyIPs: true }),
    pool('manual', '10.2.0.1-10.2.0.2', { autoAssign: false }),
    pool('team', '10.3.0.0/24', { serviceAllocation: { namespaces: ['team'] } }),
  ] as never);
  const shared = { 'metallb.io/loadBalancerIPs': '10.2.0.1', 'metallb.io/allow-shared-ip': 'x' };
  const cases = [
    ['10.3.0.0', {}, 80, 'team'],
    ['10.1.0.1', {}],
    ['no available IPs', {}],
    ['10.2.0.2', { 'metallb.universe.tf/address-pool': 'manual' }],
    ['unknown pool "b"', { 'metallb.io/address-pool': 'b' }],
    ['pool team not compatible for ip assignment', { 'metallb.io/address-pool': 'team' }],
    ['["10.9.0.1"] is not allowed in config', { 'metallb.io/loadBalancerIPs': '10.9.0.1' }],
    ['10.2.0.1', shared],
    ['10.2.0.1', shared, 81],
    [`can't change sharing key for "a/s9", address also in use by a/s7`, shared],
  ] as const;
  const all = cases.map(
    ([, annotations, port = 80, namespace = 'a'], index) =>
      ({ metadata: { namespace, name: `s${index}`, annotations }, spec: { ports: [{ port }] } }) as never,
  );
  const allocations = allocate(all, pools, () => ({}));
  expect(all.map((each) => Object.values(allocations.get(each) ?? {})[0])).toEqual(cases.map(([expected]) => expected));
});
