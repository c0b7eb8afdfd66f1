import assert from 'node:assert/strict';
import type { Browser } from 'playwright-core';
import type { ObjectItem } from '../../src/editor/graph/index.ts';
import { rolloutItems } from '../editor/graph/objects/scenes.ts';
import { percentile } from './graph-frames.ts';
import { watchProcessor } from './graph-page.ts';
import { openObjectsPage, showItems } from './objects-page.ts';

const runMs = 3000;

/** How the view *Objects* follows changes of pods. All in ms. */
export interface ObjectsTimes {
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

/** Five pods change every 50 ms, one of them in sight. With `scrolls`, the picture also scrolls all the time. */
export async function measureObjectsFrames(
  browser: Browser,
  { apps, podsEach, scrolls }: { apps: number; podsEach: number; scrolls: boolean },
): Promise<ObjectsTimes> {
  const items = await manyApps(apps, podsEach);
  const panel = await openObjectsPage(browser, { width: 1200, height: 800 });
  const { page } = panel;
  await page.emulateMedia({ reducedMotion: 'no-preference' });
  await showItems(panel, items);
  await page.evaluate(
    `globalThis.pods = JSON.parse(${JSON.stringify(JSON.stringify(items.filter(({ kind }) => kind === 'Pod')))}); 0`,
  );
  const run = (ms: number) =>
    page.evaluate<Record<'changes' | 'starts', number[]>>(`new Promise((resolve) => {
      const times = { changes: [], starts: [] };
      let [round, changedAt, isOver] = [0, undefined, false];
      const observer = new MutationObserver(() => {
        if (changedAt !== undefined) times.changes.push(performance.now() - changedAt);
        changedAt = undefined;
      });
      observer.observe(document.querySelector('.ob-pane'), { subtree: true, attributes: true, childList: true });
      const tick = (time) => {
        times.starts.push(time);
        if (${scrolls}) document.querySelector('.ob-scroller')?.scrollBy(0, 8);
        if (!isOver) requestAnimationFrame(tick);
      };
      requestAnimationFrame(tick);
      const updates = setInterval(() => {
        const state = ++round % 2 === 0 ? 'ready' : 'starting';
        const changed = [0, 1, 2, 3, 4].map((index) => pods[(index * (round * 97 + 1009)) % pods.length]);
        const upserted = changed.map((pod) => ({ ...pod, run: { ...pod.run, state } }));
        changedAt ??= performance.now();
        postMessage(JSON.stringify({ type: 'diagramItems', reset: false, upserted, deleted: [], more: false }), '*');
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
