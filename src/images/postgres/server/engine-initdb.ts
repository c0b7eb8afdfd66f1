// Makes a data folder from the one that initdb made during the build, as the image's entrypoint would have it.
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { brotliDecompressSync } from 'node:zlib';
import { decodeText, encodeText } from '../../../base/index.ts';
import { sqlText } from '../client/postgres-client.ts';
import { MessageQueue } from '../client/postgres-messages.ts';
import { type Backend, openBackend, sqlName } from './engine-backend.ts';
import {
  type Configuration,
  type FirstStart,
  type InitdbOptions,
  orderFile,
  type Problem,
  unpackEvent,
} from './engine-events.ts';
import { collectDataFile, type DataFiles } from './engine-files.ts';
import { EngineSettings } from './engine-settings.ts';

// No client may connect to template0, so it and postgres are copied again. PostgreSQL: make_template0, make_postgres
const openPublicSchema: readonly string[] = [
  'grant all on schema public to public',
  'alter database template0 is_template false',
  'drop database template0',
  'drop database postgres',
  'create database template0 is_template true allow_connections false oid 4 strategy file_copy',
  'revoke create, temporary on database template0 from public',
  "comment on database template0 is 'unmodifiable empty database'",
  'create database postgres oid 5 strategy file_copy',
  "comment on database postgres is 'default administrative connection database'",
];

/** The new folder's files, and the problems of the configuration. With a problem, the caller must not store them. */
export async function createDataFiles(
  { user, password, database, options }: FirstStart,
  configuration: Configuration,
): Promise<{ readonly files: DataFiles; readonly problems: readonly Problem[] }> {
  const empty: DataFiles = new Map();
  for (const message of new MessageQueue().add(brotliDecompressSync(readFileSync(join(__dirname, 'empty-data.br')))))
    collectDataFile(empty, ...unpackEvent(message));
  const backend = await openBackend(empty, 'template1', () => undefined);

  for (const sql of options.isPublicWritable ? openPublicSchema : []) await backend.rows(sql);
  await backend.rows(`alter role postgres password ${sqlText(password)}`);
  await backend.rows(`update pg_authid set rolname = ${sqlText(user)} where rolname = 'postgres'`); // initdb --username
  if (database !== 'postgres') await backend.rows(`create database ${sqlName(database)} strategy file_copy`);
  // No index of the catalogs depends on the database's locale.
  await backend.rows(
    `update pg_database set datcollate = ${sqlText(options.collate)}, datctype = ${sqlText(options.ctype)}`,
  );

  const timeZone = await firstTimeZone(backend, options.timeZones);
  const { problems } = await new EngineSettings([]).configure(backend, configuration);
  const files = await backend.close();
  const edit = (path: string, change: (text: string) => string) =>
    files.set(path, encodeText(change(decodeText(files.get(path) ?? new Uint8Array(0)))));
  edit('/postgresql.conf', (text) => withSettings(text, timeZone, options));
  edit('/pg_hba.conf', (text) => withMethods(text, options));
  edit(orderFile, () => `${options.order}\n`);
  return { files, problems };
}

async function firstTimeZone(backend: Backend, names: readonly string[]): Promise<string> {
  for (const name of names.filter(Boolean)) {
    const rows = await backend.rows(`select set_config('timezone', ${sqlText(name)}, true)`).catch(() => []);
    if (rows[0]?.[0] !== undefined) return rows[0][0];
  }
  return 'UTC';
}

function withSettings(text: string, timeZone: string, { settings }: InitdbOptions): string {
  const lines = settings.map((setting) => setting.replace(/=(.*)/s, (_, value: string) => ` = ${sqlText(value)}\n`));
  return text
    .replace(/^#listen_addresses = .*/m, "listen_addresses = '*'")
    .replace(/(?<=^(?:log_)?timezone = ).*/gm, () => sqlText(timeZone))
    .concat(...lines);
}

function withMethods(text: string, { methods }: InitdbOptions): string {
  const own = text.replace(
    /^((local|host) .* )trust$/gm,
    (_, rule: string, type: string) => rule + (type === 'local' ? methods.local : methods.loopback),
  );
  return `${own}\nhost all all all ${methods.others}\n`;
}
