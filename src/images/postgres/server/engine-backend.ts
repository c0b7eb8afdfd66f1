import { join } from 'node:path';
import { pathToFileURL } from 'node:url';
import { MemoryFS, PGlite } from '@electric-sql/pglite';
import { decodeText } from '../../../base/index.ts';
import {
  MessageQueue,
  type PostgresMessage,
  noticeFields,
  packMessage,
  rowValues,
} from '../client/postgres-messages.ts';
import { sortAsGlibc } from './engine-collation.ts';
import { type Emit, orderFile, postgresExtensions } from './engine-events.ts';
import {
  type DataFiles,
  type MemoryFiles,
  dataFolder,
  limitGrowth,
  readDataFiles,
  reportChanges,
  writeDataFiles,
} from './engine-files.ts';
import { BackendInternals, type WasmModule } from './engine-internals.ts';
import type { RoomGuard } from './engine-room.ts';
import { StatementTimer, type WasmImports } from './engine-timer.ts';

// The backend reads none of the user's files, since it would end at a setting such as shared_buffers=2GB.
const configFile = '/pglite/postgresql.conf';
const hbaFile = '/pglite/pg_hba.conf';
const alteredFile = '/postgresql.auto.conf';

const ownSettings = [
  `config_file=${configFile}`,
  `hba_file=${hbaFile}`,
  'default_text_search_config=pg_catalog.english',
  'shared_buffers=2MB',
  'min_wal_size=2MB',
  'max_wal_size=4MB',
  'timezone=UTC',
  'search_path="$user", public', // PGlite's default lacks the user's schema
  'temp_file_limit=256MB',
];

/** A killed server leaves temporary tables behind, with files such as `/base/5/t0_16384`. */
const temporaryTableFile = /^\/base\/\d+\/t\d+_/;
const temporarySchemas = "select nspname from pg_namespace where nspname ~ '^pg_(toast_)?temp_' order by 1";

/** A name for SQL. */
export const sqlName = (name: string): string => `"${name.replaceAll('"', '""')}"`;

/** An error of SQL that the lab itself has run. */
export class SqlError extends Error {
  readonly code: string;
  constructor({ C = 'XX000', M }: ReturnType<typeof noticeFields>) {
    super(M);
    this.code = C;
  }
}

interface BackendOptions {
  readonly guard?: RoomGuard;
  /** Further settings, as NAME=VALUE. They must be valid. */
  readonly settings?: readonly string[];
}

export type Backend = Awaited<ReturnType<typeof openBackend>>;

/** Starts PostgreSQL with its one session, which belongs to one database. */
export async function openBackend(
  files: DataFiles,
  database: string,
  emit: Emit,
  { guard, settings = [] }: BackendOptions = {},
) {
  for (const path of files.keys())
    if (temporaryTableFile.test(path) && files.delete(path)) emit({ type: 'remove', path });
  let closed: DataFiles = new Map();
  const hasGlibcOrder = decodeText(files.get(orderFile) ?? new Uint8Array(0)).trim() === 'glibc';
  const hiddenFiles = files.has(alteredFile) ? [dataFolder + alteredFile] : [];
  const timer = new StatementTimer();
  class Files extends MemoryFS {
    override async init(...args: Parameters<MemoryFS['init']>) {
      const { emscriptenOpts } = await super.init(...args);
      const { instantiateWasm } = emscriptenOpts;
      emscriptenOpts.instantiateWasm = (imports: WasmImports, done: unknown) => {
        timer.intercept(imports);
        return instantiateWasm?.(imports, done);
      };
      return { emscriptenOpts };
    }
    override async initialSyncFs() {
      const memory = this.pg?.Module.FS as MemoryFiles;
      writeDataFiles(memory, files);
      memory.writeFile(configFile, '');
      memory.writeFile(hbaFile, 'local all all trust');
      for (const path of hiddenFiles) memory.chmod(path, 0);
      reportChanges(this.pg?.Module.FS as MemoryFiles, emit);
      if (guard !== undefined)
        limitGrowth(this.pg?.Module.FS as MemoryFiles, (path, length) => guard.allows(path, length));
    }
    override async closeFs() {
      closed = readDataFiles(this.pg?.Module.FS as MemoryFiles);
    }
  }
  const pglite = await PGlite.create({
    fs: new Files(),
    database,
    startParams: [...PGlite.defaultStartParams, ...[...ownSettings, ...settings].flatMap((setting) => ['-c', setting])],
    extensions: Object.fromEntries(
      postgresExtensions.map((name) => [name, pathToFileURL(join(__dirname, `${name}.tar.gz`))]),
    ),
  });
  const memory = pglite.Module.FS as MemoryFiles;
  for (const path of hiddenFiles) memory.chmod(path, 0o600);
  timer.attach(pglite.Module as unknown as WasmModule);
  if (hasGlibcOrder) sortAsGlibc(pglite);
  pglite.handleExternalCmd = () => 0; // COPY … PROGRAM fails with an error. PGlite's own refusal breaks the session
  const stack = (pglite.Module as unknown as { ___stack_pointer: { value: number } }).___stack_pointer;
  let queue = new MessageQueue();
  const onRawData = (chunk: Uint8Array): void => {
    queue.add(chunk.slice());
    timer.check();
  };

  /** Runs messages of a client, and returns the answers. */
  async function run(bytes: Uint8Array): Promise<PostgresMessage[]> {
    queue = new MessageQueue();
    const { value } = stack;
    await pglite.execProtocolRawStream(bytes, { syncToFs: false, onRawData });
    stack.value = value; // PGlite loses some stack with each error, and would refuse everything after 1,700 of them
    const answers = [...queue].flatMap((answer) => guard?.restate(answer) ?? answer);
    const fatal = answers.find(({ type, body }) => type === 'E' && noticeFields(body).V !== 'ERROR');
    if (fatal === undefined) return answers;
    emit({
      type: 'log',
      text: `FATAL:  ${noticeFields(fatal.body).M}. The only session has ended, so the server ends`,
    });
    process.exit(1);
  }
  const backend = {
    database,
    internals: new BackendInternals(pglite),
    timer,
    run,
    /** The notices that a call of `internals` causes. */
    noticesOf(call: () => void): readonly ReturnType<typeof noticeFields>[] {
      queue = new MessageQueue();
      call();
      return [...queue].filter(({ type }) => type === 'N').map(({ body }) => noticeFields(body));
    },
    /** Replaces the file that pg_hba_file_rules shows. */
    writeHbaFile: (text: string) => memory.writeFile(hbaFile, text),
    /** Runs SQL of the lab itself. Throws its error. */
    async rows(sql: string): Promise<string[][]> {
      const answers = await run(packMessage('Q', sql));
      const error = answers.find(({ type }) => type === 'E');
      if (error !== undefined) throw new SqlError(noticeFields(error.body));
      return answers.filter(({ type }) => type === 'D').map(({ body }) => rowValues(body).map((value) => value ?? ''));
    },
    close: () => pglite.close().then(() => closed),
  };
  for (const [schema = ''] of await backend.rows(temporarySchemas))
    await backend.rows(`drop schema ${sqlName(schema)} cascade`);
  return backend;
}
