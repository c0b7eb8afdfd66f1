// What the container's `postgres` and its child process tell each other. Changes of files and answers to clients share
// one stream, so a commit is on the volume before its client hears of it.
import { decodeText } from '../../../base/index.ts';
import type { DatabaseTrouble } from '../../../linux/kernel/index.ts';
import { type PostgresMessage, packMessage } from '../client/postgres-messages.ts';

/** The first user and database of a new data folder. */
export interface FirstStart {
  readonly user: string;
  readonly password: string;
  readonly database: string;
  readonly options: InitdbOptions;
}

/** What the image and its variables decide about a new data folder. */
export interface InitdbOptions {
  readonly collate: string;
  readonly ctype: string;
  /** How the image's C library sorts text in a locale other than C. */
  readonly order: 'glibc' | 'bytes';
  /** The first valid one counts. */
  readonly timeZones: readonly string[];
  /** Further settings for postgresql.conf, as NAME=VALUE. */
  readonly settings: readonly string[];
  /** The methods in pg_hba.conf. */
  readonly methods: Readonly<Record<'local' | 'loopback' | 'others', string>>;
  /** True if everybody may create tables in the schema public. */
  readonly isPublicWritable: boolean;
}

/** Holds the `order` of a data folder. Its indexes depend on that, whichever image opens it. Without it: bytes. */
export const orderFile = '/PG_IMAGE_ORDER';

/** A parameter of the command line or of a file. Its name is in lower case. */
export interface Setting {
  readonly name: string;
  readonly value: string;
  readonly place?: { readonly path: string; readonly line: number };
}

export interface HbaFile {
  readonly path: string;
  readonly text: string;
}

/** A server's settings, each name once. A new data folder has no pg_hba.conf yet. */
export interface Configuration {
  readonly settings: readonly Setting[];
  readonly hbaFile: HbaFile | undefined;
}

/** Something wrong in a configuration. `text` is one line, and `report` is all that a failing start prints. */
export interface Problem {
  readonly text: string;
  readonly report: string;
}

/** What the engine has found in a configuration. */
export interface Findings {
  readonly problems: readonly Problem[];
  /** The settings that only tune. */
  readonly ignored: readonly Setting[];
}

/** Paths begin with a slash, which stands for the data folder. */
export type FileEvent =
  | { readonly type: 'folder' | 'remove'; readonly path: string }
  /** `resize` also creates a file. */
  | { readonly type: 'write' | 'resize'; readonly path: string; readonly at: number }
  | { readonly type: 'rename'; readonly path: string; readonly to: string };

export type SpaceLimit = Omit<NonNullable<DatabaseTrouble['full']>, 'path'>;

/** How much the data folder may hold now. */
export interface Room {
  readonly fileBytesMax: number;
  readonly folderBytesMax: number;
  /** What sets `folderBytesMax`. */
  readonly limit: SpaceLimit;
  /** The `writtenBytes` of the folder at which the computer's disk is full. Undefined: that sets no limit. */
  readonly writtenBytesMax: number | undefined;
}

export type EngineEvent =
  | ExitEvent
  | FileEvent
  /** The child answers these two with `configured`. */
  | { readonly type: 'start'; readonly first: FirstStart | undefined; readonly configuration: Configuration }
  | { readonly type: 'configure'; readonly configuration: Configuration; readonly isReload: boolean }
  | ({ readonly type: 'configured'; readonly isReload: boolean } & Findings)
  /** `reload` is a call of pg_reload_conf. */
  | { readonly type: 'reload' | 'stop' }
  | { readonly type: 'log'; readonly text: string }
  /** isTrusted: pg_hba.conf does not apply. */
  | { readonly type: 'connect'; readonly id: number; readonly ip: string; readonly isTrusted: boolean }
  /** The container sends it back after that time, unless another one for this client replaces it. */
  | { readonly type: 'alarm'; readonly id: number; readonly serial: number; readonly afterMs: number }
  /** isPaced: the next event waits until the client has room for more. Only the container sends `room`. */
  | { readonly type: 'data' | 'close'; readonly id: number; readonly isPaced?: boolean; readonly room?: Room }
  /** A client has begun a transaction. Without an id: it has ended. */
  | { readonly type: 'hold'; readonly id?: number }
  /** A client waits for the advisory lock of another one. Without a holder: it no longer does. */
  | { readonly type: 'lock'; readonly id: number; readonly holder: number | undefined }
  /** A statement has failed for lack of space. Without a limit: there is room again. */
  | { readonly type: 'full'; readonly limit: SpaceLimit | undefined };

/** A child's last event. The container does not wait for more, and kills it. */
interface ExitEvent {
  readonly type: 'exit';
  readonly code: number;
}

/** `write` and `data` have bytes. */
export type Emit = (event: EngineEvent, bytes?: Uint8Array) => void;

/** The first message to the child of `pg_dump`, as JSON. All others answer its `read` and `password`. */
export interface DumpStart {
  readonly args: readonly string[];
  readonly workingFolder: string;
  readonly variables: Readonly<Record<string, string>>;
  /** The text of the container's `.pgpass`. */
  readonly passwords: string;
}

/** What the child of `pg_dump` tells. `send` has bytes for the server, and `output` has bytes of the dump. */
export type DumpEvent =
  | ExitEvent
  | { readonly type: 'connect'; readonly host: string; readonly port: number }
  | { readonly type: 'send' | 'read' | 'password' | 'output' }
  /** The path `-` is standard output. */
  | { readonly type: 'open'; readonly path: string }
  | { readonly type: 'log'; readonly text: string };

export const packEvent = (event: EngineEvent | DumpEvent, bytes: Uint8Array = new Uint8Array(0)): Uint8Array =>
  packMessage('e', JSON.stringify(event), bytes);

/** The opposite of packEvent. */
export function unpackEvent<Event = EngineEvent>({ body }: PostgresMessage): [NoInfer<Event>, Uint8Array] {
  const end = body.indexOf(0);
  return [JSON.parse(decodeText(body.subarray(0, end))) as Event, body.subarray(end + 1)];
}

/** The events that make a file, in parts that are quick to handle. */
export function* eventsOfFile(path: string, bytes: Uint8Array): Generator<[FileEvent, Uint8Array?]> {
  const partBytes = 256 * 1024;
  yield [{ type: 'resize', path, at: bytes.length }];
  for (let at = 0; at < bytes.length; at += partBytes)
    yield [{ type: 'write', path, at }, bytes.subarray(at, at + partBytes)];
}

/** The extensions that CREATE EXTENSION finds, besides plpgsql. */
export const postgresExtensions = ['uuid-ossp', 'pgcrypto', 'citext', 'hstore', 'pg_trgm'];
