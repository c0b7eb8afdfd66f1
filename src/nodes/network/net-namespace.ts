import type { Emitter } from '../../base/index.ts';
import {
  addressInUseError,
  hashOf,
  type PodConnection,
  type PodListener,
  type SocketState,
} from '../../linux/kernel/net/index.ts';
import { anyAddress, receives } from './bind-address.ts';
import type { Packet, PodIdentity } from './packet.ts';
import type { UdpSocket } from './udp.ts';

const ephemeralPortFirst = 32_768;
const ephemeralPortLast = 60_999;

interface Listener {
  readonly owner: string;
  readonly address: string;
  readonly onConnection: (connection: PodConnection) => void;
}

/** One established connection. The namespaces of both ends keep it until it is closed. */
export interface Connection {
  reset(): void;
}

/**
 * A network namespace: one address, its listening ports and its open connections. Each pod has its own. The node also
 * has one, and its hostNetwork pods share it. So every port and connection has an owner (a sandbox id), and the network
 * can close those of one owner only.
 */
export class NetNamespace {
  readonly ip: string;
  readonly nodeName: string;
  /** The pod. Undefined for the namespace of a node. */
  readonly pod: PodIdentity | undefined;
  /** See Traffic. */
  receivedBytes = 0;
  sentBytes = 0;
  // Each map is made when it is first needed, because even an empty one costs 200 bytes.
  private udp: Map<number, UdpSocket> | undefined;
  private listeners: Map<number, readonly Listener[]> | undefined;
  private connections: Map<Connection, ConnectionEnd> | undefined;
  private nextEphemeralPort = ephemeralPortFirst;
  private readonly portChanges: Emitter<NetNamespace> | undefined;

  constructor(ip: string, nodeName: string, pod?: PodIdentity, portChanges?: Emitter<NetNamespace>) {
    this.portChanges = portChanges;
    this.ip = ip;
    this.nodeName = nodeName;
    this.pod = pod;
  }

  /** By port. The sockets enter and leave by themselves. */
  get udpSockets(): Map<number, UdpSocket> {
    this.udp ??= new Map();
    return this.udp;
  }

  /** The name of the node's end of the cable to this pod. */
  get veth(): string {
    return `veth${hashOf(`${this.ip} ${this.pod?.name}`)}`;
  }

  /** Listens on a port; 0 picks a free one. Throws EADDRINUSE. */
  listen(owner: string, port: number, onConnection: Listener['onConnection'], address: string): PodListener {
    const chosen = port === 0 ? this.ephemeralPort() : port;
    const others = this.listeners?.get(chosen) ?? [];
    if (others.some((other) => address === anyAddress || other.address === anyAddress || other.address === address))
      throw addressInUseError(address, chosen);
    const listener: Listener = { owner, address, onConnection };
    (this.listeners ??= new Map()).set(chosen, others.concat(listener));
    this.portChanges?.fire(this);
    return { port: chosen, dispose: () => this.keepListeners(chosen, (other) => other !== listener) };
  }

  private keepListeners(port: number, isKept: (listener: Listener) => boolean): void {
    const kept = this.listeners?.get(port)?.filter(isKept) ?? [];
    if (kept.length === 0) this.listeners?.delete(port);
    else this.listeners?.set(port, kept);
    this.portChanges?.fire(this);
  }

  /** The listener of a port. Returns undefined if nothing listens, so that the connection is refused. */
  listenerAt(port: number, viaLoopback: boolean): Listener | undefined {
    return this.listeners?.get(port)?.find((listener) => receives(listener, viaLoopback));
  }

  /** The TCP ports that others can connect to. */
  get openPorts(): readonly number[] {
    return [...(this.listeners?.keys() ?? [])].filter((port) => this.accepts('TCP', port, false));
  }

  /** The TCP ports that are open only on the loopback address. */
  get loopbackPorts(): readonly number[] {
    return [...(this.listeners?.keys() ?? [])].filter((port) => !this.accepts('TCP', port, false));
  }

  /** True if something takes a packet for this port. */
  accepts(protocol: Packet['protocol'], port: number, viaLoopback: boolean): boolean {
    if (protocol === 'ICMP') return true;
    const socket = protocol === 'TCP' ? this.listenerAt(port, viaLoopback) : this.udp?.get(port);
    return socket !== undefined && receives(socket, viaLoopback);
  }

  ephemeralPort(): number {
    for (let tries = ephemeralPortFirst; tries <= ephemeralPortLast; tries++) {
      const port = this.nextEphemeralPort;
      this.nextEphemeralPort = port === ephemeralPortLast ? ephemeralPortFirst : port + 1;
      if (this.listeners?.has(port) !== true && this.udp?.has(port) !== true) return port;
    }
    throw addressInUseError(this.ip, 0);
  }

  hold(connection: Connection, end: ConnectionEnd): void {
    (this.connections ??= new Map()).set(connection, end);
  }

  /** True if a lesson's check is connected from this address. */
  servesCheck(ip: string, port: number | undefined): boolean {
    for (const { isCheck, packet } of this.connections?.values() ?? [])
      if (isCheck && packet.sourceIp === ip && packet.sourcePort === port) return true;
    return false;
  }

  release(connection: Connection): void {
    this.connections?.delete(connection);
  }

  /** Closes the listeners of one owner and resets its connections. */
  end(owner: string): void {
    for (const port of this.listeners?.keys() ?? []) this.keepListeners(port, (listener) => listener.owner !== owner);
    for (const socket of this.udp?.values() ?? []) if (socket.owner === owner) socket.dispose();
    for (const [connection, end] of [...(this.connections ?? [])]) if (end.owner === owner) connection.reset();
  }

  /** Closes all listeners and resets all connections. */
  endAll(): void {
    this.listeners = undefined;
    for (const socket of this.udp?.values() ?? []) socket.dispose();
    for (const connection of [...(this.connections?.keys() ?? [])]) connection.reset();
  }

  /** A connection within the namespace is listed once, by its server's end. */
  sockets(): readonly SocketState[] {
    const bound = (protocol: SocketState['protocol'], ports: Iterable<[number, UdpSocket | readonly Listener[]]>) =>
      [...ports].flatMap(([port, sockets]) =>
        [sockets].flat().map(({ address }) => ({ protocol, local: `${address}:${port}` })),
      );
    const connected = [...(this.connections?.values() ?? [])].map(({ packet, isClient }): SocketState => {
      const [from, to] = [
        `${packet.sourceIp}:${packet.sourcePort}`,
        `${packet.destinationIp}:${packet.destinationPort}`,
      ];
      return { protocol: 'TCP', local: isClient ? from : to, remote: isClient ? to : from };
    });
    return [...bound('UDP', this.udp ?? []), ...bound('TCP', this.listeners ?? []), ...connected];
  }
}

/** One end of a connection: its namespace, and its owner there. */
export interface ConnectionEnd {
  readonly namespace: NetNamespace;
  readonly owner: string;
  /** The first packet, as this end has sent or received it. */
  readonly packet: Packet;
  readonly isClient: boolean;
  /** At the server's end: the client is a lesson's check. */
  readonly isCheck?: boolean | undefined;
}
