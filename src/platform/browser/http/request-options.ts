import type { Agent, ConnectOptions, CreateConnection } from './agent.ts';
import type { IncomingMessage } from './incoming.ts';
import type { OutgoingHeaders } from './outgoing.ts';

/** The options of `http.request` and `https.request`. `path` is the request's target here. */
export interface RequestOptions extends ConnectOptions {
  readonly protocol?: string;
  readonly hostname?: string;
  readonly defaultPort?: number;
  readonly socketPath?: string;
  readonly method?: string;
  readonly headers?: OutgoingHeaders;
  readonly auth?: string;
  readonly setHost?: boolean;
  readonly maxHeaderSize?: number;
  readonly agent?: Agent | false;
  readonly createConnection?: CreateConnection;
  /** Node.js' name for the agent of the module that was called. */
  readonly _defaultAgent?: Agent;
}

type OnResponse = (response: IncomingMessage) => void;

/** Reads `(url)`, `(options)` and `(url, options)`, each with an optional listener at the end. */
export function readRequestArguments(args: readonly unknown[]): [RequestOptions, OnResponse | undefined] {
  const parts = args.map((one) => (typeof one === 'string' || one instanceof URL ? fromUrl(new URL(one)) : one));
  const options = Object.assign({}, ...parts.filter((one) => typeof one === 'object'));
  return [options, args.find((one): one is OnResponse => typeof one === 'function')];
}

function fromUrl({ protocol, hostname, port, pathname, search, username, password }: URL): RequestOptions {
  return {
    protocol,
    hostname: hostname.replace(/^\[|\]$/g, ''),
    path: pathname + search,
    ...(port !== '' && { port: Number(port) }),
    ...(username + password !== '' && { auth: decodeURIComponent(`${username}:${password}`) }),
  };
}
