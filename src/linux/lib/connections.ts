import { type ByteDuplex, type Disposable, toDisposable } from '../../base/index.ts';
import type { PodConnection } from '../kernel/net/sockets.ts';
import type { Process } from '../kernel/process/process.ts';

/** A client that leaves more bytes unread loses its connection. */
const unreadBytesMax = 32 * 1024 * 1024;
/** What one waiting write costs besides its bytes. */
const writeBytes = 256;

const openByProcess = new WeakMap<Process, Set<Connection>>();

/** A connection of a database or of its client. Writes never wait, and it closes when its process ends. */
export class Connection {
  isClosed = false;
  /** What was written, but waits for room at the other end. */
  unreadBytes = 0;
  private readonly process: Process;
  private readonly duplex: ByteDuplex;
  private readonly side: 'server' | 'client';
  private hasFailed = false;
  private written = Promise.resolve();

  constructor(process: Process, duplex: ByteDuplex, side: 'server' | 'client' = 'server') {
    this.side = side;
    this.process = process;
    this.duplex = duplex;
    const known = openByProcess.get(process);
    const open = (known ?? new Set<Connection>()).add(this);
    if (known !== undefined) return;
    openByProcess.set(process, open);
    process.onExit(() => {
      for (const connection of open) connection.close();
    });
  }

  /** The next bytes. Undefined if the connection has ended or is broken. */
  read(): Promise<Uint8Array | undefined> {
    this.process.throttle.noteWait();
    return this.process.block(this.duplex.reader.read().catch(() => undefined));
  }

  write(bytes: Uint8Array): void {
    if (this.isClosed) return;
    this.unreadBytes += bytes.length + writeBytes;
    this.written = this.written
      .then(async () => {
        if (!this.hasFailed) await this.duplex.writer.write(bytes);
        this.unreadBytes -= bytes.length + writeBytes;
      })
      .catch(() => {
        this.hasFailed = true; // thousands of parts may wait, and an error for each takes long
        // A client still has to read why the server has closed.
        if (this.side === 'server') this.close();
      });
    if (this.unreadBytes <= unreadBytesMax) return;
    this.duplex.writer.end();
    this.close();
  }

  /** Resolves when the other end has room for more. */
  drained(): Promise<void> {
    return this.process.block(this.written);
  }

  /** The other end still gets what was written. */
  close(): void {
    if (this.isClosed) return;
    this.isClosed = true;
    openByProcess.get(this.process)?.delete(this);
    this.duplex.reader.cancel();
    void this.written.then(() => this.duplex.writer.end());
  }
}

/** Connects to a server. Rejects with NetworkError. */
export async function connectTo(process: Process, host: string, port: number): Promise<Connection> {
  return new Connection(process, await process.block(process.system.network.connect(host, port)), 'client');
}

/** Listens until the process ends. A connection is closed when `serve` ends or fails. Throws NetworkError. */
export function acceptConnections(
  process: Process,
  { port, address }: { readonly port: number; readonly address?: string | undefined },
  serve: (connection: Connection, remoteIp: string) => Promise<void>,
): Disposable & { readonly port: number } {
  const accept = (duplex: PodConnection) => {
    const connection = new Connection(process, duplex);
    const close = () => connection.close();
    serve(connection, duplex.remoteIp).then(close, close);
  };
  const listener = process.system.listen(port, accept, { address });
  const listening = toDisposable(() => listener.dispose());
  process.onExit(() => listening.dispose());
  return { port: listener.port, dispose: () => listening.dispose() };
}

/** Closes both directions of a connection. */
export function hangUp({ reader, writer }: ByteDuplex): void {
  reader.cancel();
  writer.end();
}
