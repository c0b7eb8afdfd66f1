import { compileRegex } from '../../../base/index.ts';

/** A configuration has to fit in a ConfigMap, and its files in a Secret. This is enough for about 1,400 routes. */
export const configBytesMax = 1_000_000;
/** In one Ingress or HTTPRoute. */
export const pathsMax = 200;
const patternLengthMax = 1024;
/** In instructions. A short pattern can be large: `.{1000}`. */
const patternSizeMax = 4096;

/** Where requests go. Without an address, the Service or its port does not exist. */
export interface Backend {
  /** For example web.default.svc.cluster.local:80. */
  readonly address: string | undefined;
  readonly weight: number;
}

/** A backend inside nginx that answers 500. */
export const failingAddress = '127.0.0.1:10246';

/** A variable of nginx, such as `$http_x_version`, and a regular expression that it has to match. */
export type Test = readonly [variable: string, pattern: string];

/** Which requests go to which backends. */
export interface Route {
  /** '' stands for all hosts that no other route names. It may begin with `*.`. */
  readonly host: string;
  readonly path: string;
  /** segments: the path, and everything below it. letters: every path that begins like it. */
  readonly match: 'exact' | 'segments' | 'letters' | 'pattern';
  /** If one of them fails, the next route that matches gets the request. */
  readonly tests?: readonly Test[];
  /** Without a usable backend, `lines` have to answer. Otherwise the answer is 503. */
  readonly backends: readonly Backend[];
  /** More directives of the location. */
  readonly lines?: readonly string[];
  /** Directives that `lines` need in the block `http`. Routes may share them. */
  readonly httpLines?: readonly string[];
  /** Locations that `lines` lead to, each with its head. Routes may share them. */
  readonly innerLocations?: readonly (readonly [head: string, lines: readonly string[]])[];
  /** The directive `sticky` or `hash` of the upstream. */
  readonly sticky?: string | undefined;
  /** They replace the usual headers of a request. An empty value removes a header. */
  readonly headers?: readonly (readonly [string, string])[];
  readonly usesTls?: boolean;
  /** TLS connections for the host go to the first backend unopened. Only for the path `/`. */
  readonly passesTls?: boolean;
}

/** Ports with the same routes. If two routes match the same requests, the first counts. */
export interface Listener {
  readonly ports: readonly { readonly port: number; readonly hasTls: boolean }[];
  readonly routes: readonly Route[];
  /** Hosts that never get the routes for all hosts, even if they have none of their own. */
  readonly hosts?: readonly string[];
  /** The names of the files NAME.crt and NAME.key, by host. The first also stands in for hosts without one. */
  readonly certificates: ReadonlyMap<string, string>;
}

/** All that one nginx serves. */
export interface Site {
  readonly listeners: readonly Listener[];
  /** Certificates, keys and passwords by name, in base64. */
  readonly files: ReadonlyMap<string, string>;
}

/** Where an nginx has the files of its site. */
export const filesFolder = '/etc/nginx/secrets';

/** The line of a route that uses the cache. */
export const useCache = 'proxy_cache lab;';

/** Where TLS for a host goes unopened, if it does. Of the host's routes, the first for `/` decides. */
export function passthroughAddress(routes: readonly Route[]): string | undefined {
  const root = routes.find(({ path }) => path === '/');
  return root?.passesTls && /^\w/.test(root.host) ? root.backends[0]?.address : undefined;
}

/** About how many bytes a configuration needs for the routes, at most. */
export function bytesOfRoutes(routes: readonly Route[]): number {
  const bytesOf = ({
    host,
    path,
    backends,
    tests = [],
    lines = [],
    headers = [],
    httpLines = [],
    innerLocations = [],
  }: Route) =>
    200 +
    2 * [...httpLines, ...innerLocations].join().length +
    8 * (host.length + path.length + [...tests, ...headers].join().length) +
    3 * lines.join('       ').length +
    350 * (backends.length + 2 * tests.length + (headers.length > 0 ? 4 : 0));
  return routes.reduce((sum, route) => sum + Math.max(bytesOf(route), shareOfPatterns(route)), 0);
}

/** nginx has 32 MiB for its patterns. This is a route's share of them, where `configBytesMax` stands for all. */
function shareOfPatterns({ match, path, tests = [], lines = [] }: Route): number {
  const patterns = tests.map(([, pattern]) => pattern);
  if (match === 'pattern') patterns.push(path, ...(lines.at(-1)?.startsWith('rewrite ') ? [path] : []));
  return patterns.reduce((sum, text) => sum + 220 + 4 * (text.includes('{') ? sizeOf(text) : 2 * text.length), 0);
}

/** One wrong pattern would keep nginx from starting, for all routes. nginx compiles it inside a group. */
export function isPattern(text: string): boolean {
  return text.length <= patternLengthMax && [text, `(?i:${text})`].every((each) => sizeOf(each) <= patternSizeMax);
}

/** The instructions of a pattern as `quoted` writes it. Infinity if it is invalid. */
function sizeOf(pattern: string): number {
  try {
    return compileRegex(withoutControls(pattern)).size;
  } catch {
    return Infinity;
  }
}

function withoutControls(text: string): string {
  return text.replaceAll(/\p{Control}/gu, ' ');
}

/** True if a host, which may be '' or begin with `*.`, stands also for the other one. */
export function covers(wide: string, host: string): boolean {
  return wide === '' || wide === host || (wide.startsWith('*.') && host.endsWith(wide.slice(1)));
}

/** Users write paths, hosts and values. In quotes, they can't become directives. */
export function quoted(text: string): string {
  return `"${withoutControls(text).replaceAll(/["\\]/g, '\\$&')}"`;
}

/** The variable of a request's header. Undefined if nginx has none for such a name. */
export function headerVariable(name: string): string | undefined {
  return /^[a-z0-9-]+$/i.test(name) ? `$http_${name.toLowerCase().replaceAll('-', '_')}` : undefined;
}
