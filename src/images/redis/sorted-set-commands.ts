import type { Work } from '../../linux/lib/index.ts';
import type { SortedSet } from './keyspace.ts';
import {
  type Call,
  type RedisCommands,
  gather,
  refuse,
  toFloat,
  toInteger,
  toPairs,
  toSlice,
} from './redis-command.ts';
import type { Reply } from './resp.ts';

/** Redis: t_zset.c. */
export const sortedSetCommands: RedisCommands = {
  zadd: [-4, 'adds', add],
  zincrby: [4, 'adds', (call, key, step, member) => add(call, key, 'incr', step, member)],
  zrem: [-3, 'changes', (call, key, ...members) => remove(call, key, members)],
  zremrangebyscore: [4, 'changes', removeBetween],
  zcard: [2, 'reads', ({ keys }, key) => keys.read(key, 'zset').order.length],
  zcount: [4, 'reads', ({ keys }, key, low, high) => between(keys.read(key, 'zset'), low, high).length],
  zscore: [3, 'reads', ({ keys }, key, member) => scoreOf(keys.read(key, 'zset'), member)],
  'zrank zrevrank': [3, 'reads', rank],
  'zrange zrevrange zrangebyscore zrevrangebyscore': [-4, 'reads', range],
};

function scoreOf({ scores }: SortedSet, member: string): Reply {
  return scores.has(member) ? { kind: 'double', text: `${scores.get(member)}`.replace('Infinity', 'inf') } : null;
}

/** How many members come before a place, by binary search. `isBefore` decides for members with this very score. */
function placeOf({ order, scores }: SortedSet, score: number, isBefore: (member: string) => boolean): number {
  let [low, high] = [0, order.length];
  while (low < high) {
    const middle = (low + high) >> 1;
    const member = order[middle] as string;
    const other = scores.get(member) as number;
    if (other < score || (other === score && isBefore(member))) low = middle + 1;
    else high = middle;
  }
  return low;
}

const indexOf = (set: SortedSet, member: string) =>
  placeOf(set, set.scores.get(member) ?? 0, (other) => other < member);

function takeOut(set: SortedSet, member: string): boolean {
  if (set.scores.has(member)) set.order.splice(indexOf(set, member), 1);
  return set.scores.delete(member);
}

function* add(call: Call, key: string, ...words: string[]): Work<Reply> {
  const flags = new Set<string | undefined>();
  while (/^(?:nx|xx|gt|lt|ch|incr)$/i.test(words[0] ?? '')) flags.add(words.shift()?.toLowerCase());
  if (words.length % 2 !== 0 || words.length === 0) refuse();
  if (flags.has('nx') && flags.has('xx')) refuse('XX and NX options at the same time are not compatible');
  if (flags.has('incr') && words.length > 2) refuse('INCR option supports a single increment-element pair');
  const pairs = toPairs(call, words).map(([score, member]) => [toFloat(score), member] as const);
  const set = call.keys.read(key, 'zset');
  let count = 0;
  let hasChanged = false;
  for (const [given, member] of pairs) {
    const old = set.scores.get(member);
    const score = given + (flags.has('incr') ? (old ?? 0) : 0);
    if (Number.isNaN(score)) refuse('resulting score is not a number (NaN)');
    if (flags.has(old === undefined ? 'xx' : 'nx')) continue;
    if (old !== undefined && ((flags.has('gt') && score <= old) || (flags.has('lt') && score >= old))) continue;
    takeOut(set, member);
    set.scores.set(member, score);
    set.order.splice(indexOf(set, member), 0, member);
    call.keys.store(key, 'zset', set, flags.has('incr') && old !== score ? 'zincr' : undefined);
    hasChanged ||= old !== score;
    if (flags.has('incr')) return scoreOf(set, member);
    if (old === undefined || (flags.has('ch') && old !== score)) count++;
    yield;
  }
  if (hasChanged) call.keys.notify('zadd', key);
  return flags.has('incr') ? null : count;
}

function* remove({ keys, name }: Call, key: string, members: readonly string[]): Work<Reply> {
  const set = keys.read(key, 'zset');
  const { length } = yield* gather(members, (member) => (takeOut(set, member) ? [member] : []));
  if (length > 0) keys.store(key, 'zset', set, name);
  return length;
}

function removeBetween(call: Call, key: string, low: string, high: string): Work<Reply> {
  return remove(call, key, between(call.keys.read(key, 'zset'), low, high));
}

function rank({ keys, name }: Call, key: string, member: string): Reply {
  const set = keys.read(key, 'zset');
  if (!set.scores.has(member)) return null;
  return name === 'zrank' ? indexOf(set, member) : set.order.length - 1 - indexOf(set, member);
}

/** A score after `(` is left out. */
function between(set: SortedSet, low: string, high: string): string[] {
  const place = (bound: string, isAfter: boolean) =>
    placeOf(set, toFloat(bound.replace(/^\(/, ''), 'min or max is not a float'), () => isAfter);
  return set.order.slice(place(low, low.startsWith('(')), place(high, !high.startsWith('(')));
}

function* range({ keys, name, session }: Call, key: string, from: string, to: string, ...rest: string[]): Work<Reply> {
  const words = rest.map((word) => word.toLowerCase());
  const [, offset, count] = words.includes('limit') ? words.splice(words.indexOf('limit'), 3) : ['', '0', '-1'];
  if (words.some((word) => !['rev', 'byscore', 'withscores'].includes(word))) refuse();
  const has = (word: string) => name.includes(word) || words.includes(word);
  const set = keys.read(key, 'zset');
  let members: string[];
  if (has('byscore')) members = has('rev') ? between(set, to, from).reverse() : between(set, from, to);
  else members = (has('rev') ? set.order.toReversed() : set.order).slice(...toSlice(set.order.length, from, to));
  members = members.slice(toInteger(offset)).slice(0, toInteger(count) < 0 ? undefined : Number(count));
  if (!has('withscores')) return members;
  return yield* gather(members, (member): Reply[] => {
    const pair = [member, scoreOf(set, member)];
    return session.protocol === 3 ? [pair] : pair;
  });
}
