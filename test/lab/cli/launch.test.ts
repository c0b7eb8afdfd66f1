import { execFileSync } from 'node:child_process';
import { writeFileSync } from 'node:fs';
import path from 'node:path';
import { expect, it } from 'vitest';
import { buildParts } from '../../support/program.ts';
import { temporaryFolder } from '../../support/temporary-folder.ts';

/** Stands for the cluster: lets time pass a hundred times faster, and says when its bytecode is saved. */
const cluster = `
  for (const name of ['setTimeout', 'setInterval']) {
    const real = globalThis[name];
    globalThis[name] = (run, ms) => real(run, ms / 100);
  }
  const { prototype } = require('node:vm').Script;
  const create = prototype.createCachedData;
  prototype.createCachedData = function () {
    console.log('saved');
    return create.call(this);
  };
  setImmediate(() => setTimeout(() => {}, 30_000));`;

it.each([
  ['after a while', cluster],
  ['at the end of a short run', cluster.replace('30_000', '5_000')],
])('saves bytecode that the next start accepts %s, although it has changed the flags of V8', async (_, program) => {
  const folder = temporaryFolder();
  await buildParts(['cli'], folder);
  writeFileSync(path.join(folder, 'drydock.js'), program);
  const env = { HOME: folder, LOCALAPPDATA: folder };
  const start = () => execFileSync(process.execPath, ['cli.js', 'up'], { cwd: folder, env, encoding: 'utf8' });
  expect([start(), start()]).toEqual(['saved\n', '']);
});
