import { serverText } from '../../base/index.ts';
import type { Work } from '../../linux/lib/index.ts';
import { sendMessage } from './notifications.ts';
import { type Call, type RedisCommands, gather, matching, refuse, toInteger } from './redis-command.ts';
import { RedisError, type Reply, ok } from './resp.ts';

/** How many channels, patterns or watched keys one client may have. */
const namesMax = 10_000;

/** Commands about a client's own connection: login, transactions and channels. */
export const sessionCommands: RedisCommands = {
  ping: [-1, 'reads', ping],
  echo: [2, 'reads', (_, text) => text],
  quit: [-1, 'reads', () => ok],
  select: [2, 'reads', select],
  auth: [-2, 'reads', logIn],
  hello: [-1, 'reads', hello],
  client: [-2, 'reads', client],
  multi: [1, 'reads', begin],
  'exec discard': [1, 'reads', finish],
  watch: [-2, 'reads', watch],
  unwatch: [1, 'reads', unwatch],
  'subscribe psubscribe': [-2, 'reads', subscribe],
  'unsubscribe punsubscribe': [-1, 'reads', subscribe],
  publish: [3, 'reads', publish],
  pubsub: [-2, 'reads', describeChannels],
};

function ping({ session }: Call, text?: string): Reply {
  return session.onlyListens ? ['pong', text ?? ''] : (text ?? { kind: 'status', text: 'PONG' });
}

function select({ server, session }: Call, index: string): Reply {
  // Files and masters may have more databases, and their data must not be lost.
  const count = session.connection === undefined ? Infinity : server.settings.number('databases');
  if (toInteger(index) < 0 || toInteger(index) >= count) refuse('DB index is out of range');
  session.database = Number(index);
  return ok;
}

function logIn({ server, session }: Call, ...words: string[]): Reply {
  const password = server.settings.get('requirepass');
  if (password === '' && words.length === 1)
    refuse(
      'AUTH <password> called without any password configured for the default user. Are you sure your configuration is correct?',
    );
  if ((words.at(-2) ?? 'default') !== 'default' || (password !== '' && words.at(-1) !== password))
    throw new RedisError('WRONGPASS invalid username-password pair or user is disabled.');
  session.isLoggedIn = true;
  return ok;
}

function hello(call: Call, protocol = `${call.session.protocol}`, ...words: string[]): Reply {
  const { server, session } = call;
  if (protocol !== '2' && protocol !== '3') throw new RedisError('NOPROTO unsupported protocol version');
  while (words.length > 0) {
    const word = words.shift()?.toLowerCase();
    if (word === 'auth' && words.length >= 2) logIn(call, ...words.splice(0, 2));
    else if (word === 'setname') session.name = words.shift() ?? null;
    else refuse(`Syntax error in HELLO option '${word}'`);
  }
  if (!session.isLoggedIn) throw new RedisError('NOAUTH HELLO must be called with the client already authenticated');
  session.protocol = Number(protocol);
  const role = server.master === undefined ? 'master' : 'replica';
  const facts = {
    server: 'redis',
    version: server.version,
    proto: session.protocol,
    id: session.id,
    mode: 'standalone',
  };
  return { kind: 'map', items: [...Object.entries(facts).flat(), 'role', role, 'modules', []] };
}

function client({ server, session }: Call, action: string, name = ''): Reply {
  switch (action.toLowerCase()) {
    case 'id':
      return session.id;
    case 'getname':
      return session.name;
    case 'setname':
      session.name = name.slice(0, 256);
      return ok;
    case 'setinfo':
      return ok;
    case 'list':
      return [...server.sessions]
        .map((one) => `id=${one.id} addr=${one.ip} name=${one.name ?? ''} db=${one.database}\n`)
        .join('');
    default:
      return refuse(`unknown subcommand '${action}'. Try CLIENT HELP.`);
  }
}

function begin({ session }: Call): Reply {
  if (session.transaction !== undefined) refuse('MULTI calls can not be nested');
  session.transaction = { commands: [], bytes: 0, hasErrors: false };
  return ok;
}

function* finish(call: Call): Work<Reply> {
  const { server, session, name } = call;
  const { commands, hasErrors } = session.transaction ?? refuse(`${name.toUpperCase()} without MULTI`);
  const { sawChange } = session;
  session.transaction = undefined;
  unwatch(call);
  if (name === 'discard') return ok;
  if (hasErrors) throw new RedisError('EXECABORT Transaction discarded because of previous errors.');
  if (sawChange) return { kind: 'no array' };
  const replies: Reply[] = [];
  for (const words of commands) replies.push(yield* server.execute(session, words));
  session.waitsMs = undefined; // nothing waits inside a transaction
  return replies;
}

function watch({ server, session }: Call, ...names: string[]): Reply {
  if (session.transaction !== undefined) refuse('WATCH inside MULTI is not allowed');
  if (session.watched.size + names.length > namesMax)
    refuse(serverText('a client of this lab may watch {0} keys', namesMax));
  for (const key of names) session.watched.add(`${session.database} ${key}`);
  server.watchers.add(session);
  return ok;
}

function unwatch({ server, session }: Call): Reply {
  server.watchers.delete(session);
  session.watched.clear();
  session.sawChange = false;
  return ok;
}

function subscribe({ session, name }: Call, ...given: string[]): Reply {
  const own = name.startsWith('p') ? session.patterns : session.channels;
  const leaves = name.includes('un');
  if (!leaves && own.size + given.length > namesMax)
    refuse(serverText('a client of this lab may have {0} channels', namesMax));
  const confirm = (channel: string | null): Reply => ({
    kind: 'push',
    items: [name, channel, session.patterns.size + session.channels.size],
  });
  const items = (given.length > 0 ? given : [...own]).map((channel) => {
    if (leaves) own.delete(channel);
    else own.add(channel);
    return confirm(channel);
  });
  return items.length === 0 ? confirm(null) : { kind: 'several', items };
}

function* publish({ server, repeatAs }: Call, channel: string, text: string): Work<Reply> {
  for (const session of server.sessions) if (session.isReplica) yield* session.send(repeatAs);
  return yield* sendMessage(server, channel, text);
}

function* describeChannels({ server }: Call, action: string, ...names: string[]): Work<Reply> {
  const counts = new Map<string, number>();
  for (const { channels } of server.sessions) {
    for (const name of channels) counts.set(name, (counts.get(name) ?? 0) + 1);
    yield;
  }
  if (/^channels$/i.test(action)) return yield* matching(counts.keys(), names[0] ?? '*');
  if (/^numsub$/i.test(action)) return yield* gather(names, (name) => [name, counts.get(name) ?? 0]);
  return refuse(`unknown subcommand '${action}'. Try PUBSUB HELP.`);
}
