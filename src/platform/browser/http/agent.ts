import { EventEmitter } from 'node:events';
import type { SocketOptions } from '../net/socket.ts';
import { connect } from '../node/net.ts';
import type { TlsOptions } from '../tls/handshake.ts';
import type { HttpSocket } from './incoming.ts';

/** What a connection is opened with: the options of its first request, and those of the agent. */
export type ConnectOptions = SocketOptions & TlsOptions;

/** Returns the socket, or passes it to `done` later. */
export type CreateConnection = (
  options: ConnectOptions,
  done: (error: Error | null, socket?: HttpSocket) => void,
) => HttpSocket | null | undefined;

/** An agent's limits, and options for all of its connections. */
export interface AgentOptions extends ConnectOptions {
  readonly keepAlive?: boolean;
  readonly maxSockets?: number;
  readonly maxFreeSockets?: number;
}

/** A request that needs a socket. */
export interface SocketUser {
  readonly destroyed: boolean;
  reusedSocket: boolean;
  onSocket(socket: HttpSocket): void;
  destroy(error: Error): void;
}

/** The connections to one server. */
interface Pool {
  readonly name: string;
  readonly sockets: Set<HttpSocket>;
  /** Each with the function that ends its rest. */
  readonly idle: Map<HttpSocket, () => void>;
  readonly waiting: (readonly [SocketUser, ConnectOptions])[];
  opening: number;
}

/** Calls a function of either style, and passes on its first result. */
export function openWith(create: CreateConnection, options: ConnectOptions, done: Parameters<CreateConnection>[1]) {
  let isDone = false;
  const once: typeof done = (error, socket) => {
    if (isDone) return;
    isDone = true;
    done(error, socket);
  };
  const socket = create(options, once);
  if (socket) once(null, socket);
}

/** Node.js' `http.Agent`: it opens connections, and keeps them for the next request. */
export class Agent extends EventEmitter {
  readonly options: AgentOptions;
  protocol = 'http:';
  defaultPort = 80;
  keepAlive: boolean;
  maxSockets: number;
  maxFreeSockets: number;
  private readonly pools = new Map<string, Pool>();
  private readonly poolOf = new WeakMap<HttpSocket, Pool>();

  constructor(options: AgentOptions = {}) {
    super();
    this.options = options;
    this.keepAlive = options.keepAlive ?? false;
    this.maxSockets = options.maxSockets || Number.POSITIVE_INFINITY;
    this.maxFreeSockets = options.maxFreeSockets || 256;
  }

  /** Requests with the same name share connections. */
  getName({ host, port, path }: ConnectOptions = {}): string {
    return `${host ?? 'localhost'}:${port ?? ''}:${path ?? ''}`;
  }

  createConnection(...[options]: Parameters<CreateConnection>): ReturnType<CreateConnection> {
    return connect(options);
  }

  addRequest(request: SocketUser, own: ConnectOptions): void {
    const options = { ...own, ...this.options };
    const name = this.getName(options);
    const pool: Pool = this.pools.get(name) ?? { name, sockets: new Set(), idle: new Map(), waiting: [], opening: 0 };
    this.pools.set(name, pool);
    pool.waiting.push([request, options]);
    this.serve(pool);
  }

  /** Not in Node.js: takes back a socket that is fit for another request. The server keeps it for `keptMs`. */
  release(socket: HttpSocket, keptMs: number): void {
    const pool = this.poolOf.get(socket);
    const isWanted = pool?.waiting.length || (this.keepAlive && (pool?.idle.size ?? 0) < this.maxFreeSockets);
    if (pool === undefined || !isWanted || keptMs <= 0) return void socket.destroy();
    const drop = () => socket.destroy();
    const events = ['data', 'end', 'error', 'timeout'];
    for (const event of events) socket.on(event, drop);
    const idleMs = Math.min(this.options.timeout || Number.POSITIVE_INFINITY, keptMs);
    socket.setTimeout?.(Number.isFinite(idleMs) ? idleMs : 0);
    socket.resume().unref?.();
    pool.idle.set(socket, () => {
      pool.idle.delete(socket);
      for (const event of events) socket.off(event, drop);
      socket.setTimeout?.(0);
      socket.ref?.();
    });
    this.serve(pool);
  }

  /** Not in Node.js: the socket has closed, or speaks another protocol now. */
  forget(socket: HttpSocket): void {
    const pool = this.poolOf.get(socket);
    if (!pool?.sockets.delete(socket)) return;
    pool.idle.delete(socket);
    this.serve(pool);
  }

  destroy(): void {
    for (const { sockets } of this.pools.values()) for (const socket of sockets) socket.destroy();
  }

  private serve(pool: Pool): void {
    for (let next = pool.waiting[0]; next !== undefined; next = pool.waiting[0]) {
      const [request, options] = next;
      const [socket, wake] = [...pool.idle].findLast(([one]) => one.writable) ?? [];
      if (socket === undefined && pool.sockets.size + pool.opening >= this.maxSockets) return;
      pool.waiting.shift();
      if (request.destroyed) continue;
      if (socket === undefined) this.open(pool, request, options);
      else {
        wake?.();
        request.reusedSocket = true;
        request.onSocket(socket);
      }
    }
    if (pool.sockets.size + pool.opening === 0) this.pools.delete(pool.name);
  }

  private open(pool: Pool, request: SocketUser, options: ConnectOptions): void {
    const opened = (error: Error | null, socket?: HttpSocket) => {
      pool.opening--;
      if (error || socket === undefined) {
        request.destroy(error ?? new Error('createConnection gave no socket'));
        return this.serve(pool);
      }
      pool.sockets.add(socket);
      this.poolOf.set(socket, pool);
      request.onSocket(socket.once('close', () => this.forget(socket)));
    };
    pool.opening++;
    try {
      openWith((...args) => this.createConnection(...args), options, opened);
    } catch (error) {
      opened(error as Error);
    }
  }
}

/** The agent of requests that name none. */
export const globalAgent = new Agent({ keepAlive: true, timeout: 5000 });
