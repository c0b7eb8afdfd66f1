import { expect, it } from 'vitest';
import { Harness } from './harness.ts';

it('a full disk of images loses those that no pod has used for longest, until it is 80% full', async () => {
  const lab = await new Harness().start();
  lab.runtime.imageBytes = 200 * 1024 ** 2;
  const run = async (name: string, stays = false) => {
    lab.runtime.registry.add(name);
    await lab.bind(name, { containers: [{ name: 'c', image: name }] });
    if (!stays) await lab.delete(name);
    await lab.advance(400_000);
    return [...lab.runtime.images.keys()].join(' ');
  };
  await run('a', true);
  for (const name of ['b', 'c', 'd']) await run(name);
  expect(await run('b')).toBe('a b c d');
  expect(await run('e')).toBe('a b d e');
});

it('the status of a node lists an image within 10 s of its pull, and until it is removed', async () => {
  const lab = await new Harness().start();
  lab.runtime.imageBytes = 900 * 1024 ** 2;
  lab.runtime.registry.add('large');
  const countAfter = async (durationMs: number) => {
    await lab.advance(durationMs);
    return lab.node()?.status?.images?.length;
  };
  expect(await countAfter(60_000)).toBe(0);
  await lab.bind('a', { containers: [{ name: 'c', image: 'large' }] });
  expect(await countAfter(11_000)).toBe(1);
  await lab.delete('a');
  expect([await countAfter(200_000), await countAfter(110_000)]).toEqual([1, 0]);
});
