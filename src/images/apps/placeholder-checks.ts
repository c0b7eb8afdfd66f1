// A placeholder stores nothing, but it needs the variables, folders and capabilities that its original needs.
import { databaseDifferences } from '../../base/index.ts';
import { type Process, reportDifference } from '../../linux/kernel/index.ts';
import {
  dropRoot,
  errnoOf,
  fileErrorOf,
  isFromEntrypoint,
  requireFolder,
  StartFailure,
  warnOfMemoryLimit,
  writeErrorIn,
} from '../../linux/lib/index.ts';
import { writePidFile } from '../httpd/pid-file.ts';
import { flag } from './web-app.ts';

/** Takes the first steps of the image `name`. Resolves with the one address to listen on, if any. Throws StartFailure. */
export async function startLikeOriginal(process: Process, name: string): Promise<string | undefined> {
  if (name === 'mongo') return startMongo(process);
  if (name !== 'wordpress') return startMysql(process, name);
  if (!isFromEntrypoint(process)) return undefined;
  const error = writeErrorIn(process, '/var/www/html');
  if (error && process.system.files.find('/var/www/html/index.php') === undefined)
    throw new StartFailure(
      `tar: ./index.php: Cannot open: ${error.message}\ntar: Exiting with failure status due to previous errors`,
      2,
    );
  fileErrorOf(() => process.system.files.makeFolders('/var/run/apache2'));
  writePidFile(process, 'apache2', '/var/run/apache2/apache2.pid');
  return undefined;
}

const isSet = (process: Process, name: string): boolean =>
  Boolean(process.variable(name) || process.variable(`${name}_FILE`));

async function startMysql(process: Process, name: string): Promise<string | undefined> {
  const data = flag(process, 'datadir') ?? '/var/lib/mysql';
  const address = /^[^,]+$/.exec(flag(process, 'bind-address') ?? '')?.[0];
  warnOfMemoryLimit(process, name, name === 'mysql' ? 200 : 64);
  if (!isFromEntrypoint(process)) {
    reportDifference(process, databaseDifferences.mysqlWithoutEntrypoint());
    checkMysqlPassword(process, name);
    return address;
  }
  const socket = flag(process, 'socket') ?? '/var/run/mysqld/mysqld.sock';
  const socketFolder = socket.slice(0, socket.lastIndexOf('/') + 1) || data;
  for (const folder of [data, socketFolder]) requireFolder(process, folder);
  await dropRoot(process, 'mysql', [data, socketFolder]);
  checkMysqlPassword(process, name);
  if (name === 'mysql' && process.variable('MYSQL_USER') === 'root')
    throw new StartFailure(
      '[ERROR] [Entrypoint]: MYSQL_USER="root", MYSQL_USER and MYSQL_PASSWORD are for configuring a regular user and cannot be used for the root user',
    );
  if (name === 'mysql' && isSet(process, 'MYSQL_USER') && !isSet(process, 'MYSQL_PASSWORD'))
    process.post(
      2,
      '[Warn] [Entrypoint]: MYSQL_USER specified, but missing MYSQL_PASSWORD; MYSQL_USER will not be created\n',
    );
  const temporary = flag(process, 'tmpdir') ?? process.variable('TMPDIR') ?? '/tmp';
  for (const [folder, file] of [
    [data, 'is_writable'],
    [temporary, 'ibXXXXXX'],
  ] as const) {
    const error = writeErrorIn(process, folder);
    if (error)
      throw new StartFailure(
        `${name}d: Can't create/write to file '${folder}/${file}' (OS errno ${errnoOf(error)} - ${error.message})`,
      );
  }
  const error = writeErrorIn(process, socketFolder);
  if (error === undefined) return address;
  throw new StartFailure(
    name === 'mysql'
      ? `[ERROR] [MY-010273] [Server] Could not create unix socket lock file ${socket}.lock.`
      : `[ERROR] Can't start server : Bind on unix socket: ${error.message}`,
  );
}

function checkMysqlPassword(process: Process, name: string): void {
  const mysql = ['MYSQL_ROOT_PASSWORD', 'MYSQL_ALLOW_EMPTY_PASSWORD', 'MYSQL_RANDOM_ROOT_PASSWORD'];
  const mariadb = [
    'MARIADB_ROOT_PASSWORD',
    'MARIADB_ROOT_PASSWORD_HASH',
    'MARIADB_ALLOW_EMPTY_ROOT_PASSWORD',
    'MARIADB_RANDOM_ROOT_PASSWORD',
  ];
  const own = name === 'mysql' ? mysql : mariadb;
  if ([...mysql, ...own].some((variable) => isSet(process, variable))) return;
  throw new StartFailure(
    `[ERROR] [Entrypoint]: Database is uninitialized and password option is not specified\n    You need to specify one of ${own.slice(0, -1).join(', ')} and ${own.at(-1)}`,
  );
}

async function startMongo(process: Process): Promise<string | undefined> {
  warnOfMemoryLimit(process, 'mongo', 64);
  if (isFromEntrypoint(process)) {
    await dropRoot(process, 'mongodb', ['/data/configdb', '/data/db']);
    if (isSet(process, 'MONGO_INITDB_ROOT_USERNAME') !== isSet(process, 'MONGO_INITDB_ROOT_PASSWORD'))
      throw new StartFailure(
        "error: missing 'MONGO_INITDB_ROOT_USERNAME' or 'MONGO_INITDB_ROOT_PASSWORD'\n       both must be specified for a user to be created",
      );
  }
  // A file of settings, which is not read, may name other folders and addresses.
  if (process.args.some((arg) => /^(?:-f|--config)(?:=|$)/.test(arg)) || !process.system.files.find('/data/db'))
    return undefined;
  const socketError = writeErrorIn(process, flag(process, 'unixSocketPrefix') ?? '/tmp');
  if (flag(process, 'nounixsocket') === undefined && socketError)
    throw new StartFailure(`Error setting up listener: /tmp/mongodb-27017.sock: ${socketError.message}`, 48);
  const data = flag(process, 'dbpath') ?? '/data/db';
  const error = writeErrorIn(process, data);
  if (error?.code === 'ENOENT') throw new StartFailure(`NonExistentPath: Data directory ${data} not found.`, 100);
  if (error)
    throw new StartFailure(`IllegalOperation: Attempted to create a lock file on a read-only directory: ${data}`, 100);
  const address = flag(process, 'bind_ip');
  if (address !== undefined) return /^(?:[\d.]+|localhost)$/.exec(address)?.[0];
  const isOld = Number.parseFloat(process.variable('MONGO_VERSION') ?? '') < 3.6;
  return flag(process, 'bind_ip_all') !== undefined || isFromEntrypoint(process) || isOld ? undefined : '127.0.0.1';
}
