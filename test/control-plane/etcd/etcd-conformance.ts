import { describe, expect, it, onTestFinished } from 'vitest';
import { decodeText, encodeText } from '../../../src/base/index.ts';
import {
  type Answer,
  afterAllKeys,
  type Command,
  type Condition,
  type Etcd,
  type Read,
  type Step,
  type StoreError,
} from '../../../src/control-plane/etcd/index.ts';
import { putNow } from './store-conformance.ts';

/** A new, empty etcd, and a way to let the time of its leases pass. */
export interface EtcdUnderTest {
  readonly etcd: Etcd;
  readonly advance: (durationMs: number) => Promise<void>;
}

const all = { key: '\0', rangeEnd: afterAllKeys };
const put = (key: string, text: string | undefined, lease?: bigint | 'keep'): Step => ({
  type: 'put',
  key,
  value: text === undefined ? undefined : encodeText(text),
  ...(lease === undefined ? {} : { lease }),
});
const get = (options: Partial<Read> = {}): Step => ({ type: 'read', ...all, ...options });
const del = (key: string, rangeEnd?: string): Step => ({ type: 'delete', key, ...(rangeEnd ? { rangeEnd } : {}) });
const txn = (conditions: Condition[], success: Step[], failure: Step[] = []): Step => ({
  type: 'transaction',
  conditions,
  success,
  failure,
});
const grant = (lease: bigint, ttlSeconds: number): Command => ({ type: 'grant', lease, ttlSeconds });
const sorted = (by: NonNullable<Read['sort']>['by'], isDescending = false) => ({ sort: { by, isDescending } });
const exists = (key: string): Condition => ({ key, target: 'version', relation: '>', operand: 0 });
const valueIs = (key: string, relation: Condition['relation'], text: string): Condition => ({
  key,
  target: 'value',
  relation,
  operand: encodeText(text),
});
const many = (count: number) => Array.from({ length: count }, (_, index) => del(`x${index}`));

/** Commands in order, each with the answer of etcd 3.4: its revision and what it says, or its error. */
const scripts: Readonly<Record<string, readonly (readonly [Command, string])[]>> = {
  'sorts and bounds a range before it limits it, and counts the whole range': [
    [put('b', 'x'), '2'],
    [put('\xff', ''), '3'],
    [put('a', 'y'), '4'],
    [put('b', 'xx'), '5 was b=x'],
    [get(), '5 a=y b=xx \xff= of 3'],
    [get({ ...sorted('key', true), limit: 2 }), '5 \xff= b=xx of 3 and more'],
    [get(sorted('value')), '5 \xff= b=xx a=y of 3'],
    [get(sorted('version', true)), '5 b=xx a=y \xff= of 3'],
    [get({ ...sorted('createRevision'), limit: 1 }), '5 b=xx of 3 and more'],
    [get({ ...sorted('modRevision'), revision: 4 }), '5 b=x \xff= a=y of 3'],
    [get({ bounds: { modRevisionMin: 4 }, limit: 2 }), '5 a=y b=xx of 3'],
    [get({ bounds: { createRevisionMin: 3, modRevisionMax: 3 } }), '5 \xff= of 3'],
    [get({ countOnly: true, limit: 1 }), '5 of 3'],
    [get({ key: 'b', rangeEnd: 'a' }), '5 of 0'],
    [get({ limit: -1, revision: -1 }), '5 a=y b=xx \xff= of 3'],
    [get({ key: '' }), 'etcdserver: key is not provided'],
    [del('a', 'c'), '6 a=y b=xx'],
    [del('a', 'c'), '6'],
  ],
  'compares every key of a range, and a missing key as zeros without a value': [
    [txn([], [put('a', '1'), put('b', '2')]), '2 yes (2, 2)'],
    [txn([valueIs('a', '=', '1'), valueIs('b', '>', '11'), valueIs('a', '<', '10')], []), '2 yes ()'],
    [txn([{ ...valueIs('a', '!=', '2'), rangeEnd: 'c' }], []), '2 no ()'],
    [txn([valueIs('c', '!=', '1')], []), '2 no ()'],
    [txn([{ key: 'c', target: 'createRevision', relation: '=', operand: 0 }], []), '2 yes ()'],
    [txn([{ ...all, target: 'modRevision', relation: '<', operand: 3 }], []), '2 yes ()'],
    [txn([{ key: 'a', target: 'lease', relation: '=', operand: 0n }], []), '2 yes ()'],
    [txn([exists('a'), exists('c')], [del('a')], [del('b')]), '3 no (3 b=2)'],
  ],
  'decides all conditions first, and lets a read see the steps before it': [
    [
      txn([], [get(), put('a', '1'), get(), txn([exists('a')], [put('b', 'yes')], [put('b', 'no')]), get()]),
      '2 yes (1 of 0, 2, 2 a=1 of 1, no (2), 2 a=1 b=no of 2)',
    ],
    [txn([], [del('a'), del('a', 'c'), get({ revision: 2 })]), '3 yes (3 a=1, 3 b=no, 3 a=1 b=no of 2)'],
    [txn([], [put('a', '2'), get({ revision: 4 })]), 'etcdserver: mvcc: required revision is a future revision'],
    [txn([], [put('a', '2'), put('b', undefined)]), 'etcdserver: key not found'],
    [txn([], [get()], [get({ revision: 9 }), put('b', undefined)]), '3 yes (3 of 0)'],
  ],
  'refuses a transaction that is too long, too large, or may write a key twice': [
    [txn([], [], [put('a', '1'), put('a', '2')]), 'etcdserver: duplicate key given in txn request'],
    [txn([], [put('b', '1'), del('a', 'c')]), 'etcdserver: duplicate key given in txn request'],
    [txn([], [txn([], [], [del('a')]), put('a', '1')]), 'etcdserver: duplicate key given in txn request'],
    [txn([], [put('a', '1'), del('a', afterAllKeys)]), '2 yes (2, 2 a=1)'],
    [txn([], [], many(128)), '2 yes ()'],
    [txn([], [], many(129)), 'etcdserver: too many operations in txn request'],
    [txn([], [], [txn([], many(128))]), 'etcdserver: too many operations in txn request'],
    [put('a', 'x'.repeat(1536 * 1024)), 'etcdserver: request is too large'],
    [put('a', 'x'.repeat(1536 * 1024 - 100)), '3'],
  ],
  'keeps the revision of a compaction, and nothing before it': [
    [put('a', '1'), '2'],
    [put('a', '2'), '3 was a=1'],
    [{ type: 'compact', revision: 4 }, 'etcdserver: mvcc: required revision is a future revision'],
    [{ type: 'compact', revision: 3 }, '3'],
    [{ type: 'compact', revision: 3 }, 'etcdserver: mvcc: required revision has been compacted'],
    [get({ revision: 2 }), 'etcdserver: mvcc: required revision has been compacted'],
    [txn([], [del('a'), get({ revision: 2 })]), 'etcdserver: mvcc: required revision has been compacted'],
    [get({ revision: 3 }), '3 a=2 of 1'],
  ],
  'deletes the keys that a lease has when it is revoked, in one revision': [
    [grant(1n, 60), '1 for 60 s'],
    [grant(1n, 5), 'etcdserver: lease already exists'],
    [grant(2n, 9_000_000_001), 'etcdserver: too large lease TTL'],
    [put('a', undefined, 2n), 'etcdserver: requested lease not found'],
    [put('a', '1', 'keep'), 'etcdserver: key not found'],
    [grant(-2n, 0), '1 for 2 s'],
    [txn([], [put('a', '1', 1n), put('b', '1', 1n), put('c', '1', 1n), put('d', '1')]), '2 yes (2, 2, 2, 2)'],
    [
      txn([], [put('a', '2', 'keep'), put('b', '2'), put('d', undefined, 1n)]),
      '3 yes (3 was a=1#1, 3 was b=1#1, 3 was d=1)',
    ],
    [get(), '3 a=2#1 b=2 c=1#1 d=1#1 of 4'],
    [{ type: 'revoke', lease: 1n }, '4'],
    [{ type: 'revoke', lease: 1n }, 'etcdserver: requested lease not found'],
    [get(), '4 b=2 of 1'],
  ],
  'only reads and deletes while the alarm is raised': [
    [put('a', '1'), '2'],
    [{ type: 'alarm', isRaised: true }, '2'],
    [put('a', ''), 'etcdserver: mvcc: database space exceeded'],
    [txn([], [], [put('a', '')]), 'etcdserver: mvcc: database space exceeded'],
    [grant(1n, 60), 'etcdserver: mvcc: database space exceeded'],
    [txn([], [get(), del('a')]), '3 yes (2 a=1 of 1, 3 a=1)'],
    [{ type: 'alarm', isRaised: false }, '3'],
    [put('a', '1'), '4'],
  ],
};

/** What every member of etcd has to do beyond describeStore. */
export function describeEtcd(name: string, openNew: () => Promise<EtcdUnderTest>): void {
  const open = async () => {
    const opened = await openNew();
    onTestFinished(() => opened.etcd.close());
    return opened;
  };

  describe(`the etcd interface on ${name}`, () => {
    it.each(Object.entries(scripts))('%s', async (_, script) => {
      const { etcd } = await open();
      const answers: string[] = [];
      for (const [command] of script)
        answers.push(await etcd.execute(command).then(told, (error: StoreError) => error.message));
      expect(answers).toEqual(script.map(([, answer]) => answer));
    });

    it('ends a lease when nobody keeps it alive, and never early', async () => {
      const { etcd, advance } = await open();
      for (const command of [grant(1n, 100), grant(2n, 10), put('b', '1', 2n), put('a', '1', 2n)])
        await etcd.execute(command);
      await advance(6000);
      expect([await etcd.keepAlive(2n), await etcd.keepAlive(3n)]).toEqual([10, undefined]);
      await advance(8200);
      expect(await etcd.lease(2n)).toEqual({ id: 2n, grantedSeconds: 10, remainingSeconds: 1, keys: ['a', 'b'] });
      expect((await etcd.leases()).toSorted()).toEqual([1n, 2n]);
      await advance(3000);
      expect([await etcd.lease(2n), await etcd.keepAlive(2n), await etcd.leases()]).toEqual([
        undefined,
        undefined,
        [1n],
      ]);
      expect(told(await etcd.execute(get()))).toBe('4 of 0');
    });

    it("shares keys, leases and the alarm with the API server's door, and gives all of it as contents", async () => {
      const { etcd } = await open();
      for (const command of [grant(1n, 60), put('a', '1', 1n), put('b', '1', 1n)]) await etcd.execute(command);
      await putNow(etcd, 'a', '2');
      await etcd.execute({ type: 'alarm', isRaised: true });
      await expect(putNow(etcd, 'c', '1')).rejects.toMatchObject({ code: 'no-space' });
      const { revision, items, leases, isAlarmRaised } = etcd.contents();
      expect([revision, items.map(toldItem), leases, isAlarmRaised, etcd.isFull()]).toEqual([
        4,
        ['a=2', 'b=1#1'],
        [{ id: 1n, ttlSeconds: 60 }],
        true,
        true,
      ]);
      expect((await etcd.lease(1n))?.keys).toEqual(['b']);
    });

    it('gives the history in bounded parts, from the revision of the last compaction on', async () => {
      const { etcd } = await open();
      for (const key of ['a', 'a', 'other', 'a', 'a']) await etcd.execute(put(key, 'x'.repeat(600_000)));
      await etcd.execute({ type: 'compact', revision: 3 });
      const part = (revision: number) => {
        const { changes, nextRevision } = etcd.history({ key: 'a' }, revision);
        const events = changes.flatMap((change) => change.events);
        return [
          ...events.map(({ keyValue, previous }) => `${keyValue.modRevision} was ${previous?.modRevision}`),
          nextRevision,
        ];
      };
      expect([part(3), part(6), part(7)]).toEqual([['3 was undefined', '5 was 3', 6], ['6 was 5', 7], [7]]);
      expect(() => part(2)).toThrow('etcdserver: mvcc: required revision has been compacted');
    });
  });
}

const toldItem = ({ key, value, lease }: Answer<Read>['items'][number]): string =>
  `${key}=${decodeText(value.bytes())}${lease === undefined ? '' : `#${lease}`}`;

function told(answer: Answer): string {
  return [answer.revision, ...details(answer)].join(' ');
}

function details(answer: Answer): readonly string[] {
  switch (answer.type) {
    case 'read':
      return [...answer.items.map(toldItem), `of ${answer.count}${answer.more ? ' and more' : ''}`];
    case 'put':
      return answer.previous === undefined ? [] : [`was ${toldItem(answer.previous)}`];
    case 'delete':
      return answer.previous.map(toldItem);
    case 'transaction': {
      // etcd gives no revision for an inner transaction.
      const inner = answer.answers.map((step) => (step.type === 'transaction' ? details(step).join(' ') : told(step)));
      return [answer.succeeded ? 'yes' : 'no', `(${inner.join(', ')})`];
    }
    case 'grant':
      return [`for ${answer.ttlSeconds} s`];
    default:
      return [];
  }
}
