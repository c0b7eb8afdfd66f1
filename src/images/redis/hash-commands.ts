import type { Work } from '../../linux/lib/index.ts';
import { type Call, type RedisCommands, addFloats, addLongs, gather, toLong, toPairs } from './redis-command.ts';
import { type Reply, ok } from './resp.ts';

/** Redis: t_hash.c. */
export const hashCommands: RedisCommands = {
  'hset hmset': [-4, 'adds', set],
  hsetnx: [4, 'adds', (call, key, field, value) => (get(call, key, field) === null ? set(call, key, field, value) : 0)],
  hget: [3, 'reads', get],
  hmget: [-3, 'reads', (call, key, ...fields) => fields.map((field) => get(call, key, field))],
  hgetall: [2, 'reads', getAll],
  hexists: [3, 'reads', (call, key, field) => Number(get(call, key, field) !== null)],
  hstrlen: [3, 'reads', (call, key, field) => get(call, key, field)?.length ?? 0],
  hlen: [2, 'reads', ({ keys }, key) => keys.read(key, 'hash').size],
  hkeys: [2, 'reads', ({ keys }, key) => [...keys.read(key, 'hash').keys()]],
  hvals: [2, 'reads', ({ keys }, key) => [...keys.read(key, 'hash').values()]],
  hdel: [-3, 'changes', remove],
  'hincrby hincrbyfloat': [4, 'adds', increase],
};

function get({ keys }: Call, key: string, field: string): string | null {
  return keys.read(key, 'hash').get(field) ?? null;
}

function* getAll({ keys }: Call, key: string): Work<Reply> {
  return { kind: 'map', items: yield* gather(keys.read(key, 'hash'), (pair) => pair) };
}

function set(call: Call, key: string, ...words: string[]): Reply {
  const hash = call.keys.read(key, 'hash');
  const before = hash.size;
  for (const [field, value] of toPairs(call, words)) hash.set(field, value);
  call.keys.store(key, 'hash', hash, call.name.startsWith('hincrby') ? call.name : 'hset');
  return call.name === 'hmset' ? ok : hash.size - before;
}

function remove({ keys }: Call, key: string, ...fields: string[]): Reply {
  const hash = keys.read(key, 'hash');
  const removed = fields.filter((field) => hash.delete(field)).length;
  if (removed > 0) keys.store(key, 'hash', hash, 'hdel');
  return removed;
}

function increase(call: Call, key: string, field: string, step: string): Reply {
  const old = get(call, key, field) ?? '0';
  const sum =
    call.name === 'hincrby'
      ? addLongs(toLong(step), toLong(old, 'hash value is not an integer'))
      : addFloats(old, step);
  set(call, key, field, `${sum}`);
  return sum;
}
