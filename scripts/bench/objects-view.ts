import { measureObjectsFrames } from '../../test/browser/objects-frames.ts';
import { launchChromium } from '../browser.ts';
import { buildAll } from '../build.ts';
import { costRow, type Row } from './row.ts';

/** Measures the view *Objects* in a browser, while 100 pods change each second. */
export async function measureObjectsView(): Promise<readonly Row[]> {
  await buildAll();
  const browser = await launchChromium();
  try {
    const few = await measureObjectsFrames(browser, { apps: 200, podsEach: 3, scrolls: false });
    const many = await measureObjectsFrames(browser, { apps: 200, podsEach: 50, scrolls: true });
    return [
      costRow('Objects with 600 pods: from a changed pod to the screen, median', few.changeMedian, 'ms'),
      costRow('Objects with 10,000 pods, scrolling: from one frame to the next, median', many.intervalMedian, 'ms'),
      costRow('Objects with 10,000 pods, scrolling: from one frame to the next, p95', many.intervalP95, 'ms'),
      costRow('Objects with 10,000 pods, scrolling: processor time for a second', many.processorPerSecond, 'ms'),
      costRow('Objects, closed: drawings and messages in a second of changes', many.closedCount, 'times'),
    ];
  } finally {
    await browser.close();
  }
}
