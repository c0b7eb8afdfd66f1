import { measureInsideFrames, measureObjectsFrames, type ViewTimes } from '../../test/browser/view-frames.ts';
import { launchChromium } from '../browser.ts';
import { buildAll } from '../build.ts';
import { costRow, type Row } from './row.ts';

/** Measures the views *Objects* and *Inside* in a browser, while 100 pods change each second. */
export async function measureGraphViews(): Promise<readonly Row[]> {
  await buildAll();
  const browser = await launchChromium();
  try {
    return [
      ...rowsOf('Objects', await measureObjectsFrames(browser, 3), await measureObjectsFrames(browser, 50)),
      ...rowsOf(
        'Inside',
        await measureInsideFrames(browser, 'sixhundred'),
        await measureInsideFrames(browser, 'tenthousand'),
      ),
    ];
  } finally {
    await browser.close();
  }
}

function rowsOf(view: string, few: ViewTimes, many: ViewTimes): readonly Row[] {
  return [
    costRow(`${view} with 600 pods: from a changed pod to the screen, median`, few.changeMedian, 'ms'),
    costRow(`${view} with 10,000 pods: from one frame to the next, median`, many.intervalMedian, 'ms'),
    costRow(`${view} with 10,000 pods: from one frame to the next, p95`, many.intervalP95, 'ms'),
    costRow(`${view} with 10,000 pods: processor time for a second`, many.processorPerSecond, 'ms'),
    costRow(`${view}, closed: drawings and messages in a second of changes`, many.closedCount, 'times'),
  ];
}
