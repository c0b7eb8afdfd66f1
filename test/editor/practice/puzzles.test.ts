// @module-tag also-long
// @module-tag virtual-time
import { describe, it, vi } from 'vitest';
import { drawPuzzle, type Fault } from '../../../src/editor/practice/index.ts';
import { placeFaults } from '../../../src/editor/practice/puzzle.ts';
import { createSeededRandom } from '../../../src/platform/simulated/index.ts';
import { firstSeed, openPracticeLab } from './lab.ts';
import { playHealthy, playRepair, playShortCut } from './play-puzzle.ts';
import { everyNth, sweepOf } from '../../support/gate-sample.ts';

vi.setConfig({ testTimeout: 240_000 });
const lab = await openPracticeLab();
const { apps, faults } = lab.catalog;

function draw(wanted: Fault | undefined, among = apps, salt = 0) {
  const random = createSeededRandom(firstSeed * 1000 + (wanted?.number ?? 0) + salt);
  const recipe = drawPuzzle(lab.catalog, { level: 1, apps: among, faults, wanted }, () => random.next());
  if (recipe === undefined) throw new Error('it fits no app');
  return recipe;
}

describe('the scripted learner', () => {
  for (const app of apps)
    it(`finds the app ${app.id} healthy without a fault`, () => playHealthy(lab, draw(undefined, [app])));
  // test/long/practice.test.ts tries the short cut of each fault, in each of its places.
  const tricked = faults.filter(({ shortCut }) => shortCut !== undefined).filter((_, index) => index % 10 === 0);
  for (const fault of sweepOf(
    'faults',
    faults,
    faults.filter((_, index) => index % 6 === 0),
    12,
  ))
    it(`finds ${fault.id} broken, and repairs it`, () => playRepair(lab, draw(fault), fault.shortCut === undefined));
  for (const fault of everyNth(3, tricked))
    it(`can't solve ${fault.id} by a short cut`, () => playShortCut(lab, draw(fault, apps, 500)));

  it("can't solve a fault of the template by repairing only its pods", () => {
    const recipe = draw(
      faults.find(({ id }) => id === 'image-tag'),
      apps.filter(({ id }) => id === 'report'),
      700,
    );
    const name = placeFaults(lab.catalog, recipe)?.values['web'];
    return lab.play(lab.make(recipe), async (open) => {
      await open.act([`kubectl wait pods -l app=${name} --for=condition=PodScheduled`]);
      await open.act([`kubectl set image pods -l app=${name} nginx=nginx:1.27`]);
      await open.expectAdvice('repairing a pod');
      await open.expectUnsolved('repairing a pod', 3000);
    });
  });
});
