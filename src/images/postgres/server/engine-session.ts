import { messageOf, serverText } from '../../../base/index.ts';
import { sqlText } from '../client/postgres-client.ts';
import {
  type PostgresMessage,
  noticeFields,
  packMessage,
  postgresMessageBytesMax,
  textsIn,
} from '../client/postgres-messages.ts';
import { type Backend, openBackend, sqlName } from './engine-backend.ts';
import type { Emit } from './engine-events.ts';
import { type Accounts, type EngineClient, FatalError, logIn, readAccounts } from './engine-login.ts';

/** PGlite can't wait for the data of a COPY. This ends one that would wait, and is ignored otherwise. */
const noCopyData = packMessage('f', serverText('in this lab, COPY FROM STDIN must be a simple query of its own'));

/** PGlite has one session. It is lent to one client at a time, which keeps it while its transaction is open. */
export class SharedSession {
  readonly clients = new Map<number, EngineClient>();
  backend: Backend;
  private readonly emit: Emit;
  private readonly superuser: string;
  private accounts: Accounts | undefined;
  /** The client whose user, settings and statements the session has. */
  private user: EngineClient | undefined;
  private isHeld = false;
  private mayHaveSettings = false;
  private readonly prepared = new Set<string>();
  /** Who has made each statement of SQL's PREPARE. They are removed after their client has left. */
  private readonly preparedBy = new Map<string, EngineClient>();

  constructor(backend: Backend, superuser: string, emit: Emit) {
    this.backend = backend;
    this.superuser = superuser;
    this.emit = emit;
  }

  /** Handles all messages that can be handled now. */
  async work(): Promise<void> {
    for (let again = true; again; ) {
      again = false;
      for (const [id, client] of this.clients) {
        const { isHeld } = this;
        if (!(await this.serve(client).catch((error) => this.refuse(client, error)))) {
          this.clients.delete(id);
          this.emit({ type: 'close', id });
          if (this.user === client) await this.takeBack();
        }
        again ||= isHeld && !this.isHeld;
      }
    }
  }

  /** Lets PostgreSQL reuse its log files. It has no process that would do so. Returns false if it can't be done now. */
  async checkpoint(): Promise<boolean> {
    if (this.isHeld) return false;
    await this.takeBack();
    await this.backend.rows('checkpoint');
    return true;
  }

  /** Returns false if the connection is over. */
  private async serve(client: EngineClient): Promise<boolean> {
    if (client.input.lengthBytes > 2 * postgresMessageBytesMax) throw new Error('too many messages are waiting');
    if (client.state !== 'ready' && client.input.lengthBytes > 0) {
      if (this.accounts === undefined || !this.isHeld) {
        await this.takeBack();
        this.accounts = await readAccounts(this.backend);
      }
      logIn(client, this.accounts);
    }
    while (client.state === 'ready' && (!this.isHeld || this.user === client)) {
      const message = client.input.take();
      if (message === undefined) break;
      if (message.type === 'X') return false;
      if (!'QFPBDECSHdcf'.includes(message.type)) throw new Error('invalid frontend message type');
      if (this.user !== client) await this.lendTo(client);
      await this.handle(client, message);
    }
    return !client.hasLeft;
  }

  private refuse(client: EngineClient, error: unknown): false {
    const code = error instanceof FatalError ? error.code : '08P01';
    client.send(packMessage('E', 'SFATAL', 'VFATAL', `C${code}`, `M${messageOf(error)}`, ''));
    this.emit({ type: 'log', text: `FATAL:  ${messageOf(error)}` });
    return false;
  }

  private async handle(client: EngineClient, { type, body }: PostgresMessage): Promise<void> {
    const bytes = packMessage(type, body);
    if (client.copy !== undefined) {
      if (!'dcfHS'.includes(type)) throw new Error('unexpected message type during COPY from stdin');
      if ('dcf'.includes(type)) client.copy.push(bytes);
      if (type !== 'c' && type !== 'f') return;
      await this.run(client, [...client.copy, noCopyData], 'G');
      client.copy = undefined;
      return;
    }
    if ('dcf'.includes(type)) return;
    const [first = '', second = ''] = textsIn(body, 2);
    if (type === 'Q' && /^\s*copy\b[^;]*\bfrom\s+stdin\b/i.test(first)) {
      client.copy = [bytes];
      return client.send(packMessage('G', new Uint8Array(3)));
    }
    const name = type === 'B' ? second : 'DC'.includes(type) && first.startsWith('S') ? first.slice(1) : undefined;
    const parse = name === undefined ? undefined : client.statements.get(name);
    if (name !== undefined && parse !== undefined) {
      if (type === 'C') client.statements.delete(name);
      else if (!this.prepared.has(name) && (await this.run(client, [parse], '1Z')).includes('1'))
        this.prepared.add(name);
    }
    this.mayHaveSettings ||= /set|listen|discard/i.test(type === 'Q' ? first : Buffer.from(parse ?? []).toString());
    const answers = await this.run(
      client,
      'QE'.includes(type) ? [bytes, noCopyData] : [bytes],
      'QFS'.includes(type) ? 'G' : 'GZ',
    );
    if (type !== 'P' || !answers.includes('1')) return;
    client.statements.set(first, bytes);
    this.prepared.add(first);
  }

  /** Runs messages and passes on the answers, but not those of the `hidden` types. Returns the types of all answers. */
  private async run(client: EngineClient, messages: readonly Uint8Array[], hidden: string): Promise<string[]> {
    this.isHeld = true;
    const answers = await this.backend.run(Buffer.concat(messages));
    const output: Uint8Array[] = [];
    for (const { type, body } of answers) {
      if (hidden.includes(type)) continue;
      if (type === 'Z') this.isHeld = textsIn(body)[0] !== 'I';
      if (type === 'E') this.emit({ type: 'log', text: `ERROR:  ${noticeFields(body).M?.slice(0, 1000)}` });
      if (type !== 'A') output.push(packMessage(type, body));
    }
    client.send(Buffer.concat(output), this.isHeld);
    for (const { type, body } of answers) {
      if (type === 'C' && textsIn(body)[0] === 'PREPARE')
        for (const [, name = ''] of sqlOf(client, messages).matchAll(/\bprepare\s+("[^"]+"|\w+)/gi))
          this.preparedBy.set(name.startsWith('"') ? name.slice(1, -1) : name.toLowerCase(), client);
      if (type === 'C' && /^(?:UN)?LISTEN/.test(textsIn(body)[0] ?? '')) noteChannels(client, messages);
      if (type !== 'A') continue;
      const [channel = ''] = textsIn(body.subarray(4));
      for (const other of this.clients.values())
        if (other.database === client.database && other.channels.includes(channel)) other.send(packMessage(type, body));
    }
    return answers.map(({ type }) => type);
  }

  /** Takes the session from its client. Rolls back an open transaction. */
  private async takeBack(): Promise<void> {
    const { user, backend } = this;
    if (user === undefined) return;
    if (this.isHeld) {
      // The error keeps Sync from committing what a client has left unfinished.
      for (const message of [packMessage('Q', 'select 1/0'), packMessage('S'), packMessage('Q', 'rollback')])
        await backend.run(message);
    }
    if (this.mayHaveSettings)
      user.settings = await backend.rows(`select name, setting from pg_settings where source = 'session'
        and name !~ '^transaction_' union all select 'role', current_setting('role')`);
    for (const name of this.prepared) await backend.run(packMessage('C', `S${name}`));
    this.prepared.clear();
    [this.user, this.isHeld, this.mayHaveSettings] = [undefined, false, false];
    await backend.rows(`set session authorization ${sqlName(this.superuser)}; reset all`);
  }

  private async lendTo(client: EngineClient): Promise<void> {
    await this.takeBack();
    if (client.database !== this.backend.database) {
      if (!(await readAccounts(this.backend)).databases.has(client.database))
        throw new FatalError('3D000', `database "${client.database}" does not exist`);
      this.backend = await openBackend(await this.backend.close(), client.database, this.emit);
    }
    const present = new Set(this.clients.values());
    for (const [name, owner] of this.preparedBy) {
      if (present.has(owner)) continue;
      this.preparedBy.delete(name);
      await this.backend.run(packMessage('C', `S${name}`));
    }
    const channels = [...this.clients.values()].flatMap((other) => other.channels);
    await this.backend.rows(
      [
        `set session authorization ${sqlName(client.user)}`,
        ...client.settings.map((setting) => `select set_config(${setting.map(sqlText).join()}, false)`),
        ...channels.map((channel) => `listen ${sqlName(channel)}`),
      ].join(';'),
    );
    this.user = client;
  }
}

/** The session listens for all clients, so only a client's own statements show which channels it wants. */
function noteChannels(client: EngineClient, messages: readonly Uint8Array[]): void {
  const sql = sqlOf(client, messages);
  for (const [, leaves, quoted, plain = ''] of sql.matchAll(/\b(un)?listen\s+(?:"([^"]+)"|([^\s;\0]+))/gi)) {
    const channel = quoted ?? plain.toLowerCase();
    client.channels = client.channels.filter((other) => other !== channel && plain !== '*');
    if (leaves === undefined) client.channels.push(channel);
  }
}

/** The SQL that messages run: a simple query, or else the statement without a name. */
function sqlOf(client: EngineClient, [message]: readonly Uint8Array[]): string {
  const source = message?.[0] === 'Q'.charCodeAt(0) ? message : client.statements.get('');
  return Buffer.from(source ?? []).toString('utf8', 5);
}
