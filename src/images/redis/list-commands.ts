import type { Work } from '../../linux/lib/index.ts';
import {
  type Call,
  type RedisCommands,
  gather,
  refuse,
  toCount,
  toFloat,
  toInteger,
  toSlice,
} from './redis-command.ts';
import { type Reply, ok } from './resp.ts';

/** Redis: t_list.c. */
export const listCommands: RedisCommands = {
  'lpush rpush lpushx rpushx': [-3, 'adds', push],
  'lpop rpop': [-2, 'changes', pop],
  'blpop brpop': [-3, 'changes', popOrWait],
  llen: [2, 'reads', ({ keys }, key) => keys.read(key, 'list').length],
  lindex: [3, 'reads', ({ keys }, key, index) => keys.read(key, 'list').at(toInteger(index)) ?? null],
  lrange: [4, 'reads', range],
  ltrim: [4, 'changes', trim],
  lset: [4, 'adds', replace],
  linsert: [5, 'adds', insert],
  lrem: [4, 'changes', remove],
  lmove: [5, 'adds', move],
  rpoplpush: [3, 'adds', (call, from, to) => move(call, from, to, 'right', 'left')],
  blmove: [6, 'adds', (call, from, to, out, into, time) => move(call, from, to, out, into) ?? wait(call, time)],
  brpoplpush: [4, 'adds', (call, from, to, time) => move(call, from, to, 'right', 'left') ?? wait(call, time)],
};

function push({ keys, name }: Call, key: string, ...items: string[]): Reply {
  const list = keys.read(key, 'list');
  if (name.endsWith('x') && list.length === 0) return 0;
  if (name.startsWith('l')) list.unshift(...items.reverse());
  else list.push(...items);
  keys.store(key, 'list', list, name.startsWith('l') ? 'lpush' : 'rpush');
  return list.length;
}

function pop({ keys, name }: Call, key: string, count?: string): Reply {
  const wanted = toCount(count ?? '1');
  const list = keys.read(key, 'list');
  if (list.length === 0) return count === undefined ? null : { kind: 'no array' };
  const items = name.includes('l') ? list.splice(0, wanted) : list.splice(Math.max(0, list.length - wanted)).reverse();
  if (wanted > 0) keys.store(key, 'list', list, name.includes('l') ? 'lpop' : 'rpop');
  return count === undefined ? (items[0] ?? null) : items;
}

function popOrWait(call: Call, ...words: string[]): Reply {
  const key = words.slice(0, -1).find((name) => call.keys.read(name, 'list').length > 0);
  return key === undefined ? wait(call, words.at(-1) ?? '') : [key, pop(call, key)];
}

function wait({ session }: Call, time: string): Reply {
  const seconds = toFloat(time, 'timeout is not a float or out of range');
  if (seconds < 0) refuse('timeout is negative');
  session.waitsMs = seconds === 0 ? Infinity : seconds * 1000;
  return { kind: 'no array' };
}

function range({ keys }: Call, key: string, first: string, last: string): string[] {
  const list = keys.read(key, 'list');
  return list.slice(...toSlice(list.length, first, last));
}

function trim(call: Call, key: string, first: string, last: string): Reply {
  call.keys.store(key, 'list', range(call, key, first, last), 'ltrim');
  return ok;
}

function replace({ keys }: Call, key: string, index: string, item: string): Reply {
  const list = keys.read(key, 'list');
  if (list.at(toInteger(index)) === undefined) refuse(list.length === 0 ? 'no such key' : 'index out of range');
  list.splice(Number(index), 1, item);
  keys.store(key, 'list', list, 'lset');
  return ok;
}

function insert({ keys }: Call, key: string, side: string, neighbour: string, item: string): Reply {
  if (!/^(?:before|after)$/i.test(side)) refuse();
  const list = keys.read(key, 'list');
  const at = list.indexOf(neighbour);
  if (at < 0) return list.length === 0 ? 0 : -1;
  list.splice(at + Number(side.toLowerCase() === 'after'), 0, item);
  keys.store(key, 'list', list, 'linsert');
  return list.length;
}

function* remove({ keys }: Call, key: string, count: string, unwanted: string): Work<Reply> {
  let left = Math.abs(toInteger(count)) || Infinity;
  const turn = (items: string[]) => (count.startsWith('-') ? items.toReversed() : items);
  const list = keys.read(key, 'list');
  const kept = turn(yield* gather(turn(list), (item) => (item === unwanted && left-- > 0 ? [] : [item])));
  if (kept.length < list.length) keys.store(key, 'list', kept, 'lrem');
  return list.length - kept.length;
}

function move(call: Call, from: string, to: string, out: string, into: string): Reply {
  const side = (word: string) => (/^(?:left|right)$/i.test(word) ? word.slice(0, 1).toLowerCase() : refuse());
  const [popping, pushing] = [`${side(out)}pop`, `${side(into)}push`];
  call.keys.read(to, 'list'); // a wrong type must not lose the item
  const item = pop({ ...call, name: popping }, from);
  if (typeof item === 'string') push({ ...call, name: pushing }, to, item);
  return item;
}
