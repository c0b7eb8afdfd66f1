import type { Process } from '../../linux/kernel/index.ts';
import type { ResponseReason } from '../../linux/kernel/net/index.ts';
import { doWork, type HttpRequest, type HttpResponse } from '../../linux/lib/index.ts';
import type { Block } from './block.ts';
import type { Config } from './config.ts';
import type { Pattern } from './parse.ts';
import type { Server } from './servers.ts';

interface Arrival {
  readonly process: Process;
  readonly config: Config;
  readonly server: Server;
  readonly port: number;
  /** As the client sent it. */
  readonly request: HttpRequest;
  readonly number: number;
}

/** One request on its way through nginx. */
export interface Exchange extends Arrival {
  readonly startedAtMs: number;
  /** The block whose directives count now. */
  block: Block;
  /** The peer's address, unless a trusted proxy has named another. */
  clientIp: string;
  method: string;
  /** Decoded, without `.`, `..` and `//`. */
  path: string;
  query: string;
  /** True after a rewrite or an internal redirect. */
  isChanged: boolean;
  /** True for the request that `auth_request` sends. It has no body, and passes no guard. */
  readonly isSubrequest?: boolean;
  /** True if the response is a backend's, and no cache keeps it. */
  isPassedOn?: boolean;
  /** The backend's response before nginx has changed it, and the response for the client so far. */
  received?: HttpResponse;
  sent?: HttpResponse;
  /** $0, $1, … of the last pattern that matched. */
  groups: readonly string[];
  /** What `set` and `map` have given, and what is known only later, such as $status. */
  readonly variables: Map<string, string>;
  /** The path and query that `proxy_pass` has asked for. */
  backendTarget?: string;
  /** The first thing that has gone wrong, for Why?. */
  finding?: { readonly reason: ResponseReason; readonly detail?: string } | undefined;
}

/** An exchange before anything has happened to it. */
export function newExchange(arrival: Arrival): Exchange {
  const { process, server, request } = arrival;
  return {
    ...arrival,
    startedAtMs: process.system.nowMs(),
    block: server.block,
    clientIp: request.remoteIp,
    method: request.method,
    path: normalPath(request.path),
    query: request.query,
    isChanged: false,
    groups: [],
    variables: new Map(),
  };
}

/** True if a pattern matches a text. Its groups become $1, $2, …, and those with names become variables. */
export async function matches(exchange: Exchange, pattern: Pattern, text: string): Promise<boolean> {
  const match = await doWork(exchange.process, (await pattern(exchange.process)).find(text));
  if (match === undefined) return false;
  exchange.groups = match
    .filter((_, index) => index % 2 === 0)
    .map((start, group) => (start < 0 ? '' : text.slice(start, match[group * 2 + 1])));
  for (const [index, name] of pattern.groupNames.entries())
    if (name !== '') exchange.variables.set(name, exchange.groups[index + 1] ?? '');
  return true;
}

/** Empty if the path leads above the root. */
function normalPath(path: string): string {
  if (!path.includes('/.') && !path.includes('//')) return path;
  const parts: string[] = [];
  for (const part of path.split('/')) {
    if (part === '..' && parts.pop() === undefined) return '';
    if (part !== '' && part !== '.' && part !== '..') parts.push(part);
  }
  return `/${parts.join('/')}${parts.length > 0 && /\/\.{0,2}$/.test(path) ? '/' : ''}`;
}
