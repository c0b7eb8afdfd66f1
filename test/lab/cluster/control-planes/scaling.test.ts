import { expect, it } from 'vitest';
import { encodeText } from '../../../../src/base/index.ts';
import { startLab } from './lab.ts';

it('the number of control planes changes under writes: all succeed, revisions grow, and pods run on', async () => {
  const lab = await startLab(1);
  await lab.deploy(2);
  const before = await lab.pods();
  const revisions: number[] = [];
  let isWriting = true;
  const writing = (async () => {
    while (isWriting) {
      const { metadata } = await lab.configMaps.create({ metadata: { name: `write-${revisions.length}` } });
      revisions.push(Number(metadata.resourceVersion));
      await lab.world.clock.sleep(40);
    }
  })();
  for (const replicas of [3, 5, 3, 1]) {
    await lab.count.sub('scale').patch('lab', { spec: { replicas } });
    await lab.ready(replicas);
    expect(await lab.members()).toHaveLength(replicas);
  }
  isWriting = false;
  expect((await lab.outcome(writing)).error).toBeUndefined();
  expect(revisions).toEqual([...new Set(revisions)].sort((a, b) => a - b));
  const { items } = await lab.configMaps.list();
  const written = items.filter(({ metadata }) => metadata.name.startsWith('write-'));
  expect(written.map(({ metadata }) => Number(metadata.resourceVersion)).sort((a, b) => a - b)).toEqual(revisions);
  expect(await lab.pods()).toEqual(before);
  const startMs = lab.world.clock.nowMs();
  await lab.resource('apps/v1', 'deployments', 'default').patch('web', { spec: { replicas: 3 } });
  await lab.rolledOut();
  expect(lab.world.clock.nowMs() - startMs).toBeLessThan(10_000); // the Leases were given back
  await lab.stop();
});

it.each([1, 3])('with %i, requests wait while etcd is changed behind stopped API servers', async (count) => {
  const lab = await startLab(count);
  await lab.configMaps.create({ metadata: { name: 'old' } });
  const watch = lab.configMaps.watch();
  let waiting: Promise<unknown> | undefined;
  const replaced = lab.cluster.controlPlanes.replace(async (etcd) => {
    waiting = lab.configMaps.get('old').catch((error) => error.code);
    await etcd.execute({ type: 'delete', key: '/registry/configmaps/default/old' });
    await etcd.execute({ type: 'put', key: 'other', value: encodeText('1') });
  });
  expect((await lab.outcome(replaced)).error).toBeUndefined();
  expect(await waiting).toBe(404);
  expect(watch.closed).toHaveLength(1);
  await lab.stop();
});

it('a slow disk is repaired at once, although a change of the number waits for it', async () => {
  const lab = await startLab(3);
  const names = ['etcd-1', 'etcd-2', 'etcd-3'];
  await lab.set({ diskDelay: '60s' }, ...names);
  await lab.count.sub('scale').patch('lab', { spec: { replicas: 5 } });
  await lab.advance(100);
  const { error, ms } = await lab.outcome(lab.set({ diskDelay: null }, ...names));
  expect([error, ms]).toEqual([undefined, 0]);
  await lab.ready(5);
  await lab.stop();
});
