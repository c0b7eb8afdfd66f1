import { describe, expect, it } from 'vitest';
import { afterAllKeys, isInRange, openMemoryStore } from '../../../src/control-plane/etcd/index.ts';
import { createSeededRandom } from '../../../src/platform/simulated/index.ts';
import { put, putNow } from './store-conformance.ts';

describe('many watchers', () => {
  it('each get exactly the events in their range, until they leave', async () => {
    const random = createSeededRandom(1);
    const below = (count: number) => Math.floor(random.next() * count);
    const anyKey = () => Array.from({ length: below(4) }, () => 'ab\xff'[below(3)]).join('');
    const store = openMemoryStore();
    const watchers = Array.from({ length: 200 }, () => {
      const rangeEnd = [undefined, anyKey(), afterAllKeys][below(3)];
      const range = { key: anyKey(), ...(rangeEnd === undefined ? {} : { rangeEnd }) };
      const [seen, wanted] = [[], []] as [string[][], string[][]];
      const watch = store.watch({
        ...range,
        startRevision: 0,
        onEvents: (events) => seen.push(events.map(({ key }) => key)),
        onClose: () => undefined,
      });
      return { range, seen, wanted, watch };
    });
    for (const [index, leaving] of watchers.entries()) {
      const keys = [...new Set([anyKey(), anyKey(), anyKey()].slice(below(3)))];
      await store.txn({ compare: [], operations: keys.map((key) => put(key, '')) });
      for (const { range, wanted } of watchers.slice(index)) {
        const own = keys.filter((key) => isInRange(range, key));
        if (own.length > 0) wanted.push(own);
      }
      leaving.watch.dispose();
    }
    expect(watchers.map(({ seen }) => seen.join(' '))).toEqual(watchers.map(({ wanted }) => wanted.join(' ')));
  });

  it('pull a long history in parts, also if little of it is in their range', async () => {
    const store = openMemoryStore();
    for (let index = 0; index < 12_000; index++) await putNow(store, '/a', '');
    const part = (key: string) => store.history({ key }, 1);
    expect([part('/a').changes.length, part('/a').nextRevision]).toEqual([1000, 1002]);
    expect(part('/b')).toEqual({ changes: [], nextRevision: 10_001 });
  });
});
