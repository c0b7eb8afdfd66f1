import { once } from 'node:events';
import type { IncomingMessage } from 'node:http';
import type { Socket } from 'node:net';
import { codeOf, messageOf } from '../../../base/index.ts';
import { ProxyError, type ProxyRoute } from '../../proxy.ts';

/** Opens a TCP connection. Rejects with an error that has the system's code. */
export type Dial = (host: string, port: number) => Promise<Socket>;

export interface ProxyOptions {
  /** How to connect, if not from this computer. */
  readonly dial?: Dial | undefined;
  /** Who may have signed the certificate of an https:// proxy, as PEM. */
  readonly authorities: () => string[];
  /** Asks for a tunnel to an http:// server too, as a WebSocket needs it. */
  readonly alwaysTunnels?: boolean;
}

/** Plain HTTP goes to the proxy as a request: Squid allows CONNECT only to port 443. */
const needsTunnel = (server: URL, { alwaysTunnels }: ProxyOptions): boolean =>
  server.protocol === 'https:' || alwaysTunnels === true;

/** What a proxy changes in the requests to a server. */
export function proxyRequestParts(proxy: URL, server: URL, options: ProxyOptions): Omit<ProxyRoute, 'connect'> {
  const isTunnel = needsTunnel(server, options);
  return {
    name: proxy.host,
    targetPrefix: isTunnel ? '' : server.origin,
    headers: isTunnel ? {} : loginHeaders(proxy),
    checkStatus(status) {
      if (status === 407) throw proxyRefusal(proxy, status);
    },
  };
}

/** Opens a connection for requests to a server. TLS with the server is left to the caller. Rejects with ProxyError. */
export async function connectThroughProxy(
  proxy: URL,
  server: URL,
  options: ProxyOptions,
  signal: AbortSignal,
): Promise<Socket> {
  if (proxy.protocol !== 'http:' && proxy.protocol !== 'https:')
    throw new ProxyError(
      'unreachable',
      `the proxy ${proxy.host} uses ${proxy.protocol}//, but only http:// and https:// proxies are supported`,
    );
  const net = process.getBuiltinModule('node:net');
  const [host, port] = hostAndPort(proxy);
  let socket: Socket | undefined;
  try {
    // In VS Code, net.connect and http.request are patched. The classes are not.
    socket =
      options.dial === undefined ? new net.Socket().connect(port, host).setNoDelay() : await options.dial(host, port);
    if (options.dial === undefined) await once(socket, 'connect', { signal });
    if (proxy.protocol === 'https:') {
      const servername = net.isIP(host) === 0 ? host : '';
      socket = process.getBuiltinModule('node:tls').connect({ socket, host, servername, ca: options.authorities() });
      await once(socket, 'secureConnect', { signal });
    }
    if (needsTunnel(server, options)) await requestTunnel(socket, proxy, server, signal);
    return socket;
  } catch (error) {
    socket?.destroy();
    if (error instanceof ProxyError) throw error;
    const cause = codeOf(error) || messageOf(error);
    const reason = cause === 'ENOTFOUND' || cause === 'EAI_AGAIN' ? 'unresolved' : 'unreachable';
    throw new ProxyError(reason, `the proxy ${proxy.host} can't be reached (${cause})`);
  }
}

/** Where to dial for an http:// or https:// address. */
export function hostAndPort({ hostname, port, protocol }: URL): [string, number] {
  return [hostname.replace(/^\[|\]$/g, ''), Number(port || (protocol === 'https:' ? 443 : 80))];
}

async function requestTunnel(socket: Socket, proxy: URL, server: URL, signal: AbortSignal): Promise<void> {
  const { ClientRequest } = process.getBuiltinModule('node:http');
  const path = `${server.hostname}:${hostAndPort(server)[1]}`;
  const headers = { host: path, connection: 'keep-alive', ...loginHeaders(proxy) };
  const request = new ClientRequest({ method: 'CONNECT', path, headers, createConnection: () => socket });
  request.on('error', () => undefined).end(); // an error also follows an abort
  const [{ statusCode = 0 }] = (await once(request, 'connect', { signal })) as [IncomingMessage];
  if (statusCode !== 200) throw proxyRefusal(proxy, statusCode);
}

function loginHeaders({ username, password }: URL): Record<string, string> {
  const login = process.getBuiltinModule('node:querystring').unescape(`${username}:${password}`);
  return login === ':' ? {} : { 'proxy-authorization': `Basic ${Buffer.from(login).toString('base64')}` };
}

function proxyRefusal(proxy: URL, status: number): ProxyError {
  const phrase = process.getBuiltinModule('node:http').STATUS_CODES[status] ?? '';
  return new ProxyError('refused', `the proxy ${proxy.host} answers ${status} ${phrase}`.trim());
}
