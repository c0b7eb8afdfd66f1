import { expect, it } from 'vitest';
import { createDeferred } from '../../../../src/base/index.ts';
import { PastReads } from '../../../../src/control-plane/apiserver/registry/past-reads.ts';
import { refusal, refusalStatus, settle } from '../harness.ts';

it('reads one old revision after the other, with all that is asked about each, and refuses too many', async () => {
  const reads = new PastReads();
  const order: string[] = [];
  const first = createDeferred<void>();
  const read = (revision: number, name: string, deadline?: { expired: boolean; isAbandoned?: () => boolean }) =>
    reads.run(revision, deadline, async () => {
      order.push(`${revision} ${name}`);
      if (revision === 1) await first.promise;
      return name;
    });
  const running = read(1, 'pods');
  const waiting = [2, 3, 4, 5, 6, 7, 8].map((revision) => read(revision, 'pods'));
  const gone = refusal(read(9, 'pods', { expired: false, isAbandoned: () => true }));
  const together = read(2, 'nodes');
  expect(await refusalStatus(read(10, 'pods'))).toMatchObject({
    code: 429,
    reason: 'TooManyRequests',
    details: { retryAfterSeconds: 5 },
  });
  await settle();
  expect(order).toEqual(['1 pods']);
  first.resolve();
  expect(await Promise.all([running, ...waiting, together])).toHaveLength(9);
  expect(await gone).toBe('504 Timeout: nobody waits for this request any more');
  expect(order.slice(0, 4)).toEqual(['1 pods', '2 pods', '2 nodes', '3 pods']);
  expect(await read(11, 'pods')).toBe('pods');
});
