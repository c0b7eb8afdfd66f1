import { serverText } from '../../base/index.ts';
import {
  type Call,
  type RedisCommands,
  addFloats,
  addLongs,
  refuse,
  toInteger,
  toLong,
  toPairs,
  toSlice,
} from './redis-command.ts';
import { type Reply, ok, redisValueBytesMax } from './resp.ts';

/** Redis: t_string.c. */
export const stringCommands: RedisCommands = {
  get: [2, 'reads', get],
  set: [-3, 'adds', set],
  setnx: [3, 'adds', (call, key, value) => Number(set(call, key, value, 'nx') !== null)],
  setex: [4, 'adds', (call, key, time, value) => set(call, key, value, 'ex', time)],
  psetex: [4, 'adds', (call, key, time, value) => set(call, key, value, 'px', time)],
  getset: [3, 'adds', (call, key, value) => set(call, key, value, 'get')],
  getdel: [2, 'changes', getAndDelete],
  mget: [
    -2,
    'reads',
    (call, ...names) => names.map((key) => (call.keys.find(key)?.type === 'string' ? get(call, key) : null)),
  ],
  'mset msetnx': [-3, 'adds', setMany],
  'incr decr': [2, 'adds', increase],
  'incrby decrby': [3, 'adds', increase],
  incrbyfloat: [3, 'adds', (call, key, step) => change(call, key, addFloats(get(call, key) ?? '0', step))],
  append: [3, 'adds', (call, key, more) => change(call, key, (get(call, key) ?? '') + more).length],
  strlen: [2, 'reads', (call, key) => get(call, key)?.length ?? 0],
  getrange: [4, 'reads', getRange],
};

function get({ keys }: Call, key: string): string | null {
  return keys.find(key) === undefined ? null : keys.read(key, 'string');
}

function getAndDelete(call: Call, key: string): Reply {
  const value = get(call, key);
  call.keys.remove(key, 'del');
  return value;
}

function getRange({ keys }: Call, key: string, first: string, last: string): Reply {
  const value = keys.read(key, 'string');
  return value.slice(...toSlice(value.length, first, last));
}

function set(call: Call, key: string, value: string, ...words: string[]): Reply {
  const flags = new Set<string>();
  let expiresAtMs: number | undefined;
  while (words.length > 0) {
    const word = words.shift()?.toLowerCase() ?? '';
    if (['nx', 'xx', 'get', 'keepttl'].includes(word)) flags.add(word);
    else if (/^[ep]x(?:at)?$/.test(word) && expiresAtMs === undefined && words.length > 0) {
      const timeMs = toInteger(words.shift()) * (word.startsWith('e') ? 1000 : 1);
      expiresAtMs = timeMs + (word.endsWith('at') ? 0 : call.nowMs);
      if (timeMs <= 0 || expiresAtMs >= 2 ** 63) refuse(`invalid expire time in '${call.name}' command`);
    } else refuse();
  }
  if ((flags.has('nx') && flags.has('xx')) || (flags.has('keepttl') && expiresAtMs !== undefined)) refuse();
  const before = flags.has('get') ? get(call, key) : null;
  const old = call.keys.find(key);
  if (flags.has(old === undefined ? 'xx' : 'nx')) return before;
  if (flags.has('keepttl')) expiresAtMs = old?.expiresAtMs;
  call.keys.put(key, { type: 'string', value, expiresAtMs }, 'set');
  if (expiresAtMs !== undefined && !flags.has('keepttl')) call.keys.notify('expire', key);
  call.repeatAs = ['set', key, value, ...(expiresAtMs === undefined ? [] : ['pxat', `${expiresAtMs}`])];
  return flags.has('get') ? before : ok;
}

function setMany(call: Call, ...words: string[]): Reply {
  const pairs = toPairs(call, words);
  if (call.name === 'msetnx' && pairs.some(([key]) => call.keys.find(key) !== undefined)) return 0;
  for (const [key, value] of pairs) call.keys.put(key, { type: 'string', value }, 'set');
  return call.name === 'msetnx' ? 1 : ok;
}

function increase(call: Call, key: string, step = '1'): Reply {
  const sum = addLongs(toLong(get(call, key) ?? '0'), call.name.startsWith('d') ? -toLong(step) : toLong(step));
  change(call, key, `${sum}`);
  return sum;
}

function change({ keys, name }: Call, key: string, value: string): string {
  if (value.length > redisValueBytesMax) refuse(serverText('string exceeds maximum allowed size (1 MiB in this lab)'));
  keys.store(key, 'string', value, name === 'append' || name === 'incrbyfloat' ? name : 'incrby');
  return value;
}
