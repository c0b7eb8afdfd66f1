import { type FileSystem, type Process, resolvePath } from '../../linux/kernel/index.ts';
import { doWork, formatCalendar, type HttpRequest, type HttpResponse } from '../../linux/lib/index.ts';
import type { Header } from '../response-headers.ts';
import { patternOf } from './check-directives.ts';
import type { HttpdConfig } from './httpd-config.ts';
import { type Directive, setting } from './parse.ts';
import { pickHost, type VirtualHost } from './virtual-hosts.ts';

interface Arrival {
  readonly process: Process;
  readonly config: HttpdConfig;
  /** As the workers' user sees them. */
  readonly files: FileSystem;
  readonly port: number;
  readonly request: HttpRequest;
}

/** The directives of a server, of a section or of a `.htaccess`. */
export interface Scope {
  readonly directives: readonly Directive[];
  /** The folder or the location that they are for. Undefined for a server. */
  readonly base?: string;
}

/** One request on its way through httpd. */
export interface Visit extends Arrival {
  readonly host: VirtualHost | undefined;
  /** The directives of the main server, and then those of the virtual host. */
  readonly server: readonly Directive[];
  readonly documentRoot: string;
  method: string;
  /** Decoded, without `.`, `..` and `//`. */
  path: string;
  query: string;
  /** What applies to the request so far. A later scope overrides an earlier one. */
  scopes: readonly Scope[];
  user?: string;
  /** True after a rule with the flag END. */
  isRewritten?: boolean;
}

/** One of Apache's own pages, unless ErrorDocument names another. */
export interface Failure {
  readonly status: number;
  readonly headers?: readonly Header[];
  /** It replaces the page's body. */
  readonly text?: string;
}

/** What a part of httpd has decided. `goTo` is an internal redirect to a path. */
export type Outcome = { readonly response: HttpResponse } | Failure | { readonly goTo: string };

/** Where a path leads: to a file, or to the URL of another server. */
export type Target = { readonly file: string } | { readonly url: string };

/** A request before anything has happened to it. */
export function newVisit(arrival: Arrival): Visit {
  const { config, port, request } = arrival;
  const host = pickHost(config, port, hostName(request));
  const server = [...config.directives, ...(host?.directives ?? [])];
  return {
    ...arrival,
    host,
    server,
    documentRoot: resolvePath(config.serverRoot, setting(server, 'documentroot') ?? config.documentRoot),
    method: request.method,
    path: normalPath(request.path),
    query: request.query,
    scopes: [{ directives: server }],
  };
}

/** A path that can't lead above its root. */
export function normalPath(path: string): string {
  const normal = resolvePath('/', path);
  return normal !== '/' && /\/\.{0,2}$/.test(path) ? `${normal}/` : normal;
}

/** The header Host without its port. */
export function hostName(request: HttpRequest): string {
  return (request.header('host') ?? '').replace(/:\d+$/, '').toLowerCase();
}

/** All directives that apply, the strongest last. */
export function applying({ scopes }: Visit): readonly Directive[] {
  return scopes.flatMap(({ directives }) => directives);
}

/** The groups of a directive's regular expression in a text, from $0 on. Undefined if it does not match. */
export async function matchGroups(
  { process }: Visit,
  directive: Directive,
  text: string,
): Promise<readonly string[] | undefined> {
  const expression = await patternOf(directive)?.(process);
  const match = expression && (await doWork(process, expression.find(text)));
  return match
    ?.filter((_, index) => index % 2 === 0)
    .map((start, group) => (start < 0 ? '' : text.slice(start, match[group * 2 + 1])));
}

/** What follows a prefix of whole segments. Undefined if the path does not begin with it. */
export function restAfter(path: string, prefix: string): string | undefined {
  const rest = path.slice(prefix.length);
  return path.startsWith(prefix) && (prefix.endsWith('/') || /^(?:\/|$)/.test(rest)) ? rest : undefined;
}

/** Apache takes the host and the port that the client has named. */
export function absoluteUrl({ process, request }: Visit, location: string): string {
  if (!location.startsWith('/')) return location;
  return `${request.tls ? 'https' : 'http'}://${request.header('host') ?? process.system.network.ip}${location}`;
}

/** A redirect of the client. */
export function redirect(visit: Visit, status: number, location: string, query = visit.query): Failure {
  const suffix = query === '' || location.includes('?') ? '' : `?${query}`;
  return { status, headers: [['Location', absoluteUrl(visit, location) + suffix]] };
}

/** Writes a line to the error log. */
export function logError(process: Process, line: string): void {
  process.post(2, `[${formatCalendar('%a %b %d %T %Y', process.system.nowMs())}] ${line}\n`);
}

/** Logs why a request fails, and returns its failure. */
export function fail({ process, request }: Visit, status: number, module: string, message: string): Failure {
  logError(process, `[${module}:error] [client ${request.remoteIp}:${request.remotePort}] ${message}`);
  return { status };
}
