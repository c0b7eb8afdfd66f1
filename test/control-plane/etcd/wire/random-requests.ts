import * as fc from 'fast-check';
import { keyToBytes, type Sent } from '../../../../src/control-plane/etcd/wire/index.ts';

/*
 * Requests for etcd, valid and not. A number in a field whose name ends with "revision" is a distance from the current
 * revision: see atRevision.
 */

export type Request =
  | { readonly method: 'range' | 'put' | 'deleteRange' | 'txn' | 'compact' | 'alarm'; readonly message: object }
  | { readonly method: `lease${'Grant' | 'Revoke' | 'KeepAlive' | 'TimeToLive' | 'Leases'}`; readonly message: object }
  | { readonly method: 'watch'; readonly message: Sent<'WatchRequest'> };

const weighted = <T>(...choices: readonly (readonly [number, fc.Arbitrary<T>])[]) =>
  fc.oneof(...choices.map(([weight, arbitrary]) => ({ weight, arbitrary })));
/** Left out, except once in so many times. */
const onceIn = <T>(times: number, arbitrary: fc.Arbitrary<T>) =>
  weighted<T | undefined>([times - 1, fc.constant(undefined)], [1, arbitrary]);
const flag = (times: number) => onceIn(times, fc.constant(true));
const upTo = (max: number) => fc.integer({ min: 0, max });
const big = (min: number, max: number) => fc.integer({ min, max }).map(BigInt);
const bytesOf = (...texts: string[]) => fc.constantFrom(...texts).map(keyToBytes);

/** At most 12, because Go's sort keeps equal items in their order only in such short lists. */
const knownKey = bytesOf('\0', 'a', 'a\0', 'aa', 'ab', 'b', 'b/1', 'b/2', 'c', '\xed\x95\x9c', '\xff');
const key = weighted([100, knownKey], [1, bytesOf('')]);
const rangeEnd = onceIn(2, weighted([2, knownKey], [1, bytesOf('\0', 'b0', '\xff\xff')]));
const value = bytesOf('', '1', '2', '10', 'x\0y', '\xff', '{"a":1}');
const leaseId = fc.constantFrom(1n, 2n, 3n, -4n, 2n ** 63n - 1n);
const revision = weighted([8, fc.integer({ min: -12, max: 2 })], [1, fc.integer({ min: -150, max: 0 })]);

const range = fc
  .record({
    key,
    rangeEnd,
    limit: onceIn(3, big(-1, 4)),
    revision: onceIn(3, revision),
    sortOrder: onceIn(2, upTo(2)),
    sortTarget: onceIn(2, upTo(4)),
    serializable: flag(4),
    keysOnly: flag(4),
    countOnly: flag(8),
    minModRevision: onceIn(8, revision),
    maxModRevision: onceIn(8, revision),
    minCreateRevision: onceIn(8, revision),
    maxCreateRevision: onceIn(8, revision),
  })
  // With a target and no order, etcd 3.4 takes the limit before it sorts. We sort first.
  .filter(({ limit, sortOrder, sortTarget }) => !(limit && sortTarget && !sortOrder));

const plainPut = { key, value, lease: onceIn(4, leaseId), prevKv: flag(2) };
const put = weighted<object>(
  [8, fc.record(plainPut)],
  [1, fc.record({ ...plainPut, value: onceIn(5, value), ignoreValue: fc.boolean(), ignoreLease: fc.boolean() })],
);
const deleteRange = fc.record({ key, rangeEnd: onceIn(2, rangeEnd), prevKv: flag(2) });

const compare = fc
  .tuple(
    fc.record({ key, rangeEnd: onceIn(3, rangeEnd), result: upTo(3) }),
    fc.oneof(
      fc.record({ target: fc.constant(0), version: big(0, 3) }),
      fc.record({ target: fc.constant(1), createRevision: onceIn(2, revision) }),
      fc.record({ target: fc.constant(2), modRevision: onceIn(2, revision) }),
      fc.record({ target: fc.constant(3), value }),
      fc.record({ target: fc.constant(4), lease: onceIn(2, leaseId) }),
    ),
  )
  .map(([where, what]) => ({ ...where, ...what }));

function txn(depth: number): fc.Arbitrary<object> {
  const operation = weighted<object>(
    [30, fc.record({ range })],
    [30, fc.record({ put: fc.record(plainPut) })],
    [10, fc.record({ deleteRange })],
    [depth === 0 ? 0 : 15, depth === 0 ? fc.constant({}) : fc.record({ txn: txn(depth - 1) })],
  );
  const operations = fc.array(operation, { maxLength: 3 });
  return fc.record({ compare: fc.array(compare, { maxLength: 2 }), success: operations, failure: operations });
}

const oddTxn = fc.oneof(
  fc.constant({ success: [{}] }),
  fc.record({ success: fc.tuple(fc.record({ put })) }),
  fc.tuple(fc.record({ range }), upTo(1)).map(([read, more]) => ({ failure: Array(128 + more).fill(read) })),
);

const watch = weighted<object>(
  [
    1,
    fc.record({
      createRequest: fc.record({
        key,
        rangeEnd,
        startRevision: onceIn(2, revision),
        filters: onceIn(3, fc.subarray([0, 1])),
        prevKv: flag(2),
        watchId: weighted([1, fc.constant(0n)], [9, big(1, 8)]),
      }),
    }),
  ],
  [1, fc.record({ cancelRequest: fc.record({ watchId: big(0, 9) }) })],
);

const call = (weight: number, method: Request['method'], message: fc.Arbitrary<object>) =>
  [weight, fc.record({ method: fc.constant(method), message }) as fc.Arbitrary<Request>] as const;

const request = weighted(
  call(230, 'range', range),
  call(270, 'put', put),
  call(50, 'deleteRange', deleteRange),
  call(250, 'txn', txn(2)),
  call(10, 'txn', oddTxn),
  call(15, 'compact', fc.record({ revision, physical: fc.constant(true) })),
  call(50, 'watch', watch),
  // No lease ends by itself during a run.
  call(45, 'leaseGrant', fc.record({ id: leaseId, ttl: fc.constantFrom(10_000n, 9_000_000_000n, 9_000_000_001n) })),
  call(12, 'leaseRevoke', fc.record({ id: leaseId })),
  call(10, 'leaseKeepAlive', fc.record({ id: leaseId })),
  call(20, 'leaseTimeToLive', fc.record({ id: leaseId, keys: flag(2) })),
  call(8, 'leaseLeases', fc.constant({})),
  call(2, 'alarm', fc.constant({ action: 1, alarm: 1 })),
  call(28, 'alarm', fc.record({ action: fc.constantFrom(0, 2, 2), alarm: fc.constant(1) })),
);

/** The same seed gives the same requests. */
export function randomRequests(seed: number, count: number): Promise<readonly Request[]> {
  return fc.sample(fc.noBias(request), { seed, numRuns: count });
}

/** Turns the distances in a message into revisions. */
export function atRevision(current: number, part: unknown, name = ''): unknown {
  if (typeof part === 'number' && /revision$/i.test(name)) return BigInt(Math.max(1, current + part));
  if (Array.isArray(part)) return part.map((item) => atRevision(current, item));
  if (typeof part !== 'object' || part === null || part instanceof Uint8Array) return part;
  return Object.fromEntries(Object.entries(part).map(([field, inner]) => [field, atRevision(current, inner, field)]));
}
