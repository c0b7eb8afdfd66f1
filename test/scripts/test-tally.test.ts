import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { mkdtempSync, realpathSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { expect, it } from 'vitest';
import { root } from '../../scripts/root.ts';
import { formatTallies, tallyArguments, tallyOfMocha, tallyOfVitest } from '../../scripts/test-tally.ts';

it('names each way in which a test file can fail', async ({ onTestFinished }) => {
  const cwd = realpathSync(mkdtempSync(path.join(tmpdir(), 'drydock-tally-')));
  onTestFinished(() => rmSync(cwd, { recursive: true, force: true, maxRetries: 3 }));
  const sources = {
    load: 'throw new Error("no module")',
    crash: 'it("dies", () => process.kill(process.pid, "SIGKILL"))',
    mixed: `it("passes", () => new Promise((done) => { Promise.reject(new Error("stray")); setImmediate(done); }));
      it("fails", () => { throw new Error("wrong"); });
      describe("group", () => { beforeAll(() => { throw new Error("no lab"); }); it("waits", () => {}); });`,
  };
  for (const [name, source] of Object.entries(sources)) writeFileSync(path.join(cwd, `${name}.test.js`), source);
  const file = path.join(cwd, 'tally.json');
  expect(tallyOfVitest('vitest', file, 'SIGKILL').failures).toEqual([
    'vitest: ended with SIGKILL and wrote no results',
  ]);
  const args = [path.join(root, 'node_modules', 'vitest', 'vitest.mjs'), 'run', '--globals', ...tallyArguments(file)];
  const [status] = await once(spawn(process.execPath, args, { cwd, stdio: 'ignore' }), 'exit');
  expect(tallyOfVitest('vitest', file, status)).toEqual({
    passed: 1,
    skips: ['group > waits'],
    cpuMs: { 'crash.test.js': 0, 'load.test.js': 0, 'mixed.test.js': 0 }, // this run lacks our setup files
    failures: expect.arrayContaining([
      'load.test.js: no module',
      'crash.test.js: did not run to its end',
      'mixed.test.js: fails: wrong',
      'mixed.test.js: group: no lab',
      expect.stringMatching(/mixed.test.js: unhandled error: stray$/),
    ]),
  });
});

it('names the failures of the extension host, also if it crashes', () => {
  expect(
    formatTallies([
      tallyOfMocha('a', '  ✖ pods: step 1\n      not ready\nskipped: slow\n3 passed, 2 failed, 1 skipped\n', '', 1),
      tallyOfMocha('b', '  ✖ first\n', 'run.ts:1\nTypeError: no page\n    at run.ts\n', 1),
      tallyOfMocha('c', '1 passed, 0 failed, 0 skipped\n', 'out of memory\n', 'SIGABRT'),
      tallyOfMocha('d', '1 passed, 0 failed, 0 skipped\n', 'a warning\n', 0),
    ]),
  ).toBe(`skipped: a: slow
failed: a: pods: step 1 not ready
failed: a: a test, see above
failed: b: first
failed: b: ended with 1 outside any test: TypeError: no page
failed: c: ended with SIGABRT outside any test: out of memory

5 passed, 5 failed, 1 skipped
`);
});
