import { readFileSync } from 'node:fs';
import { beforeAll, expect, it } from 'vitest';
import { root } from '../../scripts/root.ts';
import { spawnLab } from '../support/spawned-lab.ts';
import { buildProgram } from '../support/program.ts';
import { temporaryFolder } from '../support/temporary-folder.ts';
import { recordedFile, releases } from './releases.ts';
import { lostSince, readSurface, type Surface } from './surface.ts';

let today: Surface;
beforeAll(async () => {
  const home = temporaryFolder();
  const program = await buildProgram();
  const cluster = await spawnLab(program, home);
  try {
    today = await readSurface(root, cluster.kubeconfig);
  } finally {
    await cluster.stop();
  }
}, 60_000);

it.each(releases)('has every command, flag, setting, export, route and field of %s', (release) => {
  expect(lostSince(readFileSync(recordedFile(release, 'surface.txt'), 'utf8'), today)).toEqual([]);
});

it('notices a command or a flag that is gone', () => {
  expect(lostSince('drydock down:\ndrydock up: --nodes --sails\n', today)).toEqual([
    'drydock down',
    'drydock up: --sails',
  ]);
});
