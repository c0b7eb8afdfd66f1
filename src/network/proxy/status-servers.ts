/** The small HTTP servers of kube-proxy on one node. */
import { type Disposable, decodeText, encodeText } from '../../base/index.ts';
import type { NetworkNode } from '../network-node.ts';
import type { PodConnection } from '../pod-network.ts';
import type { ProxiedPort } from './service-ports.ts';

interface Answer {
  readonly status: string;
  readonly headers: readonly string[];
  readonly body: string;
}

const plainText = ['Content-Type: text/plain; charset=utf-8'];

/** Says the mode at localhost:10249/proxyMode. Throws EADDRINUSE. */
export function serveProxyMode(node: NetworkNode): Disposable {
  const answer = (path: string): Answer =>
    path === '/proxyMode'
      ? { status: '200 OK', headers: plainText, body: node.rules.config.mode }
      : { status: '404 Not Found', headers: plainText, body: '404 page not found\n' };
  return node.host.listen(10_249, (connection) => void respond(connection, answer), { loopbackOnly: true });
}

/**
 * Tells a load balancer whether this node has a ready endpoint of a Service with externalTrafficPolicy: Local. Throws
 * EADDRINUSE. Kubernetes: pkg/proxy/healthcheck.
 */
export function serveHealthCheck(node: NetworkNode, healthCheckNodePort: number): Disposable {
  const answer = (): Answer => {
    const ports = node.rules.byHealthCheckPort.get(healthCheckNodePort) ?? [];
    const [namespace, name] = ports[0]?.serviceKey.split('/') ?? [];
    const localEndpoints = localEndpointCount(ports, node.name);
    return {
      status: localEndpoints > 0 ? '200 OK' : '503 Service Unavailable',
      headers: ['Content-Type: application/json', `X-Load-Balancing-Endpoint-Weight: ${localEndpoints}`],
      body: JSON.stringify({ service: { namespace, name }, localEndpoints, serviceProxyHealthy: true }, null, '\t'),
    };
  };
  return node.host.listen(healthCheckNodePort, (connection) => void respond(connection, answer));
}

function localEndpointCount(ports: readonly ProxiedPort[], node: string): number {
  const local = ports.flatMap(({ endpoints }) => endpoints.filter((each) => each.isReady && each.nodeName === node));
  return new Set(local.map(({ ip }) => ip)).size;
}

async function respond({ reader, writer }: PodConnection, answer: (path: string) => Answer): Promise<void> {
  try {
    const request = await reader.read();
    const { status, headers, body } = answer((request && decodeText(request).split(' ', 2)[1]) ?? '');
    const head = [`HTTP/1.1 ${status}`, ...headers, 'X-Content-Type-Options: nosniff', 'Connection: close'];
    await writer.write(encodeText(`${head.join('\r\n')}\r\nContent-Length: ${body.length}\r\n\r\n${body}`));
    writer.end();
    while ((await reader.read()) !== undefined);
  } catch {
    writer.end(); // the client has gone
  }
}
