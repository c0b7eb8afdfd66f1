import { createHmac, pbkdf2Sync } from 'node:crypto';
import { serverText } from '../../../base/index.ts';
import { numberAt, packMessage, textsIn } from '../client/postgres-messages.ts';
import type { Backend } from './engine-backend.ts';
import type { EngineClient } from './engine-client.ts';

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
      const words = textsIn(body.subarray(4));
      const given = (name: string) => words.find((_, index) => index % 2 === 1 && words[index - 1] === name) ?? '';
      [client.user, client.database, client.state] = [given('user'), given('database') || given('user'), 'password'];
      if (client.needsPassword) client.send(packMessage('R', 3));
      else welcome(client, accounts);
    }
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
