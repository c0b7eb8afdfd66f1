// @module-tag core
import { readFileSync } from 'node:fs';
import { beforeAll, expect, it } from 'vitest';
import { root } from '../../scripts/root.ts';
import { spawnLab } from '../support/spawned-lab.ts';
import { buildProgram } from '../support/program.ts';
import { temporaryFolder } from '../support/temporary-folder.ts';
import { recordedFile, releases } from './releases.ts';
import { lostSince, readSurface, type Surface } from './surface.ts';

/** What was removed on purpose. Each has its upgrade step in the changelog. */
const removed = [
  'command drydock.checkAndApply',
  'command drydock.checkAndApplyAll',
  'drydock kubeconfig',
  'resource /apis/lab.drydock.dev/v1alpha1/folders',
  'fields dev.drydock.lab.v1alpha1.Folder',
  'fields dev.drydock.lab.v1alpha1.FolderList',
  'fields dev.drydock.lab.v1alpha1.DockerContainer: .report.end.needsTrust=boolean',
];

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
  const lost = lostSince(readFileSync(recordedFile(release, 'surface.txt'), 'utf8'), today);
  expect(lost.filter((each) => !removed.includes(each))).toEqual([]);
});

it('notices a command or a flag that is gone', () => {
  expect(lostSince('drydock down:\ndrydock up: --nodes --sails\n', today)).toEqual([
    'drydock down',
    'drydock up: --sails',
  ]);
});
