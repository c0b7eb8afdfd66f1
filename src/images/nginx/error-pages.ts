import { serverText } from '../../base/index.ts';
import type { Process } from '../../linux/kernel/index.ts';
import { type HttpResponse, statusTexts } from '../../linux/lib/index.ts';
import { type Block, setting } from './block.ts';
import type { Exchange } from './exchange.ts';
import { version } from './invocation.ts';
import { logError } from './logs.ts';

/** What a part of nginx has decided. */
export type Outcome =
  | { readonly response: HttpResponse }
  /** One of nginx's own pages, unless `error_page` names another. */
  | { readonly status: number; readonly headers?: readonly (readonly [string, string])[] }
  /** An internal redirect: a path with a query, or a named location such as `@app`. */
  | { readonly goTo: string };

/** nginx's own statuses, which a client sees as 400. */
const reasons: ReadonlyMap<number, string> = new Map([
  [495, 'The SSL certificate error'],
  [496, 'No required SSL certificate was sent'],
  [497, 'The plain HTTP request was sent to HTTPS port'],
]);

/** nginx's page for a status. */
export function errorPage(process: Process, block: Block, code: number): HttpResponse {
  const reason = reasons.get(code);
  const status = reason === undefined ? code : 400;
  const text = status === 401 ? 'Authorization Required' : statusTexts.get(status);
  if (status < 300 || text === undefined) return { status };
  const name = setting(block, 'server_tokens') === 'off' ? 'nginx' : `nginx/${version(process)}`;
  const more = reason === undefined ? '' : `<center>${reason}</center>\r\n`;
  return {
    status,
    statusText: status === 302 ? 'Moved Temporarily' : undefined,
    headers: [['Content-Type', 'text/html']],
    body: `<html>\r\n<head><title>${status} ${reason ?? text}</title></head>\r\n<body>\r\n<center><h1>${status} ${text}</h1></center>\r\n${more}<hr><center>${name}</center>\r\n</body>\r\n</html>\r\n`,
  };
}

/** A redirect of the client. A path gets the scheme and the host of the request. */
export function redirect(exchange: Exchange, status: number, location: string): Extract<Outcome, { status: number }> {
  return { status, headers: [['Location', absoluteUrl(exchange, location)]] };
}

/** nginx takes the port on which it listens. The lab takes the client's, so that redirects work behind a node port. */
export function absoluteUrl({ process, config, request, block, port }: Exchange, location: string): string {
  if (!location.startsWith('/') || setting(block, 'absolute_redirect') === 'off') return location;
  const usualPort = request.tls === undefined ? 80 : 443;
  const realPort = setting(block, 'port_in_redirect') === 'off' ? usualPort : port;
  const clientPort = Number(/:(\d+)$/.exec(request.header('host') ?? '')?.[1] ?? usualPort);
  if (clientPort !== realPort && setting(block, 'lab_check_endpoints') !== 'on')
    logError(
      process,
      config,
      'warn',
      serverText(
        'the lab\'s nginx redirects to the client\'s port {0}. On a real cluster this would lead to port {1}, unless you set "absolute_redirect off".',
        clientPort,
        realPort,
      ),
    );
  return `${request.tls === undefined ? 'http' : 'https'}://${request.header('host') ?? 'localhost'}${location}`;
}

/** The value of a header of a response. `name` is in lower case. */
export function headerOf({ headers = [] }: HttpResponse, name: string): string | undefined {
  return headers.find(([each]) => each.toLowerCase() === name)?.[1];
}

/** The same response with more headers. */
export function withHeaders(response: HttpResponse, more: readonly (readonly [string, string])[]): HttpResponse {
  return more.length === 0 ? response : { ...response, headers: [...(response.headers ?? []), ...more] };
}
