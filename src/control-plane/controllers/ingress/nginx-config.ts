import { serverText } from '../../../base/index.ts';
import {
  covers,
  failingAddress,
  filesFolder,
  type Listener,
  passthroughAddress,
  quoted,
  type Route,
  useCache,
} from './route.ts';

/** How the user's computer reaches a port of an nginx. */
export interface OutsidePort {
  readonly port: number;
  readonly nodePort: number;
  /** False if the load balancer could not have the port itself. */
  readonly isOpen: boolean;
}

/** Blocks that several locations share. */
interface Shared {
  /** Their names by their lines. */
  readonly upstreams: Map<string, string>;
  readonly maps: string[];
}

/** So many routes with tests may wait for the same path. */
const choicesMax = 32;
/** Each has a pattern, and nginx has room for only so many. */
const mapsMax = 4000;

const usualHeaders: readonly (readonly [string, string])[] = [
  ['Host', '$http_host'],
  ['Upgrade', '$http_upgrade'],
  ['Connection', '$connection_upgrade'],
  ['X-Request-ID', '$req_id'],
  ['X-Real-IP', '$remote_addr'],
  ['X-Forwarded-For', '$remote_addr'],
  ['X-Forwarded-Host', '$http_host'],
  ['X-Forwarded-Port', '$server_port'],
  ['X-Forwarded-Proto', '$scheme'],
  ['X-Forwarded-Scheme', '$scheme'],
];

const settings = [
  `log_format main '$remote_addr - $remote_user [$time_local] "$request" $status $body_bytes_sent "$http_user_agent" $scheme://$host -> $upstream_addr';`,
  'access_log /var/log/nginx/access.log main;',
  'proxy_http_version 1.1;',
  'proxy_connect_timeout 5s;',
  'proxy_redirect off;',
  'lab_check_endpoints on;',
  'map $http_upgrade $connection_upgrade { default upgrade; "" close; }',
  'map $http_x_request_id $req_id { default $http_x_request_id; "" $request_id; }',
  ...usualHeaders.map(([name, value]) => `proxy_set_header ${name} ${value};`),
];

/** All routes share the cache, so its key has both the host and the backend. */
const cacheSettings = [
  'proxy_cache_path /tmp/nginx-cache levels=1:2 keys_zone=lab:2m max_size=32m inactive=7d;',
  'proxy_cache_key "$scheme://$host$request_uri $proxy_host";',
];

/** Writes the nginx.conf that serves the listeners. Requests without a route get 404. */
export function nginxConfig(listeners: readonly Listener[], outside: readonly OutsidePort[]): string {
  const shared: Shared = { upstreams: new Map(), maps: [] };
  const servers = listeners.flatMap((listener) =>
    [...byHost(listener)].flatMap(([host, routes]) =>
      block('server', [...serverHead(listener, host), ...passthrough(routes), ...locations(routes, shared)]),
    ),
  );
  const redirectedTo = outside.filter(({ port }) => servers.some((line) => line.includes(portVariable(port))));
  const routes = listeners.flatMap((listener) => listener.routes);
  const needsFailing = routes.some(({ backends }) => backends.some(({ address }) => address === failingAddress));
  const http = block('http', [
    ...settings,
    ...(servers.some((line) => line.endsWith(useCache)) ? cacheSettings : []),
    ...redirectedTo.flatMap((port) => portMap(port, outside)),
    ...new Set(routes.flatMap(({ httpLines = [] }) => httpLines)),
    ...shared.maps,
    ...[...shared.upstreams].flatMap(([lines, name]) => block(`upstream ${name}`, lines.split('\n'))),
    ...servers,
    ...(needsFailing ? block('server', [`listen ${failingAddress};`, 'access_log off;', 'return 500;']) : []),
  ]);
  return ['events {}', ...http, ''].join('\n');
}

/** For a redirect to a port of this nginx. It is `:PORT` as the client reaches it, or empty for 80 and 443. */
export function portVariable(port: number): string {
  return `\${port_${port}}`;
}

/** A client that came through a node port is sent to a node port. */
function portMap({ port, nodePort, isOpen }: OutsidePort, all: readonly OutsidePort[]): readonly string[] {
  const isFromComputer = all.some((each) => each.isOpen);
  const usual = !isOpen && isFromComputer ? `:${nodePort}` : port === 80 || port === 443 ? '' : `:${port}`;
  return block(`map $http_host $port_${port}`, [
    `"~:(${all.map((each) => each.nodePort).join('|')})$" ":${nodePort}";`,
    `default "${usual}";`,
  ]);
}

/** A host that has only a certificate gets the routes for all hosts. */
function byHost({ routes, hosts: named = [], certificates }: Listener): ReadonlyMap<string, readonly Route[]> {
  const forAll: Route[] = [];
  const hosts = new Map([['', forAll]]);
  for (const route of routes) if (hosts.get(route.host)?.push(route) === undefined) hosts.set(route.host, [route]);
  for (const host of named) if (!hosts.has(host)) hosts.set(host, []);
  for (const host of certificates.keys()) if (!hosts.has(host)) hosts.set(host, forAll.slice(0, choicesMax));
  return hosts;
}

function serverHead({ ports, certificates }: Listener, host: string): readonly string[] {
  const all = [...certificates];
  const file = certificates.get(host) ?? (all.find(([wide]) => wide !== '' && covers(wide, host)) ?? all[0])?.[1];
  return [
    ...ports.map(({ port, hasTls }) => `listen ${port}${hasTls ? ' ssl' : ''}${host === '' ? ' default_server' : ''};`),
    `server_name ${host === '' ? '_' : quoted(host)};`,
    ...(file === undefined
      ? []
      : [`ssl_certificate ${filesFolder}/${file}.crt;`, `ssl_certificate_key ${filesFolder}/${file}.key;`]),
  ];
}

function passthrough(routes: readonly Route[]): readonly string[] {
  const address = passthroughAddress(routes);
  return address === undefined ? [] : [`lab_ssl_passthrough ${address};`];
}

/** nginx takes the first pattern that matches, so long paths come first. Exact paths win anyway. */
function locations(routes: readonly Route[], shared: Shared): readonly string[] {
  const rank = ({ match, path }: Route) => (match === 'exact' ? Number.MAX_SAFE_INTEGER : path.length);
  const sorted = routes.toSorted((a, b) => rank(b) - rank(a) || (b.tests?.length ?? 0) - (a.tests?.length ?? 0));
  const blocks = new Map(routes.flatMap(({ innerLocations = [] }) => innerLocations));
  const named = (route: Route | undefined): string => {
    const name = route === undefined ? '@none' : `@route-${sorted.indexOf(route) + 1}`;
    if (!blocks.has(name)) blocks.set(name, route === undefined ? ['return 404;'] : handling(route, shared));
    return name;
  };
  for (const route of sorted) {
    for (const [head, sample] of headsOf(route)) {
      if (blocks.has(head)) continue;
      const fitting = () => sorted.filter((other) => fits(other, route, sample));
      blocks.set(
        head,
        route.tests?.length ? [`try_files "" ${choice(fitting(), named, shared)};`] : handling(route, shared),
      );
    }
  }
  if (!blocks.has('"/"')) blocks.set('"/"', ['return 404;']);
  return [...blocks].flatMap(([head, lines]) => block(`location ${head}`, lines));
}

/** The locations of a route. Each comes with a path that stands for all of its requests. */
function headsOf({ match, path }: Route): readonly (readonly [head: string, sample: string])[] {
  if (match === 'pattern') return [[`~* ${quoted(`^${path}`)}`, path]];
  if (match === 'exact') return [[`= ${quoted(path)}`, path]];
  if (match === 'letters') return [[quoted(path), `${path}\0`]];
  const bare = path.replace(/\/$/, '');
  return [...(bare === '' ? [] : [[`= ${quoted(bare)}`, bare] as const]), [quoted(`${bare}/`), `${bare}/\0`]];
}

/** True if a route matches all requests of a location of another route. */
function fits({ match, path }: Route, owner: Route, sample: string): boolean {
  if (match === 'pattern' || owner.match === 'pattern') return match === owner.match && path === owner.path;
  if (match === 'segments') return `${sample}/`.startsWith(`${path.replace(/\/$/, '')}/`);
  return match === 'exact' ? sample === path : sample.startsWith(path);
}

/** A variable with the named location of the first route whose tests pass. Each test is one `map`. */
function choice(routes: readonly Route[], named: (route: Route | undefined) => string, { maps }: Shared): string {
  const end = routes.findIndex(({ tests }) => !tests?.length);
  let otherwise = named(routes[end]);
  for (const route of routes.slice(0, Math.min(choicesMax, end < 0 ? routes.length : end)).toReversed()) {
    let then = named(route);
    for (const [variable, pattern] of route.tests ?? []) {
      if (maps.length >= mapsMax) throw new Error(serverText('the matches are too many for one nginx of the lab'));
      const name = `$choice_${maps.length + 1}`;
      maps.push(`map ${variable} ${name} { ${quoted(`~${pattern}`)} ${then}; default ${otherwise}; }`);
      then = name;
    }
    otherwise = then;
  }
  return otherwise;
}

function handling(
  { backends, lines = [], headers = [], sticky, usesTls }: Route,
  { upstreams }: Shared,
): readonly string[] {
  const usable = backends.filter(({ address, weight }) => address !== undefined && weight > 0);
  if (usable.length === 0) return lines.at(-1)?.startsWith('return ') ? lines : [...lines, 'return 503;'];
  const servers = usable.map(({ address, weight }) => `server ${address} weight=${weight} max_fails=0;`);
  const text = [...servers, ...(sticky === undefined ? [] : [sticky])].join('\n');
  if (text.includes('\n') && !upstreams.has(text)) upstreams.set(text, `split-${upstreams.size + 1}`);
  // A location that sets one header inherits none.
  const all = new Map([...usualHeaders, ...headers].map((header) => [header[0].toLowerCase(), header]));
  return [
    ...lines,
    ...(headers.length === 0
      ? []
      : [...all.values()].map((header) => `proxy_set_header ${header.map(quoted).join(' ')};`)),
    // A broken version must not hide behind the others.
    ...(usable.length > 1 && sticky === undefined ? ['proxy_next_upstream off;'] : []),
    `proxy_pass ${usesTls ? 'https' : 'http'}://${upstreams.get(text) ?? usable[0]?.address};`,
  ];
}

function block(head: string, lines: readonly string[]): readonly string[] {
  return [`${head} {`, ...lines.map((line) => `  ${line}`), '}'];
}
