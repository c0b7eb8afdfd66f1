import { spawnSync } from 'node:child_process';
import { existsSync, readdirSync, writeFileSync } from 'node:fs';
import path from 'node:path';
import { pathToFileURL } from 'node:url';
import { expect, it } from 'vitest';
import { root } from '../../scripts/root.ts';
import { walksConfig } from '../../scripts/test-kinds.ts';
import { runVitest } from '../../scripts/test-process.ts';
import type { Tally } from '../../scripts/test-tally.ts';
import { temporaryFolder } from '../support/temporary-folder.ts';
import { screens } from '../support/window/walk.ts';

const file = 'test/browser/testdata/failing-walks.ts';
const failed = path.join(screens, 'failed', path.basename(file));

it('counts each step, stops at a failed one, and leaves its trace and a screenshot', async ({ skip }) => {
  const { tally, output } = await runWalk('steps');
  expect(tally).toMatchObject({ passed: 1, failures: [`${file}: second: wrong text`] });
  expect(tally.skips).toContain('steps: no port');
  expect(output).not.toMatch(/^went on$/m);

  const left = readdirSync(failed);
  expect(left).toEqual(['second-0-0.png', 'second-0.zip']);
  for (const name of left) expect(output).toContain(path.join(failed, name));
  const trace = spawnSync('unzip', ['-p', path.join(failed, 'second-0.zip'), 'trace.trace'], { encoding: 'utf8' });
  skip(trace.error !== undefined, 'only unzip can read the trace');
  expect(trace.stdout).toContain('failed-marker');
  expect(trace.stdout).not.toContain('passed-marker');
});

it('records the window of a test that fails outside a step, then stops VS Code and deletes its folder', async () => {
  const { tally, output } = await runWalk('window');
  expect(tally).toMatchObject({ passed: 0, failures: [`${file}: no step`] });
  expect(readdirSync(failed)).toEqual(['outside-a-step-0-0.png', 'outside-a-step-0.zip']);

  const [, scratch = '', url = ''] = /^left behind: (.+) (\S+)$/m.exec(output) ?? expect.unreachable(output);
  expect(existsSync(scratch)).toBe(false);
  if (url.startsWith('http:')) await expect(fetch(url)).rejects.toThrow('fetch failed');
});

it('leaves no trace of a test that passes, nor of an earlier run', async () => {
  expect((await runWalk('passing')).tally).toMatchObject({ passed: 1, failures: [] });
  expect(existsSync(failed)).toBe(false);
});

async function runWalk(name: string): Promise<{ tally: Tally; output: string }> {
  const config = path.join(temporaryFolder(), 'vitest.config.mjs');
  writeFileSync(
    config,
    `import walks from '${pathToFileURL(path.join(root, walksConfig))}';
    export default { ...walks, test: { ...walks.test, include: ['${file}'] } };`,
  );
  let output = '';
  const args = ['--config', config, '--configLoader=native', '-t', name];
  const tally = await runVitest(name, args, { stdio: 'pipe' }, ({ stdout, stderr }) => {
    for (const stream of [stdout, stderr]) stream?.setEncoding('utf8').on('data', (chunk: string) => (output += chunk));
  });
  return { tally, output };
}
