import { serverText } from '../../base/index.ts';
import { findInImage, nodeBelow, type Process } from '../../linux/kernel/index.ts';
import type { Cidr } from '../../linux/kernel/net/index.ts';
import { PatternMemory, type Work } from '../../linux/lib/index.ts';
import { readAccessRule } from './access.ts';
import { type Block, emptyBlock, readBlock, setting } from './block.ts';
import { CacheZone } from './cache-zone.ts';
import { readBytes } from './units.ts';
import { configError, located, NginxConfigError, type ConfigWarning } from './config-error.ts';
import { type Directive, type Pattern, flatten, readPattern } from './parse.ts';
import { fromPrefix, nginxOptions } from './invocation.ts';
import { defaultRuntimeFiles, readRuntimeFiles, type RuntimeFiles } from './runtime-files.ts';
import { readServers, type Server } from './servers.ts';
import { Upstream } from './upstream.ts';

/** A whole nginx.conf. */
export interface Config {
  readonly http: Block;
  readonly servers: readonly Server[];
  readonly upstreams: ReadonlyMap<string, Upstream>;
  /** By the name of their `keys_zone`. */
  readonly caches: ReadonlyMap<string, CacheZone>;
  /** By the name of the variable that they make. */
  readonly maps: ReadonlyMap<string, VariableMap>;
  readonly logFormats: ReadonlyMap<string, LogFormat>;
  readonly errorLog: string;
  /** The files of all `access_log` directives. */
  readonly accessLogs: readonly string[];
  /** The largest body that any location takes. */
  readonly bodyBytesMax: number;
  /** `worker_connections`. */
  readonly connectionsMax: number;
  readonly runtime: RuntimeFiles;
  readonly isDaemon: boolean;
  /** False with `master_process off`. */
  readonly hasWorkers: boolean;
  readonly warnings: readonly ConfigWarning[];
}

/** One `map SOURCE $variable { }` or `geo $variable { }` block. */
export interface VariableMap {
  readonly source: string;
  /** By the source in lower case. */
  readonly values: ReadonlyMap<string, string>;
  readonly patterns: readonly (readonly [Pattern, string])[];
  /** With `hostnames`, the keys of `values` may have wildcards. */
  readonly hasHostNames?: boolean;
  /** Of `geo`: the narrowest first. */
  readonly networks?: readonly { readonly range: Cidr; readonly value: string }[];
  readonly fallback: string;
}

export interface LogFormat {
  readonly text: string;
  /** `default`, `json` or `none`. */
  readonly escape: string;
}

/** Where the image's nginx logs. Both are links to the container's output. */
export const standardLogs = { access: '/var/log/nginx/access.log', error: '/var/log/nginx/error.log' } as const;

/** The lab's nginx keeps a request's body in memory. */
const bodyBytesMax = 32 * 1024 * 1024;
/** Connections cost the cluster's memory, whatever `worker_connections` says. */
const connectionsMax = 2048;
const combined =
  '$remote_addr - $remote_user [$time_local] "$request" $status $body_bytes_sent "$http_referer" "$http_user_agent"';

const imageDirective = (file: string, name: string, ...args: string[]) =>
  [name, [{ name, args, block: undefined, file, line: 1 }]] as const;
const imageSettings: Block['directives'] = new Map([
  imageDirective('mime.types', 'types'),
  imageDirective('nginx.conf', 'default_type', 'application/octet-stream'),
  imageDirective('default.conf', 'root', '/usr/share/nginx/html'),
  imageDirective('default.conf', 'index', 'index.html', 'index.htm'),
]);

/** What the files of nginx's image say. */
export const defaultConfig: Config = {
  http: emptyBlock,
  servers: [
    {
      place: { file: '/etc/nginx/conf.d/default.conf', line: 1 },
      ports: [80],
      listens: [{ host: '*', port: 80 }],
      tlsPorts: [],
      defaultPorts: [],
      names: [{ text: 'localhost', pattern: undefined }],
      block: { ...emptyBlock, directives: imageSettings },
      tls: undefined,
    },
  ],
  upstreams: new Map(),
  caches: new Map(),
  maps: new Map(),
  logFormats: new Map([['combined', { text: `${combined} "$http_x_forwarded_for"`, escape: 'default' }]]),
  errorLog: standardLogs.error,
  accessLogs: [standardLogs.access],
  bodyBytesMax: readBytes('1m'),
  connectionsMax: 1024,
  runtime: defaultRuntimeFiles,
  isDaemon: false,
  hasWorkers: true,
  warnings: [],
};

const usedPaths = ['/etc/nginx', '/var/cache/nginx', '/var/log/nginx', '/run/nginx.pid', '/var/run/nginx.pid'];

/** True if nginx has its image's command, files and rights. It then starts without making the container's files. */
export function runsAsInImage({ system, args }: Process): boolean {
  const { user, imageRoot } = system.spec;
  return (
    args.slice(1).join() === '-g,daemon off;' &&
    user.uid === 0 &&
    user.capabilities.includes('CHOWN') &&
    system.filesIfMade === undefined &&
    !usedPaths.some((path) => system.hasMountNear(path)) &&
    !nodeBelow(imageRoot, '/etc/nginx')?.uid && // the unprivileged image gives it to its user
    findInImage(imageRoot, '/etc/nginx/conf.d/app.conf') === undefined
  );
}

/** Makes a configuration from its directives, and reads its certificates. Throws NginxConfigError. */
export function* loadConfig(process: Process, top: readonly Directive[]): Work<Config> {
  const main = (name: string) => top.find((each) => each.name === name);
  const memory = new PatternMemory();
  const block = top.filter(({ name }) => name === 'http').flatMap((directive) => directive.block ?? []);
  const http = yield* readBlock({ name: 'http', args: [], block, file: '', line: 1 }, emptyBlock, memory);
  const named = (name: string) => http.directives.get(name) ?? [];
  const maps = new Map<string, VariableMap>();
  for (const map of named('map')) maps.set(map.args[1]?.slice(1).toLowerCase() ?? '', yield* readMap(map, memory));
  for (const geo of named('geo')) maps.set(geo.args.at(-1)?.slice(1).toLowerCase() ?? '', readGeo(geo));
  const logFormats = new Map([
    ['combined', { text: combined, escape: 'default' }],
    ...named('log_format').map(readFormat),
  ]);
  const accessLogs = everywhere(block, 'access_log').filter(({ args }) => args[0] !== 'off');
  for (const log of accessLogs) {
    const [, format = 'combined'] = log.args;
    if (!logFormats.has(format)) throw configError(`unknown log format "${format}"`, log);
  }
  const sizes = everywhere(block, 'client_max_body_size').map(({ args }) => readBytes(args[0] ?? '') || bodyBytesMax);
  const servers = yield* readServers(process, http, memory);
  const warnings: string[] = [];
  if (main('events') === undefined) throw new NginxConfigError('no "events" section in configuration');
  if (main('user') !== undefined && process.system.spec.user.uid !== 0 && !http.directives.has('lab_stand_in'))
    warnings.push(
      located(
        'the "user" directive makes sense only if the master process runs with super-user privileges, ignored',
        main('user'),
      ),
    );
  const errorLog = logPath(process, main('error_log')?.args[0] ?? nginxOptions(process).errorLog ?? standardLogs.error);
  const pathsOf = (logs: readonly Directive[]) => [...new Set(logs.map(({ args }) => logPath(process, args[0] ?? '')))];
  const usesDefaultLog = servers.some((server) => setting(server.block, 'access_log') === undefined);
  const logs = [
    errorLog,
    ...pathsOf([...everywhere(top, 'error_log'), ...accessLogs]),
    ...(usesDefaultLog ? [standardLogs.access] : []),
  ];
  return {
    http,
    servers,
    warnings,
    runtime: readRuntimeFiles(process, flatten(top), logs),
    isDaemon: main('daemon')?.args[0]?.toLowerCase() !== 'off',
    hasWorkers: main('master_process')?.args[0]?.toLowerCase() !== 'off',
    upstreams: new Map(named('upstream').map((each) => [each.args[0]?.toLowerCase() ?? '', new Upstream(each)])),
    caches: yield* openCaches(process, main('http')),
    maps,
    logFormats,
    errorLog,
    accessLogs: pathsOf(accessLogs),
    bodyBytesMax: Math.min(
      bodyBytesMax,
      sizes.reduce((a, b) => Math.max(a, b), defaultConfig.bodyBytesMax),
    ),
    connectionsMax: readConnections(everywhere(top, 'worker_connections')[0]),
  };
}

/** The absolute path of a log, unless the log is no file. */
export function logPath(process: Process, target: string): string {
  return /^(?:stderr$|syslog:|memory:|\$)/.test(target) ? target : fromPrefix(process, target);
}

/** Zones share their room. With more, each would have too little. */
const zonesMax = 64;

function* openCaches(process: Process, head: Directive | undefined): Work<ReadonlyMap<string, CacheZone>> {
  const { block: http = [], file = '', endLine: line = 0 } = head ?? {};
  const paths = http.filter(({ name }) => name === 'proxy_cache_path');
  const extra = paths[zonesMax];
  if (extra !== undefined) throw configError(serverText('the lab takes at most {0} cache zones', zonesMax), extra);
  const zones = paths.map((each) => new CacheZone(process, each, paths.length));
  const caches = new Map(zones.map((zone) => [zone.name, zone]));
  for (const use of everywhere(http, 'proxy_cache')) {
    const [name = ''] = use.args;
    if (name !== 'off' && !name.includes('$') && !caches.has(name))
      throw http.some((each) => each.name === 'server')
        ? configError(`"proxy_cache" zone "${name}" is unknown`, { file, line })
        : new NginxConfigError(`zero size shared memory zone "${name}"`);
  }
  for (const zone of caches.values()) yield* zone.open();
  return caches;
}

function readConnections(directive: Directive | undefined): number {
  if (directive === undefined) return defaultConfig.connectionsMax;
  return Math.min(Number(directive.args[0]), connectionsMax);
}

/** The directives of a name, at any depth. */
export function everywhere(directives: readonly Directive[], name: string): readonly Directive[] {
  return flatten(directives).filter((each) => each.name === name);
}

function readFormat({ args: [name = '', ...parts] }: Directive): readonly [string, LogFormat] {
  const given = parts[0]?.startsWith('escape=') ? parts.shift()?.slice('escape='.length) : undefined;
  return [name, { text: parts.join(''), escape: given ?? 'default' }];
}

function* readMap({ args: [source = ''], block = [] }: Directive, memory: PatternMemory): Work<VariableMap> {
  const values = new Map<string, string>();
  const patterns: (readonly [Pattern, string])[] = [];
  let fallback = '';
  for (const line of block) {
    const { name, args: [value = ''] = [] } = line;
    const [sign] = /^~\*?/.exec(name) ?? [];
    if (line.args.length === 0) continue;
    if (name === 'default') fallback = value;
    else if (sign === undefined) values.set(name.replace(/^\\/, '').toLowerCase(), value);
    else patterns.push([readPattern(name.slice(sign.length), sign === '~*', line, memory), value]);
    if (sign !== undefined) yield;
  }
  const hasHostNames = block.some(({ name, args }) => name === 'hostnames' && args.length === 0);
  return { source, values, patterns, hasHostNames, fallback };
}

function readGeo({ args, block = [] }: Directive): VariableMap {
  const networks = block.flatMap((line) => {
    const rule = readAccessRule(true, line.name === 'default' ? '0.0.0.0/0' : line.name);
    if (rule === undefined || rule.range === 'all') throw configError(`invalid network "${line.name}"`, line);
    return rule.range === undefined ? [] : [{ range: rule.range, value: line.args[0] ?? '' }];
  });
  const sizeOf = ({ range }: { range: Cidr }) => range.last - range.first;
  return {
    source: args.at(-2) ?? '$remote_addr',
    values: new Map(),
    patterns: [],
    networks: networks.toReversed().sort((a, b) => sizeOf(a) - sizeOf(b)),
    fallback: block.findLast(({ name }) => name === 'default')?.args[0] ?? '',
  };
}
