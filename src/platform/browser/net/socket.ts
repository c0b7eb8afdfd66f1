import { Duplex } from 'node:stream';
import { type Place, readArguments, toAddressInfo, toEndpoint } from './arguments.ts';
import { currentDriver } from './current-driver.ts';
import { type Connection, codedError, type Endpoint } from './driver.ts';

/** `noDelay`, `keepAlive`, `family` and `lookup` have no meaning here: there are no packets, and drivers resolve names. */
export interface SocketOptions extends Place {
  readonly allowHalfOpen?: boolean | undefined;
  readonly timeout?: number | undefined;
  readonly signal?: AbortSignal | undefined;
}

type Done = (error?: Error | null) => void;

/** Node.js' `net.Socket`, on a driver's connection. */
export class Socket extends Duplex {
  connecting = false;
  bytesRead = 0;
  bytesWritten = 0;
  timeout: number | undefined;
  private connection: Connection | undefined;
  /** The write or the end that waits for the connection. */
  private waiting: (() => void) | undefined;
  /** The callback of the write that is under way. */
  private written: Done | undefined;
  private isReadWanted = false;
  private isRef = true;
  private isReset = false;
  private idleTimer: NodeJS.Timeout | undefined;

  constructor({ allowHalfOpen = false, signal }: SocketOptions = {}) {
    super({ allowHalfOpen, highWaterMark: 64 * 1024, emitClose: false, ...(signal ? { signal } : {}) });
  }

  get remoteAddress(): string | undefined {
    return tcp(this.connection?.remote)?.address;
  }
  get remotePort(): number | undefined {
    return this.connection?.remote?.port;
  }
  get remoteFamily(): string | undefined {
    return tcp(this.connection?.remote)?.family;
  }
  get localAddress(): string | undefined {
    return tcp(this.connection?.local)?.address;
  }
  get localPort(): number | undefined {
    return this.connection?.local?.port;
  }
  get pending(): boolean {
    return this.connection === undefined;
  }
  get readyState(): string {
    if (this.connecting) return 'opening';
    if (this.readable) return this.writable ? 'open' : 'readOnly';
    return this.writable ? 'writeOnly' : 'closed';
  }

  address(): object {
    return tcp(this.connection?.local) ?? {};
  }

  connect(...args: unknown[]): this {
    const [options, onConnect] = readArguments<SocketOptions>(args);
    const to = toEndpoint(options, 'localhost');
    if (onConnect !== undefined) this.once('connect', onConnect);
    this.connecting = true;
    currentDriver()
      .connect(to)
      .then(
        outsidePromise((connection) => {
          this.attach(connection);
          if (!this.destroyed) for (const event of ['connect', 'ready']) this.emit(event);
        }),
        (error: Error) => this.destroy(error),
      );
    return this;
  }

  /** Not in Node.js: gives the socket its connection, which it then owns. */
  attach(connection: Connection): void {
    if (this.destroyed) return connection.close(false);
    this.connection = connection;
    this.connecting = false;
    if (!this.isRef) connection.setRef?.(false);
    this.idleTimer?.refresh();
    this.waiting?.();
    if (this.isReadWanted) this._read();
    else this.read(0); // notices the peer's end, also if nobody reads
  }

  setTimeout(ms: number, onTimeout?: () => void): this {
    clearTimeout(this.idleTimer);
    this.timeout = ms;
    this.idleTimer = ms > 0 && !this.destroyed ? setTimeout(() => this.emit('timeout'), ms).unref() : undefined;
    if (onTimeout === undefined) return this;
    return ms > 0 ? this.once('timeout', onTimeout) : this.off('timeout', onTimeout);
  }

  setNoDelay(): this {
    return this;
  }

  setKeepAlive(): this {
    return this;
  }

  ref(): this {
    return this.setRef(true);
  }

  unref(): this {
    return this.setRef(false);
  }

  destroySoon(): void {
    if (this.writable) this.end();
    if (this.writableFinished) this.destroy();
    else this.once('finish', () => this.destroy());
  }

  resetAndDestroy(): this {
    this.isReset = true;
    return this.destroy();
  }

  override _read(): void {
    this.isReadWanted = true;
    this.connection?.read().then(
      outsidePromise((bytes) => {
        if (this.destroyed) return;
        this.idleTimer?.refresh();
        this.bytesRead += bytes?.length ?? 0;
        if (bytes?.length === 0) return this._read();
        this.push(bytes ?? null);
        if (bytes === undefined) this.read(0);
      }),
      (error: Error) => this.destroy(error),
    );
  }

  override _writev(chunks: { chunk: Buffer }[], done: Done): void {
    this._write(Buffer.concat(chunks.map(({ chunk }) => chunk)), 'buffer', done);
  }

  override _write(bytes: Buffer, _encoding: string, done: Done): void {
    this.written = done;
    this.whenOpen((connection) => {
      this.bytesWritten += bytes.length;
      const writing = bytes.length === 0 ? Promise.resolve() : connection.write(bytes);
      writing.then(
        outsidePromise(() => this.endWrite()),
        outsidePromise((error: Error) => this.endWrite(error)),
      );
    });
  }

  override _final(done: Done): void {
    this.whenOpen((connection) => {
      connection.end();
      done();
    });
  }

  override _destroy(error: Error | null, done: Done): void {
    this.setTimeout(0);
    this.connecting = false;
    this.connection?.close(this.isReset);
    done(error);
    process.nextTick(() => this.endWrite(error ?? codedError('ECANCELED', 'write ECANCELED')));
    setImmediate(() => this.emit('close', error !== null));
  }

  private endWrite(error?: Error): void {
    const { written } = this;
    this.written = undefined;
    this.idleTimer?.refresh();
    written?.(error);
  }

  private whenOpen(act: (connection: Connection) => void): void {
    if (this.connection === undefined) this.waiting = () => this.whenOpen(act);
    else act(this.connection);
  }

  private setRef(isRef: boolean): this {
    if (isRef !== this.isRef && !this.destroyed) this.connection?.setRef?.(isRef);
    this.isRef = isRef;
    return this;
  }
}

/** What a listener throws must be an uncaught exception, as in Node.js, and not a rejected promise. */
export function outsidePromise<Value>(act: (value: Value) => void): (value: Value) => void {
  return (value) => process.nextTick(act, value);
}

function tcp(endpoint: Endpoint | undefined) {
  return endpoint?.port === undefined ? undefined : toAddressInfo(endpoint);
}
