import assert from 'node:assert/strict';
import type { Browser } from 'playwright-core';
import type { ObjectItem } from '../../src/editor/graph/index.ts';
import { rolloutItems } from '../editor/graph/objects/scenes.ts';
import { percentile } from './graph-frames.ts';
import { type GraphPage, openGraphPage, watchProcessor } from './graph-page.ts';
import { graphScenes } from './graph-scenes.ts';
import { showInside } from './inside-pictures.ts';
import { openObjectsPage, showItems } from './objects-page.ts';

const runMs = 3000;
const size = { width: 1200, height: 800 };

/** How a view of the graph follows changes of pods. All in ms. */
export interface ViewTimes {
  /** From the message about a changed pod until the page has changed. */
  readonly changeMedian: number;
  readonly intervalMedian: number;
  readonly intervalP95: number;
  /** What each second costs the page's thread. */
  readonly processorPerSecond: number;
  /** Changes of the view's elements, and messages that it has sent, in a second after its tab was closed. */
  readonly closedCount: number;
}

/** Copies of one real app: a Service, a Deployment, a ReplicaSet and its pods. */
async function manyApps(appCount: number, podsEach: number): Promise<readonly ObjectItem[]> {
  const [items = []] = await rolloutItems(podsEach, 0);
  const text = JSON.stringify(items.filter(({ name }) => name.startsWith('web')));
  const copyOf = (app: number): ObjectItem[] =>
    JSON.parse(text.replaceAll('web', `app${app}`).replaceAll('"uid":"', `"uid":"${app}-`));
  return Array.from({ length: appCount }, (_, app) => copyOf(app)).flat();
}

/** *Objects* with 200 apps. Large ones scroll all the time. */
export async function measureObjectsFrames(browser: Browser, podsEach: 3 | 50): Promise<ViewTimes> {
  const items = await manyApps(200, podsEach);
  const panel = await openObjectsPage(browser, size);
  await showItems(panel, items);
  const pods = items.filter(({ kind }) => kind === 'Pod');
  const change = '(pod, state) => ({ ...pod, run: { ...pod.run, state } })';
  return followChanges(panel, { root: '.ob-pane', type: 'diagramItems', pods, change, scrolls: podsEach > 3 });
}

/** *Inside* with one of `graphScenes`. */
export async function measureInsideFrames(browser: Browser, scene: 'sixhundred' | 'tenthousand'): Promise<ViewTimes> {
  const { items } = graphScenes[scene]?.() ?? { items: [] };
  const panel = await openGraphPage(browser, size);
  await showInside(panel, { items });
  const pods = items.filter((item) => item.kind === 'Pod' && !item.namespace?.startsWith('kube-'));
  return followChanges(panel, {
    root: '.inside-view',
    type: 'objects',
    pods,
    change: '(pod, state) => ({ ...pod, state })',
  });
}

interface Changes {
  /** The selector of the view's element. */
  readonly root: string;
  /** Of the message that brings the view its pods. */
  readonly type: string;
  readonly pods: readonly unknown[];
  /** The source of a function that gives a pod another state. */
  readonly change: string;
  readonly scrolls?: boolean;
}

/** Five pods change every 50 ms, one of them in sight. */
async function followChanges(panel: GraphPage, { root, type, pods, change, scrolls }: Changes): Promise<ViewTimes> {
  const { page } = panel;
  await page.emulateMedia({ reducedMotion: 'no-preference' });
  await page.evaluate(`globalThis.pods = JSON.parse(${JSON.stringify(JSON.stringify(pods))}); 0`);
  const run = (ms: number) =>
    page.evaluate<Record<'changes' | 'starts', number[]>>(`new Promise((resolve) => {
      const times = { changes: [], starts: [] };
      let [round, changedAt, isOver] = [0, undefined, false];
      const observer = new MutationObserver(() => {
        if (changedAt !== undefined) times.changes.push(performance.now() - changedAt);
        changedAt = undefined;
      });
      observer.observe(document.querySelector('${root}'), { subtree: true, attributes: true, childList: true });
      const tick = (time) => {
        times.starts.push(time);
        if (${scrolls}) document.querySelector('.ob-scroller')?.scrollBy(0, 8);
        if (!isOver) requestAnimationFrame(tick);
      };
      requestAnimationFrame(tick);
      const updates = setInterval(() => {
        const state = ++round % 2 === 0 ? 'ready' : 'starting';
        const changed = [0, 1, 2, 3, 4].map((index) => pods[(index * (round * 97 + 1009)) % pods.length]);
        const upserted = changed.map((pod) => (${change})(pod, state));
        changedAt ??= performance.now();
        postMessage(JSON.stringify({ type: '${type}', reset: false, upserted, deleted: [], more: false }), '*');
      }, 50);
      setTimeout(() => (clearInterval(updates), observer.disconnect(), (isOver = true), resolve(times)), ${ms});
    })`);
  const processorMs = await watchProcessor(page);
  const before = await processorMs();
  const { changes, starts } = await run(runMs);
  const processor = (await processorMs()) - before;
  await page.locator('[data-view=apps]').click();
  const sentCount = (await panel.sent()).length;
  const closedCount = (await run(1000)).changes.length + (await panel.sent()).length - sentCount;
  await page.context().close();
  assert.deepEqual(panel.problems, [], 'the panel threw');
  const intervals = starts.slice(1).map((start, index) => start - (starts[index] ?? 0));
  return {
    changeMedian: percentile(changes, 50),
    intervalMedian: percentile(intervals, 50),
    intervalP95: percentile(intervals, 95),
    processorPerSecond: (processor * 1000) / runMs,
    closedCount,
  };
}
