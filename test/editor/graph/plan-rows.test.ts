// @module-tag isolated
import { describe, expect, it } from 'vitest';
import {
  type App,
  Census,
  type GraphItem,
  placePods,
  type PlanWishes,
  planRows,
  railPath,
  rowsBetween,
} from '../../../src/editor/graph/index.ts';
import { graphScenes } from '../../browser/graph-scenes.ts';
import { node, ownedBy, pod, service, slice, workload } from './items.ts';
import { computedMs } from '../../cpu-time.ts';

const wishes = (rest: Partial<PlanWishes> = {}): PlanWishes => ({
  width: 1040,
  height: 600,
  level: undefined,
  hasCalls: false,
  nowMs: 10_000,
  isShown: () => true,
  isFolded: undefined,
  isUnfolded: () => false,
  ownRows: [],
  boxHeight: () => 0,
  ...rest,
});
function censusOf(items: Iterable<GraphItem>): Census {
  const census = new Census();
  census.update(items, [], 0);
  return census;
}
const scene = (name: string) => censusOf(graphScenes[name]?.().items ?? []);

describe('the level', () => {
  it.each([
    ['five', 1040, 'card'],
    ['fourteen', 1040, 'card'],
    ['fourteen', 520, 'card'],
    ['sixty', 1040, 'chip'],
    ['sixhundred', 1040, 'mark'],
    ['tenthousand', 1040, 'cell'],
    ['tenthousand', 520, 'cell'],
  ])('of %s pods at %i pixels is %s', (name, width, level) => {
    expect(planRows(scene(name), wishes({ width })).level).toBe(level);
  });
  it('makes room for the box of a cause, but keeps the pods’ names', () => {
    const levels = [0, 500, 5000].map((causeHeight) => planRows(scene('five'), wishes({ causeHeight })).level);
    expect(levels).toEqual(['card', 'chip', 'chip']);
  });
  it('does not change when the user opens a box', () => {
    const plan = planRows(scene('fourteen'), wishes({ boxHeight: () => 300 }));
    expect(plan.level).toBe('card');
  });
});

describe('the rows', () => {
  it('stand below one another, and each is as high as its parts', () => {
    for (const name of Object.keys(graphScenes))
      for (const width of [520, 1040]) {
        const plan = planRows(scene(name), wishes({ width }));
        let bottom = 0;
        for (const row of plan.rows) {
          expect(row.top).toBeGreaterThanOrEqual(bottom);
          for (const placed of placePods(row.shape, plan.grid)) {
            expect(placed.y + placed.height).toBeLessThanOrEqual(row.shape.height);
            expect(placed.x + placed.width).toBeLessThanOrEqual(width);
          }
          bottom = row.top + row.height;
        }
        expect(plan.height).toBe(bottom);
      }
  });
  it('never put two pods into one place', () => {
    const plan = planRows(scene('sixhundred'), wishes({ width: 520 }));
    for (const row of plan.rows) {
      const places = placePods(row.shape, plan.grid).map(({ x, y }) => `${x},${y}`);
      expect(new Set(places).size).toBe(places.length);
    }
  });
  it('are found by where the screen is', () => {
    const plan = planRows(scene('sixhundred'), wishes({ level: 'card' }));
    const seen = rowsBetween(plan, 1000, 1600);
    expect(seen).toEqual(plan.rows.filter(({ top, height }) => top + height >= 1000 && top <= 1600));
    expect(seen.length).toBeLessThan(plan.rows.length);
  });
  it('have the name of their namespace above them if there are several', () => {
    const { rows } = planRows(scene('namespaces'), wishes());
    expect(rows.map(({ heading }) => heading)).toEqual(['default', undefined, 'team-a', 'team-b']);
  });
  it('are folded to a line beside a lesson that does not speak of them', () => {
    const { rows } = planRows(scene('five'), wishes({ isFolded: ({ name }: App) => name !== 'kubia' }));
    expect(rows.map(({ app, shape }) => `${app.name} ${shape.level}`)).toEqual(['kubia card', 'nginx mark']);
  });
  it('lose details beside a lesson only if its own pods are many', () => {
    const web = workload('ReplicationController', 'web');
    const pods = Array.from({ length: 292 }, (_, at) => pod(`web-${at}`, { ...ownedBy(web), node: `node-${at % 3}` }));
    const census = censusOf([
      ...[0, 1, 2].map((at) => node(`node-${at}`)),
      web,
      ...pods,
      pod('one', { node: 'node-1' }),
    ]);
    const levelFor = (own: string) =>
      planRows(census, wishes({ height: 40, isFolded: ({ name }) => name !== own })).level;
    expect([levelFor('web'), levelFor('one')]).toEqual(['mark', 'chip']);
  });
  it('show pods that stand alone side by side, if a Service joins them', () => {
    const labels = { app: 'kubia' };
    const pods = ['one', 'two'].map((name) => pod(name, { labels, node: 'node-1' }));
    const plan = planRows(censusOf([node('node-1'), ...pods, service('kubia', labels)]), wishes());
    const shape = plan.rows[0]?.shape;
    expect(shape?.bands).toHaveLength(1);
    expect(new Set(placePods(shape as never, plan.grid).map(({ y }) => y)).size).toBe(1);
  });
  it('show a CronJob with all its Jobs as one row, the newest pod first', () => {
    const plan = planRows(scene('jobs'), wishes());
    expect(plan.rows.map(({ app }) => app.name)).toEqual(['render', 'backup', 'later', 'tick']);
    const shape = plan.rows[3]?.shape;
    expect(shape?.bands.map(({ sets, isOld }) => [sets.length, isOld])).toEqual([[3, false]]);
    expect(placePods(shape as never, plan.grid)[0]?.pod.item.state).toBe('ready');
  });
  it('count no pod that has ended, well or badly', () => {
    const counts = planRows(scene('jobs'), wishes()).rows.map(({ count }) => count.pods);
    expect(counts).toEqual([2, 0, 0, 1]);
  });
  it('open in place, with smaller marks in narrow columns', () => {
    const levelOf = (name: string) => {
      const plan = planRows(scene(name), wishes({ isUnfolded: (app) => app.name === 'payments' }));
      return plan.rows.find(({ app }) => app.name === 'payments')?.shape.level;
    };
    expect([levelOf('sixhundred'), levelOf('tenthousand')]).toEqual(['mark', 'mark']);
  });
  it('split during an update: new pods above, old ones below', () => {
    const plan = planRows(scene('fourteen'), wishes());
    const nginx = plan.rows.find(({ app }) => app.name === 'nginx');
    const bands = nginx?.shape.bands.map(({ sets, isOld }) => [sets[0]?.revision, isOld]);
    expect(bands).toEqual([
      [2, false],
      [1, true],
    ]);
  });
});

describe('a row for something that no app has', () => {
  it('stands below the apps of its namespace', () => {
    const census = scene('namespaces');
    const [app] = census.apps;
    const rowOf = (namespace: string) => ({ ...(app as App), id: namespace, name: 'refused', namespace });
    const { rows } = planRows(census, wishes({ ownRows: [rowOf('team-a'), rowOf('')] }));
    expect(rows.map((row) => [row.heading, row.app.name])).toEqual([
      [undefined, 'refused'],
      ['default', 'kubia'],
      [undefined, 'nginx'],
      ['team-a', 'shop'],
      [undefined, 'refused'],
      ['team-b', 'db'],
    ]);
  });
});

describe('the line from a Service', () => {
  const web = workload('ReplicaSet', 'web');
  const pods = ['a', 'b'].map((name) => pod(`web-${name}`, { ...ownedBy(web), node: 'node-1', labels: web.labels }));
  const items = (...endpoints: readonly (readonly [string, boolean])[]) => [
    node('node-1'),
    web,
    ...pods,
    service('web', { app: 'web' }),
    slice('web', endpoints),
  ];
  it('leads nowhere if no pod is ready', () => {
    const lineOf = (census: Census) => planRows(census, wishes()).rows[0]?.shape.lines.map(({ state }) => state);
    expect(lineOf(censusOf(items(['web-a', false])))).toEqual(['dead']);
    expect(lineOf(censusOf(items(['web-a', true])))).toEqual(['live']);
    const starting = censusOf([...items(), pod('web-c', { ...ownedBy(web), node: 'node-1', state: 'starting' })]);
    expect(lineOf(starting)).toEqual(['idle']);
  });
  it('has a tap for each pod that gets requests', () => {
    const census = censusOf(items(['web-a', true], ['web-b', false]));
    const plan = planRows(census, wishes());
    const [row] = plan.rows;
    const served = placePods(row?.shape as never, plan.grid).filter(({ pod: { item } }) =>
      census.endpoints.sendsTo({ namespace: 'default', name: 'web' }, item),
    );
    expect(served.map(({ pod: { item } }) => item.name)).toEqual(['web-a']);
    expect(railPath(served, 20, plan.grid).match(/q0 3 3 3/g)).toHaveLength(1);
  });
});

describe('a plan of 10,000 pods', () => {
  it('is made in a few milliseconds, because no pod is looked at', () => {
    const census = scene('tenthousand');
    const times = Array.from({ length: 40 }, () => {
      const started = computedMs();
      planRows(census, wishes());
      return computedMs() - started;
    });
    expect(Math.min(...times)).toBeLessThan(4);
  });
});
