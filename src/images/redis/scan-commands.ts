import type { Work } from '../../linux/lib/index.ts';
import { type Call, type RedisCommands, gather, matching, refuse, toInteger, toPairs } from './redis-command.ts';
import type { Reply } from './resp.ts';
import { readPage, type Scannable } from './scan-index.ts';

/** Redis: db.c, scanGenericCommand. */
export const scanCommands: RedisCommands = {
  scan: [-2, 'reads', scanKeys],
  hscan: [-3, 'reads', scanHash],
  sscan: [-3, 'reads', scanSet],
  zscan: [-3, 'reads', scanSortedSet],
};

interface Scan {
  readonly cursor: number;
  readonly count: number;
  readonly pattern: string;
  readonly type: string | undefined;
}

function scanKeys(call: Call, ...words: string[]): Work<Reply> {
  const scan = readScan(call, words);
  return answerPage(call.keys.entries, scan, (key) => {
    const type = call.keys.peek(key)?.type;
    return type !== undefined && type === (scan.type ?? type) ? [key] : [];
  });
}

function scanHash(call: Call, key: string, ...words: string[]): Work<Reply> {
  const scan = readScan(call, words);
  const hash = call.keys.read(key, 'hash');
  const isPacked = () => fitsListpack(call, 'hash', hash.size, () => [...hash].flat());
  return answerPage(hash, scan, (field) => [field, hash.get(field) ?? ''], isPacked);
}

function scanSet(call: Call, key: string, ...words: string[]): Work<Reply> {
  const { settings } = call.server;
  const scan = readScan(call, words);
  const set = call.keys.read(key, 'set');
  const isInteger = (member: string) => /^(?:0|-?[1-9]\d{0,18})$/.test(member);
  const isPacked = () =>
    (set.size <= settings.number('set-max-intset-entries') && [...set].every(isInteger)) ||
    (settings.isAtLeast('7.2') && fitsListpack(call, 'set', set.size, () => [...set]));
  return answerPage(set, scan, (member) => [member], isPacked);
}

function scanSortedSet(call: Call, key: string, ...words: string[]): Work<Reply> {
  const scan = readScan(call, words);
  const { scores, order } = call.keys.read(key, 'zset');
  const show = (member: string) => [member, `${scores.get(member)}`.replace('Infinity', 'inf')];
  const isPacked = () => fitsListpack(call, 'zset', order.length, () => order);
  return answerPage(scores, scan, show, isPacked, order);
}

function fitsListpack({ server }: Call, type: 'hash' | 'set' | 'zset', size: number, texts: () => string[]): boolean {
  if (size > server.settings.number(`${type}-max-listpack-entries`)) return false;
  const lengthMax = server.settings.number(`${type}-max-listpack-value`);
  return texts().every(({ length }) => length <= lengthMax);
}

function readScan(call: Call, [cursor = '', ...words]: readonly string[]): Scan {
  if (!/^(?:-?\d{1,20})?$/.test(cursor) || BigInt(cursor) >= 2n ** 64n) refuse('invalid cursor');
  if (words.length % 2 !== 0) refuse();
  const options = new Map(toPairs(call, words).map(([name, value]) => [name.toLowerCase(), value]));
  const allowed = call.name === 'scan' ? ['match', 'count', 'type'] : ['match', 'count'];
  if ([...options.keys()].some((name) => !allowed.includes(name))) refuse();
  const count = toInteger(options.get('count') ?? '10');
  if (count < 1) refuse();
  return {
    cursor: Number(BigInt.asUintN(32, BigInt(cursor))),
    count,
    pattern: options.get('match') ?? '*',
    type: options.get('type')?.toLowerCase(),
  };
}

/**
 * MATCH filters a page after it is read, so a page may be empty before the scan ends. Redis packs a small collection
 * without buckets, and answers all of it at once, in the order of `packed`.
 */
function* answerPage(
  collection: Scannable,
  { cursor, count, pattern }: Scan,
  show: (name: string) => Reply[],
  isPacked = (): boolean => false,
  packed: Iterable<string> = collection.keys(),
): Work<Reply> {
  const page = cursor === 0 && isPacked() ? { cursor, names: packed } : yield* readPage(collection, cursor, count);
  return [`${page.cursor}`, yield* gather(yield* matching(page.names, pattern), show)];
}
