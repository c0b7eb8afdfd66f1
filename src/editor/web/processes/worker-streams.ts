import net from 'node:net';
import { type ByteReader, type ByteWriter, concatBytes, decodeText, startingWith } from '../../../base/index.ts';
import { type ChildMessage, connectionHeadBytes } from '../../../images/nodejs/node-messages.ts';
import { toByteReader, toByteWriter } from '../../../platform/real/index.ts';
import type { StreamRequest, ToWorker } from './worker-messages.ts';

const host = '127.0.0.1';

interface Stream {
  readonly reader: ByteReader;
  readonly writer: ByteWriter;
  readonly socket: net.Socket;
}

/**
 * The sockets of a Worker. The runtime expects a process on its loopback, which only the lab's
 * thread has. So the sockets are here, and the Worker asks for each read and write.
 */
export class WorkerStreams {
  /** Each connection from the runtime starts with this token. */
  token: string | undefined;
  private readonly streams = new Map<number, Stream>();
  private readonly servers = new Map<number, net.Server>();
  private readonly post: (message: ToWorker) => void;
  private readonly toRuntime: ((message: ChildMessage) => void) | undefined;
  /** Accepted connections count down, because the Worker's requests count up. */
  private lastAccepted = 0;

  constructor(post: WorkerStreams['post'], toRuntime: WorkerStreams['toRuntime']) {
    this.post = post;
    this.toRuntime = toRuntime;
  }

  receive(request: StreamRequest): void {
    switch (request.type) {
      case 'serve':
        return this.serve(request.listener);
      case 'unserve':
        this.servers.get(request.listener)?.close();
        this.servers.delete(request.listener);
        return;
      case 'join':
        return this.join(request.stream, request.port);
      case 'read':
        return this.answer(request, this.streams.get(request.stream)?.reader.read());
      case 'write':
        return this.answer(request, this.streams.get(request.stream)?.writer.write(request.bytes));
      case 'end':
        return this.streams.get(request.stream)?.writer.end();
      case 'close':
        return this.closeStream(request.stream, request.isReset);
    }
  }

  /** Call it when the Worker has ended. Resolves when its last writes had time to reach the runtime. */
  async close(): Promise<void> {
    for (const server of this.servers.values()) server.close();
    this.servers.clear();
    for (const stream of this.streams.keys()) this.closeStream(stream, false);
    for (let turn = 0; turn < 2; turn++) await new Promise((resolve) => setImmediate(resolve));
  }

  private answer(
    { type, stream }: { readonly type: 'read' | 'write'; readonly stream: number },
    done: Promise<unknown> | undefined,
  ): void {
    done?.then(
      // A message copies the whole buffer behind a view.
      (bytes) => this.post({ type, stream, bytes: bytes instanceof Uint8Array ? new Uint8Array(bytes) : undefined }),
      () => this.post({ type, stream, isBroken: true }),
    );
  }

  private closeStream(stream: number, isReset: boolean): void {
    const socket = this.streams.get(stream)?.socket;
    this.streams.delete(stream);
    if (isReset) socket?.resetAndDestroy();
    else socket?.destroySoon();
  }

  private serve(listener: number): void {
    const server = net.createServer({ allowHalfOpen: true }, (socket) => void this.accept(listener, socket));
    this.servers.set(listener, server);
    server.listen(0, host, () => {
      const { port: realPort } = server.address() as net.AddressInfo;
      this.toRuntime?.({ type: 'listening', id: listener, realPort });
    });
  }

  /** The first part of a connection names the peer in the cluster. */
  private async accept(listener: number, socket: net.Socket): Promise<void> {
    const reader = toByteReader(socket);
    let start: Uint8Array = new Uint8Array();
    while (start.length < connectionHeadBytes) {
      const chunk = await reader.read().catch(() => undefined);
      if (chunk === undefined) return reader.cancel();
      start = concatBytes([start, chunk]);
    }
    const [token, ip = '', port] = decodeText(start.subarray(0, connectionHeadBytes)).trim().split(' ');
    if (token !== this.token || !this.servers.has(listener)) return reader.cancel();

    const stream = --this.lastAccepted;
    const rest = startingWith(start.subarray(connectionHeadBytes), reader);
    this.streams.set(stream, { reader: rest, writer: toByteWriter(socket), socket });
    this.post({ type: 'accept', listener, stream, ip, port: Number(port) });
  }

  private join(stream: number, port: number): void {
    const socket = net.connect({ host, port, allowHalfOpen: true });
    socket.once('connect', () => this.toRuntime?.({ type: 'connected', id: stream, localPort: socket.localPort ?? 0 }));
    socket.once('close', () => this.toRuntime?.({ type: 'close', id: stream })); // it may never have connected
    this.streams.set(stream, { reader: toByteReader(socket), writer: toByteWriter(socket), socket });
  }
}
