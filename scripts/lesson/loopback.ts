import { subscribe, unsubscribe } from 'node:diagnostics_channel';
import type { Server, Socket } from 'node:net';
import type { Disposable } from '../../src/base/index.ts';

/** Follows the TCP connections whose two ends are in this process. A system may deliver on them at any later time. */
export interface Loopback extends Disposable {
  /**
   * Names a connection on which a connect, bytes or a close are on their way. A paused reader does not count, because it
   * may wait for a timer. The caller first waits until no socket is connecting.
   */
  findInFlight(): string | undefined;
  /** Call this with each new TLSWRAP of async_hooks. TLS takes over a socket, whose own state then stands still. */
  addTlsHandle(handle: object): void;
}

/** Node.js' own handle of a socket. Unlike the socket, that of TCP also counts the bytes of TLS and HTTP/2. */
interface Handle {
  readonly bytesRead: number;
  readonly bytesWritten: number;
  readonly reading?: boolean;
  /** The TCP handle under one of TLS. */
  readonly _parent?: Handle;
}

interface NodeSocket extends Socket {
  readonly _handle: Handle;
  /** Unlike `readableEnded`, `ended` does not wait until the program has consumed all bytes. */
  readonly _readableState: { readonly ended: boolean };
  readonly resetAndClosing?: boolean;
}

interface End {
  readonly tcp: Handle;
  socket: NodeSocket;
}

interface Connection {
  readonly server: Server;
  readonly client?: End;
  readonly accepted?: End;
}

/** Follows the servers that listen from now on, on one address such as 127.0.0.1. */
export function watchLoopback(): Loopback {
  const servers = new Map<string, Server>();
  const connections = new Map<string, Connection>();
  const ends = new WeakMap<Handle, End>();

  const endOf = (socket: NodeSocket): End => {
    const tcp = socket._handle._parent ?? socket._handle;
    const end = ends.get(tcp) ?? { tcp, socket };
    ends.set(tcp, end);
    return end;
  };
  const addEnd = (side: 'client' | 'accepted', socket: NodeSocket): void => {
    socket.setNoDelay(true); // Nagle's algorithm would hold back bytes on a timer of the kernel
    const local = `${socket.localAddress}:${socket.localPort}`;
    const remote = `${socket.remoteAddress}:${socket.remotePort}`;
    const server = servers.get(side === 'client' ? remote : local);
    const name = side === 'client' ? `${local} to ${remote}` : `${remote} to ${local}`;
    if (server !== undefined) connections.set(name, { ...connections.get(name), server, [side]: endOf(socket) });
  };
  const onListen = (message: unknown): void => {
    const { server } = message as { readonly server: Server };
    const address = server.address();
    if (address === null || typeof address === 'string') return;
    servers.set(`${address.address}:${address.port}`, server);
    server.prependListener('connection', (socket) => addEnd('accepted', socket as NodeSocket));
  };
  const onConnect = (message: unknown): void => {
    const { socket } = message as { readonly socket: NodeSocket };
    socket.prependOnceListener('connect', () => addEnd('client', socket));
  };

  subscribe('tracing:net.server.listen:asyncEnd', onListen);
  subscribe('net.client.socket', onConnect);
  return {
    findInFlight() {
      for (const [name, connection] of connections) {
        if (isInFlight(connection)) return name;
        if (!isOpen(connection.client) && !isOpen(connection.accepted)) connections.delete(name);
      }
      return undefined;
    },
    addTlsHandle(handle) {
      // The handle gets its socket after the hook has run.
      queueMicrotask(() => {
        const owner = Object.getOwnPropertySymbols(handle).find(({ description }) => description === 'owner_symbol');
        const socket: NodeSocket | undefined = owner && Reflect.get(handle, owner);
        if (socket?._handle) endOf(socket).socket = socket;
      });
    },
    dispose() {
      unsubscribe('tracing:net.server.listen:asyncEnd', onListen);
      unsubscribe('net.client.socket', onConnect);
    },
  };
}

function isInFlight({ server, client, accepted }: Connection): boolean {
  if (client === undefined) return false; // it is another process
  if (accepted !== undefined) return willReceive(client, accepted) || willReceive(accepted, client);
  const { errored, resetAndClosing, _readableState } = client.socket;
  const isDropped = errored !== null || resetAndClosing === true || _readableState.ended;
  return server.listening && !isDropped;
}

function willReceive(reader: End, writer: End): boolean {
  const isReading = isOpen(reader) && reader.socket._handle.reading === true && !reader.socket._readableState.ended;
  const hasClosed = !isOpen(writer) || writer.socket.writableFinished;
  return isReading && (hasClosed || writer.tcp.bytesWritten > reader.tcp.bytesRead);
}

const isOpen = (end: End | undefined): boolean => end?.socket.destroyed === false;
