import assert from 'node:assert/strict';
import type { Browser } from 'playwright-core';
import type { PodItem } from '../../src/editor/graph/index.ts';
import { openGraphPage, watchProcessor } from './graph-page.ts';
import { graphScenes } from './graph-scenes.ts';

const runMs = 3000;
/** 100 pods change each second. */
const updatePeriodMs = 50;
const changedPods = 5;

/** How the graph panel follows 10,000 pods, of which 100 change each second. All in ms. */
export interface GraphTimes {
  /** In which the panel has drawn. */
  readonly frames: number;
  /** From one frame to the next. */
  readonly intervalMedian: number;
  readonly intervalP95: number;
  /** Of our own code in a frame. */
  readonly scriptMedian: number;
  readonly scriptP95: number;
  /**
   * What each second costs the page's thread: our code, styles, layout and painting. Other programs on the machine
   * hardly change it.
   */
  readonly processorPerSecond: number;
  /** From the message about a changed pod to the frame that shows it. */
  readonly changeMedian: number;
  readonly changeP95: number;
  readonly memoryMegabytes: number;
}

/** What the page has in its global scope for this measurement. */
interface Measured {
  readonly scripts: readonly number[];
  readonly starts: readonly number[];
  readonly changes: readonly number[];
}

/** Loads the panel as it is shipped into a page of its own, feeds it, and measures. picture: a PNG of the whole. */
export async function measureGraphFrames(browser: Browser, picture: string): Promise<GraphTimes> {
  const panel = await openGraphPage(browser, { width: 1200, height: 800 });
  const { page } = panel;
  await page.evaluate(`
    globalThis.measured = { scripts: [], starts: [], changes: [] };
    globalThis.changedAt = undefined;
    const original = requestAnimationFrame.bind(globalThis);
    globalThis.requestAnimationFrame = (run) => original((time) => {
      const start = performance.now();
      run(time);
      const end = performance.now();
      measured.scripts.push(end - start);
      if (changedAt !== undefined) measured.changes.push(end - changedAt);
      changedAt = undefined;
    });
    // The panel only draws after a change. This sees every frame.
    const tick = (time) => (measured.starts.push(time), original(tick));
    original(tick);
    addEventListener('message', ({ data }) => {
      if (data.type === 'objects' && !data.more) changedAt ??= performance.now();
    }, true);
  `);
  const processorMs = await watchProcessor(page);
  const { items } = graphScenes['tenthousand']?.() ?? { items: [] };
  await panel.show({ items });
  await page.locator('.summary', { hasText: 'pods ready' }).waitFor();
  await page.screenshot({ path: picture });
  const pods = items.filter((item): item is PodItem => item.kind === 'Pod');
  const before = await processorMs();
  const measured = (await page.evaluate(
    ({ pods: all, runMs: ms, periodMs, changed }) => {
      // types of a page, which this project's tests do not have otherwise
      const scope = globalThis as unknown as {
        measured: Record<'scripts' | 'starts' | 'changes', number[]>;
        postMessage(data: unknown, target: string): void;
      };
      const { measured: times } = scope;
      times.scripts.length = times.starts.length = times.changes.length = 0;
      let round = 0;
      const updates = setInterval(() => {
        round++;
        const upserted = Array.from({ length: changed }, (_, index) => ({
          ...all[(round * changed * 97 + index * 1009) % all.length],
          state: round % 2 === 0 ? 'ready' : 'starting',
        }));
        scope.postMessage({ type: 'objects', reset: false, upserted, deleted: [], more: false }, '*');
      }, periodMs);
      return new Promise((resolve) =>
        setTimeout(() => {
          clearInterval(updates);
          resolve(times);
        }, ms),
      );
    },
    { pods, runMs, periodMs: updatePeriodMs, changed: changedPods },
  )) as Measured;
  const processor = (await processorMs()) - before;
  const heap = await (await page.context().newCDPSession(page)).send('Runtime.getHeapUsage');
  await page.context().close();
  assert.deepEqual(panel.problems, [], 'the panel threw');
  const intervals = measured.starts.slice(1).map((start, index) => start - (measured.starts[index] ?? 0));
  return {
    frames: measured.scripts.length,
    intervalMedian: percentile(intervals, 50),
    intervalP95: percentile(intervals, 95),
    scriptMedian: percentile(measured.scripts, 50),
    scriptP95: percentile(measured.scripts, 95),
    processorPerSecond: (processor * 1000) / runMs,
    changeMedian: percentile(measured.changes, 50),
    changeP95: percentile(measured.changes, 95),
    memoryMegabytes: (heap.totalSize + heap.embedderHeapUsedSize + heap.backingStorageSize) / 1e6,
  };
}

function percentile(values: readonly number[], percent: number): number {
  const sorted = values.toSorted((a, b) => a - b);
  return sorted[Math.min(sorted.length - 1, Math.floor((sorted.length * percent) / 100))] ?? Number.NaN;
}
