// @module-tag cpu-bound
import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import {
  buildFrames,
  CallLog,
  type DiagramOptions,
  type FlowItem,
  type Layout,
  layOut,
  manifestToItem,
  nameObject,
  type GraphItem,
  Census,
  routeRuleText,
} from '../../../../src/editor/graph/index.ts';
import { runningPod } from '../items.ts';
import { flawsOf, measures, mergedLinesOf, usual } from './layout-checks.ts';

function item(kind: string, name: string, spec: object = {}, owner?: GraphItem, namespace = 'default'): GraphItem {
  const metadata = { labels: { app: name.split('-')[0] } };
  const made = manifestToItem({ metadata, spec }, nameObject(kind, namespace, name));
  return { ...(kind === 'Pod' ? runningPod(made) : made), owner };
}

/** A Service, and the pods `name-0`, `name-1`… below a chain of owners. */
function app(name: string, kinds: readonly string[] = ['Deployment', 'ReplicaSet'], pods = 1, spec = {}): GraphItem[] {
  const owners: GraphItem[] = [];
  for (const kind of kinds) owners.push(item(kind, name, {}, owners.at(-1)));
  return [
    ...owners,
    ...Array.from({ length: pods }, (_, index) => item('Pod', `${name}-${index}`, spec, owners.at(-1))),
    item('Service', name, { selector: { app: name }, ports: [{ port: 80, targetPort: 8080 }] }),
  ];
}

function ingress(name: string, services: Readonly<Record<string, string>>, more = {}): GraphItem {
  const paths = Object.entries(services).map(([path, to]) => ({
    path,
    backend: { service: { name: to, port: { number: 80 } } },
  }));
  return item('Ingress', name, { rules: [{ host: 'shop.localhost', http: { paths } }], ...more });
}

const flow = (from: string, to: string, more: Partial<FlowItem> = {}): FlowItem => ({
  kind: 'TrafficFlow',
  apiVersion: '',
  createdAt: '',
  uid: '',
  name: '',
  from: `default/${from}-0`,
  service: `default/${to}`,
  pod: `default/${to}-0`,
  perSecond: 0,
  count: 1,
  ...more,
});

function draw(
  items: readonly GraphItem[],
  flows: readonly FlowItem[] = [],
  width = 790,
  options: Partial<DiagramOptions> = {},
): Layout {
  const [set, log] = [new Census(items), new CallLog()];
  log.observe(flows, set);
  return layOut(buildFrames(set, { ...usual, calls: log.calls, ...options }), width, measures, () => false);
}

const tiersOf = ({ boxes }: Layout): string[] =>
  boxes.filter(({ box }) => box.kind === 'Service').map(({ box }) => box.name);
const labelsOf = ({ lines }: Layout): string[] => lines.flatMap(({ label }) => label?.rows ?? []);
const callsOf = ({ lines }: Layout): string[] =>
  lines.flatMap(({ line }) => (line.relation === 'calls' ? line.key : [])).sort();
const shop = ['db', 'other', 'api', 'web'].flatMap((name) => app(name));
const calls = [flow('api', 'db'), flow('web', 'api')];

describe('routes', () => {
  it('have the host, path and port of each rule', () => {
    const defaultBackend = { service: { name: 'web', port: { name: 'http' } } };
    const items = [...shop, ingress('shop', { '/api': 'api', '/v2': 'api' }, { defaultBackend })];
    expect(labelsOf(draw(items, [], 1290))).toEqual(['shop.localhost/api → 80', 'shop.localhost/v2 → 80', '* → http']);
    expect(labelsOf(draw(items, [], 490)).slice(0, 2)).toEqual(['shop.localhost', '/api → 80']);
  });

  it.each([
    ['HTTPRoute', [{ path: { value: '/a' } }, { headers: [] }], ['a.test/a → 80', 'a.test/ → 80']],
    ['HTTPRoute', 'half-typed', ['a.test/ → 80']],
    ['GRPCRoute', [{ method: { service: 'Cart', method: 'Add' } }], ['a.test/Cart/Add → 80']],
  ])('of a %s have its matches', (kind, matches, expected) => {
    const route = item(kind, 'r', {
      hostnames: ['a.test'],
      rules: [{ matches, backendRefs: [{ name: 'web', port: 80 }] }],
    });
    expect(route.references?.[0]?.rules?.map(routeRuleText)).toEqual(expected);
  });

  it.each([490, 790])('have their Gateway before them, not between them, at %i px', (width) => {
    const spec = { parentRefs: [{ name: 'g' }], rules: [{ backendRefs: [{ name: 'web' }] }] };
    const { boxes } = draw([...app('web', []), item('HTTPRoute', 'a', spec), item('HTTPRoute', 'b', spec)], [], width);
    expect(
      boxes
        .toSorted((a, b) => a.x - b.x || a.y - b.y)
        .map(({ box }) => box.name)
        .join(),
    ).toBe('g,a,b,web,web-0');
  });

  it('get no requests from a Gateway that has refused them at every listener', () => {
    const parent = (name: string, status: string) => ({
      parentRef: { name },
      conditions: [{ type: 'Accepted', status }],
    });
    const spec = { parentRefs: ['new', 'partly', 'refusing'].map((name) => ({ name })) };
    const parents = [parent('partly', 'False'), parent('partly', 'True'), parent('refusing', 'False')];
    const route = manifestToItem({ spec, status: { parents } }, nameObject('HTTPRoute', 'default', 'r'));
    const { lines } = draw([route, ...spec.parentRefs.map(({ name }) => item('Gateway', name))]);
    expect(lines.map(({ line }) => `${line.from.name} ${line.state}`).sort()).toEqual([
      'new fine',
      'partly fine',
      'refusing idle',
    ]);
  });

  it.each([490, 790])('read from left to right, and leave no column empty at %i px', (width) => {
    const { boxes } = draw(
      [...app('web', []), ...app('api', []), ingress('shop', { '/': 'web', '/api': 'api' })],
      [],
      width,
    );
    const sorted = boxes.toSorted((a, b) => a.x - b.x);
    expect(sorted.map(({ box, column }) => `${column} ${box.kind}`).join()).toBe(
      '0 Ingress,1 Service,1 Service,2 Pod,2 Pod',
    );
    expect(sorted[0]?.x).toBeLessThan(25);
    expect(Math.max(...boxes.map((each) => each.x + each.width))).toBeGreaterThan(width - 25);
  });
});

describe('tiers', () => {
  it('stand as requests flow', () => {
    expect(tiersOf(draw(shop, calls))).toEqual(['web', 'api', 'db', 'other']);
    expect(tiersOf(draw([...shop, ingress('shop', { '/api': 'api', '/': 'web' })]))).toEqual([
      'web',
      'api',
      'db',
      'other',
    ]);
  });

  it('stay when a call closes a cycle, or a test pod calls', () => {
    const items = [...shop, item('Pod', 'test-0')];
    const placesOf = (...more: FlowItem[]) => draw(items, [...calls, ...more]).boxes;
    for (const each of [flow('db', 'api'), flow('api', 'web'), flow('db', 'web'), flow('test', 'db')])
      expect(placesOf(each)).toEqual(placesOf());
  });

  it('are ordered in a ring of 1,000 apps', () => {
    const names = Array.from({ length: 1000 }, (_, index) => `a${index}`);
    const ring = names.map((name, index) => flow(name, `a${(index + 1) % names.length}`));
    expect(
      tiersOf(
        draw(
          names.toReversed().flatMap((name) => app(name, [])),
          ring,
        ),
      ),
    ).toEqual(names);
  });
});

describe('calls', () => {
  it('lead to the Service, also in another namespace, or else to the workload, but not to the DNS', () => {
    const far = ['bank', 'kube-system'].map((namespace) => item('Service', 's', {}, undefined, namespace));
    const flows = far.map(({ namespace }) => flow('api', '', { service: `${namespace}/s`, pod: '' }));
    expect(
      callsOf(draw([...shop, ...far], [...flows, flow('api', 'db', { service: '' }), flow('web', 'web')])),
    ).toEqual(['Deployment/default/api calls Deployment/default/db', 'Deployment/default/api calls Service/bank/s']);
  });

  it('include one to a port that its Service lacks, which is broken while the Service has that reason', () => {
    const cache = item('Service', 'cache', { clusterIP: '10.96.0.9', ports: [{ port: 80 }] });
    const lost = (address: string) => flow('api', '', { service: '', pod: '', unrouted: { address, port: 81 } });
    const flows = [lost('10.96.0.9'), lost('10.96.0.10')];
    const [log, set] = [new CallLog(), new Census([...shop, cache])];
    const seen = (...miscalled: string[]) => {
      log.observe(flows, set, new Set(miscalled));
      return log.calls.map(({ toUid, state, missingPort }) => [toUid, state, missingPort]);
    };
    expect(seen(cache.uid)).toEqual([[cache.uid, 'broken', 81]]);
    expect(seen()).toEqual([[cache.uid, 'idle', undefined]]);
  });

  it('outlive their pods but not their workload', () => {
    const log = new CallLog();
    const flows = [flow('api', 'db', { barredAt: 'Ingress' }), flow('api', 'db')];
    const without = (kinds: readonly string[]) => [
      log.observe(flows, new Census(shop.filter(({ kind }) => !kinds.includes(kind)))),
      ...log.calls.map(({ state }) => state),
    ];
    expect(without([])).toEqual([true, 'broken']);
    expect(without([])).toEqual([false, 'broken']);
    expect(without(['Pod'])).toEqual([true, 'idle']);
    expect(without(['Pod', 'Deployment'])).toEqual([true]);
  });
});

it('lets no label overlap and no lines merge, whatever routes to or calls whatever', async () => {
  const name = fc.nat(5).map((index) => `a${index}`);
  const few = <T>(each: fc.Arbitrary<T>, maxLength: number) => fc.array(each, { maxLength, size: 'max' });
  const owners = fc.constantFrom([], ['StatefulSet'], ['Deployment', 'ReplicaSet']);
  const check = fc.property(
    few(fc.tuple(owners, fc.nat(3), few(name, 2), fc.boolean()), 5),
    few(fc.tuple(fc.boolean(), few(name, 4), few(fc.constantFrom('g', 'h'), 1)), 5),
    few(fc.tuple(name, name, fc.constantFrom<Partial<FlowItem>>({}, { service: '' }, { barredAt: 'Egress' })), 7),
    fc.integer({ min: 400, max: 1700 }),
    (apps, routers, flows, width) => {
      const items = [
        ...apps.flatMap(([kinds, pods, secrets, hasSecond], index) => [
          ...app(`a${index}`, kinds, pods, { volumes: secrets.map((secretName) => ({ secret: { secretName } })) }),
          ...(hasSecond ? [item('Service', `a${index + 3}`, { selector: { app: `a${index}` } })] : []),
        ]),
        ...routers.map(([isIngress, targets, [shared]], index) =>
          isIngress
            ? ingress(`r${index}`, Object.fromEntries(targets.map((to, at) => [`/${at}`, to])), {
                tls: [{ secretName: shared }],
              })
            : item('HTTPRoute', `r${index}`, {
                parentRefs: [{ name: shared }],
                rules: [{ backendRefs: targets.map((to) => ({ name: to })) }],
              }),
        ),
      ];
      const layout = draw(
        items,
        flows.map((each) => flow(...each)),
        width,
      );
      const unlabelled = layout.lines.filter(({ line, label }) => line.rules && !label).map(({ line }) => line.key);
      expect([...flawsOf(layout), ...mergedLinesOf(layout), ...unlabelled]).toEqual([]);
    },
  );
  await fc.assert(check, { seed: Number(process.env['SEED'] ?? 1), numRuns: 150 });
});
