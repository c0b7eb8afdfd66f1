import type { Work } from '../../linux/lib/index.ts';
import { type Call, type RedisCommands, gather, matching, refuse, toInteger } from './redis-command.ts';
import { type Reply, ok } from './resp.ts';

/** Commands for keys of every type. Redis: db.c, expire.c. */
export const keyCommands: RedisCommands = {
  'del unlink': [-2, 'changes', ({ keys }, ...names) => names.filter((key) => keys.remove(key, 'del')).length],
  exists: [-2, 'reads', ({ keys }, ...names) => names.filter((key) => keys.inspect(key) !== undefined).length],
  touch: [-2, 'reads', ({ keys }, ...names) => names.filter((key) => keys.find(key) !== undefined).length],
  type: [2, 'reads', ({ keys }, key) => ({ kind: 'status', text: keys.inspect(key)?.type ?? 'none' })],
  keys: [2, 'reads', list],
  dbsize: [1, 'reads', count],
  'rename renamenx': [3, 'adds', rename],
  'expire pexpire expireat pexpireat': [-3, 'changes', expire],
  'ttl pttl expiretime pexpiretime': [2, 'reads', timeToLive],
  persist: [2, 'changes', persist],
  'flushdb flushall': [-1, 'changes', flush],
};

function* list({ keys }: Call, pattern: string): Work<Reply> {
  return yield* matching(yield* keys.keys(), pattern);
}

function* count({ keys }: Call): Work<Reply> {
  return (yield* keys.keys()).length;
}

function rename({ keys, name }: Call, from: string, to: string): Reply {
  const entry = keys.find(from) ?? refuse('no such key');
  if (name === 'renamenx' && keys.find(to) !== undefined) return 0;
  if (from === to) return ok;
  keys.remove(to);
  keys.put(to, entry);
  keys.remove(from, 'rename_from');
  keys.notify('rename_to', to);
  return name === 'renamenx' ? 1 : ok;
}

function expire(call: Call, key: string, time: string, ...words: string[]): Reply {
  const { keys, name } = call;
  const expiresAtMs = toInteger(time) * (name.startsWith('p') ? 1 : 1000) + (name.endsWith('at') ? 0 : call.nowMs);
  if (Math.abs(expiresAtMs) >= 2 ** 63) refuse(`invalid expire time in '${name}' command`);
  const entry = keys.find(key);
  const oldMs = entry?.expiresAtMs ?? Infinity;
  const holds = new Map([
    ['nx', oldMs === Infinity],
    ['xx', oldMs !== Infinity],
    ['gt', expiresAtMs > oldMs],
    ['lt', expiresAtMs < oldMs],
  ]);
  const isWanted = words.every((word) => holds.get(word.toLowerCase()) ?? refuse(`Unsupported option ${word}`));
  if (entry === undefined || !isWanted) return 0;
  // A command that is repeated must keep the key, because a later one may have given it more time.
  if (expiresAtMs <= call.nowMs && call.session.connection !== undefined) {
    keys.remove(key, 'del');
    call.repeatAs = ['del', key];
    return 1;
  }
  keys.put(key, { ...entry, expiresAtMs }, 'expire');
  call.repeatAs = ['pexpireat', key, `${expiresAtMs}`];
  return 1;
}

function timeToLive({ keys, name, nowMs }: Call, key: string): Reply {
  const entry = keys.inspect(key);
  if (entry?.expiresAtMs === undefined) return entry === undefined ? -2 : -1;
  return Math.round((entry.expiresAtMs - (name.endsWith('ttl') ? nowMs : 0)) / (name.startsWith('p') ? 1 : 1000));
}

function persist({ keys }: Call, key: string): Reply {
  const entry = keys.find(key);
  if (entry?.expiresAtMs === undefined) return 0;
  keys.put(key, { ...entry, expiresAtMs: undefined }, 'persist');
  return 1;
}

function* flush(call: Call): Work<Reply> {
  for (const keys of call.name === 'flushall' ? call.server.databases.values() : [call.keys])
    yield* gather(keys.entries.keys(), (key) => [keys.remove(key)]);
  return ok;
}
