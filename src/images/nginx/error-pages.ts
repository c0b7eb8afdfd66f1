import type { Process } from '../../linux/kernel/index.ts';
import { type HttpResponse, statusTexts } from '../../linux/lib/index.ts';
import type { Header } from '../response-headers.ts';
import { type Block, setting } from './block.ts';
import type { Exchange } from './exchange.ts';
import { version } from './invocation.ts';
import { hostName } from './servers.ts';

/** One of nginx's own pages, unless `error_page` names another. */
export interface Failure {
  readonly status: number;
  readonly headers?: readonly Header[];
}

/** What one guard of a location says about a request. */
export type Verdict = 'allowed' | 'unguarded' | Failure;

/** What a part of nginx has decided. */
export type Outcome =
  | { readonly response: HttpResponse }
  | Failure
  /** An internal redirect: a path with a query, or a named location such as `@app`. */
  | { readonly goTo: string };

/** nginx's own statuses, which a client sees as 400. */
const reasons: ReadonlyMap<number, string> = new Map([
  [495, 'The SSL certificate error'],
  [496, 'No required SSL certificate was sent'],
  [497, 'The plain HTTP request was sent to HTTPS port'],
]);

const moreTexts: ReadonlyMap<number, string> = new Map([
  [412, 'Precondition Failed'],
  [416, 'Requested Range Not Satisfiable'],
]);

/** The value of the header Server. */
export function productName(process: Process, block: Block): string {
  return setting(block, 'server_tokens') === 'off' ? 'nginx' : `nginx/${version(process)}`;
}

/** nginx's page for a status. */
export function errorPage(process: Process, block: Block, code: number): HttpResponse {
  const reason = reasons.get(code);
  const status = reason === undefined ? code : 400;
  const text = status === 401 ? 'Authorization Required' : (statusTexts.get(status) ?? moreTexts.get(status));
  if (status < 300 || text === undefined) return { status };
  const name = productName(process, block);
  const more = reason === undefined ? '' : `<center>${reason}</center>\r\n`;
  return {
    status,
    statusText: status === 302 ? 'Moved Temporarily' : statusTexts.has(status) ? undefined : text,
    headers: [['Content-Type', 'text/html']],
    body: `<html>\r\n<head><title>${status} ${reason ?? text}</title></head>\r\n<body>\r\n<center><h1>${status} ${text}</h1></center>\r\n${more}<hr><center>${name}</center>\r\n</body>\r\n</html>\r\n`,
  };
}

/** A redirect of the client. A path gets the scheme and the host of the request. */
export function redirect(exchange: Exchange, status: number, location: string): Failure {
  return { status, headers: [['Location', absoluteUrl(exchange, location)]] };
}

/** The URL has the port on which nginx listens, even if the client has come through another. */
export function absoluteUrl({ process, request, server, block, port }: Exchange, location: string): string {
  if (!location.startsWith('/') || setting(block, 'absolute_redirect') === 'off') return location;
  const scheme = request.tls === undefined ? 'http' : 'https';
  // ingress-nginx writes $http_host into its redirects.
  if (setting(block, 'lab_check_endpoints') === 'on') return `${scheme}://${request.header('host') ?? ''}${location}`;
  const host =
    setting(block, 'server_name_in_redirect') === 'on'
      ? (server.names[0]?.text.replace(/^\./, '') ?? '')
      : hostName(request) || process.system.network.ip;
  const hasPort = setting(block, 'port_in_redirect') !== 'off' && port !== (scheme === 'http' ? 80 : 443);
  return `${scheme}://${host}${hasPort ? `:${port}` : ''}${location}`;
}
