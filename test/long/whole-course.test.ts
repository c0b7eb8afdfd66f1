import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { expect, it } from 'vitest';
import { packageVsix } from '../../scripts/package.ts';
import { root } from '../../scripts/root.ts';

it('takes every lesson in the lab’s terminal of VS Code, with only git on the PATH', {
  timeout: 7_200_000,
}, async () => {
  await packageVsix();
  const walk = spawn(process.execPath, ['test/browser/run.ts', 'whole-course'], { cwd: root, stdio: 'inherit' });
  expect((await once(walk, 'exit'))[0]).toBe(0);
});
