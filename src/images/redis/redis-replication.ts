import { messageOf } from '../../base/index.ts';
import type { Work } from '../../linux/lib/index.ts';
import { connectToRedis, type RedisClient } from './redis-client.ts';
import { type Call, type RedisCommands, refuse, toInteger } from './redis-command.ts';
import { RedisSession } from './redis-session.ts';
import type { RedisState } from './redis-state.ts';
import { RedisError, type Reply, errorIn, ok } from './resp.ts';

const retryMs = 1000;

/** A replica sends SYNC. It gets OK, all data as commands, a PING, and from then on every change. */
export const replicationCommands: RedisCommands = {
  'replicaof slaveof': [3, 'reads', replicaOf],
  sync: [1, 'reads', sync],
  replconf: [3, 'reads', hearReplica],
};

/** Follows the master that the settings name, or stops following. */
export function followMaster(server: RedisState): void {
  server.master?.connection?.close();
  const [host = '', port] = server.settings.get('replicaof').split(' ');
  server.master = host === '' ? undefined : { host, port: Number(port), isUp: false };
  follow(server).catch(() => undefined); // the process has ended
}

async function follow(server: RedisState): Promise<void> {
  const { master, process } = server;
  while (master !== undefined && server.master === master) {
    server.log(`Connecting to MASTER ${master.host}:${master.port}`);
    try {
      const client = await connectToRedis(process, master.host, master.port);
      master.connection = client.connection;
      await introduce(server, client);
      const refusal = errorIn(await client.ask(['sync']));
      if (refusal !== undefined) throw new RedisError(refusal);
      const session = new RedisSession(server);
      while (server.master === master) {
        const words = await client.reader.command();
        if (words[0] === 'replconf') await client.send(['replconf', 'ack', '0']);
        else await server.alone(server.execute(session, words));
        if (words[0] !== 'ping') continue;
        master.isUp = true;
        server.log('MASTER <-> REPLICA sync: Finished with success');
      }
    } catch (error) {
      server.log(
        master.isUp ? 'Connection with master lost.' : `Error condition on socket for SYNC: ${messageOf(error)}`,
        '#',
      );
    }
    master.isUp = false;
    master.connection?.close();
    await process.sleep(retryMs);
  }
}

/** Logs in, and tells the master where this replica is reached. */
async function introduce({ settings }: RedisState, client: RedisClient): Promise<void> {
  const user = settings.get('masteruser');
  const password = settings.get('masterauth');
  if (password !== '') await client.ask(user === '' ? ['auth', password] : ['auth', user, password]);
  await client.ask([
    'replconf',
    'listening-port',
    `${settings.number('replica-announce-port') || settings.get('port')}`,
  ]);
  const ip = settings.get('replica-announce-ip');
  if (ip !== '') await client.ask(['replconf', 'ip-address', ip]);
}

function hearReplica({ session }: Call, option: string, value: string): Reply {
  switch (option.toLowerCase()) {
    case 'ack':
      session.askedAtMs = undefined;
      return { kind: 'several', items: [] };
    case 'listening-port':
      session.announced.port = toInteger(value);
      return ok;
    case 'ip-address':
      session.announced.ip = value.slice(0, 256);
      return ok;
    default:
      return refuse(`Unrecognized REPLCONF option: ${option}`);
  }
}

function replicaOf({ server }: Call, host: string, port: string): Reply {
  server.settings.set('replicaof', `${host} ${port}`);
  followMaster(server);
  return ok;
}

function* sync({ server, session }: Call): Work<Reply> {
  if (server.master?.isUp === false) throw new RedisError("NOMASTERLINK Can't SYNC while not connected with my master");
  let items: Reply[] = [ok];
  for (const words of server.snapshot()) {
    if (items.push(words) < 100) continue;
    yield* session.send({ kind: 'several', items });
    items = [];
  }
  session.isReplica = true;
  server.log(`Synchronization with replica ${session.ip} succeeded`);
  return { kind: 'several', items: [...items, ['ping']] };
}
