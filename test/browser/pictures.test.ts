// @module-tag browser-only
import assert from 'node:assert/strict';
import path from 'node:path';
import { sampleOf } from '../long/sample.ts';
import { checkAccessibility } from './accessibility.ts';
import { measureGraphFrames } from './graph-frames.ts';
import { checkLifetimes } from './graph-lifetimes.ts';
import { takeGraphPictures } from './graph-pictures.ts';
import { takeInsidePictures } from './inside-pictures.ts';
import { insideScenes } from './inside-scenes.ts';
import { checkLessonFit } from './lesson-fit.ts';
import { takeObjectsPictures } from './objects-behaviour.ts';
import { takePacketPictures } from './packet-pictures.ts';
import { takePastPictures } from './past-pictures.ts';
import { takeRaftPictures } from './raft-pictures.ts';
import { it } from '../support/window/fixture.ts';
import { screens } from '../support/window/walk.ts';

/** The graph in a sample of its scenes and looks, and at its largest. */
it('the graph can be read', async ({ browser, steps: { step } }) => {
  const scenes = ['fourteen', 'why', 'faults', 'parts', 'gitops', 'sixhundred'];
  await step('the graph can be read in all themes and sizes', () =>
    takeGraphPictures(browser, sampleOf('scenes of Apps', scenes, 2)),
  );
  await step('nothing in the view Objects is cut off or overlaps', () => takeObjectsPictures(browser));
  await step('nothing overlaps or is cut off in the tab Inside', () =>
    takeInsidePictures(browser, sampleOf('scenes of Inside', Object.keys(insideScenes), 2)),
  );
  await step('the Raft view can be read in all themes and sizes', () => takeRaftPictures(browser));
  await step('NetworkPolicies and “Follow a packet” work with keys', () => takePacketPictures(browser));
  await step('the time line and “Follow a request” work with keys', () => takePastPictures(browser));
  await step('the graph shows 10,000 pods on 100 nodes while they change', async () => {
    const times = await measureGraphFrames(browser, path.join(screens, '20-graph-10000.png'));
    const text = Object.entries(times)
      .map(([name, value]: [string, number]) => `${name} ${name === 'frames' ? value : value.toFixed(1)}`)
      .join(', ');
    console.log(`    ${text}`);
    assert.ok(times.frames > 0, text); // npm run bench -- graph measures the speed
  });
});

it('each step of the course is one column, and its button leads to the task', ({ browser }) => checkLessonFit(browser));

it('a used graph leaves no trace', ({ browser, steps }) => checkLifetimes(browser, steps.step));

it('axe-core finds no violation on any page', ({ browser, steps }) => checkAccessibility(browser, steps.step));
