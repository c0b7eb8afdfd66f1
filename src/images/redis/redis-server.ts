// Differences from the original, beyond those in the manual:
// - A replica (`replicaof`) does a full sync on every connection.
// - Eviction compares all keys, not samples. Only the data, at most 16 MiB, count for the memory limit.
// - Only commands that change nothing report the event `keymiss`. LMOVE reports its pop before its push.
// - Each version words the errors of its configuration as Redis 7.0 does.
import { type Disposable, createDeferred } from '../../base/index.ts';
import type { Program } from '../../linux/kernel/index.ts';
import {
  type Connection,
  defineCommand,
  flag,
  printResult,
  reportStartFailure,
  type Work,
  writeErrorIn,
} from '../../linux/lib/index.ts';
import { hashCommands } from './hash-commands.ts';
import { keyCommands } from './key-commands.ts';
import { listCommands } from './list-commands.ts';
import { refuse } from './redis-command.ts';
import { followMaster, replicationCommands } from './redis-replication.ts';
import { logLine } from './redis-log.ts';
import { readRedisSettings } from './read-settings.ts';
import { RedisSession } from './redis-session.ts';
import { RedisState } from './redis-state.ts';
import { RedisError } from './resp.ts';
import { RespReader } from './resp-reader.ts';
import { scanCommands } from './scan-commands.ts';
import { serverCommands } from './server-commands.ts';
import { sessionCommands } from './session-commands.ts';
import { setCommands } from './set-commands.ts';
import { implementedSettings } from './setting-table.ts';
import { sortedSetCommands } from './sorted-set-commands.ts';
import { stringCommands } from './string-commands.ts';
import { becomeRedisUser, daemonize, isDenied, listen } from './redis-start.ts';

const redisClientsMax = 500;

const commands = new Map(
  Object.entries({
    ...stringCommands,
    ...keyCommands,
    ...listCommands,
    ...hashCommands,
    ...setCommands,
    ...sortedSetCommands,
    ...scanCommands,
    ...sessionCommands,
    ...serverCommands,
    ...replicationCommands,
  }).flatMap(([names, command]) => names.split(' ').map((name) => [name, command] as const)),
);

/** redis-server: the lab's own server, with Redis' protocol and its most used commands. */
export const redisServer: Program = defineCommand({
  summary: "Serve a key-value store with Redis' protocol",
  usage: '[FILE] [--SETTING VALUE...]...',
  details: [
    'Settings, which override those of FILE:',
    ...Object.keys(implementedSettings),
    'include',
    'rename-command',
  ].join('\n  --'),
  syntax: 'operands',
  helpFlags: '-h',
  flags: {
    showsVersion: flag.boolean('-v --version', 'Show the version'),
  },
  async run(process, { showsVersion }) {
    if (showsVersion)
      return printResult(
        process,
        `Redis server v=${process.variable('REDIS_VERSION') ?? '7.0.15'}, as simulated by Drydock`,
      );
    let server: RedisState;
    try {
      await becomeRedisUser(process);
      server = new RedisState(process, await readRedisSettings(process), commands);
    } catch (error) {
      return reportStartFailure(process, error);
    }
    const port = Number(server.settings.get('port'));
    const greeting = `Redis is starting. This is the lab's own server in the place of Redis ${server.version}.`;
    process.post(1, logLine(server, greeting, '*')); // no setting hides this line
    if (daemonize(server, redisServer)) return 0;
    server.log(`Running mode=standalone, port=${port}.`);
    const folder = process.path(server.settings.get('dir'));
    const { role } = server.settings;
    const savesNothing = role === 'cache' && server.settings.get('save') === '';
    process.system.spec.observer?.onDatabase({ engine: 'redis', folder, role, ...(savesNothing && { savesNothing }) });
    const error = server.files.appends ? writeErrorIn(process, server.settings.get('dir')) : undefined;
    if (error !== undefined) {
      server.log(`Can't open or create append-only dir appendonlydir: ${error.message}`, '#');
      return 1;
    }
    await server.files.load(new RedisSession(server));
    let lastId = 0;
    if (!listen(server, (connection, ip) => serve(server, connection, ip, ++lastId))) return 1;
    process.handle('TERM', () => shutDown(server, 'shutdown-on-sigterm'));
    process.handle('INT', () => shutDown(server, 'shutdown-on-sigint'));
    server.log('Ready to accept connections tcp');
    followMaster(server);
    return process.exited;
  },
});

function shutDown(server: RedisState, setting: 'shutdown-on-sigterm' | 'shutdown-on-sigint'): void {
  const how = server.settings.get(setting).match(/\w*save/) ?? [];
  void server.alone(server.execute(new RedisSession(server), ['shutdown', ...how]));
}

async function serve(server: RedisState, connection: Connection, ip: string, id: number): Promise<void> {
  const isLoggedIn = server.settings.get('requirepass') === '';
  const session = Object.assign(new RedisSession(server, connection), { id, ip, isLoggedIn });
  const reader = new RespReader(server.process, () => connection.read());
  try {
    const clientsMax = Math.min(server.settings.number('maxclients'), redisClientsMax);
    if (server.sessions.add(session).size > clientsMax) refuse('max number of clients reached');
    if (isDenied(server, ip))
      throw new RedisError(
        'DENIED Redis is running in protected mode because protected mode is enabled and no password is set for the default user. In this mode connections are only accepted from the loopback interface.',
      );
    for (let next = reader.command(); ;) {
      session.idleSinceMs = server.process.system.nowMs();
      server.chores.plan();
      const words = await next;
      session.idleSinceMs = Infinity;
      const queryBytes = words.reduce((sum, { length }) => sum + length, 0);
      if (queryBytes > server.settings.number('client-query-buffer-limit')) return;
      // As in Redis: a web page must not be able to send commands.
      if (/^(?:post|host:)$/i.test(words[0] ?? '')) return;
      next = reader.command(); // reading on shows if the client leaves while it waits
      next.catch(() => undefined);
      if (words.length > 0) await answer(server, session, words, next);
      if (/^quit$/i.test(words[0] ?? '')) return;
      await connection.drained();
    }
  } catch (error) {
    if (error instanceof RedisError) await server.alone(session.send({ kind: 'error', text: error.message }));
  } finally {
    server.sessions.delete(session);
    server.watchers.delete(session);
  }
}

/** Answers a command. One that waits for a list is tried again after each change, until its time is over. */
async function answer(
  server: RedisState,
  session: RedisSession,
  words: string[],
  next: Promise<unknown>,
): Promise<void> {
  let woken = createDeferred<void>();
  let timer: Disposable | undefined;
  /** An answer that waits for the disk. */
  let late: Promise<void> | undefined;
  let [isLate, hasLeft] = [false, false];
  const wake = () => woken.resolve();
  function* attempt(): Work<boolean> {
    const reply = yield* server.execute(session, words);
    const { waitsMs } = session;
    session.waitsMs = undefined;
    if (waitsMs === undefined || isLate) {
      const synced = server.files.sync();
      if (synced === undefined) yield* session.send(reply);
      else late = synced.then(() => server.alone(session.send(reply)));
      return true;
    }
    woken = createDeferred();
    server.waiting.add(wake);
    if (waitsMs < 2 ** 31) {
      timer ??= server.process.system.clock.schedule(waitsMs, () => {
        isLate = true;
        wake();
      });
    }
    return false;
  }
  next.catch(() => {
    hasLeft = true;
    wake();
  });
  try {
    while (!(await server.alone(attempt())) && !hasLeft) {
      await server.process.block(woken.promise);
      if (hasLeft) return;
    }
    if (late !== undefined) await server.process.block(late);
  } finally {
    server.waiting.delete(wake);
    timer?.dispose();
  }
}
