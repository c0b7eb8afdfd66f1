import net from 'node:net';
import { inspect } from 'node:util';
import { type StartMessage, connectionHeadBytes } from '../node-messages.ts';
import { ask, tell } from './channel.ts';
import { networkError } from './errors.ts';
import { reportWorkerServer } from './forked.ts';
import { allowConnection, guardHandles } from './handles.ts';
import { toMachineSocket } from './local-socket.ts';
import { place } from './place.ts';

type Callable = (this: unknown, ...args: unknown[]) => unknown;

interface VirtualAddress {
  readonly port: number;
  readonly address: string;
}

const virtualAddresses = new WeakMap<net.Server, VirtualAddress>();
const localNames = new WeakMap<net.Server, string>();
const listenerIds = new WeakMap<net.Server, number>();
const admitted = new WeakSet<net.Socket>();

/** The event `close` would be too late: it waits for the open connections, and a program may listen again at once. */
function freePortsAtClose(): void {
  const realClose = net.Server.prototype.close;
  net.Server.prototype.close = function (this: net.Server, callback) {
    const id = listenerIds.get(this);
    listenerIds.delete(this);
    if (id !== undefined) tell({ type: 'close', id });
    return realClose.call(this, callback);
  };
}

/** Makes the program listen and connect as its pod. Local sockets belong to the pod too. */
export function patchNetwork(message: StartMessage, isWorker: boolean): void {
  const toSocket = (name: string) => toMachineSocket(message.socketPrefix, place.workingFolder, name);
  const realListen = net.Server.prototype.listen as unknown as Callable;
  const realAddress = net.Server.prototype.address;
  const realEmit = net.Server.prototype.emit as unknown as Callable;
  const realConnect = net.Socket.prototype.connect as unknown as Callable;

  const listen: Callable = function (...args) {
    const server = this as net.Server;
    const { options, callback } = readListenArguments(args);
    if (options === undefined) return realListen.apply(server, args);
    if ('path' in options) {
      localNames.set(server, options.path);
      return realListen.call(server, { ...options, path: toSocket(options.path) }, callback);
    }
    if (callback !== undefined) server.once('listening', callback as () => void);
    const host = options.host === 'localhost' ? '127.0.0.1' : (options.host ?? '::');
    const id = ask(
      (own) => ({ type: 'listen', id: own, port: options.port, address: host, isShared: isWorker }),
      (answer) => {
        if (answer.error !== undefined || answer.port === undefined) {
          server.emit('error', networkError(answer.error?.code ?? 'EADDRINUSE', 'listen', host, options.port));
          return;
        }
        virtualAddresses.set(server, { port: answer.port, address: answer.addresses?.[0] ?? host });
        listenerIds.set(server, id);
        server.prependOnceListener('listening', () => {
          guardHandles(server);
          const real = realAddress.call(server);
          if (real !== null && typeof real === 'object') tell({ type: 'listening', id, realPort: real.port });
          if (isWorker) reportWorkerServer(server, answer.port ?? 0);
        });
        realListen.call(server, { port: 0, host: '127.0.0.1', exclusive: true });
      },
    );
    return server;
  };
  net.Server.prototype.listen = listen as unknown as typeof net.Server.prototype.listen;
  freePortsAtClose();

  net.Server.prototype.address = function (this: net.Server) {
    const virtual = virtualAddresses.get(this);
    if (virtual === undefined || !this.listening) return localNames.get(this) ?? realAddress.call(this);
    return { address: virtual.address, family: virtual.address.includes(':') ? 'IPv6' : 'IPv4', port: virtual.port };
  };

  const emit: Callable = function (...args) {
    const server = this as net.Server;
    const socket = args[1];
    const virtual = virtualAddresses.get(server);
    if (args[0] === 'connection' && virtual !== undefined && socket instanceof net.Socket && !admitted.has(socket)) {
      admit(socket, message, virtual, () => realEmit.call(server, 'connection', socket));
      return true;
    }
    return realEmit.apply(server, args);
  };
  net.Server.prototype.emit = emit as unknown as typeof net.Server.prototype.emit;

  const connect: Callable = function (...args) {
    const socket = this as net.Socket & { connecting: boolean };
    const { options, callback } = readConnectArguments(args);
    if (typeof options.path === 'string' && options.path !== '') {
      const name = toSocket(options.path);
      allowConnection(name);
      return realConnect.call(socket, { ...options, path: name }, callback);
    }
    const host = options.host ?? 'localhost';
    const port = checkPort(options.port, 'Port');
    Object.assign(socket, { connecting: true }); // data that is written before the connection is open must wait
    if (typeof callback === 'function') socket.once('connect', callback as () => void);
    if (typeof options.timeout === 'number') socket.setTimeout(options.timeout);
    ask(
      (id) => ({ type: 'connect', id, host, port }),
      (answer) => {
        if (socket.destroyed) {
          if (answer.port !== undefined) tell({ type: 'close', id: answer.id });
          return;
        }
        if (answer.port === undefined) {
          socket.destroy(
            networkError(
              answer.error?.code ?? 'ECONNREFUSED',
              'connect',
              host === 'localhost' ? '127.0.0.1' : host,
              port,
            ),
          );
          return;
        }
        socket.prependOnceListener('connect', () =>
          tell({ type: 'connected', id: answer.id, localPort: socket.localPort ?? 0 }),
        );
        allowConnection('127.0.0.1', answer.port);
        realConnect.call(socket, { host: '127.0.0.1', port: answer.port });
        guardHandles(socket);
        describe(socket, {
          remoteAddress: net.isIP(host) === 0 ? (host === 'localhost' ? '127.0.0.1' : message.ip) : host,
          remotePort: port,
          remoteFamily: 'IPv4',
          localAddress: message.ip,
        });
      },
    );
    return socket;
  };
  net.Socket.prototype.connect = connect as unknown as typeof net.Socket.prototype.connect;
}

/** Reads the first part of a connection from the runtime. It names the peer in the cluster. */
function admit(socket: net.Socket, message: StartMessage, virtual: VirtualAddress, accept: () => void): void {
  const onReadable = () => {
    const head = socket.read(connectionHeadBytes) as Buffer | null;
    if (head === null) return;
    socket.off('readable', onReadable);
    socket.off('error', ignore);
    const [token, ip = '', port = '0'] = head.toString('latin1').trim().split(' ');
    if (token !== message.token) {
      socket.destroy();
      return;
    }
    const mapped = (address: string) => (virtual.address === '::' ? `::ffff:${address}` : address);
    describe(socket, {
      remoteAddress: mapped(ip),
      remotePort: Number(port),
      remoteFamily: virtual.address === '::' ? 'IPv6' : 'IPv4',
      localAddress: mapped(ip.startsWith('127.') ? '127.0.0.1' : message.ip),
      localPort: virtual.port,
    });
    admitted.add(socket);
    setImmediate(accept); // the stream must first forget its `readable` listener
  };
  const ignore = () => undefined;
  socket.on('error', ignore);
  socket.on('readable', onReadable);
}

function describe(socket: net.Socket, values: Readonly<Record<string, unknown>>): void {
  for (const [name, value] of Object.entries(values))
    Object.defineProperty(socket, name, { value, configurable: true, enumerable: true });
}

type ListenOptions = { readonly port: number; readonly host: string | undefined } | { readonly path: string };

/** Undefined options: the program passed a handle or a descriptor that is already open. */
function readListenArguments(args: readonly unknown[]): { options: ListenOptions | undefined; callback: unknown } {
  const callback = args.find((arg) => typeof arg === 'function');
  const [first, second] = args;
  if (typeof first === 'object' && first !== null) {
    const given = first as { port?: unknown; host?: unknown; path?: unknown; fd?: unknown; _handle?: unknown };
    if (given.fd !== undefined || given._handle !== undefined) return { options: undefined, callback };
    if (isLocalName(given.path) && (given.port === undefined || given.port === null))
      return { options: given as { path: string }, callback };
    const host = typeof given.host === 'string' ? given.host : undefined;
    return { options: { port: checkPort(given.port ?? 0, 'options.port'), host }, callback };
  }
  if (isLocalName(first)) return { options: { path: first }, callback };
  return {
    options: {
      port: typeof first === 'function' || first === undefined || first === null ? 0 : checkPort(first, 'options.port'),
      host: typeof second === 'string' ? second : undefined,
    },
    callback,
  };
}

interface ConnectOptions {
  readonly port?: unknown;
  readonly host?: string;
  /** https.get passes null if it means a port. */
  readonly path?: unknown;
  readonly timeout?: unknown;
}

function readConnectArguments(args: readonly unknown[]): { options: ConnectOptions; callback: unknown } {
  const [first] = args;
  // The arguments in the form that net.connect makes internally.
  if (Array.isArray(first)) return { options: (first[0] ?? {}) as ConnectOptions, callback: first[1] as unknown };
  const callback = args.find((arg) => typeof arg === 'function');
  if (typeof first === 'object' && first !== null) return { options: first as ConnectOptions, callback };
  if (isLocalName(first)) return { options: { path: first }, callback };
  return { options: { port: first, ...(typeof args[1] === 'string' ? { host: args[1] } : {}) }, callback };
}

/** Reads a port. Throws a RangeError like Node.js. */
export function checkPort(value: unknown, name: string): number {
  const port = typeof value === 'string' && value.trim() === '' ? Number.NaN : Number(value);
  if (Number.isInteger(port) && port >= 0 && port < 65536) return port;
  const received = inspect(value);
  throw Object.assign(
    new RangeError(`${name} should be >= 0 and < 65536. Received type ${typeof value} (${received}).`),
    { code: 'ERR_SOCKET_BAD_PORT' },
  );
}

/** True if the value is a local socket's name, not a port. Node.js decides in the same way. */
function isLocalName(value: unknown): value is string {
  return typeof value === 'string' && value !== '' && !(Number(value) >= 0);
}
