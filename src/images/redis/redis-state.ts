import { serverText, databaseDifferences } from '../../base/index.ts';
import { type Connection, doWork, takeStep, type Work, words as wordsOf } from '../../linux/lib/index.ts';
import { type Process, ProcessKilled, reportDifference } from '../../linux/kernel/index.ts';
import { Chores } from './chores.ts';
import { moduleCommand } from './command-names.ts';
import { rankForEviction, recordUse } from './eviction.ts';
import { Keyspace } from './keyspace.ts';
import { messagesOfEvent, sendMessage } from './notifications.ts';
import { type Call, type RedisCommand, refuse, refuseCommand } from './redis-command.ts';
import { RedisFiles } from './redis-files.ts';
import { type LogLevel, writeLog } from './redis-log.ts';
import type { RedisSession } from './redis-session.ts';
import type { RedisSettings } from './redis-settings.ts';
import { RedisError, type Reply } from './resp.ts';

/** How much one server may store, in bytes. Each word counts `wordBytes` more. */
const redisBytesMax = 16 * 1024 * 1024;
const wordBytes = 40;
/** Eviction frees up to this share more than it must, so that the next writes need not rank all keys again. */
const spareShare = 0.1;

/** The commands that a replica answers without its master, although `replica-serve-stale-data` is off. */
const staleCommands: ReadonlySet<string> = new Set(
  wordsOf(`auth client config discard echo exec hello info lastsave multi psubscribe publish pubsub punsubscribe quit
    replconf replicaof select shutdown slaveof subscribe time unsubscribe unwatch watch`),
);

const bytesOf = (words: readonly string[]) => words.reduce((sum, word) => sum + word.length + wordBytes, 0);

/** Some commands are named with their first argument: config|get. */
const fullName = (words: readonly string[]) =>
  words
    .slice(0, /^(?:client|config|pubsub)$/i.test(words[0] ?? '') ? 2 : 1)
    .join('|')
    .toLowerCase();

/** The data and the clients of one server, and the way of a command through it. Redis: server.c, processCommand. */
export class RedisState {
  readonly process: Process;
  readonly settings: RedisSettings;
  readonly commands: ReadonlyMap<string, RedisCommand>;
  readonly version: string;
  /** By their numbers. An empty database may be missing. */
  readonly databases = new Map<number, Keyspace>();
  readonly files: RedisFiles;
  readonly chores: Chores;
  readonly sessions = new Set<RedisSession>();
  readonly watchers = new Set<RedisSession>();
  /** Called after each change, for clients that wait for a list. */
  readonly waiting = new Set<() => void>();
  master: { readonly host: string; readonly port: number; isUp: boolean; connection?: Connection } | undefined;
  changes = 0;
  evictedCount = 0;
  /** Grows with every write, until `measure` makes it exact. */
  private usedBytes = 0;
  private readonly toRepeat: [database: number, words: string[]][] = [];
  private readonly toPublish: [channel: string, text: string][] = [];
  private expiredUntilMs = 0;
  private useCount = 0;
  private queue: Promise<unknown> = Promise.resolve();

  constructor(process: Process, settings: RedisSettings, commands: ReadonlyMap<string, RedisCommand>) {
    this.process = process;
    this.settings = settings;
    this.commands = commands;
    this.version = settings.version ?? '7.0.15';
    this.files = new RedisFiles(this);
    this.chores = new Chores(this);
  }

  log(text: string, level: LogLevel = '*'): void {
    writeLog(this, text, level);
  }

  /** Does one piece of work after the other. So a command is atomic, although it may pause for the cluster. */
  alone<T>(work: Work<T>): Promise<T> {
    const done = this.queue.then(() => takeStep(this.process)).then(() => doWork(this.process, work));
    this.queue = done.catch(() => {
      if (this.process.exitCode === undefined) this.process.start(() => done.then(() => 1)); // ends it with this error
    });
    return done;
  }

  /** Runs a command. Call it only inside `alone`. */
  *execute(session: RedisSession, words: string[]): Work<Reply> {
    const sent = words[0]?.toLowerCase() ?? '';
    // Files and replication use the original names.
    const name = (session.connection && this.settings.renamed.get(sent)) ?? sent;
    const nowMs = Math.floor(this.process.system.nowMs());
    // Commands that are repeated must find the keys that they found the first time.
    this.expiredUntilMs = session.connection === undefined ? -Infinity : nowMs;
    const transaction = ['exec', 'discard', 'multi', 'watch', 'quit'].includes(name) ? undefined : session.transaction;
    try {
      const [, effect, run] = yield* this.admit(session, name, words);
      if (transaction !== undefined) {
        transaction.bytes += bytesOf(words);
        if (transaction.bytes > redisBytesMax) refuse(serverText('the transaction is too long for this lab'));
        transaction.commands.push(words);
        return { kind: 'status', text: 'QUEUED' };
      }
      const { database } = session;
      const keys = this.keyspaceOf(database);
      const repeatAs = name === sent ? words : words.with(0, name);
      const call: Call = { server: this, session, keys, nowMs, name, repeatAs };
      const { changes } = this;
      let reply: Reply;
      try {
        const result = run(call, ...words.slice(1));
        reply = result instanceof Object && 'next' in result ? yield* result : result;
      } finally {
        this.recordAccesses(keys, effect === 'reads');
        if (database > 0 && this.databases.get(database)?.entries.size === 0) this.databases.delete(database);
      }
      if (effect !== 'reads' && this.changes > changes && call.repeatAs.length > 0)
        this.repeatLater(session.database, call.repeatAs);
      yield* this.repeat();
      this.chores.plan();
      return reply;
    } catch (error) {
      if (!(error instanceof RedisError)) throw error;
      if (transaction !== undefined) transaction.hasErrors = true;
      return { kind: 'error', text: error.message };
    }
  }

  /** Passes a change on to replicas and files when the running command ends. */
  repeatLater(database: number, words: string[]): void {
    this.toRepeat.push([database, words]);
  }

  /** Removes the keys that have expired, and counts the bytes of the others. */
  *measure(): Work<number> {
    this.usedBytes = 0;
    for (const keys of this.databases.values())
      for (const key of yield* keys.keys()) this.usedBytes += yield* measureKey(keys, key);
    return this.usedBytes;
  }

  /** Removes the keys that have expired although no command has looked at them. */
  *removeExpired(): Work<void> {
    const { chores } = this;
    this.expiredUntilMs = this.process.system.nowMs();
    chores.firstExpiryMs = Infinity;
    for (const keys of this.databases.values()) {
      for (const key of keys.entries.keys()) {
        chores.firstExpiryMs = Math.min(chores.firstExpiryMs, keys.peek(key)?.expiresAtMs ?? Infinity);
        yield;
      }
    }
    yield* this.repeat();
  }

  /** The commands that make all data again. */
  *snapshot(): Generator<string[]> {
    yield ['flushall'];
    for (const [index, keys] of this.databases) {
      if (keys.entries.size > 0) yield ['select', `${index}`];
      for (const key of keys.entries.keys()) yield* keys.asCommands(key);
    }
    yield ['select', '0'];
  }

  /** Evicts keys as the policy says, until the data fit. False if they don't. */
  *makeRoom(): Work<boolean> {
    const { system } = this.process;
    const limit = system.spec.memoryLimitBytes || Infinity;
    const maxmemory = this.settings.number('maxmemory') || Infinity;
    const bytesMax = Math.min(maxmemory, limit, redisBytesMax);
    if (this.usedBytes <= bytesMax || (yield* this.measure()) <= bytesMax) return true;
    if (bytesMax === limit) {
      system.noteOutOfMemory(this.process);
      this.process.signal('KILL');
      throw new ProcessKilled();
    }
    if (limit < Infinity && maxmemory >= limit) reportDifference(this.process, databaseDifferences.redisFull());

    const candidates = this.master === undefined ? yield* rankForEviction(this) : [];
    for (const [count, { keys, key }] of candidates.entries()) {
      const isSpare = count + 1 <= candidates.length * spareShare;
      if (this.usedBytes <= bytesMax * (isSpare ? 1 - spareShare : 1)) break;
      this.usedBytes -= yield* measureKey(keys, key);
      keys.remove(key, 'evicted');
      this.repeatLater(keys.index, ['del', key]);
      this.evictedCount++;
    }
    yield* this.repeat();
    return this.usedBytes <= bytesMax;
  }

  private keyspaceOf(index: number): Keyspace {
    const keys =
      this.databases.get(index) ??
      new Keyspace(index, {
        isPast: (timeMs) => timeMs <= this.expiredUntilMs,
        onExpired: (key) => this.repeatLater(index, ['del', key]),
        onChanged: (key, expiresAtMs = Infinity) => {
          this.changes++;
          this.chores.firstExpiryMs = Math.min(this.chores.firstExpiryMs, expiresAtMs);
          for (const session of this.watchers) session.sawChange ||= session.watched.has(`${index} ${key}`);
        },
        onEvent: (event, key) => this.toPublish.push(...messagesOfEvent(this.settings, index, event, key)),
      });
    this.databases.set(index, keys);
    return keys;
  }

  /** Counts each key of a command once, however often the command has looked it up. */
  private recordAccesses(keys: Keyspace, reportsMisses: boolean): void {
    for (const [key, access] of keys.accessed) {
      const entry = keys.entries.get(key);
      if (entry === undefined && reportsMisses) keys.notify('keymiss', key);
      if (entry !== undefined && access !== 'inspected') recordUse(this, entry, ++this.useCount, access === 'written');
    }
    keys.accessed.clear();
  }

  private *admit(session: RedisSession, name: string, words: readonly string[]): Work<RedisCommand> {
    const command = this.commands.get(name);
    if (command === undefined) {
      if (moduleCommand.test(name) && this.settings.isAtLeast('8.0')) refuseCommand(name);
      const args = words.slice(1, 20).map((word) => `'${word.slice(0, 128)}' `);
      refuse(`unknown command '${words[0]?.slice(0, 128)}', with args beginning with: ${args.join('')}`);
    }
    const [arity, effect] = command;
    if (arity > 0 ? words.length !== arity : words.length < -arity)
      refuse(`wrong number of arguments for '${name}' command`);
    if (session.connection !== undefined) {
      if (!session.isLoggedIn && !['auth', 'hello', 'quit'].includes(name))
        throw new RedisError('NOAUTH Authentication required.');
      if (session.onlyListens && !/subscribe$|^ping$|^quit$/.test(name))
        refuse(
          `Can't execute '${fullName(words)}': only (P|S)SUBSCRIBE / (P|S)UNSUBSCRIBE / PING / QUIT / RESET are allowed in this context`,
        );
      this.checkReplication(name, effect !== 'reads');
      if (effect !== 'reads' || name === 'ping') yield* this.files.checkWritable();
      if (effect === 'adds' && !(yield* this.makeRoom()))
        throw new RedisError("OOM command not allowed when used memory > 'maxmemory'.");
    }
    // A snapshot repeats the name and the key for each item.
    if (effect === 'adds')
      this.usedBytes += bytesOf(words) + Math.max(1, words.length - 3) * bytesOf(words.slice(0, 2));
    return command;
  }

  private checkReplication(name: string, writes: boolean): void {
    const { master, settings } = this;
    if (master === undefined) {
      if (writes && this.lacksReplicas()) throw new RedisError('NOREPLICAS Not enough good replicas to write.');
      return;
    }
    if (writes && settings.isOn('replica-read-only'))
      throw new RedisError("READONLY You can't write against a read only replica.");
    if (!master.isUp && !settings.isOn('replica-serve-stale-data') && !staleCommands.has(name))
      throw new RedisError("MASTERDOWN Link with MASTER is down and replica-serve-stale-data is set to 'no'.");
  }

  private lacksReplicas(): boolean {
    const wanted = this.settings.number('min-replicas-to-write');
    const lagMsMax = this.settings.number('min-replicas-max-lag') * 1000;
    if (wanted === 0 || lagMsMax === 0) return false;
    const nowMs = this.process.system.nowMs();
    const isGood = ({ isReplica, askedAtMs = nowMs }: RedisSession) => isReplica && nowMs - askedAtMs <= lagMsMax;
    return [...this.sessions].filter(isGood).length < wanted;
  }

  /** Passes changes on to subscribers, replicas, files and waiting clients. */
  private *repeat(): Work<void> {
    yield;
    for (const [channel, text] of this.toPublish.splice(0)) yield* sendMessage(this, channel, text);
    if (this.toRepeat.length === 0) return;
    const items: Reply[] = [];
    for (const [index, words] of this.toRepeat.splice(0))
      items.push(...(index === 0 ? [words] : [['select', `${index}`], words, ['select', '0']]));
    for (const session of this.sessions) if (session.isReplica) yield* session.send({ kind: 'several', items });
    for (const wake of this.waiting) wake();
    yield* this.files.record({ kind: 'several', items });
  }
}

function* measureKey(keys: Keyspace, key: string): Work<number> {
  let bytes = 0;
  for (const words of keys.asCommands(key)) {
    bytes += bytesOf(words);
    yield;
  }
  return bytes;
}
