// The child process that runs PostgreSQL.
import { constants, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { setFlagsFromString } from 'node:v8';
import { brotliDecompressSync } from 'node:zlib';
import { messageOf } from '../../../base/index.ts';
import { sqlText } from '../client/postgres-client.ts';
import { MessageQueue } from '../client/postgres-messages.ts';
import { messagesOfParent, partBytes, reportExit, writeToParent } from './child-pipes.ts';
import { type Backend, openBackend, sqlName } from './engine-backend.ts';
import { type Emit, type FirstStart, packEvent, unpackEvent } from './engine-events.ts';
import { type DataFiles, collectDataFile, emitDataFiles } from './engine-files.ts';
import { EngineClient } from './engine-client.ts';
import { diskLimit, logBytesMax, RoomGuard } from './engine-room.ts';
import { SharedSession } from './engine-session.ts';

/** A checkpoint follows after so many new files of the write-ahead log. Each has 1 MiB. */
const logFilesMax = 4;
const logFileBytes = 1024 * 1024;
/** Inside a transaction, a longer answer goes only as fast as its client reads. So pg_dump gets a large table. */
const pacedBytesMin = 1024 * 1024;

const logFiles = new Set<string>();
const guard = new RoomGuard();
let session: SharedSession | undefined;

const emit: Emit = (event, bytes) => {
  if ('path' in event && !guard.count(event, bytes)) session?.cancel(diskLimit);
  if (event.type === 'write' && event.path.startsWith('/pg_wal/0') && !logFiles.has(event.path)) {
    logFiles.add(event.path);
    if (logFiles.size * logFileBytes > logBytesMax) session?.cancel({ of: 'transaction', bytes: logBytesMax });
  }
  writeToParent(packEvent(event, bytes));
};

/** Makes a data folder from the one that initdb made during the build. */
async function initialize({ user, password, database }: FirstStart, parameters: readonly string[]): Promise<DataFiles> {
  const empty: DataFiles = new Map();
  for (const message of new MessageQueue().add(brotliDecompressSync(readFileSync(join(__dirname, 'empty-data.br')))))
    collectDataFile(empty, ...unpackEvent(message));
  const backend = await openBackend(empty, 'postgres', () => undefined);
  await checkParameters(backend, parameters);
  await backend.rows(`alter role postgres password ${sqlText(password)}`);
  await backend.rows(`update pg_authid set rolname = ${sqlText(user)} where rolname = 'postgres'`); // initdb --username
  if (database !== 'postgres') await backend.rows(`create database ${sqlName(database)} strategy file_copy`);
  const files = await backend.close();
  emitDataFiles(files, emit);
  return files;
}

/** Throws PostgreSQL's own error for a name that it does not know. */
async function checkParameters(backend: Backend, names: readonly string[]): Promise<void> {
  for (const name of names) await backend.rows(`select current_setting(${sqlText(name)})`);
}

async function main(): Promise<void> {
  const files: DataFiles = new Map();
  for (const message of messagesOfParent()) {
    const [event, bytes] = unpackEvent(message);
    if (event.type === 'stop') break;
    if (event.type === 'start') {
      const { first, parameters } = event;
      const backend = await openBackend(
        first === undefined ? files : await initialize(first, parameters),
        first?.database ?? 'template1',
        emit,
        guard,
      );
      await checkParameters(backend, parameters);
      const [[superuser = '', version] = []] = await backend.rows('select current_user, version()');
      session = new SharedSession(backend, superuser, guard, emit);
      emit({ type: 'log', text: `LOG:  starting ${version?.split(',')[0]}` });
      emit({ type: 'ready' });
    } else if (event.type === 'connect') {
      const send = (answer: Uint8Array, isHeld = false) => {
        const isPaced = isHeld && answer.length > pacedBytesMin;
        for (let at = 0; at < answer.length; at += partBytes)
          emit({ type: 'data', id: event.id, isPaced }, answer.subarray(at, at + partBytes));
      };
      session?.clients.set(event.id, new EngineClient(event.id, send, event.needsPassword));
    } else if (event.type === 'data' || event.type === 'close') {
      const client = session?.clients.get(event.id);
      if (client === undefined) continue;
      guard.room = event.room ?? guard.room;
      client.input.add(bytes);
      client.hasLeft = event.type === 'close';
      await session?.work();
      if (logFiles.size > logFilesMax && (await session?.checkpoint())) logFiles.clear();
    } else if ('path' in event) {
      guard.size.count(event, bytes);
      collectDataFile(files, event, bytes);
    }
  }
  session?.dismissClients();
  await session?.close();
}

// Optimizing so much WebAssembly would take hundreds of MiB, and gain little.
for (const flag of ['--liftoff-only', '--no-wasm-tier-up', '--no-wasm-dynamic-tiering']) setFlagsFromString(flag);

// PGlite asks for the flags of files in a way that the permission model refuses.
Object.assign(process, { binding: () => constants });

reportExit();
main().then(
  () => process.exit(0),
  (error) => {
    emit({ type: 'log', text: `FATAL:  ${messageOf(error)}` });
    process.exit(1);
  },
);
