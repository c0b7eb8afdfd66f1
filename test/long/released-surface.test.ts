/** Builds the sampled releases, and compares what each offers with its recorded list. UPDATE=1 records the list. */
import { readFileSync, writeFileSync } from 'node:fs';
import { expect, it } from 'vitest';
import { buildRelease, hasReleases } from '../releases/build-release.ts';
import { recordedFile } from '../releases/releases.ts';
import { formatSurface, readSurface } from '../releases/surface.ts';
import { spawnLab } from '../support/spawned-lab.ts';
import { temporaryFolder } from '../support/temporary-folder.ts';
import { sampledReleases } from './sample-releases.ts';

it.for(sampledReleases)('the recorded surface is that of %s', async (release, { skip, onTestFinished }) => {
  skip(!hasReleases, 'this clone lacks the released commits');
  const program = buildRelease(release);
  const home = temporaryFolder();
  const cluster = await spawnLab(program, home);
  onTestFinished(async () => {
    await cluster.stop();
  });
  const text = formatSurface(await readSurface(program.checkout, cluster.kubeconfig));
  const file = recordedFile(release, 'surface.txt');
  if (process.env['UPDATE'] === '1') writeFileSync(file, text);
  expect(text).toBe(readFileSync(file, 'utf8'));
});
