import { serverText } from '../../../base/index.ts';
import { askPassword, defineCommand, type Flag, flag, parseUrl, withTimeout } from '../../../linux/lib/index.ts';
import type { Process } from '../../../linux/kernel/index.ts';
import { passwordIn, readPasswordFile } from './password-file.ts';
import { PostgresError, type PostgresTarget, connectToPostgres } from './postgres-client.ts';
import { refuseAsCalled } from '../../refuse-as-called.ts';

const connectionStringMax = 4096;
/** The fields of the startup message that a user can give, and their variables. */
const startupVariables = {
  options: 'PGOPTIONS',
  application_name: 'PGAPPNAME',
  timezone: 'PGTZ',
  datestyle: 'PGDATESTYLE',
};

/** When a client asks for a password. */
interface Prompting {
  readonly always: boolean;
  readonly ifMissing: boolean;
}

/** What a command line says of the connection. */
export interface GivenTarget {
  readonly host: string | undefined;
  readonly port: string | undefined;
  readonly user: string | undefined;
  readonly database?: string | undefined;
  readonly prompting?: Prompting;
  /** The database and the user, where no flag names them. */
  readonly operands?: readonly string[];
}

/** The flags that say where to connect. */
export const targetFlags = {
  host: flag.text('-h --host HOST', 'The server (default: $PGHOST, or this pod)'),
  port: flag.text('-p --port PORT', 'Its port (default: $PGPORT, or 5432)'),
  user: flag.text('-U --username --user NAME', 'The user to log in as (default: $PGUSER)'),
  database: flag.text(
    '-d --dbname NAME',
    'The database, a postgresql:// URL, or settings such as "host=db dbname=shop"',
  ),
};

const never = flag.boolean('-w --no-password', 'Never ask for a password');

/** -w and -W. */
export const promptFlags: Flag<Prompting> = flag.group(
  {
    never,
    last: flag.lastOf({ never, always: flag.boolean('-W --password', 'Ask for the password, even if one is set') }),
  },
  ({ never, last }) => ({ always: last === 'always', ifMissing: !never }),
);

/** Where to connect: from options, a connection string and the PG… variables. The local socket is the loopback address here. */
export function readTarget(process: Process, given: GivenTarget, fixedDatabase?: string): PostgresTarget {
  const operands = fixedDatabase === undefined ? [...(given.operands ?? [])] : [];
  const named = given.database ?? operands.shift() ?? process.variable('PGDATABASE');
  const url = named?.includes('://') === true ? parseUrl(named) : undefined;
  const [urlUser, urlPassword] = url?.userInfo?.split(':').map(decodeURIComponent) ?? [];
  const pairs = readPairs(url === undefined ? named : undefined);
  for (const key of pairs.keys())
    if (!/^(?:host|port|user|password|dbname|options|application_name|sslmode)$/.test(key))
      process.post(2, serverText('warning: {0} has no effect in this lab\n', key));
  const user =
    urlUser ?? pairs.get('user') ?? given.user ?? operands[0] ?? process.variable('PGUSER') ?? ownUserName(process);
  let password = urlPassword ?? pairs.get('password') ?? process.variable('PGPASSWORD');
  let prompts = given.prompting?.always;
  const place = url?.host ?? pairs.get('host') ?? given.host ?? process.variable('PGHOST') ?? '/';
  const host = place.replace(/^\/.*/, 'localhost');
  const port =
    url !== undefined && url.port !== 80
      ? url.port
      : Number(pairs.get('port') ?? given.port ?? process.variable('PGPORT') ?? 5432);
  const plain = pairs.size === 0 ? named : pairs.get('dbname');
  const database = fixedDatabase ?? ((url === undefined ? plain : url.target.slice(1).split('?')[0]) || user);
  const query = new URLSearchParams(url?.target.replace(/^[^?]*/, '').replaceAll('+', '%2B'));
  const parameters = Object.entries(startupVariables).flatMap(([name, variable]) => {
    const value = query.get(name) ?? pairs.get(name) ?? process.variable(variable);
    return value ? [[name, value] as const] : [];
  });
  return {
    parameters,
    socketUser: place.startsWith('/') ? ownUserName(process) : undefined,
    needsTls: /^(?:require|verify-)/.test(
      query.get('sslmode') ?? pairs.get('sslmode') ?? process.variable('PGSSLMODE') ?? '',
    ),
    host,
    port,
    user,
    database,
    async password() {
      if (prompts) password = (await askPassword(process, 'Password: ')) ?? password;
      prompts = false;
      password ??= passwordIn(await readPasswordFile(process), [host, `${port}`, database, user]);
      password ??=
        given.prompting?.ifMissing === false ? undefined : await askPassword(process, `Password for user ${user}: `);
      return password;
    },
  };
}

/** The settings of a connection string such as `host=db password='a b'`. */
function readPairs(text = ''): ReadonlyMap<string, string> {
  const found = text.slice(0, connectionStringMax).matchAll(/\b(\w+)\s*=\s*(?:'((?:\\.|[^\\'])*)'|(\S*))/g);
  return new Map(
    [...found].map(([, key = '', quoted, plain = '']) => [key, (quoted ?? plain).replace(/\\(.)/g, '$1')]),
  );
}

/** pg_isready. A server that refuses the login is ready too. */
export const pgIsReady = defineCommand({
  summary: 'Check if a PostgreSQL server accepts connections',
  helpFlags: '-?',
  refuse: refuseAsCalled,
  flags: {
    ...targetFlags,
    seconds: flag.text('-t --timeout SECONDS', 'How long to wait, or 0 for no limit (default: 3)'),
    isQuiet: flag.boolean('-q --quiet', 'Answer only with the exit code'),
  },
  async run(process, { host, port, user, database, seconds, isQuiet }, operands) {
    const target = {
      ...readTarget(process, { host, port, user, database, operands }),
      password: async () => undefined,
    };
    const answer = connectToPostgres(process, target).then(
      () => true,
      (error) => error instanceof PostgresError,
    );
    const isReady = (await withTimeout(process, answer, Number(seconds ?? 3) * 1000 || undefined)) === true;
    const place = `${host ?? process.variable('PGHOST') ?? '/var/run/postgresql'}:${target.port}`;
    if (!isQuiet) await process.print(`${place} - ${isReady ? 'accepting connections' : 'no response'}\n`);
    return isReady ? 0 : 2;
  },
});

/** The user that a client takes if none is named. */
export const ownUserName = (process: Process): string => (process.system.spec.user.uid === 0 ? 'root' : 'postgres');
