import { EventEmitter } from 'node:events';
import { readArguments, toAddressInfo, toEndpoint } from './arguments.ts';
import { currentDriver } from './current-driver.ts';
import { type Connection, codedError, type Listener } from './driver.ts';
import { outsidePromise, Socket } from './socket.ts';

/** `noDelay` and `keepAlive` have no meaning here, because there are no packets. */
export interface ServerOptions {
  readonly allowHalfOpen?: boolean | undefined;
  readonly pauseOnConnect?: boolean | undefined;
}

/** Node.js' `net.Server`, on a driver's listener. `address()` is known from the event `listening` on. */
export class Server extends EventEmitter {
  maxConnections = Number.POSITIVE_INFINITY;
  private readonly socketOptions: ServerOptions;
  private opening: Promise<Listener> | undefined;
  private listener: Listener | undefined;
  private connectionCount = 0;
  private isClosing = false;
  private isRef = true;

  constructor(first?: ServerOptions | ((socket: Socket) => void), second?: (socket: Socket) => void) {
    super();
    this.socketOptions = typeof first === 'object' ? first : {};
    const onConnection = typeof first === 'function' ? first : second;
    if (onConnection !== undefined) this.on('connection', onConnection);
  }

  get listening(): boolean {
    return this.listener !== undefined;
  }

  listen(...args: unknown[]): this {
    if (this.opening !== undefined)
      throw codedError('ERR_SERVER_ALREADY_LISTEN', 'Listen method has been called more than once without closing.');
    const [place, onListening] = readArguments(args);
    const at = toEndpoint(place, '::');
    if (onListening !== undefined) this.once('listening', onListening);
    const opening = currentDriver().listen(at, (connection) => this.accept(connection));
    this.opening = opening;
    opening.then(
      outsidePromise((listener) => {
        if (this.opening !== opening) return listener.close();
        this.listener = listener;
        if (!this.isRef) listener.setRef?.(false);
        this.emit('listening');
      }),
      outsidePromise((error: Error) => {
        if (this.opening !== opening) return;
        this.opening = undefined;
        this.emit('error', error);
      }),
    );
    return this;
  }

  address(): ReturnType<typeof toAddressInfo> | string | null {
    const local = this.listener?.local;
    if (local === undefined) return null;
    return local.port === undefined ? local.address : toAddressInfo(local);
  }

  close(onClose?: (error?: Error) => void): this {
    const error = this.opening ? undefined : codedError('ERR_SERVER_NOT_RUNNING', 'Server is not running.');
    if (onClose !== undefined) this.once('close', () => onClose(error));
    this.listener?.close();
    this.listener = undefined;
    this.opening = undefined;
    this.isClosing = true;
    this.closeIfDrained();
    return this;
  }

  getConnections(answer: (error: null, count: number) => void): this {
    process.nextTick(answer, null, this.connectionCount);
    return this;
  }

  ref(): this {
    return this.setRef(true);
  }

  unref(): this {
    return this.setRef(false);
  }

  private setRef(isRef: boolean): this {
    if (isRef !== this.isRef) this.listener?.setRef?.(isRef);
    this.isRef = isRef;
    return this;
  }

  private accept(connection: Connection): void {
    if (this.opening === undefined) return connection.close(true);
    if (this.connectionCount >= this.maxConnections) return connection.close(false);
    const socket = new Socket({ allowHalfOpen: this.socketOptions.allowHalfOpen });
    if (this.socketOptions.pauseOnConnect) socket.pause();
    this.connectionCount++;
    socket.once('close', () => {
      this.connectionCount--;
      this.closeIfDrained();
    });
    socket.attach(connection);
    this.emit('connection', socket);
  }

  private closeIfDrained(): void {
    if (!this.isClosing || this.connectionCount > 0) return;
    this.isClosing = false;
    process.nextTick(() => this.emit('close'));
  }
}
