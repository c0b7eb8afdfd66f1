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
  | { readonly type: 'start'; readonly first: FirstStart | undefined; readonly parameters: readonly string[] }
  | { readonly type: 'ready' | 'stop' }
  | { readonly type: 'log'; readonly text: string }
  | { readonly type: 'connect'; readonly id: number; readonly needsPassword: boolean }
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
