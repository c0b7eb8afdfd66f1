// @module-tag cpu-bound
import { readFileSync } from 'node:fs';
import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { parseAllDocuments } from 'yaml';
import {
  buildFrames,
  buildOverview,
  type DiagramOptions,
  layOutOverview,
  manifestToItem,
  nameObject,
  type GraphItem,
  Census,
  type OverviewLayout,
  unfoldNode,
} from '../../../../src/editor/graph/index.ts';
import { usual } from '../objects/layout-checks.ts';
import { shopItems, startScene } from '../objects/scenes.ts';

const twelveApps = parseAllDocuments(
  readFileSync(new URL('../true-graph/testdata/twelve-apps.yaml', import.meta.url), 'utf8'),
).map((document) => document.toJS());

const item = (kind: string, name: string, fields: object, namespace = 'default') =>
  manifestToItem(fields, nameObject(kind, namespace, name));
const app = (name: string, container: object = {}, pod: object = {}, namespace = 'default') => [
  item(
    'Deployment',
    name,
    { spec: { template: { metadata: { labels: { app: name } }, spec: { containers: [container], ...pod } } } },
    namespace,
  ),
  item('Service', name, { spec: { selector: { app: name }, ports: [{ port: 80 }] } }, namespace),
];

function overviewOf(items: readonly GraphItem[], more: Partial<DiagramOptions> = { isPreview: true }) {
  const set = new Census(items);
  const options = { ...usual, ...more };
  const frames = buildFrames(set, options);
  return { frames, ...buildOverview(frames, set, options) };
}
const edgesOf = ({ edges }: ReturnType<typeof overviewOf>) =>
  edges.map(({ from, to, kind, state }) => `${from.main?.name ?? 'outside'} ${kind} ${to.main?.name} ${state}`);
const sizeOf = () => ({ width: 130, height: 40 });

describe('the settings of an app name a Service', () => {
  const peers = item('Service', 'peers', { spec: { clusterIP: 'None' } });
  const namedBy = (container: object, pod: object = {}, ...more: GraphItem[]) =>
    overviewOf([...app('web', container, pod), ...app('db'), ...app('auth', {}, {}, 'shared'), peers, ...more])
      .edges.map(({ services }) => services.join())
      .join();

  it.each([
    ['URL', 'http://db/orders', 'db'],
    ['DSN', 'postgres://auth:p@ss@db:5432/auth?ssl=off', 'db'],
    ['JDBC', 'jdbc:mysql://db:3306/shop', 'db'],
    ['TARGET', 'dns:///db:50051', 'db'],
    ['CACHE', 'db:6379', 'db'],
    ['DB_HOST', 'db', 'db'],
    ['DB_HOST', 'db\r\n', 'db'],
    ['PEERS', 'peers-0.peers:2380,peers-1.peers:2380', 'peers'],
    ['URL', 'https://myshop.db/x', ''],
    ['URL', 'sqlite:///db/app.sqlite', ''],
    ['DUMP', 's3://db/dump', ''],
    ['LOGIN', 'auth.shared.svc.cluster.local', 'auth'],
    ['AUTH_ADDR', 'auth.shared', 'auth'],
    ['CONNECTION', 'Server=db;Database=auth', 'db'],
    ['DB_NAME', 'db', ''],
    ['OTEL_SERVICE_NAME', 'db', ''],
    ['AUTH_HOST', 'auth', ''],
    ['URL', 'https://db.example.com/db', ''],
    ['GREETING', 'the db is down', ''],
    ['SELF_URL', 'http://web', ''],
  ])('%s=%j: %j', (name, value, expected) => {
    expect(namedBy({ env: [{ name, value }] })).toBe(expected);
  });

  it.each([
    [{ args: ['--redis-host', 'db'] }, 'db'],
    [{ args: ['--redis-addr=db'] }, 'db'],
    [{ command: ['sh', '-c', 'until wget -qO- "http://db"; do sleep 1; done'] }, 'db'],
    [{ command: ['echo', 'db'] }, ''],
  ])('in %j: %j', (container, expected) => {
    expect(namedBy(container)).toBe(expected);
  });

  it('in the keys of a ConfigMap that it gets, but not in a comment', () => {
    const data = { 'site.conf': '# proxy_pass http://auth.shared;\nproxy_pass http://db;', AUTH_URL: 'auth.shared' };
    const settings = item('ConfigMap', 'settings', { data });
    const fromKey = { env: [{ name: 'A', valueFrom: { configMapKeyRef: { name: 'settings', key: 'AUTH_URL' } } }] };
    const volume = { configMap: { name: 'settings', items: [{ key: 'site.conf' }] } };
    expect(namedBy(fromKey, {}, settings)).toBe('auth');
    expect(namedBy({}, { volumes: [volume] }, settings)).toBe('db');
    expect(namedBy({ envFrom: [{ configMapRef: { name: 'settings' } }] }, {}, settings)).toBe('db,auth');
  });

  it('never in a Secret, and no item has the rest of a value', () => {
    const secret = item('Secret', 'login', { stringData: { DB_URL: 'postgres://db' } });
    expect(namedBy({ envFrom: [{ secretRef: { name: 'login' } }] }, {}, secret)).toBe('');
    const items = app('web', { env: [{ name: 'URL', value: 'redis://admin:hunter2@db/tokens' }] });
    expect(JSON.stringify([items, secret])).not.toMatch(/hunter2|admin|tokens|postgres/);
  });

  it('also in its arguments', () => {
    const items = [...app('web', { args: ['db:80'] }), ...app('db')];
    expect(edgesOf(overviewOf(items))).toEqual(['web mentions db fine']);
  });
});

describe('the overview', () => {
  it('has a box for each app, with its marks, and a broken route to a missing Service', async () => {
    const overview = overviewOf(await shopItems(), {});
    expect(
      overview.nodes.map(({ type, main, hasClaim, hasBrokenLine }) =>
        [type, main?.name, hasClaim && 'claim', hasBrokenLine && 'broken'].filter(Boolean).join(' '),
      ),
    ).toMatchInlineSnapshot(`
      [
        "app web",
        "app typo broken",
        "router shop broken",
        "app cart",
        "app db claim",
        "app report",
        "app alone broken",
      ]
    `);
    expect(edgesOf(overview)).toMatchInlineSnapshot(`
      [
        "shop routes web fine",
        "shop routes cart broken",
      ]
    `);
  });

  it('has the apps of the rows, also where an operator makes several workloads', () => {
    const operator = { ...item('Shop', 'mall', {}), apiVersion: 'example.com/v1', uid: 'mall' };
    const items = [...app('web'), ...app('db'), ...app('other')].map((each) => ({
      ...each,
      isManifest: undefined,
      owner: each.kind === 'Deployment' && each.name !== 'other' ? operator : undefined,
    }));
    const rows = new Census([operator, ...items]).apps.map(({ name }) => name);
    expect(rows).toEqual(['mall', 'other']);
    expect(overviewOf([operator, ...items]).nodes.map(({ main }) => main?.name)).toEqual(rows);
  });

  it('unfolds an app with what it uses, and without other apps', async () => {
    const overview = overviewOf(await shopItems(), {});
    const db = overview.nodes.filter(({ main }) => main?.name === 'db');
    const boxes = db.flatMap((node) => unfoldNode(overview.frames, overview, node)).flatMap((frame) => frame.boxes);
    expect([...new Set(boxes.map(({ kind }) => kind))].sort()).toMatchInlineSnapshot(`
      [
        "NetworkPolicy",
        "PersistentVolume",
        "PersistentVolumeClaim",
        "Pod",
        "Secret",
        "Service",
        "StatefulSet",
      ]
    `);
  });

  it('has routes to another namespace, and unfolds an app without the other routes of its Gateway', () => {
    const route = (name: string) =>
      item('HTTPRoute', name, {
        spec: { parentRefs: [{ name: 'door', namespace: 'infra' }], rules: [{ backendRefs: [{ name }] }] },
      });
    const overview = overviewOf(
      ['a', 'b'].flatMap((name) => [...app(name), route(name)]),
      { isPreview: true, isListed: () => false },
    );
    expect(edgesOf(overview).sort()).toEqual([
      'a routes a fine',
      'b routes b fine',
      'door routes a fine',
      'door routes b fine',
    ]);
    const first = overview.nodes.filter(({ key }) => key === 'Deployment/default/a');
    const boxes = first.flatMap((node) => unfoldNode(overview.frames, overview, node)).flatMap((frame) => frame.boxes);
    expect(
      boxes
        .filter(({ kind }) => kind === 'HTTPRoute' || kind === 'Gateway')
        .map(({ name }) => name)
        .sort(),
    ).toEqual(['a', 'door']);
  });

  it('draws a call that was seen in place of the setting', () => {
    const items = [...app('web', { args: ['db:80'] }), ...app('db')];
    const calls = [{ fromUid: 'Deployment/default/web', toUid: 'Service/default/db', state: 'fine' }] as const;
    expect(edgesOf(overviewOf(items, { isPreview: true, calls }))).toEqual(['web calls db fine']);
  });

  it('has the same lines for a file as for its cluster, and moves no box during a rollout', async () => {
    const scene = await startScene();
    await scene.apply(twelveApps);
    await scene.advance(15_000);
    const placesOf = (items: readonly GraphItem[]) =>
      layOutOverview(overviewOf(items, {}), 990, sizeOf).nodes.map(({ node, x, y }) => `${node.key} ${x} ${y}`);
    const before = await scene.items();
    const ofFile = overviewOf(twelveApps.map((each) => item(each.kind, each.metadata.name, each)));
    expect(edgesOf(ofFile).filter((edge) => edge.includes('mentions'))).toHaveLength(16);
    expect(edgesOf(overviewOf(before, {})).sort()).toEqual(edgesOf(ofFile).sort());

    const checkout = structuredClone(twelveApps.find(({ metadata }) => metadata.name === 'checkout'));
    Object.assign(checkout.spec.template.spec.containers[0], {
      image: 'nginx:1.28',
      readinessProbe: { tcpSocket: { port: 80 }, initialDelaySeconds: 3, periodSeconds: 1 },
    });
    await scene.apply([checkout]);
    const podCounts = new Set<number>();
    for (let second = 0; second < 8; second++) {
      const items = await scene.items();
      podCounts.add(items.filter(({ kind }) => kind === 'Pod').length);
      expect(placesOf(items)).toEqual(placesOf(before));
      await scene.advance(1000);
    }
    await scene.stop();
    expect(podCounts.size).toBeGreaterThan(1);
  });

  it('keeps the way in from the top down in a narrow pane, in whatever order the apps came', () => {
    const items = twelveApps.map((each) => item(each.kind, each.metadata.name, each));
    for (const ordered of [items, items.toReversed()]) {
      const first = layOutOverview(overviewOf(ordered), 530, sizeOf).nodes.filter(({ column }) => column === 0);
      expect(first.map(({ node }) => node.main?.name ?? 'outside')).toEqual(['outside', 'gateway', 'storefront']);
    }
  });

  it('fits its width, and lets no box cover another and no line cross one, whatever names whatever', async () => {
    const targets = fc.array(fc.nat(13), { maxLength: 4 });
    const check = fc.property(
      fc.array(targets, { minLength: 4, maxLength: 14 }),
      fc.integer({ min: 300, max: 1600 }),
      (apps, width) => {
        const overview = overviewOf(
          apps.flatMap((named, index) => app(`a${index}`, { args: named.map((to) => `a${to}:80`) })),
        );
        const layout = layOutOverview(overview, width, sizeOf);
        expect([layout.width, layout.nodes.length, layout.edges.length]).toEqual([
          width,
          apps.length,
          overview.edges.length,
        ]);
        expect(flawsOf(layout)).toEqual([]);
      },
    );
    await fc.assert(check, { seed: Number(process.env['SEED'] ?? 1), numRuns: 200 });
  });
});

function flawsOf({ nodes, edges, width, height }: OverviewLayout): string[] {
  const boxAt = (x: number, y: number) =>
    nodes.filter((box) => x > box.x + 0.01 && x < box.x + box.width - 0.01 && y > box.y && y < box.y + box.height);
  const flaws = nodes.flatMap(({ node, x, y }) => (boxAt(x + 1, y + 1).length > 1 ? `${node.key} is covered` : []));
  for (const { edge, curve } of edges) {
    const [start, end] = [curve[0], curve.at(-1)].map((point) => {
      const [x = 0, y = 0] = point ?? [];
      return [...boxAt(x - 1, y), ...boxAt(x + 1, y)][0]?.node;
    });
    if (start !== edge.from || end !== edge.to) flaws.push(`${edge.key} joins other boxes`);
    for (let first = 0; first + 3 < curve.length; first += 3)
      for (let t = 0; t <= 1; t += 0.05) {
        const weights = [(1 - t) ** 3, 3 * t * (1 - t) ** 2, 3 * t * t * (1 - t), t ** 3];
        const [x = 0, y = 0] = [0, 1].map((axis) =>
          weights.reduce((sum, weight, at) => sum + weight * (curve[first + at]?.[axis] ?? 0), 0),
        );
        if (boxAt(x, y).length > 0 || x > width || y > height || y < 0)
          flaws.push(`${edge.key} crosses a box or the edge`);
      }
  }
  return flaws;
}
