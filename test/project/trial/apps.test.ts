import { beforeAll, expect, it } from 'vitest';
import { buildProgram, type Program } from '../../support/program.ts';
import { soundApps } from './sample-apps.ts';
import { expectToFail, expectToPass } from './trial-fixture.ts';

// test/long/trial.test.ts has the other apps. A trial waits in real time, and longer on a busy machine.
const timeout = 300_000;
let program: Program;
beforeAll(async () => {
  program = await buildProgram();
}, timeout);

it.concurrent('passes a sound app', { timeout }, async ({ signal }) => {
  const { report, progress } = await expectToPass({ program, signal }, soundApps.plain);
  expect(report.scenarios.map(({ id, sent, lost }) => [id, sent > 0, lost])).toEqual([
    ['rollout/default/deployment/cart', true, 0],
    ['drain', true, 0],
  ]);
  expect(progress).toContain('[2/2] Drain of the nodes: passed\n');
  expect(progress).not.toMatch(/kubectl|docker /);
});

it.concurrent('fails an app without a preStop hook, and names the line', { timeout }, ({ signal }) =>
  expectToFail({ program, signal }, 'no preStop hook', '--scenario', 'rollout/cart'),
);
