import { inspect } from 'node:util';
import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { type App, Census } from '../../../src/editor/graph/index.ts';
import type { GraphHostMessage, GraphPoint, GraphReason, GraphView } from '../../../src/editor/protocol/index.ts';
import { chooseRows } from '../../../webview/graph/choose-rows.ts';
import { followLesson } from '../../../webview/graph/lesson-tab.ts';
import { GraphState } from '../../../webview/graph/state.ts';
import { node, pod } from './items.ts';

/** A message from the extension, or something that the user or the stage does. */
type PageEvent = GraphHostMessage | ((state: GraphState) => unknown);

function play(...events: readonly PageEvent[]): GraphState {
  const state = new GraphState();
  for (const event of events) {
    if (typeof event === 'function') event(state);
    else {
      state.receive(event, 0);
      followLesson(state, event, { post: () => undefined, open: (view) => (state.lesson.view = view) });
    }
  }
  return state;
}

const point = (lesson: string, step: number, more: Partial<GraphPoint> = {}): GraphPoint => ({
  ...{ type: 'point', marks: [], apps: [], lesson, step: `${lesson}/${step}` },
  ...{ tab: { view: 'apps', turn: lesson }, ...more },
});
const noLesson: GraphPoint = { type: 'point', marks: [], apps: [] };
const podRef = (name: string, namespace = 'default') => ({ apiVersion: 'v1', kind: 'Pod', namespace, name });
const items = [
  node('node-1'),
  pod('web'),
  pod('till', { namespace: 'shop' }),
  pod('dns', { namespace: 'kube-system' }),
];
const objects = { type: 'objects', reset: true, upserted: items, deleted: [], more: false } as const;
const words = { sentence: 'It stops.', short: 'crashed', fixes: [] };
const crash: GraphReason = { id: 'crash', class: 'down', health: 'error', object: podRef('web'), ...words };
const reasons = { type: 'reasons', reasons: [crash], problemCount: 1 } as const;
const web = { id: 'web' } as App;

describe('the state of the graph', () => {
  const ofLab: readonly PageEvent[] = [
    objects,
    reasons,
    { type: 'cluster', state: 'running' },
    { type: 'cluster', state: 'lost' },
    { type: 'abilities', canBreak: true, canHurry: true },
    { type: 'moments', reset: true, moments: [{ type: 'change', revision: '7', timeMs: 0, readyPods: 0, text: '' }] },
    ({ lab }) => lab.colours.assign(lab.census.apps),
    ({ lab }) => (lab.level = 'chip'),
  ];
  const ofLesson: readonly PageEvent[] = [
    point('old', 1, { showsCpu: true }),
    { type: 'showView', view: 'inside' },
    ({ lesson }) => (lesson.filter.showsAll = true),
    ({ lesson }) => (lesson.showsCpu = false),
    ({ lesson }) => (lesson.past = { census: new Census(), revision: '7' }),
    ({ step }) => step.boxes.close('till'),
  ];
  const ofStep: readonly PageEvent[] = [
    ({ step }) => step.boxes.open(web, ''),
    ({ step }) => step.unfolded.add('web'),
    ({ step }) => (step.closeUpId = 'web'),
    ({ step }) => (step.wanted = podRef('late')),
    ({ step }) => (step.followsSubject = true),
  ];
  const all = [...ofLab, ...ofLesson, ...ofStep];
  const textOf = (state: GraphState): string => inspect(state, { depth: null, sorted: true });

  it.each<[string, GraphHostMessage, readonly PageEvent[]]>([
    ['another lab', { type: 'forgetLab' }, []],
    ['another lesson', point('new', 1), ofLab],
    ['the end of the lesson', noLesson, ofLab],
    ['another step', point('old', 2), [...ofLab, ...ofLesson]],
  ])('is, after %s, as if only what lasts longer had happened', async (_, change, lasting) => {
    const events = fc.array(fc.constantFrom(...all), { maxLength: 20, size: 'max' });
    const law = fc.property(events, (history) => {
      const fresh = history.filter((event) => lasting.includes(event));
      const start = lasting.length === 0 ? [] : [point('old', 1)];
      expect(textOf(play(point('old', 1), ...history, change))).toBe(textOf(play(...start, ...fresh, change)));
    });
    await fc.assert(law, { numRuns: 30 });
  });

  it('keeps each record while its lifetime lasts', () => {
    const state = play(point('one', 1));
    const keptAfter = (message: GraphHostMessage): readonly string[] => {
      const before = { ...state };
      state.receive(message, 0);
      return (['lab', 'lesson', 'step'] as const).filter((name) => state[name] === before[name]);
    };
    expect(keptAfter({ type: 'init', language: 'ko', strings: {}, cluster: 'running' })).toHaveLength(3);
    expect(keptAfter(point('one', 1, { about: podRef('web') }))).toHaveLength(3);
    expect(keptAfter(point('one', 2))).toEqual(['lab', 'lesson']);
    expect(keptAfter(point('two', 1))).toEqual(['lab']);
  });

  it('keeps a problem’s box open, or closed, in the next step', () => {
    const draw = (state: GraphState): void => {
      state.lab.reasons.follow(state.census);
      state.step.boxes.follow(state.census, chooseRows(state).troubles, [], true);
    };
    const closeAll = ({ step: { boxes } }: GraphState): void => {
      for (const id of boxes.abouts.keys()) boxes.close(id);
    };
    const openAfter = (...events: readonly PageEvent[]) => [
      ...play(objects, reasons, point('one', 1, { hasOwnLab: true }), draw, ...events).step.boxes.abouts.values(),
    ];
    expect(openAfter(point('one', 2))).toEqual(['web']);
    expect(openAfter(closeAll, point('one', 2, { hasOwnLab: true }), draw)).toEqual([]);
    expect(openAfter(closeAll, point('two', 1, { hasOwnLab: true }), draw)).toEqual(['web']);
  });

  it.each<GraphView>(['docker', 'inside'])('leaves the tab %s when its lesson closes', (view) => {
    const opened = point('one', 1, { tab: { view, turn: 'one' } });
    expect([play(opened), play(opened, noLesson)].map(({ lesson }) => lesson.view)).toEqual([view, 'apps']);
  });

  it('opens Inside for empty machines, which send no objects', () => {
    const unbuilt = { ...reasons, reasons: [{ ...crash, id: 'no-cluster', class: 'not-joined' } as const] };
    const { lab, lesson } = play(objects, { type: 'cluster', state: 'starting' }, unbuilt);
    expect([lesson.view, lab.census.apps, lab.isLoaded]).toEqual(['inside', [], true]);
  });
});

describe('the choice of rows', () => {
  /** A folded row is in brackets. */
  function rowsAfter(...events: readonly PageEvent[]): readonly string[] {
    const state = play(objects, ...events);
    const { isShown, isFolded } = chooseRows(state);
    return state.census.apps
      .filter((app) => isShown(app))
      .map((app) => (isFolded?.(app) ? `(${app.name})` : app.name))
      .sort();
  }
  const inShop = point('one', 1, { namespace: 'shop' });

  it('has the user’s apps, without the namespaces that the user has hidden', () => {
    expect(rowsAfter()).toEqual(['till', 'web']);
    const filter = { hidden: new Set(['shop']), showsSystem: true };
    expect(rowsAfter(({ lab }) => (lab.filter = filter))).toEqual(['dns', 'web']);
  });

  it('hides earlier work beside a lesson, and folds it on request until the next lesson', () => {
    const showAll = ({ lesson }: GraphState) => (lesson.filter.showsAll = true);
    expect(rowsAfter(inShop)).toEqual(['till']);
    expect(rowsAfter(inShop, showAll)).toEqual(['(web)', 'till']);
    expect(rowsAfter(inShop, showAll, point('two', 1, { namespace: 'two' }))).toEqual([]);
    expect(rowsAfter(inShop, noLesson)).toEqual(['till', 'web']);
  });

  it('has the component that a step is about, but only in the tab Apps', () => {
    const aboutDns = { ...inShop, about: podRef('dns', 'kube-system') };
    expect(rowsAfter(aboutDns)).toEqual(['dns', 'till']);
    expect(rowsAfter(aboutDns, { type: 'showView', view: 'inside' })).toEqual(['till']);
  });
});
