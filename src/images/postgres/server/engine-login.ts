import { createHash, createHmac, pbkdf2Sync } from 'node:crypto';
import { serverText } from '../../../base/index.ts';
import { numberAt, packMessage, socketGreetingCode, textsIn } from '../client/postgres-messages.ts';
import type { Backend } from './engine-backend.ts';
import type { EngineClient, Settings } from './engine-client.ts';
import { type HbaRule, methodFor } from './engine-hba.ts';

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

/** What decides about a login. */
interface Gate extends Accounts {
  readonly rules: readonly HbaRule[];
  readonly clients: readonly EngineClient[];
}

/** A role that may log in. */
interface Role {
  /** Empty if it has none, or if it has expired. */
  readonly password: string;
  readonly isSuperuser: boolean;
  /** -1 means no limit. */
  readonly connectionsMax: number;
  /** Itself, and the roles of which it is a member. */
  readonly memberships: readonly string[];
  /** The databases to which it may connect. */
  readonly databases: readonly string[];
}

const rolesQuery = `select rolname, json_build_object(
    'password', case when rolvaliduntil < now() then '' else coalesce(rolpassword, '') end,
    'isSuperuser', rolsuper,
    'connectionsMax', rolconnlimit,
    'memberships', array(with recursive member_of (id) as
        (select own.oid union select roleid from pg_auth_members, member_of where member = id)
      select pg_get_userbyid(id) from member_of),
    'databases', array(select datname from pg_database where has_database_privilege(own.oid, oid, 'connect')))
  from pg_authid own where rolcanlogin`;

/** What a login needs. It is kept, so that clients can log in while another one has the session. */
export async function readAccounts(backend: Backend) {
  const pairs = async (sql: string) => new Map((await backend.rows(sql)) as [string, string][]);
  const roles = await backend.rows(rolesQuery);
  return {
    roles: new Map(roles.map(([name = '', json = '']) => [name, JSON.parse(json) as Role])),
    clientsMax: Number(backend.internals.setting('max_connections')),
    reservedCount: Number(backend.internals.setting('superuser_reserved_connections')),
    /** Each with its limit of connections. */
    databases: await pairs('select datname, datconnlimit from pg_database where datallowconn'),
    status: await pairs(`select name, current_setting(name) from unnest('{server_version, server_encoding,
      client_encoding, DateStyle, TimeZone, integer_datetimes, standard_conforming_strings}'::text[]) name`),
  };
}

/** Handles the messages that a client sends before it is ready. Throws FatalError. */
export function logIn(client: EngineClient, gate: Gate): void {
  while (client.state !== 'ready') {
    const body = client.input.take(client.state === 'new' ? 0 : 1)?.body;
    if (body === undefined) return;
    if (client.state === 'password') {
      if (!isPassword(client, textsIn(body)[0] ?? '', gate.roles.get(client.user)?.password ?? ''))
        throw new FatalError('28P01', `password authentication failed for user "${client.user}"`);
      welcome(client, gate);
    } else if (numberAt(body, 0) === socketGreetingCode) {
      if (client.ip.startsWith('127.')) client.socketUser = textsIn(body.subarray(4))[0];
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
      if (othersOf(client, gate).length >= gate.clientsMax)
        throw new FatalError('53300', 'sorry, too many clients already');
      client.method = client.isTrusted ? 'trust' : chooseMethod(client, gate);
      if (client.method === 'trust' || client.method === 'peer') welcome(client, gate);
      else client.send(packMessage('R', 3));
    }
  }
}

/** Throws FatalError unless pg_hba.conf admits the client, or asks for its password. PostgreSQL: ClientAuthentication. */
function chooseMethod({ ip, socketUser, user, database }: EngineClient, { rules, roles }: Gate): string {
  const isLocal = socketUser !== undefined;
  const applicant = { ip: isLocal ? undefined : ip, user, database, roles: roles.get(user)?.memberships ?? [] };
  const method = methodFor(rules, applicant);
  const who = `host "${isLocal ? '[local]' : ip}", user "${user}", database "${database}", no encryption`;
  if (method === undefined) throw new FatalError('28000', `no pg_hba.conf entry for ${who}`);
  if (method === 'reject') throw new FatalError('28000', `pg_hba.conf rejects connection for ${who}`);
  // No container runs an ident server.
  if (method === 'ident') throw new FatalError('28000', `Ident authentication failed for user "${user}"`);
  if (method === 'peer' && socketUser !== user)
    throw new FatalError('28000', `Peer authentication failed for user "${user}"`);
  return method;
}

const othersOf = (client: EngineClient, { clients }: Gate): readonly EngineClient[] =>
  clients.filter((other) => other !== client && other.state === 'ready' && !other.isClosed);

/** Throws FatalError if a limit or a privilege keeps a client out. PostgreSQL: InitPostgres. */
function checkAdmission(client: EngineClient, role: Role, gate: Gate): void {
  const { user, database } = client;
  const others = othersOf(client, gate);
  const isReached = (max: number, counted: readonly EngineClient[]): boolean => max >= 0 && counted.length >= max;
  if (
    isReached(
      role.connectionsMax,
      others.filter((other) => other.user === user),
    )
  )
    throw new FatalError('53300', `too many connections for role "${user}"`);
  if (others.length >= gate.clientsMax - gate.reservedCount)
    throw new FatalError('53300', 'remaining connection slots are reserved for roles with the SUPERUSER attribute');
  if (!role.databases.includes(database)) throw new FatalError('42501', `permission denied for database "${database}"`);
  if (
    isReached(
      Number(gate.databases.get(database)),
      others.filter((other) => other.database === database),
    )
  )
    throw new FatalError('53300', `too many connections for database "${database}"`);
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

function welcome(client: EngineClient, gate: Gate): void {
  const { roles, databases, status } = gate;
  const role = roles.get(client.user);
  if (role === undefined) throw new FatalError('28000', `role "${client.user}" does not exist`);
  if (!databases.has(client.database)) throw new FatalError('3D000', `database "${client.database}" does not exist`);
  if (!role.isSuperuser) checkAdmission(client, role, gate);
  client.state = 'ready';
  const facts = [...status].map((pair) => packMessage('S', ...pair));
  client.send(
    Buffer.concat([packMessage('R', 0), ...facts, packMessage('K', client.pid, 0), packMessage('Z', Buffer.from('I'))]),
  );
}

/** Compares a password with what PostgreSQL has stored. RFC 5802. */
function isPassword(client: EngineClient, password: string, stored: string): boolean {
  if (stored.startsWith('md5'))
    return (
      client.method !== 'scram-sha-256' &&
      stored.slice(3) ===
        createHash('md5')
          .update(password + client.user)
          .digest('hex')
    );
  const [method, rounds, salt = '', , serverKey] = stored.split(/[$:]/);
  if (method !== 'SCRAM-SHA-256') return false;
  const salted = pbkdf2Sync(password, Buffer.from(salt, 'base64'), Number(rounds), 32, 'sha256');
  return createHmac('sha256', salted).update('Server Key').digest('base64') === serverKey;
}
