// All sample apps of `drydock trial`. ROUNDS=20 repeats each sound one so often while all cores are busy.
import { spawn } from 'node:child_process';
import { availableParallelism } from 'node:os';
import { afterAll, beforeAll, describe, it } from 'vitest';
import { addRuntime } from '../../scripts/lesson/runtimes.ts';
import { buildProgram, type Program } from '../support/program.ts';
import { soundApps, weakApps } from '../tools/project/trial/sample-apps.ts';
import { expectToFail, expectToPass } from '../tools/project/trial/trial-fixture.ts';

const rounds = Number(process.env['ROUNDS'] ?? 2);
/** It ends when its input does, however this process ends. */
const busyLoop = `process.stdin.on('end', process.exit).resume();
(function spin() { for (const end = Date.now() + 100; Date.now() < end; ); setImmediate(spin); })();`;

let program: Program;
beforeAll(async () => {
  program = await buildProgram();
  await addRuntime(program, 'postgres');
}, 600_000);

it.for(Object.keys(weakApps) as (keyof typeof weakApps)[])('fails an app with %s', (name, { signal }) =>
  expectToFail({ program, signal }, name),
);

it.for(Object.entries(soundApps))('passes a sound app: %s', async ([, app], { signal }) => {
  await expectToPass({ program, signal }, app);
});

describe('while all cores are busy', () => {
  let loops: readonly { kill(): boolean }[] = [];
  beforeAll(() => {
    loops = Array.from({ length: availableParallelism() }, () => spawn(process.execPath, ['-e', busyLoop]));
  });
  afterAll(() => {
    for (const loop of loops) loop.kill();
  });

  const cases = Object.entries(soundApps).flatMap(([name, app]) =>
    Array.from({ length: rounds }, (_, at) => [name, at + 1, app] as const),
  );
  it.for(cases)('passes a sound app: %s, round %i', async ([, , app], { signal }) => {
    await expectToPass({ program, signal }, app);
  });
});
