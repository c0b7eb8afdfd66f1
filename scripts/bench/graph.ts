import { buildAll } from '../build.ts';
import { launchChromium } from '../browser.ts';
import { measureGraphFrames } from '../../test/browser/graph-frames.ts';
import { type FirstPicture, measureFirstPicture } from '../../test/browser/graph-first-picture.ts';
import { measureObjectsPicture } from '../../test/browser/objects-first-picture.ts';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { costRow, middleOf, type Row } from './row.ts';

/** The scenes whose first picture is measured. */
const scenes = { sixty: '60', sixhundred: '600', tenthousand: '10,000' };
const rounds = 5;

/**
 * Measures the graph panel in a browser: how long it works until its first picture, and then 10,000 pods on 100 nodes, of
 * which 100 change each second.
 */
export async function measureGraph(): Promise<readonly Row[]> {
  await buildAll();
  const browser = await launchChromium();
  try {
    const times = await measureGraphFrames(browser, path.join(tmpdir(), 'drydock-graph.png'));
    const row = (id: string, ours: number, unit: string) => costRow(`graph of 10,000 pods: ${id}`, ours, unit);
    const first: Row[] = [];
    for (const [scene, pods] of Object.entries(scenes)) {
      const all: FirstPicture[] = [];
      for (let round = 0; round < rounds; round++) all.push(await measureFirstPicture(browser, scene));
      const id = `graph of ${pods} pods: processor time until the first picture; peer: the finished HTML`;
      first.push(
        costRow(id, middleOf(all.map(({ processor }) => processor)), 'ms', middleOf(all.map(({ floor }) => floor))),
      );
    }
    const ofObjects: number[] = [];
    for (let round = 0; round < rounds; round++) ofObjects.push(await measureObjectsPicture(browser, 200));
    return [
      ...first,
      costRow('Objects with 200 apps: processor time until the first picture', middleOf(ofObjects), 'ms'),
      row('from one frame to the next, p95', times.intervalP95, 'ms'),
      row('from one frame to the next, median', times.intervalMedian, 'ms'),
      row('processor time for a second of changes', times.processorPerSecond, 'ms'),
      row('from a changed pod to the screen, median', times.changeMedian, 'ms'),
      row('memory of scripts and elements', times.memoryMegabytes, 'MB'),
    ];
  } finally {
    await browser.close();
  }
}
