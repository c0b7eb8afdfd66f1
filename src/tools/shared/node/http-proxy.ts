import type { Agent } from 'node:http';
import type { Socket } from 'node:net';
import type { ConnectionOptions } from 'node:tls';
import { ConnectionError } from '../machine.ts';
import { matchesNoProxy } from './no-proxy.ts';

type Environment = Readonly<Record<string, string | undefined>>;

/**
 * The proxy for a server: from the kubeconfig, or else from the environment. The environment's is not used for this
 * computer itself. Go: http.ProxyFromEnvironment.
 */
export function findProxy(configured: string | undefined, address: URL, environment: Environment): URL | undefined {
  if (configured !== undefined && configured !== '') return new URL(configured);
  const { hostname, protocol } = address;
  if (hostname === 'localhost' || /^(127\.[\d.]+|\[::1\])$/.test(hostname)) return undefined;
  const of = (name: string) => environment[name.toUpperCase()] || environment[name];
  const proxy = of(protocol === 'https:' ? 'https_proxy' : 'http_proxy');
  if (!proxy || matchesNoProxy(of('no_proxy') ?? '', address)) return undefined;
  const url = /^\w+:\/\//.test(proxy) ? proxy : `http://${proxy}`;
  return URL.canParse(url) ? new URL(url) : undefined; // Go ignores a value that is no address
}

/** Opens a TCP connection. Rejects with an error that has the system's code. */
export type Dial = (host: string, port: number) => Promise<Socket>;

/** Lets an agent reach its servers through an HTTP proxy. dial: how to reach the proxy, if not from this computer. */
export function throughProxy(agent: Agent, proxy: URL, isSecure: boolean, dial?: Dial): Agent {
  if (proxy.protocol !== 'http:')
    throw new ConnectionError(
      `proxyconnect tcp: the built-in kubectl supports only http proxies, not ${proxy.protocol}//`,
    );
  return throughDial(
    agent,
    (host, port) => openTunnel(proxy, `${host.includes(':') ? `[${host}]` : host}:${port}`, dial),
    isSecure,
  );
}

/** Lets an agent get its connections from a function. */
export function throughDial(agent: Agent, dial: Dial, isSecure: boolean): Agent {
  type Connect = (options: ConnectionOptions, done: (error: Error | null, socket?: Socket) => void) => void;
  (agent as unknown as { createConnection: Connect }).createConnection = (options, done) => {
    dial(options.host ?? '', Number(options.port)).then(
      (socket) => {
        if (!isSecure) return done(null, socket);
        const { connect } = process.getBuiltinModule('node:tls');
        try {
          done(null, connect({ ...options, socket }));
        } catch (error) {
          socket.destroy();
          done(error as Error); // a key or a certificate is broken
        }
      },
      (error: Error) => done(error),
    );
  };
  return agent;
}

function openTunnel(proxy: URL, target: string, dial: Dial | undefined): Promise<Socket> {
  const { Agent, request } = process.getBuiltinModule('node:http');
  const { username, password, hostname, port } = proxy;
  const login = Buffer.from(`${decodeURIComponent(username)}:${decodeURIComponent(password)}`).toString('base64');
  return new Promise((resolve, reject) => {
    const connect = request({
      host: hostname.replace(/^\[|\]$/g, ''),
      port: port === '' ? 80 : Number(port),
      ...(dial === undefined ? {} : { agent: throughDial(new Agent(), dial, false) }),
      method: 'CONNECT',
      path: target,
      headers: { host: target, ...(username === '' ? {} : { 'proxy-authorization': `Basic ${login}` }) },
    });
    connect.on('connect', ({ statusCode, statusMessage }, socket) => {
      if (statusCode === 200) return resolve(socket as Socket);
      socket.destroy();
      reject(new ConnectionError(statusMessage ?? `the proxy answered ${statusCode}`));
    });
    connect.on('error', (error) => reject(new ConnectionError(`proxyconnect tcp: ${error.message}`)));
    connect.end();
  });
}
