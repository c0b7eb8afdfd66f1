import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { Census, type GraphItem, lineToPod, type PodItem, reportedReadyOf } from '../../../src/editor/graph/index.ts';
import { ingress, itemOf, ownedBy, pod, service, slice, workload } from './items.ts';

function censusOf(...items: readonly GraphItem[]): Census {
  const census = new Census();
  census.update(items, [], 0);
  return census;
}

const rowsOf = ({ apps }: Census) =>
  apps.map(({ workloads, services }) =>
    [...workloads, ...services].map(({ kind, name }) => `${kind} ${name}`).join(', '),
  );
const routesOf = ({ apps }: Census) =>
  apps.flatMap(({ routes }) =>
    routes.map(({ rules = [], state, gap }) => `${rules.map(({ host }) => host)} ${state} ${gap}`),
  );

const db = workload('StatefulSet', 'db', { wanted: 2, ready: 2 });
const dbPod = (name: string, labels = {}): PodItem => pod(name, { ...ownedBy(db), labels: { app: 'db', ...labels } });

describe('a Service', () => {
  it('follows a label that is added to one pod, and taken away', () => {
    const census = censusOf(db, dbPod('db-0'), dbPod('db-1'), service('primary', { role: 'leader' }));
    expect(rowsOf(census)).toEqual(['StatefulSet db', 'Service primary']);
    census.update([dbPod('db-0', { role: 'leader' })], [], 0);
    expect(rowsOf(census)).toEqual(['StatefulSet db, Service primary']);
    census.update([dbPod('db-0')], [], 0);
    expect(rowsOf(census)).toEqual(['StatefulSet db', 'Service primary']);
  });

  it('goes by a template only while its workload has no pod', () => {
    const census = censusOf(db, service('front', { app: 'db' }));
    expect(rowsOf(census)).toEqual(['StatefulSet db, Service front']);
    census.update([dbPod('db-0', { app: 'old' })], [], 0);
    expect(rowsOf(census)).toEqual(['StatefulSet db', 'Service front']);
  });

  it('stays with the pods of its stale EndpointSlice, until that is updated', () => {
    const front = service('front', { app: 'other' });
    const first = dbPod('db-0');
    const census = censusOf(db, first, front);
    expect(rowsOf(census)).toHaveLength(2);
    census.update([slice('front', [['db-0', true]])], [], 0);
    expect(census.apps.map((app) => lineToPod(front, first, app, census))).toEqual(['sends']);
    census.update([slice('front', [])], [], 0);
    expect(rowsOf(census)).toHaveLength(2);
  });

  it('only lists its pods if it is headless', () => {
    const names = service('names', { app: 'db' }, { clusterIP: 'None' });
    const pods = [dbPod('db-0'), dbPod('db-1')];
    const census = censusOf(db, ...pods, names, slice('names', [['db-0', true]]));
    expect(census.apps.flatMap((app) => pods.map((each) => lineToPod(names, each, app, census)))).toEqual([
      'lists',
      'idle',
    ]);
  });
});

describe('a route', () => {
  const api = service('api', undefined, { ports: [{ name: 'http', port: 80 }] });
  const door = ingress(
    'door',
    [80, 'http', 5678, 'admin'].map((port) => [`to-${port}`, 'api', port] as const),
  );

  it('is broken for each rule whose port its Service lacks', () => {
    expect(routesOf(censusOf(api, door))).toEqual(['to-80,to-http fine undefined', 'to-5678,to-admin broken port']);
  });

  it('is broken without its class, and idle until a controller of that class gives it an address', () => {
    const census = censusOf(api, ingress('door', [['shop', 'api', 80]], { ingressClassName: 'traefik' }, {}));
    expect(routesOf(census)).toEqual(['shop broken class']);
    const { namespace: _, ...traefik } = itemOf('networking.k8s.io/v1', 'IngressClass', 'traefik', {});
    census.update([traefik], [], 0);
    expect(routesOf(census)).toEqual(['shop idle address']);
  });
});

it('joins no apps again when a pod or its workload only changes its state', () => {
  const census = censusOf(db, dbPod('db-0'), service('front', { app: 'db' }), slice('front', [['db-0', true]]));
  const { apps } = census;
  const changed = [{ ...dbPod('db-0'), state: 'broken' }, { ...db, ready: 1 }, slice('front', [['db-0', false]])];
  census.update(changed, [], 0);
  expect(census.apps).toBe(apps);
  expect(apps.map((app) => reportedReadyOf(app, census.isLost))).toEqual([1]);
});

it('keeps a new pod that takes the name of a deleted one, which a lesson holds', () => {
  const census = censusOf(db, dbPod('db-0'));
  census.hold(new Set(['Pod/default/db-0']), 0);
  census.update([{ ...dbPod('db-0'), uid: 'second' }], ['db-0'], 0);
  census.hold(new Set(), 0);
  expect(census.uidOf({ namespace: 'default', name: 'db-0' })).toBe('second');
});

it('has the same apps after any changes as for a new list of the same objects', async () => {
  const web = workload('ReplicaSet', 'web');
  const podNames = fc.constantFrom('a', 'b', 'c');
  const serviceNames = fc.constantFrom('x', 'y');
  const labels = fc.constantFrom({ app: 'db' }, { app: 'web' }, { app: 'db', role: 'leader' });
  const items: fc.Arbitrary<GraphItem> = fc.oneof(
    fc
      .tuple(podNames, fc.constantFrom(db, web), labels)
      .map(([name, owner, own]) => pod(name, { ...ownedBy(owner), labels: own })),
    fc
      .tuple(serviceNames, fc.option(labels, { nil: undefined, freq: 2 }))
      .map(([name, selector]) => service(name, selector)),
    fc.tuple(serviceNames, fc.uniqueArray(podNames)).map(([name, pods]) =>
      slice(
        name,
        pods.map((each) => [each, true]),
      ),
    ),
  );
  const check = fc.property(fc.array(fc.tuple(items, fc.nat(3)), { maxLength: 30, size: 'max' }), (changes) => {
    const census = censusOf(db, web);
    const there = new Map<string, GraphItem>();
    for (const [item, dice] of changes) {
      if (dice === 0) there.delete(item.uid);
      else there.set(item.uid, item);
      census.update(dice === 0 ? [] : [item], dice === 0 ? [item.uid] : [], 0);
      expect(rowsOf(census).sort()).toEqual(rowsOf(censusOf(db, web, ...there.values())).sort());
    }
  });
  await fc.assert(check, { seed: Number(process.env['SEED'] ?? 1), numRuns: 300 });
});
