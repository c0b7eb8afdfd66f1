import { describe, expect, it } from 'vitest';
import type { Message } from '../../../../src/control-plane/etcd/raft/core/index.ts';
import { Group } from './group.ts';

/** A group that a leads in term 1. */
function led(voters: string, others = ''): Group {
  const group = new Group(voters, others);
  group.act('a', (raft) => raft.campaign());
  return group;
}
const propose = (group: Group, id: string, ...data: string[]) =>
  group.act(id, (raft) => data.map((item) => raft.propose(item)));
const applied = (group: Group, ids: string) => [...ids].map((id) => group.node(id).applied.join(''));

describe('elections', () => {
  it('makes the member whose timeout ends first the leader', () => {
    const group = new Group('abc');
    group.tick(9);
    expect(group.roles).toBe('a:follower@0 b:follower@0 c:follower@0');
    group.tick(50);
    expect(group.roles).toBe('a:leader@1 b:follower@1 c:follower@1');
  });

  it('lets a member that was cut off come back without a new term', () => {
    const group = led('abc');
    group.split('ab');
    group.tick(50);
    expect(group.roles).toBe('a:leader@1 b:follower@1 c:pre-candidate@1');
    group.split('abc');
    group.act('c', (raft) => raft.campaign());
    group.tick(1);
    expect(group.roles).toBe('a:leader@1 b:follower@1 c:follower@1');
  });

  it('lets a leader without a quorum step down, and drops what it could not commit', () => {
    const group = led('abc');
    group.split('bc');
    propose(group, 'a', 'x');
    group.tick(12);
    expect(group.roles).toBe('a:follower@1 b:leader@2 c:follower@2');
    propose(group, 'c', 'y');
    group.split('abc');
    group.tick(1);
    expect(applied(group, 'abc')).toEqual(['y', 'y', 'y']);
  });

  it('gives no vote to a member that lacks a committed entry', () => {
    const group = led('abc');
    group.split('ac');
    propose(group, 'a', 'x');
    group.split('bc');
    group.tick(13);
    expect(group.roles).toBe('a:follower@1 b:follower@2 c:leader@2');
    expect(applied(group, 'bc')).toEqual(['x', 'x']);
  });

  it('remembers its vote after a crash', () => {
    const group = led('abc');
    group.node('b').restart();
    const last = { index: 9, term: 1 };
    group.split();
    group.act('b', (raft) => raft.step({ type: 'vote', from: 'c', to: 'b', term: 1, last, isTransfer: false }));
    expect(group.sent.at(-1)).toEqual({ type: 'vote-answer', from: 'b', to: 'c', term: 1, isGranted: false });
  });

  it('hands over to a follower once it has the whole log', () => {
    const group = led('abc');
    group.split('ab');
    propose(group, 'a', 'x');
    group.act('a', (raft) => raft.transferLeadership('c'));
    expect(propose(group, 'a', 'y')).toEqual([false]);
    group.split('abc');
    group.tick(1);
    expect([group.roles, applied(group, 'c')]).toEqual(['a:follower@2 b:follower@2 c:leader@2', ['x']]);
  });

  it('goes on leading if the chosen follower does not answer', () => {
    const group = led('abc');
    group.split('ab');
    group.act('a', (raft) => raft.transferLeadership('c'));
    group.tick(10);
    expect(propose(group, 'a', 'x')).toEqual([true]);
  });
});

describe('replication', () => {
  it('commits an entry when the disks of a quorum have it, with or without the leader', () => {
    const group = led('abc');
    for (const id of 'ab') group.node(id).isDiskStuck = true;
    propose(group, 'a', 'x');
    expect(applied(group, 'abc')).toEqual(['', '', '']);
    group.node('b').isDiskStuck = false;
    group.settle();
    expect(applied(group, 'abc')).toEqual(['', 'x', 'x']);
  });

  it('does not commit an entry of an earlier term by counting its copies (figure 8)', () => {
    const group = led('abcde');
    const elect = (id: string, voters: string, alsoPasses: (message: Message) => boolean) => {
      for (const other of 'abcde') group.node(other).restart();
      group.passes = (message) =>
        voters.includes(message.from) &&
        voters.includes(message.to) &&
        (message.type.includes('vote') || alsoPasses(message));
      for (let attempt = 0; attempt < 2; attempt++) group.act(id, (raft) => raft.campaign());
    };
    group.split('ab');
    propose(group, 'a', 'x');
    elect('e', 'cde', () => false);
    elect('a', 'abc', (message) => message.type !== 'append' || message.to === 'b' || group.node('c').terms === '1');
    expect([...'abcde'].map((id) => group.node(id).terms)).toEqual(['1 1 3', '1 1 3', '1 1', '1', '1 2']);
    expect(applied(group, 'abc')).toEqual(['', '', '']);
    elect('e', 'cde', () => true);
    group.split('abcde');
    group.tick(1);
    expect([...'abcde'].map((id) => group.node(id).terms)).toEqual(Array(5).fill('1 2 4'));
  });

  it('sends entries without waiting for answers, and finds those that were lost', () => {
    const group = led('abc');
    group.split('ab');
    group.sent.length = 0;
    for (const data of 'xyz') propose(group, 'a', data);
    const toC = group.sent.flatMap((message) =>
      message.type === 'append' && message.to === 'c' ? message.entries : [],
    );
    expect(toC.map(({ data }) => data)).toEqual(['x', 'y', 'z']);
    group.split('abc');
    group.tick(1);
    expect(applied(group, 'c')).toEqual(['xyz']);
  });

  it('changes nothing when the network repeats every message, in reverse order', () => {
    const group = led('abc');
    propose(group, 'b', 'x', 'y');
    for (const message of group.sent.toReversed()) group.act(message.to, (raft) => raft.step(message));
    expect([group.roles, applied(group, 'abc')]).toEqual(['a:leader@1 b:follower@1 c:follower@1', ['xy', 'xy', 'xy']]);
  });

  it('sends a snapshot to a follower whose entries are gone, and again if it is lost', () => {
    const group = led('abc');
    group.split('ab');
    propose(group, 'a', 'x', 'y');
    group.act('a', (raft) => raft.compact(3));
    group.passes = ({ type }) => type !== 'snapshot';
    group.tick(5);
    group.split('abc');
    propose(group, 'a', 'z');
    group.tick(10);
    expect(group.sent.filter(({ type }) => type === 'snapshot')).toHaveLength(2);
    group.node('c').restart();
    expect(applied(group, 'c')).toEqual(['xyz']);
  });
});

describe('reads', () => {
  it('tells the leader and its followers the commit index, with one round of heartbeats for many reads', () => {
    const group = led('abc');
    propose(group, 'a', 'x');
    group.sent.length = 0;
    group.act('a', (raft) => ['p', 'q'].map((id) => raft.read(id)));
    expect(group.sent.filter(({ type }) => type === 'heartbeat')).toHaveLength(2);
    group.act('b', (raft) => raft.read('r'));
    expect([group.node('a').reads, group.node('b').reads]).toEqual([['p@2', 'q@2'], ['r@2']]);
  });

  it('answers no read on a leader that was replaced without knowing it', () => {
    const group = led('abc');
    group.split('bc');
    group.tick(12, 'bc');
    group.act('a', (raft) => raft.read('p'));
    expect([group.roles, group.node('a').reads]).toEqual(['a:leader@1 b:leader@2 c:follower@2', []]);
  });

  it('lets a read wait until the new leader has committed an entry of its term', () => {
    const group = new Group('abc');
    group.passes = ({ type }) => type !== 'append';
    group.act('a', (raft) => raft.campaign());
    group.act('a', (raft) => raft.read('p'));
    expect(group.node('a').reads).toEqual([]);
    group.split('abc');
    group.tick(1);
    expect(group.node('a').reads).toEqual(['p@1']);
  });
});

describe('membership', () => {
  const change = (group: Group, type: 'add-learner' | 'promote' | 'remove', id: string) =>
    group.act('a', (raft) => raft.changeMembership({ type, id }));

  it('counts a learner only after it has caught up and was promoted', () => {
    const group = led('abc', 'd');
    group.split('abc');
    expect([change(group, 'add-learner', 'd'), change(group, 'promote', 'd')]).toEqual([undefined, 'behind']);
    group.split('ad');
    propose(group, 'a', 'x');
    group.tick(1);
    expect([group.node('d').terms, applied(group, 'ad')]).toEqual(['1 1 1', ['', '']]);
    group.split('abd');
    expect(change(group, 'promote', 'd')).toBeUndefined();
    group.split('ab');
    propose(group, 'a', 'y');
    expect(applied(group, 'a')).toEqual(['x']);
  });

  it('makes one change at a time, and forgets a change that was not committed', () => {
    const group = led('abcde');
    group.split('bcde');
    expect([change(group, 'remove', 'e'), change(group, 'remove', 'd')]).toEqual([undefined, 'busy']);
    group.tick(12);
    group.split('abcde');
    group.tick(1);
    expect(group.node('a').raft.state.log.membership.voters.join('')).toBe('abcde');
  });

  it('shrinks to one member, which commits alone', () => {
    const group = led('abc');
    expect([...'bcad'].map((id) => change(group, 'remove', id))).toEqual([
      undefined,
      undefined,
      'is-leader',
      'not-found',
    ]);
    group.tick(30);
    propose(group, 'a', 'x');
    expect(applied(group, 'abc')).toEqual(['x', '', '']);
  });
});
