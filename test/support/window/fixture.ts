import assert from 'node:assert/strict';
import { existsSync, mkdirSync, mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import path from 'node:path';
import type { Browser } from 'playwright-core';
import { test } from 'vitest';
import manifest from '../../../package.json' with { type: 'json' };
import { launchChromium } from '../../../scripts/browser.ts';
import { root } from '../../../scripts/root.ts';
import type { StepCounts } from '../../../scripts/test-reporter.ts';
import type { Windows } from './desktop.ts';
import { TraceRecorder } from './trace-recorder.ts';
import { screens, type Walk } from './walk.ts';

interface Fixtures {
  scratch: string;
  browser: Browser;
  /** Traces each window of the test. */
  recorder: TraceRecorder;
  steps: Pick<Walk, 'step' | 'skipStep'>;
  /** Stops each VS Code that the test has left running. */
  manage: NonNullable<Walk['manage']>;
  walk: Walk;
}

const vsix = path.join(root, `drydock-${manifest.version}.vsix`);

/**
 * vitest's `it` for an end-to-end test. With the fixture `walk`, `startVsCode` starts a real VS Code with the packaged
 * extension. The first failure ends the test. It leaves Playwright's trace and a screenshot of each open window in
 * `screens/failed`.
 */
export const it = test.extend<Fixtures>({
  // biome-ignore lint/correctness/noEmptyPattern: vitest demands a pattern for the fixtures
  async scratch({}, use) {
    // Not temporaryFolder(): on macOS, its real path leaves too little room for the path of VS Code's socket.
    const scratch = mkdtempSync(path.join(tmpdir(), 'dw-'));
    await use(scratch);
    rmSync(scratch, { recursive: true, force: true, maxRetries: 3 });
  },

  // biome-ignore lint/correctness/noEmptyPattern: as above
  async browser({}, use) {
    const browser = await launchChromium();
    await use(browser);
    await browser.close();
  },

  async recorder({ browser, task }, use) {
    const recorder = new TraceRecorder(path.join(screens, 'failed', path.basename(task.file.name, '.test.ts')));
    browser.on('context', (context) => recorder.watch(context));
    await use(recorder);
  },

  async steps({ recorder, task, signal }, use) {
    const counts: StepCounts = { passed: 0, skips: [] };
    let runningCount = 0;
    Object.assign(task.meta, { steps: counts });

    await use({
      async step(name, run) {
        signal.throwIfAborted(); // a test that has timed out must not go on
        const startedMs = performance.now();
        runningCount++;
        try {
          await run();
          counts.passed++;
          console.log(`  ✔ ${name} (${Math.round(performance.now() - startedMs)} ms)`);
          if (runningCount === 1) await recorder.discard(); // steps may overlap, and then share a trace
        } catch (thrown) {
          console.log(`  ✖ ${name}`);
          await recorder.saveOnce(name); // before the test's own clean-up closes the window
          throw withStepName(name, thrown instanceof Error ? thrown : new Error(String(thrown)));
        } finally {
          runningCount--;
        }
      },
      skipStep: (reason) => counts.skips.push(reason),
    });
  },

  async manage({ recorder }, use) {
    const running = new Set<Windows>();
    await use((windows) => {
      running.add(windows);
      return {
        async open(folder) {
          const page = await windows.open(folder);
          recorder.watch(page.context()); // a desktop window does not belong to the fixture's browser
          return page;
        },
        async stop() {
          if (running.delete(windows)) await windows.stop();
        },
      };
    });
    await Promise.all([...running].map((windows) => windows.stop()));
  },

  // Fixtures end in the reverse order, so the windows are still open here, and the folder is deleted last.
  async walk({ scratch, browser, recorder, steps, manage, task }, use) {
    assert.ok(existsSync(vsix), 'npm run package comes first');
    mkdirSync(screens, { recursive: true });
    await use({ browser, vsix, scratch, manage, ...steps });
    if (task.result?.state === 'fail') await recorder.saveOnce('outside a step');
  },
});

/** A copy of the error with its stack and its compared values. The message of some errors can't be changed. */
function withStepName(step: string, error: Error): Error {
  return Object.assign(new Error(), error, {
    name: error.name,
    message: `${step}: ${error.message}`,
    stack: error.stack,
    cause: error.cause,
  });
}
