import { once, setMaxListeners } from 'node:events';
import type { Agent } from 'node:http';
import type { LookupFunction, Socket } from 'node:net';
import type { ConnectionOptions } from 'node:tls';
import type { Disposable } from '../../../base/index.ts';
import type { ProxyRoute } from '../../proxy.ts';
import { connectThroughProxy, hostAndPort, type ProxyOptions, proxyRequestParts } from './proxy-connection.ts';

/** An unused connection is closed after this time, before a load balancer drops it without a word. */
const idleMsMax = 30_000;

export interface RouteOptions extends ProxyOptions {
  readonly proxy: URL | undefined;
  /** Resolves the server's name for a direct connection. */
  readonly lookup?: LookupFunction | undefined;
}

/** How Node.js' requests reach one server. Use it with ClientRequest: in VS Code, http.request replaces the agent. */
export interface Route extends Disposable, Omit<ProxyRoute, 'connect' | 'name'> {
  readonly agent: Agent;
  /** Names the proxy at the end of an error message. Empty without one. */
  readonly via: string;
}

/** A pool of connections to a server, direct or through a proxy. Loads TLS only for https addresses. */
export function createRoute(server: URL, options: RouteOptions): Route {
  const { proxy, dial, lookup } = options;
  const isSecure = server.protocol === 'https:';
  const library = process.getBuiltinModule(isSecure ? 'node:https' : 'node:http') as typeof import('node:https');
  const agent = new library.Agent({ keepAlive: true, timeout: idleMsMax, ...(lookup && { lookup }) });
  const disposed = new AbortController();
  setMaxListeners(Infinity, disposed.signal); // one for each connection that is being opened
  const dispose = (): void => {
    disposed.abort();
    agent.destroy();
  };
  if (proxy === undefined) {
    if (dial !== undefined) connectWith(agent, isSecure, disposed.signal, () => dial(...hostAndPort(server)));
    return {
      agent,
      via: '',
      targetPrefix: '',
      headers: {},
      checkStatus: () => undefined,
      dispose,
    };
  }
  connectWith(agent, isSecure, disposed.signal, () => connectThroughProxy(proxy, server, options, disposed.signal));
  return {
    ...proxyRequestParts(proxy, server, options),
    agent,
    via: ` (through the proxy ${proxy.host})`,
    dispose,
  };
}

function connectWith(agent: Agent, isSecure: boolean, signal: AbortSignal, connect: () => Promise<Socket>): void {
  type Connect = (options: ConnectionOptions, done: (error: Error | null, socket?: Socket) => void) => void;
  (agent as unknown as { createConnection: Connect }).createConnection = (options, done) => {
    connect()
      .then((socket) => (isSecure ? shakeHands(socket, options, signal) : socket))
      .then((socket) => done(null, socket), done);
  };
}

/** A request must not get the socket earlier: Node.js 26 takes a quick server's hello for stray data, and hangs up. */
async function shakeHands(socket: Socket, options: ConnectionOptions, signal: AbortSignal): Promise<Socket> {
  try {
    const secured = process.getBuiltinModule('node:tls').connect({ ...options, socket }); // a broken key throws
    await once(
      secured.on('error', () => undefined),
      'secureConnect',
      { signal },
    );
    return secured;
  } catch (error) {
    socket.destroy();
    throw error;
  }
}
