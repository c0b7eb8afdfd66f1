import { spawn } from 'node:child_process';
import { once } from 'node:events';
import path from 'node:path';
import { PassThrough } from 'node:stream';
import { expect, it, vi } from 'vitest';
import { toInput, toOutput } from '../../../src/tools/shared/node/terminal.ts';
import { needsPosix } from '../../support/needs.ts';
import { buildParts } from '../../support/program.ts';
import { temporaryFolder } from '../../support/temporary-folder.ts';
import { chart, job, startRunLab } from './run-fixture.ts';

vi.setConfig({ testTimeout: 120_000, hookTimeout: 90_000 });
const createProject = await startRunLab();

it('a terminal that closes during a hook leaves no release pending', needsPosix, async ({ signal }) => {
  const hook = job('migrate', 'sleep 1000', { metadata: ', annotations: { helm.sh/hook: pre-install }' });
  const { root, machine, shell, tool } = createProject('hang-up', chart('app', hook));
  const folder = temporaryFolder();
  await buildParts(['run', 'yaml'], folder);
  const options = { cwd: root, env: machine.environment, stdio: 'ignore', signal } as const;
  const child = spawn(process.execPath, [path.join(folder, 'run.js'), 'app', '-n', 'hang-up'], options);
  await expect.poll(async () => (await shell('kubectl get job migrate -n hang-up'.split(' '))).exitCode).toBe(0);

  child.kill('SIGHUP');
  expect(await once(child, 'exit')).toEqual([130, null]);
  expect(await tool('helm status app')).toContain('STATUS: failed');
});

it('text for a closed terminal is dropped', async () => {
  const write = (_: unknown, __: unknown, done: (error: Error) => void) =>
    done(Object.assign(new Error('write EIO'), { code: 'EIO' }));
  const screen = Object.assign(new PassThrough({ write, highWaterMark: 1 }), { isTTY: true });
  const output = toOutput(screen as never);
  await Promise.all([output.write('one'), output.write('two')]);
  await output.write('three');
  expect(screen.errored).toMatchObject({ code: 'EIO' });
});

it('a question that nobody answers lets go of the keyboard', async () => {
  const keyboard = new PassThrough();
  const chunks = toInput(() => keyboard as never)
    .chunks()
    [Symbol.asyncIterator]();
  const answer = chunks.next();
  await chunks.return?.();
  expect(keyboard.destroyed).toBe(true);
  expect(await answer).toEqual({ done: true, value: undefined });
});
