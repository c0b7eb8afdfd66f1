import { spawnSync } from 'node:child_process';
import { writeFileSync } from 'node:fs';
import path from 'node:path';
import { expect, it, onTestFinished } from 'vitest';
import { createLab } from '../nodes/containers/lab.ts';
import { buildPreload } from '../images/nodejs/node-lab.ts';
import { buildParts } from '../support/program.ts';
import { temporaryFolder } from '../support/temporary-folder.ts';

/** Exits while the compiler's thread has work and the heap is over its limit. Plain Node.js 24 mostly hangs then. */
const program = `setImmediate(() => {
  const body = 's = (s * a.x + a.y) | 0;'.repeat(60);
  const all = Array.from({ length: 300 }, (_, i) => new Function('a', 'let s = ' + i + ';' + body + 'return s'));
  for (let i = 0; i < 12; i++) for (const run of all) run({ x: i, y: 2 });
  globalThis.kept = [];
  for (let i = 0; i < 3; i++) kept.push(new ArrayBuffer(32 << 20));
  process.exit(3);
})`;
const runs = 8;
const runMsMax = 15_000;

it("ends the lab's commands while the compiler waits for a garbage collection", async () => {
  const folder = temporaryFolder();
  await buildParts(['cli'], folder);
  writeFileSync(path.join(folder, 'kubectl.js'), program);
  const env = { HOME: folder, LOCALAPPDATA: folder };
  const options = { cwd: folder, env, timeout: runMsMax, killSignal: 'SIGKILL' } as const;
  for (let run = 0; run < runs; run++)
    expect(spawnSync(process.execPath, ['cli.js', 'kubectl'], options).status).toBe(3);
});

it("ends a pod's program while the compiler waits for a garbage collection", async () => {
  const processFiles = await buildPreload();
  const lab = createLab({ processFiles });
  const { id, sandbox } = await lab.run({ image: 'node', command: ['sleep', '999'] });
  onTestFinished(() => lab.runtime.removePodSandbox(sandbox.id));
  const command = ['timeout', '-s', 'KILL', `${runMsMax / 1000}`, 'node', '-e', program];
  for (let run = 0; run < runs; run++) expect((await lab.exec(id, command)).code).toBe(3);
  const mocked = await lab.exec(id, ['node', '-e', 'process.memoryUsage = () => {}']);
  expect(mocked).toEqual({ stdout: '', stderr: '', code: 0 });
});
