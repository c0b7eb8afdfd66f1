import { expect, it, onTestFinished } from 'vitest';
import { createLab } from './lab.ts';

async function start() {
  const lab = createLab();
  const { id, sandbox } = await lab.run({ image: 'alpine', command: ['sleep', '99'] });
  onTestFinished(() => lab.runtime.removePodSandbox(sandbox.id));
  return { run: (script: string) => lab.exec(id, ['sh', '-c', script]), log: () => lab.log(id) };
}

it("another process writes to the container's log through /proc/1/fd", async () => {
  const { run, log } = await start();
  const script = [
    'echo a > /proc/1/fd/1',
    'echo b >> /proc/1/fd/2',
    'echo c | tee /proc/1/fd/1 > /dev/null',
    'ln -s /proc/1/fd/1 /tmp/log; echo d > /tmp/log',
    'echo e > /tmp/e; cp /tmp/e /proc/1/fd/1',
    'ls /proc/1/fd',
  ];
  expect(await run(script.join('\n'))).toEqual({ stdout: '0\n1\n2\n', stderr: '', code: 0 });
  expect(await log()).toBe('a\nb\nc\nd\ne\n');
});

it('/proc/1/fd refuses a descriptor that is not open, and another user', async () => {
  const { run, log } = await start();
  expect((await run('cat /proc/1/fd/7')).stderr).toContain('No such file');
  expect((await run("adduser -D app; su app -c 'echo a > /proc/1/fd/1'")).stderr).toContain('Permission denied');
  expect(await log()).toBe('');
});
