import path from 'node:path';
import { expect, it } from 'vitest';
import type { KubernetesObject } from '../../src/kubernetes/api/index.ts';
import { bytesBelow, createSavedProject } from '../project/images/many-saves.ts';
import { type LongLab, rest, startLab } from './lab.ts';
import { asSoak } from './sample.ts';

const saves = 200;
/** Fills the histories of rollbacks, and lets V8 compile most of the code. */
const warmUpSaves = 100;
const paddingBytes = 200_000;
const restSeconds = 30;
const namespace = '/api/v1/namespaces/default';
const app = 'FROM node:24\nCOPY --from=check /version /\nCMD ["node", "/version"]';

it(`keeps memory and disk level over ${saves} saves`, asSoak('saves'), async () => {
  const lab = await startLab();
  const { save, counts } = createSavedProject(lab.kubeconfig, app);
  const mebibytes = (...names: readonly string[]) => bytesBelow(path.join(lab.folder, ...names)) / 2 ** 20;

  async function saveAndMeasure(first: number, last: number) {
    for (let version = first; version <= last; version++) {
      if (version % 10 === 5) await save(version, { paddingBytes, hasMistake: true });
      await save(version, { paddingBytes });
    }
    await lab.client.text('DELETE', `${namespace}/events`); // they are limited to 2 MiB of JSON, which takes 180 saves
    await replaceWatchHistory(lab);
    const memory = await rest(lab, `after ${last} saves`, restSeconds);
    const [docker, etcd] = [mebibytes('data', 'docker'), mebibytes('data', 'etcd')];
    const timeline = mebibytes('data', 'etcd', 'past');
    const disk = { docker, store: etcd - timeline, timeline, other: mebibytes() - docker - etcd };
    const measured = { ...memory, disk, counts: await counts() };
    console.log(JSON.stringify(measured));
    return measured;
  }
  const warm = await saveAndMeasure(1, warmUpSaves);
  const after = await saveAndMeasure(warmUpSaves + 1, saves);

  // Each of the two images has a build for its present revision, and for ten old ones.
  expect.soft(warm.counts).toMatchObject({ builds: 22, buildsOnNodes: 22, revisions: 10 });
  expect.soft(after.counts).toEqual(warm.counts);
  // Builds that stayed would add 60 MiB to Docker's folder, and 40 MiB to the nodes' memory.
  expect.soft(after.disk.docker - warm.disk.docker, "MiB in Docker's folder").toBeLessThan(0.5);
  expect.soft(after.disk.other - warm.disk.other, 'MiB in other folders').toBeLessThan(2);
  // Two logs of 4 MiB, and two snapshots. The timeline keeps the replaced ones, up to a limit of its own.
  expect.soft(after.disk.store, 'MiB of the store').toBeLessThan(16);
  expect.soft(after.disk.timeline - warm.disk.timeline, 'MiB of the timeline').toBeLessThan(4);
  // Compiled code adds 2 MiB. Moments, scheduling decisions and the Events' correlators add 2, and are not full yet.
  expect.soft(after.heap - warm.heap, 'MiB of heap').toBeLessThan(5);
  expect.soft(after.resident / warm.resident, 'growth of resident memory').toBeLessThan(1.2);
});

/**
 * The history for watches swings between 4 and 8 MiB, which would hide a leak or look like one. This writes a Secret
 * until a compaction has dropped its first version. The history then has only that Secret, and always the same size.
 */
async function replaceWatchHistory({ client }: LongLab): Promise<void> {
  const secrets = `${namespace}/secrets`;
  const secretOf = (count: number) => ({
    metadata: { name: 'filler' },
    stringData: { text: String(count).padEnd(50_000, 'x') },
  });
  const { metadata } = (await client.send('POST', secrets, secretOf(0))) as KubernetesObject;
  const query = `fieldSelector=metadata.name=none&resourceVersionMatch=Exact&resourceVersion=${metadata.resourceVersion}`;
  const isCompacted = () =>
    client.text('GET', `${secrets}?${query}`).then(
      () => false,
      (error: Error) => error.message.includes(': 410 ') || Promise.reject(error),
    );
  for (let count = 1; !(await isCompacted()); count++) await client.text('PUT', `${secrets}/filler`, secretOf(count));
  await client.text('DELETE', `${secrets}/filler`);
}
