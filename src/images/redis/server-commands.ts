import type { Work } from '../../linux/lib/index.ts';
import { configure } from './config-command.ts';
import { type Call, type RedisCommands, gather, refuse, refuseCommand } from './redis-command.ts';
import { type Reply, ok } from './resp.ts';

/** Commands about the server itself. */
export const serverCommands: RedisCommands = {
  info: [-1, 'reads', info],
  config: [-2, 'reads', configure],
  time: [1, 'reads', ({ nowMs }) => [`${Math.floor(nowMs / 1000)}`, `${(nowMs % 1000) * 1000}`]],
  'save bgsave bgrewriteaof': [-1, 'reads', save],
  lastsave: [1, 'reads', ({ server }) => Math.floor(server.files.savedAtMs / 1000)],
  shutdown: [-1, 'reads', shutDown],
  cluster: [-2, 'reads', () => refuse('This instance has cluster support disabled')],
  'eval evalsha script function fcall xadd xread xreadgroup xgroup xrange acl debug module monitor command role geoadd pfadd setbit':
    [-1, 'reads', ({ name }) => refuseCommand(name)],
};

function* info({ server, nowMs }: Call, wanted = 'all'): Work<Reply> {
  const { master, settings } = server;
  const replicas = [...server.sessions].filter(({ isReplica }) => isReplica);
  const usedBytes = yield* server.measure();
  const keyspace: Record<string, string> = {};
  for (const [index, { entries }] of [...server.databases].sort(([first], [second]) => first - second)) {
    const expiring = yield* gather(entries.values(), (entry) => (entry.expiresAtMs === undefined ? [] : [entry]));
    if (entries.size > 0) keyspace[`db${index}`] = `keys=${entries.size},expires=${expiring.length}`;
  }
  const sections = {
    Server: {
      redis_version: server.version,
      redis_mode: 'standalone',
      os: "Drydock (the lab's own server in Redis' place)",
      tcp_port: settings.get('port'),
      uptime_in_seconds: Math.max(0, Math.floor((nowMs - server.process.startedAtMs) / 1000)),
    },
    Clients: { connected_clients: server.sessions.size - replicas.length },
    Memory: {
      used_memory: usedBytes,
      maxmemory: settings.get('maxmemory'),
      maxmemory_policy: settings.get('maxmemory-policy'),
    },
    Persistence: { loading: 0, aof_enabled: Number(server.files.appends) },
    Stats: { evicted_keys: server.evictedCount },
    Replication: {
      role: master === undefined ? 'master' : 'slave',
      ...(master && {
        master_host: master.host,
        master_port: master.port,
        master_link_status: master.isUp ? 'up' : 'down',
      }),
      connected_slaves: replicas.length,
      ...Object.fromEntries(
        replicas.map(({ ip, announced }, index) => [
          `slave${index}`,
          `ip=${announced.ip ?? ip},port=${announced.port ?? 0},state=online`,
        ]),
      ),
    },
    Keyspace: keyspace,
  };
  return Object.entries(sections)
    .filter(([title]) => ['all', 'default', 'everything', title.toLowerCase()].includes(wanted.toLowerCase()))
    .map(([title, facts]) => [`# ${title}`, ...Object.entries(facts).map((fact) => fact.join(':')), ''].join('\r\n'))
    .join('\r\n');
}

function* save({ server, name }: Call): Work<Reply> {
  const isLog = name === 'bgrewriteaof';
  if (name === 'bgsave') yield* server.files.saveInBackground();
  else if (!(yield* server.files.save(isLog ? 'appendfilename' : 'dbfilename'))) refuse('saving failed. Check logs.');
  if (name === 'save') return ok;
  return { kind: 'status', text: `Background ${isLog ? 'append only file rewriting' : 'saving'} started` };
}

function* shutDown({ server }: Call, how = server.settings.get('save') === '' ? 'nosave' : 'save'): Work<Reply> {
  server.log('User requested shutdown...', '#');
  if (how.toLowerCase() !== 'nosave' && !(yield* server.files.save('dbfilename'))) {
    server.log("Error trying to save the DB, can't exit.", '#');
    refuse('Errors trying to SHUTDOWN. Check logs.');
  }
  server.log('Redis is now ready to exit, bye bye...', '#');
  server.process.finish(0);
  return null;
}
