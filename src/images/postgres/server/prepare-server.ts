// What the official image's entrypoint, initdb and the postmaster check before a server runs.
// Differences from the original, beyond those in the manual:
// - Each client has its own user, settings, temporary tables, `currval`, prepared statements, cursors, channels and
//   advisory locks. `pg_stat_activity` and `pg_locks` show only the client that asks.
// - Startup parameters, such as `application_name` and `options=-c search_path=shop`, and `ALTER ROLE` or `ALTER
//   DATABASE … SET` give a session its defaults. They are read at its first query, so an invalid parameter ends the
//   connection only then. Options other than `-c NAME=VALUE` and `--NAME=VALUE` are refused, and so is a startup
//   `client_encoding` other than UTF8.
// - Only the first statement of a transaction can wait for another client's advisory lock. A later one gets an error at
//   once.
// - No timeout counts the wait for another client's transaction, or the time before a client's first query.
// - COPY FROM STDIN must be a simple query of its own.
import { decodeText, encodeText, databaseDifferences } from '../../../base/index.ts';
import { FileError, type FileSystem, type Process, reportDifference } from '../../../linux/kernel/index.ts';
import {
  changeErrorText,
  dropRoot,
  fileErrorOf,
  isFromEntrypoint,
  requireFolder,
  StartFailure,
  warnOfMemoryLimit,
  writeErrorIn,
} from '../../../linux/lib/index.ts';
import { hasDatabase, home, isUnusedNewLayout, majorFile, oldData } from './data-folder.ts';
import type { FirstStart } from './engine-events.ts';
import { readInitdbOptions } from './initdb-options.ts';
import { openUnversionedData } from './migrations/unversioned-data.ts';
import { readConfiguration, refuseProblems, type ServerConfiguration } from './server-configuration.ts';
import { portOf, type Settings } from './server-settings.ts';
import { standbyRefusal } from './standby.ts';

/** How a server starts. */
export interface ServerPlan {
  readonly data: string;
  /** Undefined if the data folder has a database. */
  readonly first: FirstStart | undefined;
  readonly configuration: ServerConfiguration;
}

const socketFolder = '/var/run/postgresql';

const noPassword = `Error: Database is uninitialized and superuser password is not specified.
       You must specify POSTGRES_PASSWORD to a non-empty value for the
       superuser. For example, "-e POSTGRES_PASSWORD=password" on "docker run".`;

const notAsRoot = `"root" execution of the PostgreSQL server is not permitted.
The server must be started under an unprivileged user ID to prevent
possible system security compromise.  See the documentation for
more information on how to properly start the server.`;

/** Prepares the data folder, and gives up root. Throws StartFailure. */
export async function prepareServer(process: Process): Promise<ServerPlan> {
  const wanted = process.path(process.variable('PGDATA') || oldData);
  try {
    return await planStart(process, wanted);
  } catch (error) {
    if (!(error instanceof FileError)) throw error;
    throw new StartFailure(`postgres: could not access directory "${wanted}": ${error.message}`);
  }
}

async function planStart(process: Process, wanted: string): Promise<ServerPlan> {
  const { files } = process.system;
  const major = process.variable('PG_MAJOR');
  const unversioned = openUnversionedData(process, wanted);
  const data = unversioned ?? wanted;
  const refusal = standbyRefusal(process, data);
  if (refusal !== undefined) throw new StartFailure(refusal);
  warnOfMemoryLimit(process, 'PostgreSQL', 24);
  // Without its variable, nothing says which image's checks apply.
  if (major === undefined || unversioned !== undefined)
    return { data, first: readFirstStart(process, files, data), configuration: checkedConfiguration(process, data) };
  if (isFromEntrypoint(process)) await prepareFolders(process, data);
  else if (process.system.spec.user.uid === 0) throw new StartFailure(notAsRoot);
  else if (!hasDatabase(process, data))
    throw new StartFailure(
      `postgres: could not access the server configuration file "${data}/postgresql.conf": No such file or directory`,
      2,
    );
  const first = readFirstStart(process, files, data);
  if (isUnusedNewLayout(process, data)) refuseOldLayout(process, major);
  if (first === undefined) checkDatabase(process, data, major);
  else claimFolder(process, data, major);
  const configuration = checkedConfiguration(process, data);
  checkSocketFolders(process, configuration.settings);
  const { mounts } = files;
  if (
    Number(major) < 18 &&
    `${data}/`.startsWith(`${oldData}/`) &&
    mounts.has(home) &&
    !mounts.has(oldData) &&
    !mounts.has(data)
  )
    reportDifference(process, databaseDifferences.postgresMountAboveVolume(oldData, home));
  return { data, first, configuration };
}

/** Reads the configuration for a start. Throws StartFailure. */
export function checkedConfiguration(process: Process, data: string): ServerConfiguration {
  const configuration = readConfiguration(process, data);
  refuseProblems(process, data, configuration.problems);
  return configuration;
}

/** True if no client needs a password. */
const trustsAll = (process: Process): boolean => process.variable('POSTGRES_HOST_AUTH_METHOD') === 'trust';

/** Bitnami's image has its socket in a folder that needs no preparation. */
const otherSocketFolder = (process: Process): string | undefined => process.variable('DRYDOCK_SOCKET_FOLDER');

async function prepareFolders(process: Process, data: string): Promise<void> {
  const { files } = process.system;
  requireFolder(process, data);
  if (otherSocketFolder(process) !== undefined) return void (await dropRoot(process, 'postgres', [data]));
  fileErrorOf(() => files.makeFolders(socketFolder));
  for (const [path, mode] of [
    [data, 0o700],
    [socketFolder, 0o3775],
  ] as const) {
    const error = fileErrorOf(() => files.changeMode(path, mode));
    if (error) await process.complain(changeErrorText(process, 'chmod', path, error));
  }
  await dropRoot(process, 'postgres', [data, socketFolder]);
}

/** `files` has the rights from before the entrypoint gave up root. */
function readFirstStart(process: Process, files: FileSystem, data: string): FirstStart | undefined {
  if (hasDatabase(process, data)) return undefined;
  const read = (name: string): string => {
    const [value = '', path] = [process.variable(name), process.variable(`${name}_FILE`)];
    if (!path) return value;
    if (value !== '' && isFromEntrypoint(process))
      throw new StartFailure(`error: both ${name} and ${name}_FILE are set (but are exclusive)`);
    const error = fileErrorOf(() => files.readFile(process.path(path)));
    if (error) throw new StartFailure(`postgres: ${path}: ${error.message}`);
    return decodeText(files.readFile(process.path(path)).subarray(0, 1024)).trimEnd();
  };
  const user = read('POSTGRES_USER') || 'postgres';
  // As in the real image, a line end after the password, as `echo | base64` leaves it, is not part of it.
  const password = read('POSTGRES_PASSWORD').split('\n')[0] ?? '';
  if (password === '' && !trustsAll(process)) throw new StartFailure(noPassword);
  return { user, password, database: read('POSTGRES_DB') || user, options: readInitdbOptions(process) };
}

function refuseOldLayout(process: Process, major: string): void {
  const { files } = process.system;
  const found = [home, oldData, ...files.list(home).map((name) => `${home}/${name}/docker`)].filter((folder) =>
    hasDatabase(process, folder),
  );
  if (found.length === 0 && Number(major) >= 18 && files.mounts.has(oldData))
    found.push(`${oldData} (unused mount/volume)`);
  if (found.length === 0) return;
  throw new StartFailure(`Error: in 18+, these Docker images are configured to store database data in a
       format which is compatible with "pg_ctlcluster" (specifically, using
       major-version-specific directory names).

       Counter to that, there appears to be PostgreSQL data in:
         ${found.join(' ')}

       The suggested container configuration for 18+ is to place a single mount
       at ${home}`);
}

function ownsFolder({ system: { files, spec } }: Process, data: string): boolean {
  const { node, volume } = files.get(data);
  return node.uid === spec.user.uid || (spec.isDocker === true && volume !== files.rootVolume);
}

/** initdb's checks. A folder that an interrupted first start has left counts as empty. */
function claimFolder(process: Process, data: string, major: string): void {
  const { files } = process.system;
  const names = files.list(data);
  if (names.length > 0 && !names.includes(majorFile) && !names.includes('postmaster.opts'))
    throw new StartFailure(`initdb: error: directory "${data}" exists but is not empty`);
  const reason = ownsFolder(process, data)
    ? fileErrorOf(() => files.writeFile(`${data}/${majorFile}`, encodeText(`${major}\n`)))?.message
    : 'Operation not permitted';
  if (reason) throw new StartFailure(`initdb: error: could not change permissions of directory "${data}": ${reason}`);
}

function checkDatabase(process: Process, data: string, major: string): void {
  if (!ownsFolder(process, data))
    throw new StartFailure(
      `FATAL:  data directory "${data}" has wrong ownership\nHINT:  The server must be started by the user that owns the data directory.`,
    );
  const stored = decodeText(process.system.files.readFile(`${data}/${majorFile}`).subarray(0, 16)).trim();
  if (stored !== major)
    throw new StartFailure(
      `FATAL:  database files are incompatible with server\nDETAIL:  The data directory was initialized by PostgreSQL version ${stored}, which is not compatible with this version ${process.variable('PG_VERSION')}.`,
    );
  const error = writeErrorIn(process, data);
  if (error) throw new StartFailure(`FATAL:  could not create lock file "postmaster.pid": ${error.message}`);
}

function checkSocketFolders(process: Process, settings: Settings): void {
  const port = portOf(process, settings);
  for (const folder of (settings.get('unix_socket_directories') ?? otherSocketFolder(process) ?? socketFolder).match(
    /[^\s,'"]+/g,
  ) ?? []) {
    const error = writeErrorIn(process, folder);
    if (error)
      throw new StartFailure(`FATAL:  could not create lock file "${folder}/.s.PGSQL.${port}.lock": ${error.message}`);
  }
}
