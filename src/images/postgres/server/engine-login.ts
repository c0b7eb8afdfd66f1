import { createHmac, pbkdf2Sync } from 'node:crypto';
import { serverText } from '../../../base/index.ts';
import { numberAt, packMessage, textsIn } from '../client/postgres-messages.ts';
import type { Backend } from './engine-backend.ts';
import type { EngineClient, Settings } from './engine-client.ts';

const startupWordsMax = 10_000;
/** The fields of a startup message that are no settings. */
const connectionFields: readonly string[] = ['user', 'database', 'options', 'replication'];
/** Examples: UTF8, 'utf-8'. SQL_ASCII means that nothing is converted. */
const unconvertedEncoding = /^'?(?:utf-?8|unicode|sql_ascii|auto)?'?$/i;

/** Ends a connection, with one of PostgreSQL's error codes. */
export class FatalError extends Error {
  readonly code: string;
  constructor(code: string, message: string) {
    super(message);
    this.code = code;
  }
}

export type Accounts = Awaited<ReturnType<typeof readAccounts>>;

/** What a login needs. It is kept, so that clients can log in while another one has the session. */
export async function readAccounts(backend: Backend) {
  const pairs = async (sql: string) => new Map((await backend.rows(sql)) as [string, string][]);
  return {
    passwords: await pairs('select rolname, rolpassword from pg_authid where rolcanlogin'),
    databases: await pairs('select datname, oid from pg_database where datallowconn'),
    status: await pairs(`select name, current_setting(name) from unnest('{server_version, server_encoding,
      client_encoding, DateStyle, TimeZone, integer_datetimes, standard_conforming_strings}'::text[]) name`),
  };
}

/** Handles the messages that a client sends before it is ready. Throws FatalError. */
export function logIn(client: EngineClient, accounts: Accounts): void {
  while (client.state !== 'ready') {
    const body = client.input.take(client.state === 'new' ? 0 : 1)?.body;
    if (body === undefined) return;
    if (client.state === 'password') {
      if (!isPassword(textsIn(body)[0] ?? '', accounts.passwords.get(client.user) ?? ''))
        throw new FatalError('28P01', `password authentication failed for user "${client.user}"`);
      welcome(client, accounts);
    } else if ([80877103, 80877104].includes(numberAt(body, 0)))
      client.send(Buffer.from('N')); // no TLS and no GSS
    else {
      if (numberAt(body, 0) !== 3 << 16)
        throw new FatalError(
          '0A000',
          serverText("this lab's PostgreSQL has only protocol 3.0, and can't cancel a query"),
        );
      const words = textsIn(body.subarray(4), startupWordsMax);
      const given = new Map(
        words.flatMap((name, at) => (at % 2 === 0 && name !== '' ? [[name, words[at + 1] ?? '']] : [])),
      );
      client.user = given.get('user') ?? '';
      client.database = given.get('database') || client.user;
      client.parameters = readParameters(given);
      client.state = 'password';
      if (client.needsPassword) client.send(packMessage('R', 3));
      else welcome(client, accounts);
    }
  }
}

/** The settings of a startup message. PostgreSQL: ProcessStartupPacket, process_startup_options. */
function readParameters(given: Settings): Settings {
  if (!/^(?:false|off|no|0)$/i.test(given.get('replication') ?? 'off'))
    throw new FatalError('0A000', serverText("this lab's PostgreSQL has no replication"));
  const named = [...given].filter(([name]) => !connectionFields.includes(name));
  const all = [...readOptions(given.get('options') ?? ''), ...named];
  const parameters = new Map(all.map(([name, value]) => [name.toLowerCase(), value]));
  // The welcome names the encoding before PostgreSQL has seen these settings.
  if (!unconvertedEncoding.test(parameters.get('client_encoding') ?? ''))
    throw new FatalError(
      '0A000',
      serverText("this lab's PostgreSQL starts a connection only with the client_encoding UTF8"),
    );
  if (parameters.has('client_encoding')) parameters.set('client_encoding', 'UTF8');
  return parameters;
}

/** Example: `-c search_path=shop --work-mem=8MB`. A backslash escapes a space. */
function* readOptions(options: string): Generator<readonly [string, string]> {
  const words = (options.match(/(?:\\[\s\S]|[^\s\\])+/g) ?? []).map((word) => word.replace(/\\([\s\S])/g, '$1'));
  for (let word = words.shift(); word !== undefined; word = words.shift()) {
    if (!/^-[c-]/.test(word))
      throw new FatalError(
        '0A000',
        serverText("this lab's PostgreSQL takes only -c NAME=VALUE and --NAME=VALUE as options, not {0}", word),
      );
    const setting = word === '-c' ? (words.shift() ?? '') : word.slice(2);
    const [name = '', ...value] = setting.split('=');
    if (value.length === 0)
      throw new FatalError('42601', `${word.startsWith('--') ? '--' : '-c '}${name} requires a value`);
    yield [name.replaceAll('-', '_'), value.join('=')];
  }
}

function welcome(client: EngineClient, { passwords, databases, status }: Accounts): void {
  if (!passwords.has(client.user)) throw new FatalError('28000', `role "${client.user}" does not exist`);
  if (!databases.has(client.database)) throw new FatalError('3D000', `database "${client.database}" does not exist`);
  client.state = 'ready';
  const facts = [...status].map((pair) => packMessage('S', ...pair));
  client.send(
    Buffer.concat([packMessage('R', 0), ...facts, packMessage('K', client.pid, 0), packMessage('Z', Buffer.from('I'))]),
  );
}

/** Compares a password with what PostgreSQL has stored. RFC 5802. */
function isPassword(password: string, stored: string): boolean {
  const [method, rounds, salt = '', , serverKey] = stored.split(/[$:]/);
  if (method !== 'SCRAM-SHA-256') return false;
  const salted = pbkdf2Sync(password, Buffer.from(salt, 'base64'), Number(rounds), 32, 'sha256');
  return createHmac('sha256', salted).update('Server Key').digest('base64') === serverKey;
}
