import { serverText } from '../../base/index.ts';
import type { Work } from '../../linux/lib/index.ts';
import { type Call, matching, refuse, toPairs } from './redis-command.ts';
import type { KnownSetting } from './redis-settings.ts';
import { RedisError, type Reply, ok } from './resp.ts';

/** Settings that the original can change while it runs, but the lab reads only at its start. */
const readAtStart: ReadonlySet<string> = new Set(['bind', 'port', 'dir']);
/** Settings that clients may change only with `enable-protected-configs`. */
const protectedNames: ReadonlySet<string> = new Set(['dir', 'dbfilename']);

/** CONFIG GET and CONFIG SET. Redis: config.c. */
export function configure(call: Call, action: string, ...words: string[]): Work<Reply> {
  const name = action.toLowerCase();
  if (name !== 'get' && name !== 'set') refuse(`unknown subcommand '${action}'. Try CONFIG HELP.`);
  if (words.length < (name === 'get' ? 1 : 2)) refuse(`wrong number of arguments for 'config|${name}' command`);
  return name === 'get' ? get(call, words) : set(call, words);
}

function* get({ server }: Call, patterns: readonly string[]): Work<Reply> {
  const values = server.settings.all();
  const names = new Set<string>();
  for (const pattern of patterns)
    for (const name of yield* matching(values.keys(), pattern.toLowerCase())) names.add(name);
  return { kind: 'map', items: [...names].flatMap((name) => [name, values.get(name) ?? '']) };
}

/** Changes all of the settings, or none. */
function* set(call: Call, words: readonly string[]): Work<Reply> {
  const { server } = call;
  if (words.length % 2 !== 0) refuse();
  const changes = new Map<string, () => void>();
  for (const [name, value] of toPairs(call, words)) {
    const setting =
      server.settings.find(name) ?? refuse(`Unknown option or number of arguments for CONFIG SET - '${name}'`);
    try {
      checkChangeable(call, setting);
      if (changes.has(setting.name)) refuse('duplicate parameter');
      changes.set(setting.name, server.settings.prepare(setting, value));
    } catch (error) {
      if (!(error instanceof RedisError)) throw error;
      refuse(`CONFIG SET failed (possibly related to argument '${name}') - ${error.message.replace('ERR ', '')}`);
    }
  }

  const appendedBefore = server.settings.get('appendonly');
  for (const change of changes.values()) change();
  if (changes.has('appendonly') && server.files.appends && !(yield* server.files.save('appendfilename'))) {
    server.settings.set('appendonly', appendedBefore); // otherwise the next write would begin a file without the keys
    refuse("CONFIG SET failed (possibly related to argument 'appendonly') - Unable to turn on AOF. Check server logs.");
  }
  if (changes.has('maxmemory') || changes.has('maxmemory-policy')) yield* server.makeRoom();
  return ok;
}

function checkChangeable({ server: { settings }, session }: Call, { name, isFixed }: KnownSetting): void {
  if (isFixed) refuse("can't set immutable config");
  const allowed = settings.get('enable-protected-configs');
  const mayChangeAll = allowed === 'yes' || (allowed === 'local' && session.ip.startsWith('127.'));
  if (protectedNames.has(name) && settings.isAtLeast('7.0') && !mayChangeAll) refuse("can't set protected config");
  if (readAtStart.has(name)) refuse(serverText("this lab's redis can't change '{0}' while it runs", name));
}
