import { type ByteDuplex, Emitter } from '../../base/index.ts';
import type { ErrorResponse } from '../../kubernetes/api/index.ts';
import type { World } from '../../platform/index.ts';
import {
  connectError,
  type DatagramHandlers,
  isLoopback,
  NoEndpointsError,
  type PodNetwork,
  synTimeoutMs,
} from '../../linux/kernel/net/index.ts';
import { establish } from './connection.ts';
import { type HttpExchange, HttpTap, parseExchange } from './http-tap.ts';
import type { NetNamespace } from './net-namespace.ts';
import type { Packet, PodIdentity } from './packet.ts';
import { follow, newPacket } from './follow-packet.ts';
import type { Fate, Sender, Topology } from './topology.ts';
import { type Trouble, Troubles, Way } from './delay-and-loss.ts';
import { type Carrier, UdpSocket } from './udp.ts';

/** After how long Linux sends a lost SYN again, and lost data. */
const synResendMs = 1_000;
const dataResendMs = 200;
/** How many datagrams can be on slow ways at a time. More are lost. */
const travellingMax = 1_000;

/** One connection attempt and its outcome. */
export interface Flow {
  readonly atMs: number;
  readonly sourceIp: string;
  readonly sourceNode: string | undefined;
  /** The address that the client asked for. */
  readonly ip: string;
  readonly port: number;
  readonly isUdp?: true;
  /** The Service rule that matched, e.g. default/web:http, and the endpoint that it chose. */
  readonly servicePortName?: string;
  readonly endpoint?: { readonly ip: string; readonly port: number };
  readonly outcome: 'connected' | 'refused' | 'unreachable' | 'dropped';
  readonly origin?: Sender['origin'];
  /** The address and port of the client whose request it carries, if the sender has named them. */
  readonly client?: string;
}

/** An HTTP request, with the connection that has carried it. */
export interface HttpFlow {
  readonly flow: Flow;
  readonly exchange: HttpExchange;
}

/** What has gone wrong for a pod above the level of packets. */
export type PodCall = { readonly pod: PodIdentity } & (
  | {
      /** A look-up has found no address with any search domain. */
      readonly type: 'unknownName';
      readonly name: string;
      /** True if the pod has found the name since. */
      readonly isKnownNow: () => boolean;
    }
  | { readonly type: 'loopbackListener'; readonly ip: string; readonly port: number }
  | { readonly type: 'errorResponse'; readonly ip: string; readonly response: ErrorResponse; readonly clientIp: string }
);

type Place = Pick<NetNamespace, 'nodeName'>;

/** Carries what programs send. `follow` says where a packet goes; the wire adds the time, the bytes and the errors. */
export class Wire {
  readonly flows = new Emitter<Flow>();
  readonly failedFlows = new Emitter<Flow>();
  readonly failedRequests = new Emitter<HttpFlow>();
  readonly answeredRequests = new Emitter<HttpFlow>();
  readonly podCalls = new Emitter<PodCall>();
  readonly portChanges = new Emitter<NetNamespace>();
  readonly troubles: Troubles<Trouble>;
  private travellingCount = 0;
  private readonly topology: Topology;
  private readonly world: Pick<World, 'clock' | 'random'>;

  constructor(topology: Topology, world: Pick<World, 'clock' | 'random'>) {
    this.topology = topology;
    this.world = world;
    this.troubles = new Troubles(world.clock);
  }

  /** Opens a TCP connection. Rejects with ECONNREFUSED, EHOSTUNREACH or ETIMEDOUT. */
  connect(sender: Sender, ip: string, port: number, sourceIp?: string, sourcePort?: number): Promise<ByteDuplex> {
    const routed = newPacket(this.topology, sender, 'TCP', ip, port, sourcePort);
    const sent = sourceIp === undefined ? routed : { ...routed, sourceIp };
    const fate = follow(this.topology, sender, sent);
    const { receiver } = fate;
    if (receiver === undefined) return this.fail(sender, sent, fate);
    const here = sender.node.namespace;
    if (this.troubleBetween(here, receiver) === undefined) return this.open(sender, sent, fate, receiver);
    // The handshake needs the way there and back.
    const resendMs = this.resendMs(synResendMs, () => this.isLost(here, receiver) || this.isLost(receiver, here));
    return this.troubles
      .arrival(() => this.delayMs(here, receiver) + this.delayMs(receiver, here) + resendMs, synTimeoutMs)
      .then((hasArrived) =>
        hasArrived
          ? this.open(sender, sent, fate, receiver)
          : this.fail(sender, sent, { ...fate, verdict: 'dropped' }, 0),
      );
  }

  /** Opens a UDP socket. Throws EADDRINUSE. */
  bindUdp(sender: Sender & { readonly namespace: NetNamespace }, port: number, handlers: DatagramHandlers): UdpSocket {
    const { namespace, owner } = sender;
    return new UdpSocket(namespace, owner, port, handlers, {
      clock: this.world.clock,
      find: (ip, port, sourcePort) =>
        this.findPeer(sender, newPacket(this.topology, sender, 'UDP', ip, port, sourcePort)),
      carry: (to, deliver) => {
        if (this.troubles.current === undefined) return deliver();
        const delayMs = this.delayMs(namespace, to) + this.troubles.current.readDelayMs(to.ip);
        if (delayMs === Number.POSITIVE_INFINITY || this.isLost(namespace, to)) return;
        if (delayMs === 0) return deliver();
        if (this.travellingCount >= travellingMax) return;
        this.travellingCount++;
        // A repair lets it arrive at once, so that no timer outlives the network.
        void this.troubles
          .arrival(() => delayMs)
          .then(() => {
            this.travellingCount--;
            deliver();
          });
      },
    });
  }

  /** Sends an ICMP echo request. */
  ping(sender: Sender, ip: string): ReturnType<PodNetwork['ping']> {
    const { receiver, nodeCount } = follow(this.topology, sender, newPacket(this.topology, sender, 'ICMP', ip, 0));
    const here = sender.node.namespace;
    if (receiver === undefined || this.isLost(here, receiver) || this.isLost(receiver, here)) return undefined;
    const delayMs = this.delayMs(here, receiver) + this.delayMs(receiver, here);
    // A bridge is not a router, and neither is a node for its own packets.
    const routerCount = nodeCount === 1 ? 0 : Number(sender.namespace !== here) + Number(receiver.pod !== undefined);
    return delayMs === Number.POSITIVE_INFINITY ? undefined : { delayMs, routerCount };
  }

  private findPeer(sender: Sender, sent: Packet): ReturnType<Carrier['find']> {
    const fate = follow(this.topology, sender, sent);
    const { verdict, packet, receiver, translation } = fate;
    if (translation?.kind === 'forward') translation.onClose?.();
    // Look-ups come before most connections. They would hide those among the flows.
    if (sent.destinationPort !== 53) this.report(sender, sent, fate, verdict === 'delivered' ? 'connected' : verdict);
    if (verdict !== 'delivered') return verdict;
    const socket = receiver?.udpSockets.get(packet.destinationPort);
    return socket === undefined ? 'refused' : { socket, sourceIp: packet.sourceIp, sourcePort: packet.sourcePort };
  }

  /** The trouble of the link between two nodes. The DNS is part of the control plane, which has ways of its own. */
  private troubleBetween(from: Place, to: Place): Trouble | undefined {
    if (from.nodeName === to.nodeName || this.troubles.current === undefined) return undefined;
    return this.topology.dns?.pods.some((pod) => pod === from || pod === to) ? undefined : this.troubles.current;
  }

  private delayMs(from: Place, to: Place): number {
    return this.troubleBetween(from, to)?.linkDelayMs(from.nodeName, to.nodeName) ?? 0;
  }

  /** Decides by chance if one packet is lost. */
  private isLost(from: Place, to: Place): boolean {
    const loss = this.troubleBetween(from, to)?.linkLoss?.(from.nodeName, to.nodeName) ?? 0;
    return loss > 0 && this.world.random.next() < loss;
  }

  /** How long TCP needs until a packet gets through. After each loss it waits twice as long as before. */
  private resendMs(firstMs: number, isLost: () => boolean): number {
    let sumMs = 0;
    for (let waitMs = firstMs; sumMs + waitMs < synTimeoutMs && isLost(); waitMs *= 2) sumMs += waitMs;
    return sumMs;
  }

  private way(from: NetNamespace, to: NetNamespace, readerIp?: string): Way<Trouble> {
    return new Way(
      this.troubles,
      (trouble) => this.delayMs(from, to) + (readerIp === undefined ? 0 : trouble.readDelayMs(readerIp)),
      () => this.resendMs(dataResendMs, () => this.isLost(from, to)),
    );
  }

  /** The namespaces on one end's side whose eth0 a connection passes: the pod's, and its node's if it leaves the node. */
  private passed(end: NetNamespace | undefined, other: NetNamespace | undefined): readonly NetNamespace[] {
    if (end === undefined || end === other) return [];
    const node = end.nodeName === other?.nodeName ? undefined : this.topology.nodeAt(end.ip)?.namespace;
    return [...(end.pod === undefined ? [] : [end]), ...(node === undefined ? [] : [node])];
  }

  private open(sender: Sender, sent: Packet, fate: Fate, receiver: NetNamespace): Promise<ByteDuplex> {
    const { packet, translation } = fate;
    const listener = receiver.listenerAt(packet.destinationPort, isLoopback(packet.destinationIp));
    if (listener === undefined) return this.fail(sender, sent, { ...fate, verdict: 'refused' });
    const [near, { reader, writer }] = establish(
      sender.namespace && { namespace: sender.namespace, owner: sender.owner, packet: sent, isClient: true },
      { namespace: receiver, owner: listener.owner, packet, isClient: false, isCheck: sender.isCheck },
      this.way(sender.node.namespace, receiver, receiver.ip),
      this.way(receiver, sender.node.namespace),
      translation?.kind === 'forward' ? translation.onClose : undefined,
      [this.passed(sender.namespace, receiver), this.passed(receiver, sender.namespace)],
      receiver.pod === undefined || sender.origin === 'system' ? undefined : this.tap(sender, sent, fate),
    );
    this.report(sender, sent, fate, 'connected');
    listener.onConnection({ reader, writer, remoteIp: packet.sourceIp, remotePort: packet.sourcePort });
    return Promise.resolve(near);
  }

  private async fail(sender: Sender, sent: Packet, fate: Fate, timeoutMs = synTimeoutMs): Promise<never> {
    const outcome = fate.verdict === 'delivered' ? 'refused' : fate.verdict;
    this.report(sender, sent, fate, outcome);
    if (fate.translation?.kind === 'forward') fate.translation.onClose?.();
    const delayMs = outcome === 'dropped' ? timeoutMs : fate.delayMs;
    if (delayMs > 0) await this.world.clock.sleep(delayMs);
    if (fate.translation?.kind === 'reject') throw new NoEndpointsError(sent.destinationIp, sent.destinationPort);
    throw connectError(errorCodes[outcome], sent.destinationIp, sent.destinationPort);
  }

  private tap(sender: Sender, sent: Packet, fate: Fate): HttpTap {
    return new HttpTap(this.world.clock, (request, status) => {
      const hasFailed = status === undefined || status >= 400;
      const exchange = hasFailed || this.answeredRequests.hasListeners ? parseExchange(request, status) : undefined;
      if (exchange === undefined) return;
      const event = { flow: this.flowOf(sender, sent, fate, 'connected'), exchange };
      if (status !== undefined && status < 500) this.answeredRequests.fire(event);
      if (hasFailed && !sender.isCheck) this.failedRequests.fire(event);
    });
  }

  private report(sender: Sender, sent: Packet, fate: Fate, outcome: Flow['outcome']): void {
    if (sender.isCheck || (outcome === 'connected' && !this.flows.hasListeners)) return;
    const flow = this.flowOf(sender, sent, fate, outcome);
    this.flows.fire(flow);
    if (outcome !== 'connected') this.failedFlows.fire(flow);
  }

  private flowOf(
    { node, namespace, origin, client }: Sender,
    sent: Packet,
    { translation }: Fate,
    outcome: Flow['outcome'],
  ): Flow {
    return {
      atMs: this.world.clock.nowMs(),
      sourceIp: namespace?.ip ?? sent.sourceIp,
      sourceNode: namespace && node.name,
      ip: sent.destinationIp,
      port: sent.destinationPort,
      outcome,
      ...(origin && { origin }),
      ...(client && { client }),
      ...(sent.protocol === 'UDP' ? { isUdp: true } : {}),
      ...(translation?.servicePortName === undefined ? {} : { servicePortName: translation.servicePortName }),
      ...(translation?.kind === 'forward' ? { endpoint: { ip: translation.ip, port: translation.port } } : {}),
    };
  }
}

const errorCodes = { refused: 'ECONNREFUSED', unreachable: 'EHOSTUNREACH', dropped: 'ETIMEDOUT' } as const;
