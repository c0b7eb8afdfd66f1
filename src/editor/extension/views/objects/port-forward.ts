import net from 'node:net';
import { type Disposable, messageOf } from '../../../../base/index.ts';
import type { ObjectName } from '../../../../kubernetes/client/index.ts';
import { toByteStream } from '../../../../tools/shared/index.ts';
import type { HttpsTransport } from '../../cluster/connection/https-transport.ts';
import { podPath } from '../../cluster/connection/session.ts';

/** A port of 127.0.0.1 that leads to a port of a pod. */
export interface PortForward extends Disposable {
  readonly localPort: number;
}

export interface PortForwardOptions {
  readonly transport: Pick<HttpsTransport, 'openSocket'>;
  /** Returns the pod. Called for each connection, because the pod may have been replaced. */
  podOf(): ObjectName | Promise<ObjectName>;
  readonly podPort: number;
  /** 0 means any free port. */
  readonly localPort: number;
  onError(message: string): void;
}

/**
 * Starts to listen on 127.0.0.1. Rejects if the port is taken. Kubernetes: port-forward over WebSockets, with one
 * WebSocket for each connection.
 */
export async function startPortForward(options: PortForwardOptions): Promise<PortForward> {
  const connections = new Set<net.Socket>();
  const server = net.createServer((connection) => {
    connections.add(connection);
    connection.on('error', () => undefined); // a close event follows, and is handled there
    connection.once('close', () => connections.delete(connection));
    forward(options, connection).catch((error: unknown) => {
      options.onError(messageOf(error));
      connection.destroy();
    });
  });
  await new Promise<void>((resolve, reject) => {
    server.once('error', reject);
    server.listen(options.localPort, '127.0.0.1', resolve);
  });
  const address = server.address();
  return {
    localPort: typeof address === 'object' && address !== null ? address.port : options.localPort,
    dispose() {
      server.close();
      for (const connection of connections) connection.destroy();
    },
  };
}

async function forward(
  { transport, podOf, podPort, onError }: PortForwardOptions,
  connection: net.Socket,
): Promise<void> {
  const pod = await podOf();
  const socket = await transport.openSocket(`${podPath(pod)}/portforward?ports=${podPort}`, ['v4.channel.k8s.io']);
  const local = toByteStream(connection);
  const toPod = async () => {
    for await (const bytes of local.chunks()) await socket.send(Buffer.concat([Buffer.of(0), bytes]));
    socket.close();
  };
  void toPod();
  // each of the two streams (0 data, 1 errors) starts with the port, in two bytes
  const portsToCome = new Set([0, 1]);
  for await (const bytes of socket.messages()) {
    const stream = bytes[0] ?? -1;
    const body = bytes.subarray(portsToCome.delete(stream) ? 3 : 1);
    if (body.length === 0) continue;
    if (stream === 1) onError(Buffer.from(body).toString('utf8'));
    else await local.write(body);
  }
  local.end();
}
