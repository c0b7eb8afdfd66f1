// Messages of pub/sub, and the events of `notify-keyspace-events`. Redis: pubsub.c, notify.c.
import { type Work, words } from '../../linux/lib/index.ts';
import { matchesPattern } from '../../linux/shell/index.ts';
import type { RedisSettings } from './redis-settings.ts';
import type { RedisState } from './redis-state.ts';

/** The letter that turns each event on. */
const letterByEvent: ReadonlyMap<string, string> = new Map(
  Object.entries({
    g: 'del expire persist rename_from rename_to',
    $: 'set incrby incrbyfloat append',
    l: 'lpush rpush lpop rpop linsert lset lrem ltrim',
    s: 'sadd srem spop sinterstore sunionstore sdiffstore',
    h: 'hset hdel hincrby hincrbyfloat',
    z: 'zadd zincr zrem zremrangebyscore',
    x: 'expired',
    e: 'evicted',
    m: 'keymiss',
    n: 'new',
  }).flatMap(([letter, events]) => words(events).map((event) => [event, letter] as const)),
);

/** The messages that the settings ask for after an event, each as its channel and its text. */
export function messagesOfEvent(
  settings: RedisSettings,
  database: number,
  event: string,
  key: string,
): [string, string][] {
  const letters = settings.get('notify-keyspace-events');
  if (letters === '') return [];
  const letter = letterByEvent.get(event) as string;
  const isInAll = letters.includes('A') && letter !== 'm' && letter !== 'n';
  if (!isInAll && !letters.includes(letter)) return [];
  const messages: [string, string][] = [];
  if (letters.includes('K')) messages.push([`__keyspace@${database}__:${key}`, event]);
  if (letters.includes('E')) messages.push([`__keyevent@${database}__:${event}`, key]);
  return messages;
}

/** Sends a message to the subscribers of this server. Returns how often it was sent. */
export function* sendMessage(server: RedisState, channel: string, text: string): Work<number> {
  let count = 0;
  for (const session of server.sessions) {
    const heads = session.channels.has(channel) ? [['message']] : [];
    for (const pattern of session.patterns) {
      if (yield* matchesPattern(pattern, channel)) heads.push(['pmessage', pattern]);
      yield;
    }
    for (const head of heads) yield* session.send({ kind: 'push', items: [...head, channel, text] });
    count += heads.length;
  }
  return count;
}
