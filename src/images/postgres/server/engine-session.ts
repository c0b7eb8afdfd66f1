import { messageOf, serverText } from '../../../base/index.ts';
import {
  type PostgresMessage,
  noticeFields,
  packMessage,
  postgresMessageBytesMax,
  textsIn,
} from '../client/postgres-messages.ts';
import { copiesFromClient } from './copy-statement.ts';
import { type Backend, SqlError } from './engine-backend.ts';
import type { AdvisoryLock, EngineClient } from './engine-client.ts';
import type { Configuration, Emit, SpaceLimit } from './engine-events.ts';
import type { Notification } from './engine-internals.ts';
import { holdersOf, lockFunctions } from './engine-locks.ts';
import { type Accounts, FatalError, logIn, readAccounts } from './engine-login.ts';
import { TransactionStart } from './engine-retry.ts';
import { type RoomGuard, spaceLimitText } from './engine-room.ts';
import type { EngineSettings } from './engine-settings.ts';
import { SessionSwitch } from './engine-state.ts';
import { idleTimeout, lockTimeout, type Timeout, timeoutErrors } from './engine-timeouts.ts';

/** PGlite can't wait for the data of a COPY. This ends one that would wait, and is ignored otherwise. */
const noCopyData = packMessage('f', serverText('in this lab, COPY FROM STDIN must be a simple query of its own'));
/** The errors for a statement, a cursor and a sequence's value that a session does not have. */
const missingStateCodes: readonly string[] = ['26000', '34000', '55000'];
/** The commands that free space. */
const freesSpace = /^(?:DROP |TRUNCATE|VACUUM)/;

// The types of the protocol's messages. A letter has one meaning from the client, and another from the server.
const fromClient = {
  query: 'Q',
  functionCall: 'F',
  parse: 'P',
  bind: 'B',
  describe: 'D',
  execute: 'E',
  close: 'C',
  sync: 'S',
  flush: 'H',
  copyData: 'd',
  copyDone: 'c',
  copyFail: 'f',
} as const;
const fromServer = { parseComplete: '1', copyInResponse: 'G', readyForQuery: 'Z' } as const;
type MessageTypes = readonly string[];
const clientTypes: MessageTypes = Object.values(fromClient);
const copyTypes: MessageTypes = [fromClient.copyData, fromClient.copyDone, fromClient.copyFail];
const ignoredDuringCopy: MessageTypes = [fromClient.flush, fromClient.sync];
const namingStatementOrPortal: MessageTypes = [fromClient.describe, fromClient.close];
const runningSql: MessageTypes = [fromClient.query, fromClient.execute];
const awaitingReady: MessageTypes = [fromClient.query, fromClient.functionCall, fromClient.sync];

/** What happens inside PostgreSQL while it runs a client's messages. */
interface Run {
  readonly client: EngineClient;
  readonly notifications: Notification[];
  /** The advisory lock for which the statement has to wait. */
  conflict?: AdvisoryLock;
  /** What ends that wait. */
  timeout?: Timeout | undefined;
}

/** PGlite has one session. It is lent to one client at a time, which keeps it while its transaction is open. */
export class SharedSession {
  readonly clients = new Map<number, EngineClient>();
  private backend: Backend;
  private switcher: SessionSwitch;
  private readonly emit: Emit;
  private readonly guard: RoomGuard;
  private readonly superuser: string;
  private readonly settings: EngineSettings;
  /** The configuration that waits for the end of a transaction. */
  private pending: { readonly configuration: Configuration; readonly isReload: boolean } | undefined;
  private lastAlarm = 0;
  private accounts: Accounts | undefined;
  /** The client whose state the session has. */
  private user: EngineClient | undefined;
  private isHeld = false;
  private start = new TransactionStart();
  private running: Run | undefined;
  private reachedLimit: SpaceLimit | undefined;

  constructor(backend: Backend, superuser: string, settings: EngineSettings, guard: RoomGuard, emit: Emit) {
    this.backend = backend;
    this.superuser = superuser;
    this.settings = settings;
    this.guard = guard;
    this.emit = emit;
    this.switcher = this.attach(backend);
  }

  /** Handles all messages that can be handled now. */
  async work(): Promise<void> {
    for (let again = true; again;) {
      again = false;
      for (const [id, client] of this.clients) {
        const { isHeld } = this;
        if (!client.isClosed && !(await this.serve(client).catch((error) => this.refuse(client, error)))) {
          client.isClosed = true;
          client.locks.clear();
          this.emit({ type: 'close', id });
        }
        if (client.isClosed && (!this.isHeld || this.user === client)) {
          await this.takeBack();
          await this.switcher.discard(client);
          this.clients.delete(id);
        }
        again ||= isHeld && !this.isHeld;
      }
      again ||= !this.isHeld && [...this.clients.values()].some((client) => client.wait && this.canGoOn(client));
    }
    await this.applyPending();
  }

  /** Applies a configuration, and reports the findings. It waits until no transaction is open. */
  async configure(configuration: Configuration, isReload: boolean): Promise<void> {
    // A start waits for its findings, so a reload must not take its place.
    this.pending = { configuration, isReload: isReload && this.pending?.isReload !== false };
    await this.applyPending();
  }

  /** Lets PostgreSQL reuse its log files. It has no process that would do so. Returns false if it can't be done now. */
  async checkpoint(): Promise<boolean> {
    if (this.isHeld) return false;
    await this.takeBack();
    await this.backend.rows('checkpoint');
    return true;
  }

  /** Ends the running statement of a client with an error that names a limit. */
  cancel(limit: SpaceLimit): void {
    if (this.running === undefined) return;
    this.guard.refusal = limit;
    this.backend.internals.isCancelled = true;
  }

  /** Tells each client that the server shuts down. PostgreSQL: ProcessInterrupts, in a fast shutdown. */
  dismissClients(): void {
    for (const [id, client] of this.clients) {
      if (client.isClosed) continue;
      this.refuse(client, new FatalError('57P01', 'terminating connection due to administrator command'));
      this.emit({ type: 'close', id });
    }
  }

  /** Shuts the backend down, and returns its files. What clients had in it is lost. */
  async close(): ReturnType<Backend['close']> {
    await this.takeBack();
    for (const client of this.clients.values()) {
      if (client.saved?.variables === undefined) continue;
      client.loss = (await this.switcher.hasTemporaryObjects(client)) ? 'temporary' : 'state';
      await this.switcher.discard(client);
      client.saved = { ...client.saved, variables: undefined };
      client.parsed.clear();
    }
    return this.backend.close();
  }

  private async applyPending(): Promise<void> {
    if (this.pending === undefined || this.isHeld) return;
    const { configuration, isReload } = this.pending;
    this.pending = undefined;
    await this.takeBack();
    const findings = await this.settings.configure(this.backend, configuration, isReload);
    if (this.settings.needsRestart) await this.restart(this.backend.database);
    this.emit({ type: 'configured', isReload, ...findings });
  }

  private async restart(database: string): Promise<void> {
    this.backend = await this.settings.open(await this.close(), database, this.emit, this.guard);
    this.switcher = this.attach(this.backend);
  }

  private attach(backend: Backend): SessionSwitch {
    const { internals } = backend;
    const functions = lockFunctions(
      {
        clients: this.clients,
        running: () => this.running?.client,
        onChange: () => this.start.end(),
        onConflict: (conflict) => Object.assign(this.running ?? {}, { conflict, timeout: lockTimeout(backend) }),
      },
      internals,
    );
    functions.set('pg_backend_pid', (call) => this.running?.client.pid ?? call.runOriginal());
    functions.set('pg_reload_conf', () => {
      this.emit({ type: 'reload' });
      return 1;
    });
    internals.replaceBuiltins(functions);
    internals.onCommit((notifications) => {
      if (this.running === undefined) return;
      this.start.end();
      for (const notification of notifications) this.running.notifications.push(notification);
    });
    return new SessionSwitch(backend, this.superuser);
  }

  /** Returns false if the connection is over. */
  private async serve(client: EngineClient): Promise<boolean> {
    if (client.input.lengthBytes > 2 * postgresMessageBytesMax) throw new Error('too many messages are waiting');
    if (client.expired !== undefined && client.wait === undefined)
      throw new FatalError(client.expired.code, client.expired.text);
    if (client.state !== 'ready' && client.input.lengthBytes > 0) {
      if (this.accounts === undefined || !this.isHeld) {
        await this.takeBack();
        this.accounts = await readAccounts(this.backend);
      }
      logIn(client, { ...this.accounts, rules: this.settings.rules, clients: [...this.clients.values()] });
    }
    while (client.state === 'ready' && (!this.isHeld || this.user === client)) {
      if (client.wait !== undefined) {
        const holder = client.expired === undefined ? this.holderFor(client) : undefined;
        this.emit({ type: 'lock', id: client.id, holder: holder?.id });
        if (holder !== undefined || client.hasLeft) break;
        await this.retry(client, client.wait);
        continue;
      }
      const message = client.input.take();
      if (message === undefined) break;
      if (message.type === 'X') return false;
      if (!clientTypes.includes(message.type)) throw new Error('invalid frontend message type');
      if (this.user !== client) await this.lendTo(client);
      await this.handle(client, message);
    }
    return !client.hasLeft;
  }

  private canGoOn(client: EngineClient): boolean {
    return !client.isClosed && (client.expired !== undefined || this.holderFor(client) === undefined);
  }

  private setAlarm(client: EngineClient, timeout: Timeout | undefined): void {
    const serial = ++this.lastAlarm;
    client.alarm = timeout && { ...timeout, serial };
    if (timeout !== undefined) this.emit({ type: 'alarm', id: client.id, serial, afterMs: timeout.afterMs });
  }

  private holderFor(client: EngineClient): EngineClient | undefined {
    return client.wait && holdersOf(client.wait.lock, client, this)[0];
  }

  /** Begins a transaction again, after the lock that it has waited for was released. */
  private async retry(client: EngineClient, { start, message }: NonNullable<EngineClient['wait']>): Promise<void> {
    client.wait = undefined;
    await this.lendTo(client);
    if (start.unnamed !== undefined) client.statements.set('', start.unnamed);
    for (const answered of start.messages) await this.handle(client, answered, true);
    await this.handle(client, message);
    client.expired = undefined;
  }

  private refuse(client: EngineClient, error: unknown): false {
    const code = error instanceof FatalError || error instanceof SqlError ? error.code : '08P01';
    client.send(packMessage('E', 'SFATAL', 'VFATAL', `C${code}`, `M${messageOf(error)}`, ''));
    this.emit({ type: 'log', text: `FATAL:  ${messageOf(error)}` });
    return false;
  }

  /** isAnswered: the client has the answers from an earlier try. */
  private async handle(client: EngineClient, message: PostgresMessage, isAnswered = false): Promise<void> {
    const { type, body } = message;
    const bytes = packMessage(type, body);
    client.alarm = undefined;
    if (!this.isHeld) this.start = new TransactionStart(client.statements.get(''));
    if (client.copy !== undefined) {
      if (ignoredDuringCopy.includes(type)) return;
      if (!copyTypes.includes(type)) throw new Error('unexpected message type during COPY from stdin');
      client.copy.push(bytes);
      if (type === fromClient.copyData) return;
      this.start.end();
      this.answer(client, (await this.run(client, [...client.copy, noCopyData])).answers, [fromServer.copyInResponse]);
      client.copy = undefined;
      return;
    }
    if (copyTypes.includes(type)) return;
    const [first = '', second = ''] = textsIn(body, 2);
    if (type === fromClient.query && copiesFromClient(first)) {
      client.copy = [bytes];
      return client.send(packMessage(fromServer.copyInResponse, new Uint8Array(3)));
    }
    const namesStatement = namingStatementOrPortal.includes(type) && first.startsWith('S');
    const name = type === fromClient.bind ? second : namesStatement ? first.slice(1) : undefined;
    const parse = name === undefined ? undefined : client.statements.get(name);
    if (name !== undefined && parse !== undefined) {
      if (type === fromClient.close) client.statements.delete(name);
      else if (!client.parsed.has(name)) {
        const { answers } = await this.run(client, [parse]);
        this.answer(client, answers, [fromServer.parseComplete, fromServer.readyForQuery]);
        if (isParsed(answers)) client.parsed.add(name);
      }
    }
    const { answers, conflict, timeout } = await this.run(
      client,
      runningSql.includes(type) ? [bytes, noCopyData] : [bytes],
    );
    const { start } = this;
    if (conflict !== undefined && start.canRetry(answers)) {
      this.isHeld = true;
      await this.takeBack();
      client.wait = { lock: conflict, start, message };
      return this.setAlarm(client, timeout);
    }
    start.add(message, answers);
    const fresh = isAnswered ? answers.filter((answer) => answer.type === 'E') : answers;
    const unasked = awaitingReady.includes(type) ? [] : [fromServer.readyForQuery];
    this.answer(client, fresh, [fromServer.copyInResponse, ...unasked]);
    if (type !== fromClient.parse || !isParsed(answers)) return;
    client.statements.set(first, bytes);
    client.parsed.add(first);
  }

  /** Runs a client's messages, and sends their notifications to the other clients. */
  private async run(
    client: EngineClient,
    messages: readonly Uint8Array[],
  ): Promise<Run & { readonly answers: readonly PostgresMessage[] }> {
    const { guard, backend } = this;
    const run: Run = { client, notifications: [] };
    if (!this.isHeld) this.emit({ type: 'hold', id: client.id });
    this.isHeld = true;
    this.running = run;
    guard.begin();
    backend.timer.isOn = true;
    const answers = await backend.run(Buffer.concat(messages));
    backend.timer.isOn = false;
    guard.end();
    this.running = undefined;
    backend.internals.isCancelled = false;
    if (backend.timer.hasEndedTransaction) {
      backend.timer.hasEndedTransaction = false;
      throw new FatalError(timeoutErrors.transaction_timeout.code, timeoutErrors.transaction_timeout.text);
    }
    for (const { channel, payload } of run.notifications)
      for (const other of this.clients.values())
        if (other !== client && other.database === client.database && other.saved?.channels.includes(channel))
          other.send(packMessage('A', client.pid, channel, payload));
    const tags = answers.filter(({ type }) => type === 'C').map(({ body }) => textsIn(body)[0] ?? '');
    if (tags.includes('DISCARD ALL')) client.locks.clear();
    const hasRoom = guard.hasGrown && this.reachedLimit?.of !== 'table';
    const isOver = hasRoom || tags.some((tag) => freesSpace.test(tag));
    const limit = guard.refusal ?? (isOver ? undefined : this.reachedLimit);
    if (limit !== this.reachedLimit) this.emit({ type: 'full', limit });
    this.reachedLimit = limit;
    return { ...run, answers };
  }

  /** Passes on answers, but not those of the `hidden` types. */
  private answer(client: EngineClient, answers: readonly PostgresMessage[], hidden: MessageTypes): void {
    const output: Uint8Array[] = [];
    for (const { type, body } of answers) {
      if (hidden.includes(type)) continue;
      if (type === 'Z') {
        this.isHeld = textsIn(body)[0] !== 'I';
        this.setAlarm(client, idleTimeout(this.backend, this.isHeld));
      }
      if (type === 'E') output.push(this.explain(client, body));
      else if (type === 'A') output.push(packMessage(type, client.pid, body.subarray(4)));
      else output.push(packMessage(type, body));
    }
    client.send(Buffer.concat(output), this.isHeld);
    if (!this.isHeld) this.emit({ type: 'hold' });
  }

  /** Logs an error, and packs it with the limit of the lab that has caused it. */
  private explain(client: EngineClient, body: Uint8Array): Uint8Array {
    const fields = noticeFields(body);
    const { refusal } = this.guard;
    let cause = refusal && spaceLimitText(refusal);
    if (client.loss !== undefined && missingStateCodes.includes(fields.C ?? ''))
      cause ??= serverText("in this lab, a client of another database ends a session's PREPARE, cursors and currval");
    const own = refusal?.of === 'transaction' ? { C: '53100', M: 'could not write to the write-ahead log' } : fields;
    const text = cause === undefined ? fields.M : `${own.M} (${cause})`;
    this.emit({ type: 'log', text: `ERROR:  ${text?.slice(0, 1000)}` });
    if (cause === undefined) return packMessage('E', body);
    const changed = Object.entries({ ...fields, ...own, M: text }).filter(([letter]) => letter !== '');
    return packMessage('E', ...changed.map(([letter, value]) => letter + value), '');
  }

  /** Takes the session from its client. Rolls back an open transaction. */
  private async takeBack(): Promise<void> {
    const { user, backend } = this;
    if (user === undefined) return;
    if (this.isHeld) {
      // The error keeps Sync from committing what a client has left unfinished.
      for (const message of [packMessage('Q', 'select 1/0'), packMessage('S'), packMessage('Q', 'rollback')])
        await backend.run(message);
      this.emit({ type: 'hold' });
    }
    await this.switcher.leave(user);
    user.parsed.delete(''); // any simple query drops the statement without a name
    this.user = undefined;
    this.isHeld = false;
  }

  private async lendTo(client: EngineClient): Promise<void> {
    await this.takeBack();
    if (client.loss === 'temporary')
      throw new FatalError(
        '57P01',
        serverText(
          'terminating connection because its temporary tables are lost: in this lab, they end when a client uses another database',
        ),
      );
    if (client.database !== this.backend.database) {
      if (!(await readAccounts(this.backend)).databases.has(client.database))
        throw new FatalError('3D000', `database "${client.database}" does not exist`);
      await this.restart(client.database);
    }
    this.user = client;
    await this.switcher.enter(client);
  }
}

const isParsed = (answers: readonly PostgresMessage[]): boolean =>
  answers.some(({ type }) => type === fromServer.parseComplete);
