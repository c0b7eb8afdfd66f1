// @module-tag rest
// @module-tag browser-only
// @module-tag also-long
import type { Browser } from 'playwright-core';
import { afterAll, beforeAll, expect, it } from 'vitest';
import { launchChromium } from '../../scripts/browser.ts';
import { openPracticeLab } from '../editor/practice/lab.ts';
import { everyNth, isSampled } from '../support/gate-sample.ts';
import { buildProgram } from '../support/program.ts';
import { type GraphPage, openGraphPage } from './graph-page.ts';
import { findFalseStates, findLeaks, type Moment } from './true-page/find-leaks.ts';
import { readEverything } from './true-page/read-everything.ts';
import { recordLesson, recordPuzzle, type Repair } from './true-page/record-hidden.ts';
import { roomySize } from './true-page/show-view.ts';

const lab = await openPracticeLab();
const program = await buildProgram();
const brokenClusters = [
  'quiet-shop',
  'one-in-four',
  'wrong-address',
  'restless',
  'no-room',
  'locked-out',
  'half-a-release',
  'frozen-cluster',
];
const withRepairSteps = ['ingress', 'network-policy', 'configuration'];
const lessons = [...brokenClusters, ...withRepairSteps].filter((id) => isSampled(id, ['quiet-shop', 'one-in-four']));
const recorders = new Map<string, () => Promise<readonly Repair[]>>([
  ...everyNth(16, lab.catalog.faults).map(
    (fault) => [`the puzzle ${fault.id}`, () => recordPuzzle(lab, fault)] as const,
  ),
  ...lessons.map((id) => [`the lesson ${id}`, () => recordLesson(id, program)] as const),
]);

const repairs = new Map<string, readonly Repair[]>();
let browser: Browser;
let panel: GraphPage;

// Beside a browser, virtual time would be as slow as real time.
beforeAll(async () => {
  for (const [name, record] of recorders) repairs.set(name, await record());
  browser = await launchChromium();
  panel = await openGraphPage(browser, roomySize);
  await panel.page.emulateMedia({ reducedMotion: 'reduce' });
}, 1_800_000);
afterAll(() => browser?.close());

it.each([...recorders.keys()])('%s and its solved app differ only in what kubectl get shows', async (name) => {
  expect(repairs.get(name)).not.toEqual([]);
  for (const repair of repairs.get(name) ?? []) {
    const broken = await readMoment(repair.broken);
    const solved = await readMoment(repair.solved);
    expect.soft(findLeaks(broken, solved, repair.isPuzzle), repair.name).toEqual([]);
    expect.soft([broken, solved].flatMap(findFalseStates), repair.name).toEqual([]);
  }
  expect(panel.problems).toEqual([]);
});

it('finds the image of a puzzle that the panel is not told to hide', async () => {
  const [repair] = repairs.get('the puzzle image-name') as [Repair];
  const readUnhidden = ({ messages, truth }: Repair['broken']): Promise<Moment> =>
    readMoment({ messages: messages.filter(({ type }) => type !== 'point' && type !== 'reasons'), truth });
  const leaks = findLeaks(await readUnhidden(repair.broken), await readUnhidden(repair.solved), true);
  expect(leaks).toContainEqual(expect.stringMatching(/^only broken: close Pod [^:]+: \S+:\S+$/));
});

async function readMoment({ messages, truth }: Repair['broken']): Promise<Moment> {
  return { things: await readEverything(panel, messages), tables: truth };
}
