import { serverText } from '../../base/index.ts';
import { type Connection, doWork, formatCalendar, takeStep, type Work } from '../../linux/lib/index.ts';
import { type Process, ProcessKilled } from '../../linux/kernel/index.ts';
import { Keyspace } from './keyspace.ts';
import { type Call, type RedisCommand, refuse } from './redis-command.ts';
import { RedisFiles } from './redis-files.ts';
import type { RedisSettings } from './redis-settings.ts';
import { RedisError, type Reply, writeReply } from './resp.ts';

/** How much one server may store, in bytes. Each word counts `wordBytes` more. */
const redisBytesMax = 16 * 1024 * 1024;
const wordBytes = 40;

const bytesOf = (words: readonly string[]) => words.reduce((sum, word) => sum + word.length + wordBytes, 0);

/** Some commands are named with their first argument: config|get. */
const fullName = (words: readonly string[]) =>
  words
    .slice(0, /^(?:client|config|pubsub)$/i.test(words[0] ?? '') ? 2 : 1)
    .join('|')
    .toLowerCase();

/** One client. Without a connection it repeats the commands of a file or of the master, which are never refused. */
export class RedisSession {
  readonly connection: Connection | undefined;
  readonly channels = new Set<string>();
  readonly patterns = new Set<string>();
  readonly watched = new Set<string>();
  id = 0;
  ip = '';
  name: string | null = null;
  protocol = 2;
  database = 0;
  isLoggedIn = true;
  isReplica = false;
  sawChange = false;
  transaction: { commands: string[][]; bytes: number; hasErrors: boolean } | undefined;
  /** Set by a command that found nothing, and wants to be tried again for so long. */
  waitsMs: number | undefined;

  constructor(connection?: Connection) {
    this.connection = connection;
  }

  get onlyListens(): boolean {
    return this.protocol === 2 && this.channels.size + this.patterns.size > 0;
  }

  *send(reply: Reply): Work<void> {
    yield* writeReply(reply, this.protocol, (part) => {
      this.connection?.write(part);
      return this.connection?.isClosed === false;
    });
    yield;
  }
}

/** The data and the clients of one server, and the way of a command through it. Redis: server.c, processCommand. */
export class RedisState {
  readonly process: Process;
  readonly settings: RedisSettings;
  readonly commands: ReadonlyMap<string, RedisCommand>;
  readonly version: string;
  readonly databases: readonly Keyspace[];
  readonly files: RedisFiles;
  readonly sessions = new Set<RedisSession>();
  readonly watchers = new Set<RedisSession>();
  /** Called after each change, for clients that wait for a list. */
  readonly waiting = new Set<() => void>();
  master: { readonly host: string; readonly port: number; isUp: boolean; connection?: Connection } | undefined;
  changes = 0;
  /** Grows with every write, until `measure` makes it exact. */
  private usedBytes = 0;
  private readonly toRepeat: [database: number, words: string[]][] = [];
  private expiredUntilMs = 0;
  private queue: Promise<unknown> = Promise.resolve();

  constructor(process: Process, settings: RedisSettings, commands: ReadonlyMap<string, RedisCommand>) {
    this.process = process;
    this.settings = settings;
    this.commands = commands;
    this.version = process.variable('REDIS_VERSION') ?? '7.0.15';
    this.files = new RedisFiles(this);
    this.databases = Array.from(
      { length: 16 },
      (_, index) =>
        new Keyspace({
          isPast: (timeMs) => timeMs <= this.expiredUntilMs,
          onExpired: (key) => this.toRepeat.push([index, ['del', key]]),
          onChanged: (key) => {
            this.changes++;
            for (const session of this.watchers) session.sawChange ||= session.watched.has(`${index} ${key}`);
          },
        }),
    );
  }

  log(text: string, level: '*' | '#' = '*'): void {
    const nowMs = Math.floor(this.process.system.nowMs());
    const time = `${formatCalendar('%d %b %Y %T', nowMs)}.${`${nowMs % 1000}`.padStart(3, '0')}`;
    this.process.post(1, `${this.process.pid}:${this.master === undefined ? 'M' : 'S'} ${time} ${level} ${text}\n`);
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
      const keys = this.databases[session.database] as Keyspace;
      const repeatAs = name === sent ? words : words.with(0, name);
      const call: Call = { server: this, session, keys, nowMs, name, repeatAs };
      const { changes } = this;
      const result = run(call, ...words.slice(1));
      const reply = result instanceof Object && 'next' in result ? yield* result : result;
      if (effect !== 'reads' && this.changes > changes && call.repeatAs.length > 0)
        this.toRepeat.push([session.database, call.repeatAs]);
      yield* this.repeat();
      return reply;
    } catch (error) {
      if (!(error instanceof RedisError)) throw error;
      if (transaction !== undefined) transaction.hasErrors = true;
      return { kind: 'error', text: error.message };
    }
  }

  /** Removes the keys that have expired, and counts the bytes of the others. */
  *measure(): Work<number> {
    this.usedBytes = 0;
    for (const keys of this.databases) {
      yield* keys.keys();
      for (const words of keys.asCommands()) {
        this.usedBytes += bytesOf(words);
        yield;
      }
    }
    return this.usedBytes;
  }

  /** The commands that make all data again. */
  *snapshot(): Generator<string[]> {
    yield ['flushall'];
    for (const [index, keys] of this.databases.entries()) {
      if (keys.entries.size > 0) yield ['select', `${index}`];
      yield* keys.asCommands();
    }
    yield ['select', '0'];
  }

  private *admit(session: RedisSession, name: string, words: readonly string[]): Work<RedisCommand> {
    const command = this.commands.get(name);
    if (command === undefined) {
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
      if (effect !== 'reads' && this.master !== undefined)
        throw new RedisError("READONLY You can't write against a read only replica.");
      if (effect !== 'reads' || name === 'ping') yield* this.files.checkWritable();
      if (effect === 'adds') yield* this.makeRoom();
    }
    // A snapshot repeats the name and the key for each item.
    if (effect === 'adds')
      this.usedBytes += bytesOf(words) + Math.max(1, words.length - 3) * bytesOf(words.slice(0, 2));
    return command;
  }

  /** If the policy allows it, removes the oldest keys, a tenth of them at a time. */
  private *makeRoom(): Work<void> {
    const { system } = this.process;
    const limit = system.spec.memoryLimitBytes || Infinity;
    const maxmemory = Number(this.settings.get('maxmemory')) || Infinity;
    const bytesMax = Math.min(maxmemory, limit, redisBytesMax);
    const policy = this.settings.get('maxmemory-policy');
    while (this.usedBytes > bytesMax && (yield* this.measure()) > bytesMax) {
      if (bytesMax === limit) {
        system.noteOutOfMemory(this.process);
        this.process.signal('KILL');
        throw new ProcessKilled();
      }
      if (limit < Infinity && maxmemory >= limit)
        system.noteDifference(
          serverText(
            "The lab's Redis is full. On a real cluster this would grow until it is OOMKilled: set maxmemory below the memory limit.",
          ),
        );
      const { changes } = this;
      for (const [index, keys] of policy === 'noeviction' ? [] : this.databases.entries()) {
        const kept = keys.entries.size * 0.9;
        for (const [key, { expiresAtMs }] of keys.entries) {
          if (keys.entries.size <= kept) break;
          if ((policy.startsWith('allkeys') || expiresAtMs !== undefined) && keys.remove(key))
            this.toRepeat.push([index, ['del', key]]);
          yield;
        }
      }
      if (this.changes === changes) throw new RedisError("OOM command not allowed when used memory > 'maxmemory'.");
    }
  }

  /** Passes changes on to replicas, files and waiting clients. */
  private *repeat(): Work<void> {
    yield;
    if (this.toRepeat.length === 0) return;
    const items: Reply[] = [];
    for (const [index, words] of this.toRepeat.splice(0))
      items.push(...(index === 0 ? [words] : [['select', `${index}`], words, ['select', '0']]));
    for (const session of this.sessions) if (session.isReplica) yield* session.send({ kind: 'several', items });
    for (const wake of this.waiting) wake();
    yield* this.files.record({ kind: 'several', items });
  }
}
