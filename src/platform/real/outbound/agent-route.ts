import { setMaxListeners } from 'node:events';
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
  if (proxy === undefined) {
    if (dial !== undefined) connectWith(agent, isSecure, () => dial(...hostAndPort(server)));
    return {
      agent,
      via: '',
      targetPrefix: '',
      headers: {},
      checkStatus: () => undefined,
      dispose: () => agent.destroy(),
    };
  }
  const disposed = new AbortController();
  setMaxListeners(Infinity, disposed.signal); // one for each connection that is being opened
  connectWith(agent, isSecure, () => connectThroughProxy(proxy, server, options, disposed.signal));
  return {
    ...proxyRequestParts(proxy, server, options),
    agent,
    via: ` (through the proxy ${proxy.host})`,
    dispose() {
      disposed.abort();
      agent.destroy();
    },
  };
}

function connectWith(agent: Agent, isSecure: boolean, connect: () => Promise<Socket>): void {
  type Connect = (options: ConnectionOptions, done: (error: Error | null, socket?: Socket) => void) => void;
  (agent as unknown as { createConnection: Connect }).createConnection = (options, done) => {
    connect().then((socket) => {
      if (!isSecure) return done(null, socket);
      try {
        done(null, process.getBuiltinModule('node:tls').connect({ ...options, socket }));
      } catch (error) {
        socket.destroy();
        done(error as Error); // a key or a certificate is broken
      }
    }, done);
  };
}
