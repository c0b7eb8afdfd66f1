import { ClientRequest } from '../http/request.ts';
import { Server } from '../http/server.ts';

export { Agent, globalAgent } from '../http/agent.ts';
export { IncomingMessage } from '../http/incoming.ts';
export { OutgoingMessage, validateHeaderName, validateHeaderValue } from '../http/outgoing.ts';
export { maxHeaderSize } from '../http/parser.ts';
export { ServerResponse } from '../http/response.ts';
export { statusPhrases as STATUS_CODES } from '../http/status-codes.ts';
export { ClientRequest, Server };

/** A server that does not listen yet. */
export function createServer(...args: ConstructorParameters<typeof Server>): Server {
  return new Server(...args);
}

/** Takes `(url)`, `(options)` or `(url, options)`, and a listener for `response`. */
export function request(...args: unknown[]): ClientRequest {
  return new ClientRequest(...args);
}

/** A request without a body. */
export function get(...args: unknown[]): ClientRequest {
  return request(...args).end();
}
