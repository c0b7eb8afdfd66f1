import { serverText } from '../../base/index.ts';
import { type Process, resolvePath } from '../../linux/kernel/index.ts';
import { accountNames, doWork, StartFailure } from '../../linux/lib/index.ts';
import { findProblem, type Problem } from './check-directives.ts';
import { type Directive, includeFile, kindOf, named, parseText, type Reading, setting } from './parse.ts';
import { readVirtualHosts, type VirtualHost } from './virtual-hosts.ts';

/** A whole httpd.conf. */
export interface HttpdConfig {
  readonly serverRoot: string;
  /** Unless a directive names another. */
  readonly documentRoot: string;
  readonly pidFile: string;
  readonly listeners: readonly { readonly address: string | undefined; readonly port: number }[];
  /** The value of the header Server. */
  readonly product: string;
  readonly worker: { readonly uid: number; readonly gid: number; readonly groups: readonly number[] };
  readonly modules: ReadonlySet<string>;
  /** False if the image has no folder of modules. All of them are then built in. */
  readonly needsModules: boolean;
  readonly defines: ReadonlyMap<string, string | undefined>;
  readonly directives: readonly Directive[];
  readonly hosts: readonly VirtualHost[];
}

const listenersMax = 64;
const imageRoot = '/usr/local/apache2';
/** www-data. */
const usualWorkerId = 33;

/** Apache's last lines if it listens nowhere. */
export const noSocketsText = 'no listening sockets available, shutting down\nAH00015: Unable to open logs';

/** The settings of a server that has no file for them. */
export function defaultHttpdConfig(documentRoot: string): HttpdConfig {
  return {
    serverRoot: imageRoot,
    documentRoot,
    pidFile: 'logs/httpd.pid',
    listeners: [{ address: undefined, port: 80 }],
    product: 'Apache/2.4 (Unix)',
    worker: { uid: usualWorkerId, gid: usualWorkerId, groups: [usualWorkerId] },
    modules: new Set(),
    needsModules: false,
    defines: new Map(),
    directives: [],
    hosts: [],
  };
}

/** Reads httpd.conf, and then the directives of the command line. Throws StartFailure with Apache's messages. */
export async function readHttpdConfig(process: Process, file: string, more: readonly string[]): Promise<HttpdConfig> {
  const modules = new Set(['core', 'so']);
  const given = [...process.args.join(' ').matchAll(/ -D ?(\S+)/g)].map(([, name = '']) => [name, undefined] as const);
  const reading: Reading = { process, modules, defines: new Map(given), serverRoot: imageRoot, length: 0 };
  const directives: Directive[] = [];
  const unreadable = await doWork(process, includeFile(reading, resolvePath(imageRoot, file), directives));
  if (unreadable !== undefined) throw new StartFailure(`httpd: ${unreadable}`);
  directives.push(...(await doWork(process, parseText(reading, '-c/-C directives', more.join('\n')))));

  const mpms = [...modules].filter((name) => name.startsWith('mpm_'));
  if (mpms.length !== 1)
    throw new StartFailure(
      `AH00534: httpd: Configuration error: ${mpms.length === 0 ? 'No' : 'More than one'} MPM loaded.`,
    );
  const needsModules = kindOf(process, `${imageRoot}/modules`) === 'folder';
  const around = { modules: needsModules ? modules : undefined, isInSection: false };
  const problem = (await doWork(process, findProblem(directives, around))) ?? startProblem(reading, directives);
  if (problem !== undefined) throw syntaxError(problem);

  const { serverRoot, defines } = reading;
  const usual = defaultHttpdConfig(`${imageRoot}/htdocs`);
  const listeners = named(directives, 'listen').map(readListener);
  const hosts = readVirtualHosts(process, serverRoot, directives);
  if (listeners.length === 0) throw new StartFailure(noSocketsText);
  if (needsModules) checkModules(reading, directives);
  return {
    ...usual,
    serverRoot,
    pidFile: setting(directives, 'pidfile') ?? usual.pidFile,
    listeners,
    product: /^prod/i.test(setting(directives, 'servertokens') ?? '') ? 'Apache' : usual.product,
    worker: readWorker(process, directives),
    modules,
    needsModules,
    defines,
    directives,
    hosts,
  };
}

function syntaxError({ directive: { line, file }, text }: Problem): StartFailure {
  return new StartFailure(`AH00526: Syntax error on line ${line} of ${file}:\n${text}`);
}

function startProblem({ process, serverRoot }: Reading, directives: readonly Directive[]): Problem | undefined {
  const extra = named(directives, 'listen')[listenersMax];
  if (extra !== undefined) return { directive: extra, text: serverText('the lab allows {0} listeners', listenersMax) };
  for (const directive of named(directives, 'documentroot')) {
    const path = resolvePath(serverRoot, directive.args[0] ?? '');
    if (kindOf(process, path) !== 'folder')
      return { directive, text: `DocumentRoot '${path}' is not a directory, or is not readable` };
  }
  return undefined;
}

function readListener({ args }: Directive): HttpdConfig['listeners'][number] {
  const [, address, port] = /^(?:(.+):)?(\d+)$/.exec(args[0] ?? '') ?? [];
  return { address: address === '*' || address === '[::]' ? undefined : address, port: Number(port) };
}

function checkModules({ process, modules, serverRoot }: Reading, directives: readonly Directive[]): void {
  const fail = (text: string) => new StartFailure(`${text}\nAH00016: Configuration Failed`);
  const types = resolvePath(serverRoot, setting(directives, 'typesconfig') ?? 'conf/mime.types');
  if (modules.has('mime') && kindOf(process, types) === undefined)
    throw fail(`[mime:error] (2)No such file or directory: AH01597: could not open mime types config file ${types}.`);
  if (!modules.has('unixd'))
    throw fail(
      '[core:crit] AH00136: Server MUST relinquish startup privileges before accepting connections.  Please ensure mod_unixd or other system security module is loaded.',
    );
}

function readWorker(process: Process, directives: readonly Directive[]): HttpdConfig['worker'] {
  const names = accountNames(process);
  const idOf = (kind: 'user' | 'group', code: string, lookUp: (name: string) => number | undefined): number => {
    const name = setting(directives, kind) ?? 'www-data';
    // Some of the lab's base images lack these accounts.
    const id = name.startsWith('#')
      ? Number(name.slice(1))
      : (lookUp(name) ?? (name === 'www-data' || name === 'daemon' ? usualWorkerId : undefined));
    if (id === undefined) throw new StartFailure(`${code}: httpd: bad ${kind} name ${name}`);
    return id;
  };
  const uid = idOf('user', 'AH00543', (name) => names.account(name)?.uid);
  const gid = idOf('group', 'AH00544', (name) => names.gid(name));
  return { uid, gid, groups: [gid] };
}
