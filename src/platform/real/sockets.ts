import net from 'node:net';
import { type ByteDuplex, codeOf, toDisposable } from '../../base/index.ts';
import { SocketError, type Sockets } from '../world.ts';
import { toByteReader, toByteWriter } from './streams.ts';

const host = '127.0.0.1';
/** The loopback answers at once, unless a firewall drops the packets. */
const probeMsMax = 1000;

/** TCP on this machine's loopback only. */
export const realSockets: Sockets = {
  listen: (port, onConnection) =>
    new Promise((resolve, reject) => {
      const open = new Set<net.Socket>();
      const server = net.createServer({ allowHalfOpen: true, noDelay: true }, (socket) => {
        open.add(socket);
        socket.on('close', () => open.delete(socket));
        onConnection(toDuplex(socket), socket.remotePort ?? 0);
      });
      server.once('error', (error) => reject(toSocketError(error, port)));
      server.listen(port, host, () => {
        const address = server.address();
        const listening = typeof address === 'object' && address !== null ? address.port : port;
        const end = toDisposable(() => {
          server.close();
          for (const socket of open) socket.destroy();
        });
        resolve({ port: listening, dispose: end.dispose });
      });
    }),
  connect: (port) =>
    new Promise((resolve, reject) => {
      const socket = net.connect({ host, port, allowHalfOpen: true, noDelay: true });
      socket.once('connect', () => {
        socket.off('error', onError);
        resolve(toDuplex(socket));
      });
      const onError = (error: Error) => reject(toSocketError(error, port));
      socket.once('error', onError);
    }),
  isListening: (address, port) =>
    new Promise((resolve) => {
      const socket = net.connect({ host: address, port, timeout: probeMsMax });
      socket.once('connect', () => {
        resolve(socket.localPort !== port); // TCP lets a socket connect to itself
        socket.unref().resume().end(); // a reset would crash a small server that does not expect one
      });
      socket.once('timeout', () => socket.destroy());
      socket.on('error', () => undefined);
      socket.once('close', () => resolve(false));
    }),
};

function toDuplex(socket: net.Socket): ByteDuplex {
  return { reader: toByteReader(socket), writer: toByteWriter(socket) };
}

function toSocketError(error: Error, port: number): SocketError {
  const code = codeOf(error);
  if (code === 'EADDRINUSE') return new SocketError('EADDRINUSE', `port ${port} is already in use`);
  if (code === 'EACCES') return new SocketError('EACCES', `port ${port} may not be used by this user`);
  if (code === 'ETIMEDOUT') return new SocketError('ETIMEDOUT', `connection to port ${port} timed out`);
  return new SocketError('ECONNREFUSED', `connection to port ${port} refused`);
}
