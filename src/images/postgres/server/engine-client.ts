import { MessageQueue, type PostgresMessage } from '../client/postgres-messages.ts';
import type { SessionVariables } from './engine-internals.ts';
import type { TransactionStart } from './engine-retry.ts';
import type { Timeout } from './engine-timeouts.ts';

/** The backend's own process has a lower number. */
const pidMin = 100;

/** One connection, with what must be brought back when it gets the session. */
export class EngineClient {
  readonly id: number;
  /** What pg_backend_pid() returns. */
  readonly pid: number;
  readonly input = new MessageQueue();
  /** The Parse messages of its prepared statements, by their names. */
  readonly statements = new Map<string, Uint8Array>();
  /** The names of those that the backend has now. */
  readonly parsed = new Set<string>();
  readonly locks = new Map<string, HeldLock>();
  /** isHeld: the client keeps the session, so others wait for it anyway. */
  readonly send: (bytes: Uint8Array, isHeld?: boolean) => void;
  readonly ip: string;
  /** True if pg_hba.conf does not apply. */
  readonly isTrusted: boolean;
  /** The system's user, if the client stands for one on the local socket. */
  socketUser: string | undefined;
  /** The method of its rule in pg_hba.conf. */
  method = '';
  state: 'new' | 'password' | 'ready' = 'new';
  hasLeft = false;
  /** Its connection has ended. What it has in the backend is deleted as soon as no transaction is open. */
  isClosed = false;
  user = '';
  database = '';
  /** The settings of its startup message. */
  parameters: Settings = new Map();
  /** What RESET returns to: its parameters, and the settings of its role and database. Read at its first query. */
  defaults: Settings | undefined;
  saved: SavedState | undefined;
  /** What it has lost when the backend was restarted for another database. */
  loss: 'state' | 'temporary' | undefined;
  /** The message that waits for an advisory lock. */
  wait:
    | { readonly lock: AdvisoryLock; readonly start: TransactionStart; readonly message: PostgresMessage }
    | undefined;
  /** A COPY FROM STDIN with its data so far. */
  copy: Uint8Array[] | undefined;
  /** The timeout that the container counts, while the client is idle or waits for a lock. */
  alarm: (Timeout & { readonly serial: number }) | undefined;
  /** The timeout that has passed. */
  expired: Timeout | undefined;

  constructor(id: number, send: EngineClient['send'], { ip, isTrusted }: Pick<EngineClient, 'ip' | 'isTrusted'>) {
    this.id = id;
    this.pid = pidMin + id;
    this.send = send;
    this.ip = ip;
    this.isTrusted = isTrusted;
  }

  /** The time of an alarm is over. A client that has sent something meanwhile is no longer idle. */
  ring(serial: number): void {
    if (this.alarm?.serial === serial && (this.wait !== undefined || this.input.lengthBytes === 0))
      this.expired = this.alarm;
  }
}

/** Values by the names of their settings, in lower case. */
export type Settings = ReadonlyMap<string, string>;

/** What a client's session has while another client uses the backend. */
export interface SavedState {
  /** Names and values, in the order in which they can be set. */
  readonly settings: readonly (readonly [string, string])[];
  readonly channels: readonly string[];
  readonly randomState: Uint8Array;
  /** Sequences' values, statements, cursors and temporary objects. They end with their backend. */
  readonly variables: SessionVariables | undefined;
}

export interface AdvisoryLock {
  /** The arguments of the SQL function: one bigint, or two integers. */
  readonly key: string;
  readonly isShared: boolean;
}

/** A lock that a client has until it unlocks it as often as it has locked it. */
interface HeldLock extends AdvisoryLock {
  count: number;
}
