import type { Process } from '../../process/process.ts';
import { findInImage } from '../../process/system.ts';
import { PatternMemory } from '../regex/expression.ts';
import type { Work } from '../cpu-and-memory.ts';
import { type Block, emptyBlock, readBlock } from './block.ts';
import { CacheZone } from './cache-zone.ts';
import { readBytes } from './directives.ts';
import { configError, type Directive, NginxConfigError, type Pattern, parseFile, readPattern } from './parse.ts';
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
}

/** One `map SOURCE $variable { }` block. */
export interface VariableMap {
  readonly source: string;
  /** By the source in lower case. */
  readonly values: ReadonlyMap<string, string>;
  readonly patterns: readonly (readonly [Pattern, string])[];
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

/** What the files of nginx's image say. */
export const defaultConfig: Config = {
  http: emptyBlock,
  servers: [
    {
      ports: [80],
      tlsPorts: [],
      defaultPorts: [],
      names: [{ text: 'localhost', pattern: undefined }],
      block: emptyBlock,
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
};

/** True if the container may have another configuration than nginx's image: from a mount, a program or its image. */
export function mayHaveOwnConfig({ system }: Process): boolean {
  return (
    system.filesIfMade !== undefined ||
    system.hasMountNear('/etc/nginx') ||
    findInImage(system.spec.imageRoot, '/etc/nginx/conf.d/app.conf') !== undefined
  );
}

/** Reads a configuration, with the files that it includes and its certificates. Throws NginxConfigError. */
export function* loadConfig(process: Process, path: string): Work<Config> {
  const top = yield* parseFile(process, process.path(path));
  const memory = new PatternMemory();
  const block = top.filter(({ name }) => name === 'http').flatMap((directive) => directive.block ?? []);
  const http = yield* readBlock({ name: 'http', args: [], block, file: path, line: 1 }, emptyBlock, memory);
  const named = (name: string) => http.directives.get(name) ?? [];
  const maps = new Map<string, VariableMap>();
  for (const map of named('map')) maps.set(map.args[1]?.slice(1).toLowerCase() ?? '', yield* readMap(map, memory));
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
  return {
    http,
    servers: yield* readServers(process, http, memory),
    upstreams: new Map(named('upstream').map((each) => [each.args[0]?.toLowerCase() ?? '', new Upstream(each)])),
    caches: yield* openCaches(process, block),
    maps,
    logFormats,
    errorLog: top.find(({ name }) => name === 'error_log')?.args[0] ?? standardLogs.error,
    accessLogs: [...new Set(accessLogs.map(({ args }) => args[0] ?? ''))],
    bodyBytesMax: Math.min(
      bodyBytesMax,
      sizes.reduce((a, b) => Math.max(a, b), defaultConfig.bodyBytesMax),
    ),
    connectionsMax: readConnections(everywhere(top, 'worker_connections')[0]),
  };
}

/** Zones share their room. With more, each would have too little. */
const zonesMax = 64;

function* openCaches(process: Process, http: readonly Directive[]): Work<ReadonlyMap<string, CacheZone>> {
  const paths = http.filter(({ name }) => name === 'proxy_cache_path');
  const extra = paths[zonesMax];
  if (extra !== undefined) throw configError(`the lab takes at most ${zonesMax} cache zones`, extra);
  const zones = paths.map((each) => new CacheZone(process, each, paths.length));
  const [misplaced] = http.flatMap(({ block = [] }) => everywhere(block, 'proxy_cache_path'));
  if (misplaced !== undefined) throw configError('"proxy_cache_path" directive is not allowed here', misplaced);
  const caches = new Map(zones.map((zone) => [zone.name, zone]));
  for (const use of everywhere(http, 'proxy_cache')) {
    const [name = ''] = use.args;
    if (name !== 'off' && !name.includes('$') && !caches.has(name))
      throw new NginxConfigError(`zero size shared memory zone "${name}"`);
  }
  for (const zone of caches.values()) yield* zone.open();
  return caches;
}

function readConnections(directive: Directive | undefined): number {
  if (directive === undefined) return defaultConfig.connectionsMax;
  const [text = ''] = directive.args;
  if (!/^\d+$/.test(text)) throw configError(`invalid number "${text}"`, directive);
  return Math.min(Number(text), connectionsMax);
}

/** The directives of a name, at any depth. */
export function everywhere(directives: readonly Directive[], name: string): readonly Directive[] {
  return directives.flatMap((each) => (each.name === name ? [each] : everywhere(each.block ?? [], name)));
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
    if (name === 'default') fallback = value;
    else if (sign === undefined) values.set(name.replace(/^\\/, '').toLowerCase(), value);
    else patterns.push([readPattern(name.slice(sign.length), sign === '~*', line, memory), value]);
    if (sign !== undefined) yield;
  }
  return { source, values, patterns, fallback };
}
