import { describe, expect, it } from 'vitest';
import { encodeText } from '../../../../src/base/index.ts';
import { afterAllKeys, type MessageView, reviveAsBytes } from '../../../../src/control-plane/etcd/index.ts';
import { openEnsemble } from './ensemble.ts';

const cut = { links: [{ lossPercent: 100 }] };
const timedOut = 'etcdserver: request timed out';

describe('three members of etcd', () => {
  it('have a leader at once, and revive a value once for all', async () => {
    let revivedCount = 0;
    const { clock, put, roles, states } = await openEnsemble({
      revive(bytes, revision) {
        revivedCount++;
        return reviveAsBytes(bytes, revision);
      },
    });
    const startMs = clock.elapsedMs();
    expect(roles()).toBe('etcd-1:Leader etcd-2:Follower etcd-3:Follower');
    expect([await put(2, 'a'), states(), revivedCount]).toEqual([2, ['a=x', 'a=x', 'a=x'], 1]);
    expect(clock.elapsedMs()).toBe(startMs);
  });

  it('carry a write through the loss of the leader, and apply it once', async () => {
    const { clock, members, put, states } = await openEnsemble();
    await put(1, 'a');
    await members.setTrouble('etcd-1', { state: 'Stopped' });
    const startMs = clock.elapsedMs();
    expect([await put(1, 'b'), await put(2, 'c')]).toEqual(['etcdserver: server stopped', 3]);
    expect(clock.elapsedMs() - startMs).toBeLessThanOrEqual(2000);
    await members.setTrouble('etcd-1', {});
    await clock.advance(200);
    expect(states()).toEqual(Array(3).fill('a=x c=x'));
  });

  it('fail after seven seconds without a quorum, answer local reads, and heal', async () => {
    const { clock, members, member, etcd, put, outcome } = await openEnsemble();
    await put(1, 'a');
    for (const name of ['etcd-2', 'etcd-3']) await members.setTrouble(name, { state: 'Stopped' });
    const startMs = clock.elapsedMs();
    expect([await put(1, 'b'), clock.elapsedMs() - startMs]).toEqual([timedOut, 7100]);
    expect(member(1).status()).toMatchObject({ role: 'PreCandidate', votes: ['etcd-1'], isReachable: false });
    expect(await outcome(etcd(1).range({ key: 'a' }))).toBe(timedOut);
    expect(await outcome(etcd(1).keepAlive(1n))).toBe('etcdserver: no leader');
    expect(await etcd(1).execute({ type: 'read', key: 'a' }, { isLocal: true })).toMatchObject({ count: 1 });
    expect(members.entries(2)).toMatchObject([
      { index: 3, holders: ['etcd-1', 'etcd-2', 'etcd-3'], isCommitted: true },
      { index: 4, holders: ['etcd-1'], isCommitted: false, command: { key: 'b' } },
    ]);
    await members.setTrouble('etcd-2', {});
    expect(await put(2, 'c')).toBe(4); // the write that timed out has happened after all
  });

  it('repeat a write whose message was lost, and apply it once', async () => {
    const { members, etcd, outcome } = await openEnsemble();
    await members.setTrouble('etcd-3', { links: [{ lossPercent: 30, delayMs: 200 }] });
    const put = () => etcd(3).execute({ type: 'put', key: 'a', value: encodeText('') });
    await outcome(Promise.all(Array.from({ length: 20 }, put)));
    expect(await outcome(put())).toMatchObject({ revision: 22 });
  });

  it('let only so many writes wait', async () => {
    const { members, etcd } = await openEnsemble();
    await members.setTrouble('etcd-1', { state: 'Paused' });
    const write = () => etcd(1).execute({ type: 'delete', key: 'a' });
    for (let count = 0; count < 20_000; count++) void write();
    await expect(write()).rejects.toThrow('etcdserver: too many requests');
  });

  it('show nothing stale on a leader that was paused and replaced', async () => {
    const { members, etcd, put, outcome } = await openEnsemble();
    await members.setTrouble('etcd-1', { state: 'Paused' });
    await put(2, 'a');
    const read = etcd(1).range({ key: 'a' });
    await members.setTrouble('etcd-1', {});
    expect(await outcome(read)).toMatchObject({ count: 1 });
  });

  it('are as fast as the second fastest disk, and as slow as their links', async () => {
    const { clock, members, put } = await openEnsemble();
    const durationMs = async () => {
      const startMs = clock.elapsedMs();
      await put(1, 'a');
      return clock.elapsedMs() - startMs;
    };
    await members.setTrouble('etcd-2', { diskDelayMs: 3000 });
    expect(await durationMs()).toBe(0);
    await members.setTrouble('etcd-3', { links: [{ peer: 'etcd-1', delayMs: 40 }] });
    expect(await durationMs()).toBe(80);
  });

  it('send a snapshot to a member that was cut off for long, and close its watches', async () => {
    const { clock, members, etcd, put, states } = await openEnsemble({ testing: { keptEntries: 2 } });
    const seen: (string | undefined)[] = [];
    members.observe((message?: MessageView) => message?.type === 'snapshot' && seen.push(message.to));
    const onClose = ({ code }: { code: string }) => seen.push(code);
    etcd(3).watch({ key: '', rangeEnd: afterAllKeys, startRevision: 0, onEvents: () => undefined, onClose });
    await members.setTrouble('etcd-3', cut);
    for (let count = 0; count < 10; count++) await put(1, 'a', String(count));
    await clock.advance(1000);
    await members.setTrouble('etcd-3', {});
    await clock.advance(200);
    await members.setTrouble('etcd-3', { state: 'Stopped' });
    await members.setTrouble('etcd-3', cut);
    expect([seen, states()]).toEqual([['etcd-3', 'compacted'], Array(3).fill('a=9')]);
  });

  it('keep their leader when the process has stood still, and leave no timer', async () => {
    const { clock, members, member } = await openEnsemble();
    clock.jump(3_600_000, 'macos');
    await clock.advance(3000);
    expect(member(1).status()).toMatchObject({ role: 'Leader', term: 1 });
    await members.close();
    expect(clock.pendingCount).toBe(0);
  });

  it('refuse to grow beyond the quota, all in the same way', async () => {
    const { put, states } = await openEnsemble({ quotaBytes: 10 });
    expect([await put(2, 'a'), await put(3, 'b')]).toEqual([2, expect.stringContaining('database space exceeded')]);
    expect(states()).toEqual(Array(3).fill('a=x'));
  });

  it('end a lease on time, and later but never earlier under a new leader', async () => {
    const { clock, members, etcd, outcome } = await openEnsemble();
    const keyCountAfter = async (durationMs: number) => {
      await clock.advance(durationMs);
      return etcd(3).status().keyCount;
    };
    await etcd(2).execute({ type: 'grant', lease: 7n, ttlSeconds: 5 });
    await etcd(2).execute({ type: 'put', key: 'a', value: encodeText(''), lease: 7n });
    await clock.advance(4000);
    await members.setTrouble('etcd-1', { state: 'Paused' });
    expect(await outcome(etcd(3).keepAlive(7n))).toBe(5);
    await members.setTrouble('etcd-1', {}); // it believes that the lease is over
    expect([await keyCountAfter(4999), await keyCountAfter(1)]).toEqual([1, 0]);
  });
});

describe('changes of the members', () => {
  it('grow to five and shrink to one, and the files remember it', async () => {
    const { world, members, put, roles, states } = await openEnsemble();
    await put(1, 'a');
    await members.promote((await members.add()).name);
    await members.add();
    expect(roles()).toBe('etcd-1:Leader etcd-2:Follower etcd-3:Follower etcd-4:Follower etcd-5:Learner');
    await expect(members.moveLeader('etcd-5')).rejects.toThrow('etcdserver: bad leader transferee');
    await expect(members.add()).rejects.toThrow('this etcd has at most 5 members');
    await members.promote('etcd-5');
    await members.moveLeader('etcd-4');
    await put(5, 'b');
    expect(states()).toEqual(Array(5).fill('a=x b=x'));
    for (const number of [4, 1, 2, 3]) await members.remove(`etcd-${number}`);
    await members.close();
    expect(await world.disk.list('')).toEqual(['etcd-5']);
    const again = await openEnsemble({}, world);
    expect([again.roles(), again.states()]).toEqual(['etcd-5:Leader', ['a=x b=x']]);
  });

  it('refuse a removal after which there is no quorum', async () => {
    const { members, roles } = await openEnsemble();
    await members.setTrouble('etcd-3', { state: 'Stopped' });
    await expect(members.remove('etcd-2')).rejects.toThrow('not enough started members');
    await members.remove('etcd-3');
    expect(roles()).toBe('etcd-1:Leader etcd-2:Follower');
  });

  it('finish a removal that timed out, once it is committed', async () => {
    const { clock, members, outcome } = await openEnsemble();
    await members.setTrouble('etcd-2', { diskDelayMs: 10_000 });
    expect(await outcome(members.remove('etcd-3'))).toBe(timedOut);
    await clock.advance(4000);
    expect(members.list().map(({ name }) => name)).toEqual(['etcd-1', 'etcd-2']);
  });
});
