// @module-tag browser-only
import { build } from 'esbuild';
import assert from 'node:assert/strict';
import { browserOptions } from '../../scripts/site/browser-build.ts';
import { runInWorker } from '../support/site/run-in-worker.ts';
import { it } from '../support/window/fixture.ts';

it('bundles find each other in a browser, and jq streams without shared memory', async ({ browser, scratch }) => {
  const entryPoints = { threads: 'test/support/site/threads.ts', jq: 'src/lab/jq/jq-worker.ts' };
  await build(browserOptions({ entryPoints, outdir: scratch }));

  assert.deepEqual(await runInWorker(browser, scratch, 'threads.js'), {
    sibling: 'sibling',
    missing: true,
    stream: '[1,1]\n["한",2]\n[{},3]\nexit 0',
    noFile: 'jq: error: Could not open file absent.json: No such file or directory\nexit 2',
    endless: 'Error: EPIPE',
  });
});
