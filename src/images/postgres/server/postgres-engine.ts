// The child process that runs PostgreSQL.
import { constants } from 'node:fs';
import { setFlagsFromString } from 'node:v8';
import { messageOf } from '../../../base/index.ts';
import { messagesOfParent, partBytes, reportExit, writeToParent } from './child-pipes.ts';
import { type Emit, type EngineEvent, packEvent, unpackEvent } from './engine-events.ts';
import { type DataFiles, collectDataFile, emitDataFiles } from './engine-files.ts';
import { EngineClient } from './engine-client.ts';
import { createDataFiles } from './engine-initdb.ts';
import { diskLimit, logBytesMax, RoomGuard } from './engine-room.ts';
import { SharedSession } from './engine-session.ts';
import { EngineSettings } from './engine-settings.ts';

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

async function start(stored: DataFiles, { first, configuration }: EngineEvent & { type: 'start' }): Promise<void> {
  const { files, problems } = first ? await createDataFiles(first, configuration) : { files: stored, problems: [] };
  if (problems.length > 0) return emit({ type: 'configured', isReload: false, problems, ignored: [] });
  if (first !== undefined) emitDataFiles(files, emit);

  const settings = new EngineSettings(configuration.settings);
  const backend = await settings.open(files, first?.database ?? 'template1', emit, guard);
  const [[superuser = '', version] = []] = await backend.rows('select current_user, version()');
  session = new SharedSession(backend, superuser, settings, guard, emit);
  emit({ type: 'log', text: `LOG:  starting ${version?.split(',')[0]}` });
  await session.configure(configuration, false);
}

async function main(): Promise<void> {
  const files: DataFiles = new Map();
  for (const message of messagesOfParent()) {
    const [event, bytes] = unpackEvent(message);
    if (event.type === 'stop') break;
    if (event.type === 'start') await start(files, event);
    else if (event.type === 'configure') await session?.configure(event.configuration, event.isReload);
    else if (event.type === 'alarm') {
      session?.clients.get(event.id)?.ring(event.serial);
      await session?.work();
    } else if (event.type === 'connect') {
      const send = (answer: Uint8Array, isHeld = false) => {
        const isPaced = isHeld && answer.length > pacedBytesMin;
        for (let at = 0; at < answer.length; at += partBytes)
          emit({ type: 'data', id: event.id, isPaced }, answer.subarray(at, at + partBytes));
      };
      session?.clients.set(event.id, new EngineClient(event.id, send, event));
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
