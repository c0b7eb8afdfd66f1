/**
 * Lets all terminals know the ports at which `kubectl proxy` leads to a lab, without a request to those ports. Each
 * proxy also listens on a local socket, named after its port and the lab's CA. Unlike a file, that ends with the proxy.
 */
import { createHash } from 'node:crypto';
import { once } from 'node:events';
import { connect, createServer } from 'node:net';
import { type Disposable, toDisposable } from '../../../base/index.ts';
import { rm, system } from '../../../platform/real/systems/index.ts';

/** The caller must hold this port of 127.0.0.1. Never rejects: the proxy then counts as another cluster. */
export async function registerLabProxy(port: number, authority: string): Promise<Disposable> {
  const path = markerPath(port, authority);
  await rm(path, { force: true }).catch(() => undefined); // a killed proxy leaves its socket's file
  const server = createServer((socket) => socket.destroy());
  await once(server.listen(path), 'listening').catch(() => undefined);
  return toDisposable(() => server.close());
}

/** True if a proxy to a lab with one of these CAs (PEM) holds this port of 127.0.0.1 now. */
export async function isLabProxy(port: number, authorities: readonly string[]): Promise<boolean> {
  for (const authority of authorities) {
    const socket = connect(markerPath(port, authority));
    const isListening = await once(socket, 'connect').then(
      () => true,
      () => false,
    );
    socket.destroy();
    if (isListening) return true;
  }
  return false;
}

function markerPath(port: number, authority: string): string {
  const hash = createHash('sha256').update(authority.replace(/\s/g, '')).digest('hex');
  return system.socketPath(`drydock-${hash.slice(0, 14)}-${port}`);
}
