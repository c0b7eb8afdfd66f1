import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { text } from 'node:stream/consumers';
import { expect, it } from 'vitest';
import { root } from '../../scripts/root.ts';

it('ends a detached program when the process that guards it is killed', async ({ skip }) => {
  skip(process.platform === 'win32', 'Windows has no process groups');
  const script = `
    const { guardProcessGroup } = await import('./scripts/command.ts');
    const { spawn } = await import('node:child_process');
    guardProcessGroup(spawn('sh', ['-c', 'sleep 30; echo survived'], { detached: true, stdio: 'inherit' }));
    process.kill(process.pid, 'SIGKILL');`;
  const parent = spawn(process.execPath, ['-e', script], { cwd: root });
  // The output ends only when the detached program has ended too.
  expect(await Promise.all([once(parent, 'exit'), text(parent.stdout)])).toEqual([[null, 'SIGKILL'], '']);
});
