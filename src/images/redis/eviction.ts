// Chooses the keys that make room. Redis compares a few samples, and the lab all keys. Redis: evict.c.
import type { Work } from '../../linux/lib/index.ts';
import type { Entry, Keyspace, Usage } from './keyspace.ts';
import type { RedisState } from './redis-state.ts';

/** A new key has this frequency, so that it is not the first to go. */
const newFrequency = 5;
const frequencyMax = 255;
/** More uses than a server ever counts. */
const turnsMax = 2 ** 44;

/** A key that the policy may evict. */
export interface Candidate {
  readonly keys: Keyspace;
  readonly key: string;
}

/** Records that a command has read or written a key. `turn` grows with each use. */
export function recordUse(server: RedisState, entry: Entry, turn: number, isWrite: boolean): void {
  const { system } = server.process;
  const minute = minuteOf(server);
  const { usage } = entry;
  if (usage === undefined) {
    entry.usage = { usedTurn: turn, writtenTurn: turn, frequency: newFrequency, minute };
    return;
  }
  usage.usedTurn = turn;
  if (isWrite) usage.writtenTurn = turn;
  if (!server.settings.get('maxmemory-policy').endsWith('lfu')) return;

  // The frequency is logarithmic: the higher it is, the less likely it grows.
  const frequency = decayedFrequency(server, usage);
  const odds = Math.max(0, frequency - newFrequency) * server.settings.number('lfu-log-factor') + 1;
  usage.frequency = Math.min(frequencyMax, frequency + Number(system.host.random.next() * odds < 1));
  usage.minute = minute;
}

/** The keys that `maxmemory-policy` may evict, in the order in which it does. */
export function* rankForEviction(server: RedisState): Work<Candidate[]> {
  const [scope, order = ''] = server.settings.get('maxmemory-policy').split('-');
  if (scope === 'noeviction') return [];
  const byRank = new Map<number, Candidate[]>();
  for (const keys of server.databases.values()) {
    for (const [key, entry] of keys.entries) {
      yield;
      if (scope === 'volatile' && entry.expiresAtMs === undefined) continue;
      const rank = rankOf(server, order, entry);
      const equals = byRank.get(rank);
      if (equals === undefined) byRank.set(rank, [{ keys, key }]);
      else equals.push({ keys, key });
    }
  }
  const ranked: Candidate[] = [];
  for (const rank of Float64Array.from(byRank.keys()).sort()) {
    for (const candidate of byRank.get(rank) ?? []) ranked.push(candidate);
    yield;
  }
  return ranked;
}

function rankOf(server: RedisState, order: string, { usage, expiresAtMs }: Entry): number {
  if (order === 'random') return server.process.system.host.random.next();
  if (order === 'ttl') return expiresAtMs ?? Infinity;
  if (usage === undefined) return Infinity;
  if (order === 'lfu') return decayedFrequency(server, usage) * turnsMax + usage.usedTurn;
  return order === 'lrm' ? usage.writtenTurn : usage.usedTurn;
}

function decayedFrequency(server: RedisState, { frequency, minute }: Usage): number {
  const periodMinutes = server.settings.number('lfu-decay-time') || Infinity;
  return Math.max(0, frequency - Math.floor((minuteOf(server) - minute) / periodMinutes));
}

const minuteOf = ({ process }: RedisState): number => Math.floor(process.system.nowMs() / 60_000);
