import { type ByteDuplex, Emitter } from '../base/index.ts';
import type { World } from '../world/index.ts';
import { isLoopback } from './address.ts';
import { connectError, synTimeoutMs } from './errors.ts';
import { establish, type NetNamespace } from './net-namespace.ts';
import type { Packet } from './packet.ts';
import { type Fate, follow, newPacket, type Sender } from './path.ts';
import type { Topology } from './topology.ts';
import { type Trouble, Troubles, Way } from './trouble.ts';

/** One connection attempt and its outcome. */
export interface Flow {
  readonly atMs: number;
  readonly sourceIp: string;
  readonly sourceNode: string | undefined;
  /** The address that the client asked for. */
  readonly ip: string;
  readonly port: number;
  /** The Service rule that matched, e.g. default/web:http, and the endpoint that it chose. */
  readonly servicePortName?: string;
  readonly endpoint?: { readonly ip: string; readonly port: number };
  readonly outcome: 'connected' | 'refused' | 'unreachable' | 'dropped';
}

/** Carries what programs send. `follow` says where a packet goes; the wire adds the time, the bytes and the errors. */
export class Wire {
  readonly flows = new Emitter<Flow>();
  readonly troubles: Troubles<Trouble>;
  private readonly topology: Topology;
  private readonly world: Pick<World, 'clock' | 'random'>;

  constructor(topology: Topology, world: Pick<World, 'clock' | 'random'>) {
    this.topology = topology;
    this.world = world;
    this.troubles = new Troubles(world.clock);
  }

  /** Opens a TCP connection. Rejects with ECONNREFUSED, EHOSTUNREACH or ETIMEDOUT. */
  connect(sender: Sender, ip: string, port: number): Promise<ByteDuplex> {
    const sent = newPacket(this.topology, sender, 'TCP', ip, port);
    const fate = follow(this.topology, sender, sent);
    const { receiver } = fate;
    if (receiver === undefined) return this.fail(sender, sent, fate);
    const from = sender.node.name;
    const to = receiver.nodeName;
    if (this.troubles.current === undefined || from === to) return this.open(sender, sent, fate, receiver);
    // The handshake needs the way there and back.
    return this.troubles
      .arrival((trouble) => trouble.linkDelayMs(from, to) + trouble.linkDelayMs(to, from), synTimeoutMs)
      .then((hasArrived) =>
        hasArrived
          ? this.open(sender, sent, fate, receiver)
          : this.fail(sender, sent, { ...fate, verdict: 'dropped' }, 0),
      );
  }

  private open(sender: Sender, sent: Packet, fate: Fate, receiver: NetNamespace): Promise<ByteDuplex> {
    const { packet, translation } = fate;
    const listener = receiver.listenerAt(packet.destinationPort, isLoopback(packet.destinationIp));
    if (listener === undefined) return this.fail(sender, sent, { ...fate, verdict: 'refused' });
    const from = sender.node.name;
    const to = receiver.nodeName;
    const [near, far] = establish(
      sender.namespace && { namespace: sender.namespace, owner: sender.owner },
      { namespace: receiver, owner: listener.owner },
      new Way(this.troubles, (trouble) => linkDelayMs(trouble, from, to) + trouble.readDelayMs(receiver.ip)),
      new Way(this.troubles, (trouble) => linkDelayMs(trouble, to, from)),
      translation?.kind === 'forward' ? translation.onClose : undefined,
    );
    this.report(sender, sent, fate, 'connected');
    listener.onConnection({
      reader: far.reader,
      writer: far.writer,
      remoteIp: packet.sourceIp,
      remotePort: packet.sourcePort,
    });
    return Promise.resolve(near);
  }

  private async fail(sender: Sender, sent: Packet, fate: Fate, timeoutMs = synTimeoutMs): Promise<never> {
    const outcome = fate.verdict === 'delivered' ? 'refused' : fate.verdict;
    this.report(sender, sent, fate, outcome);
    if (fate.translation?.kind === 'forward') fate.translation.onClose?.();
    const delayMs = outcome === 'dropped' ? timeoutMs : fate.delayMs;
    if (delayMs > 0) await this.world.clock.sleep(delayMs);
    throw connectError(errorCodes[outcome], sent.destinationIp, sent.destinationPort);
  }

  private report({ node, namespace }: Sender, sent: Packet, { translation }: Fate, outcome: Flow['outcome']): void {
    if (!this.flows.hasListeners) return;
    this.flows.fire({
      atMs: this.world.clock.nowMs(),
      sourceIp: namespace?.ip ?? sent.sourceIp,
      sourceNode: namespace && node.name,
      ip: sent.destinationIp,
      port: sent.destinationPort,
      outcome,
      ...(translation === undefined ? {} : { servicePortName: translation.servicePortName }),
      ...(translation?.kind === 'forward' ? { endpoint: { ip: translation.ip, port: translation.port } } : {}),
    });
  }
}

const errorCodes = { refused: 'ECONNREFUSED', unreachable: 'EHOSTUNREACH', dropped: 'ETIMEDOUT' } as const;

function linkDelayMs(trouble: Trouble, from: string, to: string): number {
  return from === to ? 0 : trouble.linkDelayMs(from, to);
}
