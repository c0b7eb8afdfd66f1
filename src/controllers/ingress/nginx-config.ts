/** A configuration has to fit in a ConfigMap. This is enough for about 1,400 routes. */
export const configBytesMax = 1_000_000;

/** Where requests go. Without an address, the Service or its port does not exist. */
export interface Backend {
  /** For example web.default.svc.cluster.local:80. */
  readonly address: string | undefined;
  readonly weight: number;
}

/** Which requests go to which backends. */
export interface Route {
  /** '' stands for all hosts that no other route names. It may begin with `*.`. */
  readonly host: string;
  readonly path: string;
  /** segments: the path, and everything below it. letters: every path that begins like it. */
  readonly match: 'exact' | 'segments' | 'letters' | 'pattern';
  readonly backends: readonly Backend[];
  /** What replaces the matched part of the path. With `$1`, it inserts a group of the pattern. */
  readonly rewrite?: string;
}

/** The routes behind one port. If two routes match the same requests, the first counts. */
export interface Listener {
  readonly port: number;
  readonly routes: readonly Route[];
}

/** Writes the nginx.conf that serves the listeners. Requests without a route get 404. */
export function nginxConfig(listeners: readonly Listener[]): string {
  const upstreams = new Map<string, string>();
  const servers = listeners.flatMap(({ port, routes }) =>
    [...byHost(routes)].flatMap(([host, ofHost]) =>
      block('server', [
        host === '' ? `listen ${port} default_server;` : `listen ${port};`,
        `server_name ${host === '' ? '_' : quoted(host)};`,
        ...locations(ofHost, upstreams),
      ]),
    ),
  );
  const http = block('http', [
    'proxy_set_header Host $http_host;',
    'proxy_set_header X-Forwarded-For $remote_addr;',
    'proxy_set_header X-Forwarded-Host $http_host;',
    'proxy_set_header X-Forwarded-Proto $scheme;',
    'proxy_set_header X-Real-IP $remote_addr;',
    ...[...upstreams].flatMap(([lines, name]) => block(`upstream ${name}`, lines.split('\n'))),
    ...servers,
  ]);
  return ['events {}', ...http, ''].join('\n');
}

/** At most so many bytes does a configuration need for the routes. */
export function bytesOfRoutes(routes: readonly Route[]): number {
  const bytesOf = ({ host, path, rewrite = '', backends }: Route) =>
    200 + 6 * (host.length + path.length + rewrite.length) + 350 * backends.length;
  return routes.reduce((sum, route) => sum + bytesOf(route), 0);
}

function byHost(routes: readonly Route[]): ReadonlyMap<string, readonly Route[]> {
  const hosts = new Map<string, Route[]>([['', []]]);
  for (const route of routes) {
    if (!hosts.has(route.host)) hosts.set(route.host, []);
    hosts.get(route.host)?.push(route);
  }
  return hosts;
}

/** nginx takes the first pattern that matches, so long paths come first. Exact paths win anyway. */
function locations(routes: readonly Route[], upstreams: Map<string, string>): readonly string[] {
  const rank = ({ match, path }: Route) => (match === 'exact' ? Number.MAX_SAFE_INTEGER : path.length);
  const blocks = new Map<string, readonly string[]>();
  for (const route of routes.toSorted((a, b) => rank(b) - rank(a)))
    for (const head of headsOf(route)) if (!blocks.has(head)) blocks.set(head, handling(route, upstreams));
  if (!blocks.has('"/"')) blocks.set('"/"', ['return 404;']);
  return [...blocks].flatMap(([head, lines]) => block(`location ${head}`, lines));
}

function headsOf({ match, path }: Route): readonly string[] {
  if (match === 'pattern') return [`~* ${quoted(`^${path}`)}`];
  if (match !== 'segments') return [`${match === 'exact' ? '= ' : ''}${quoted(path)}`];
  const bare = path.endsWith('/') ? path.slice(0, -1) : path;
  return [...(bare === '' ? [] : [`= ${quoted(bare)}`]), quoted(`${bare}/`)];
}

function handling({ path, backends, rewrite }: Route, upstreams: Map<string, string>): readonly string[] {
  const usable = backends.filter(({ address, weight }) => address !== undefined && weight > 0);
  if (usable.length === 0) return ['return 503;'];
  const unit = usable.map(({ weight }) => weight).reduce(greatestDivisor);
  const lines = usable.map(({ address, weight }) => `server ${address} weight=${weight / unit};`).join('\n');
  if (usable.length > 1 && !upstreams.has(lines)) upstreams.set(lines, `split-${upstreams.size + 1}`);
  return [
    ...(rewrite === undefined ? [] : [`rewrite ${quoted(`(?i)${path}`)} ${quoted(rewrite)} break;`]),
    `proxy_pass http://${upstreams.get(lines) ?? usable[0]?.address};`,
  ];
}

function greatestDivisor(a: number, b: number): number {
  return b > 0 ? greatestDivisor(b, a % b) : a;
}

function block(head: string, lines: readonly string[]): readonly string[] {
  return [`${head} {`, ...lines.map((line) => `  ${line}`), '}'];
}

/** Users write paths and hosts. In quotes, they can't become directives. */
function quoted(text: string): string {
  return `"${text.replaceAll(/["\\]/g, '\\$&')}"`;
}
