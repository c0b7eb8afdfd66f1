import { expect, it } from 'vitest';
import type { KubernetesObject } from '../../../../../src/kubernetes/api/index.ts';
import { GraphFeed } from '../../../../../src/editor/extension/views/graph/graph-feed.ts';
import { createSimulatedWorld } from '../../../../../src/platform/simulated/index.ts';

function setUp() {
  const { clock } = createSimulatedWorld(1);
  const sent: string[] = [];
  const feed = new GraphFeed(clock, (message) => {
    if (message.type === 'objects')
      sent.push(`${message.reset ? 'first ' : ''}${message.upserted.length}${message.more ? ' and more' : ''}`);
  });
  let uid = 0;
  const add = (count: number) => {
    for (let at = 0; at < count; at++)
      feed.upsert({ metadata: { name: 'node', uid: String(uid++) } } as KubernetesObject, 'v1', 'Node');
  };
  const sentWithin = (ms: number) => clock.advance(ms).then(() => sent.splice(0));
  return { feed, add, sentWithin };
}

it('says at once that the first objects are complete', async () => {
  const { feed, add, sentWithin } = setUp();
  add(150);
  expect(await sentWithin(1)).toEqual(['first 100 and more', '50 and more']);
  feed.endList();
  expect(await sentWithin(1)).toEqual(['0']);
});

it('sends a change at once, and those that follow it with the next frame', async () => {
  const { feed, add, sentWithin } = setUp();
  feed.endList();
  await sentWithin(100);
  add(1);
  expect(await sentWithin(1)).toEqual(['1']);
  add(150);
  expect(await sentWithin(10)).toEqual([]);
  expect(await sentWithin(10)).toEqual(['100', '50']);
});

it('waits while the panel is hidden', async () => {
  const { feed, add, sentWithin } = setUp();
  feed.setVisible(false);
  add(2);
  feed.endList();
  expect(await sentWithin(100)).toEqual([]);
  feed.setVisible(true);
  expect(await sentWithin(1)).toEqual(['first 2']);
});
