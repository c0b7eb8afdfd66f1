import { formatTime, type KubernetesObject, type PacketHeader, type PacketTrace } from '../../kubernetes/api/index.ts';
import type { ComputedResource } from '../../control-plane/apiserver/index.ts';
import { type Disposable, toDisposable } from '../../base/index.ts';
import type { Client, WatchEvent } from '../../kubernetes/client/index.ts';
import type { AddressOwner, Hop, Network, Packet, PacketRecord } from '../../nodes/network/index.ts';
import type { Clock } from '../../platform/index.ts';
import { askAbout, askAboutUrl } from './packet-question.ts';
import type { RequestTools } from './try-request.ts';

/** So many traces of real connections are kept, and so many of questions. */
const sentMax = 500;
const askedMax = 100;
/** At most so many connections are traced in a second: in all, and from one sender to one address. */
const perSecondMax = 100;
const alikeMax = 10;
/** One name is looked up with several questions, which would hide the connection that follows. */
const lookupsMax = 1;
const verdicts = {
  delivered: 'Delivered',
  refused: 'Refused',
  dropped: 'Dropped',
  unreachable: 'Unreachable',
} as const;

interface Entry {
  readonly name: string;
  readonly revision: number;
  readonly atMs: number;
  readonly record: PacketRecord;
  /** For a question: what it has asked for. */
  readonly asked?: PacketTrace['spec']['to'];
  made?: PacketTrace;
}

/** Keeps the ways of the latest packets. Objects are made only when somebody reads them. */
export class PacketTraces implements ComputedResource {
  revision = 0;
  private readonly network: Network;
  private readonly clock: Clock;
  private readonly client: () => Client;
  private readonly tools: RequestTools;
  private readonly sent = new Map<string, Entry>();
  private readonly asked = new Map<string, Entry>();
  private readonly listeners = new Set<(events: readonly WatchEvent[]) => void>();
  private undelivered: WatchEvent[] = [];
  private second = 0;
  private inSecond = 0;
  private readonly alikeInSecond = new Map<string, number>();

  /** client finds the pods and Services that a question names. */
  constructor(
    network: Network,
    clock: Clock,
    client: () => Client,
    machine: Pick<RequestTools, 'clock' | 'tls'>,
    entrances: Pick<RequestTools, 'loadBalancers' | 'localPort'>,
  ) {
    this.tools = { clock: machine.clock, tls: machine.tls, ...entrances };
    this.network = network;
    this.clock = clock;
    this.client = client;
    network.setRecorder({ wants: (packet) => this.wants(packet), add: (record) => this.add(record) });
  }

  get(name: string): PacketTrace | undefined {
    const entry = this.asked.get(name) ?? this.sent.get(name);
    return entry && traceOf(entry);
  }

  list(): readonly PacketTrace[] {
    return [...this.sent.values(), ...this.asked.values()].sort((a, b) => a.revision - b.revision).map(traceOf);
  }

  /** Answers a question. It replaces an older trace of its name, so that the same file can ask again. */
  async create(question: KubernetesObject, isDryRun: boolean): Promise<PacketTrace> {
    const { url, from = {} } = (question as PacketTrace).spec;
    if (url !== undefined) {
      const trace = { ...question, spec: { from, to: {}, url } };
      return isDryRun ? trace : { ...trace, status: await askAboutUrl(trace, this.client(), this.network, this.tools) };
    }
    const { to, record } = await askAbout(question as PacketTrace, this.client(), this.network);
    const { name: given, generateName = 'question-' } = question.metadata;
    if (given && !isDryRun) await this.delete(given);
    const revision = ++this.revision;
    const entry = { name: given || generateName + revision, revision, atMs: this.clock.nowMs(), record, asked: to };
    if (!isDryRun) this.keep(this.asked, askedMax, entry);
    return traceOf(entry);
  }

  async delete(name: string): Promise<void> {
    for (const entries of [this.asked, this.sent]) this.forget(entries, name);
  }

  watch(listener: (events: readonly WatchEvent[]) => void): Disposable {
    this.listeners.add(listener);
    return toDisposable(() => this.listeners.delete(listener));
  }

  private wants({ sourceIp, destinationIp, destinationPort, protocol }: Packet): boolean {
    const second = Math.floor(this.clock.elapsedMs() / 1000);
    if (second !== this.second) {
      this.second = second;
      this.inSecond = 0;
      this.alikeInSecond.clear();
    }
    if (this.inSecond >= perSecondMax) return false;
    const key = `${sourceIp} ${destinationIp}`;
    const alike = this.alikeInSecond.get(key) ?? 0;
    if (alike >= (protocol === 'UDP' && destinationPort === 53 ? lookupsMax : alikeMax)) return false;
    this.alikeInSecond.set(key, alike + 1);
    this.inSecond++;
    return true;
  }

  private add(record: PacketRecord): void {
    const revision = ++this.revision;
    this.keep(this.sent, sentMax, { name: `packet-${revision}`, revision, atMs: this.clock.nowMs(), record });
  }

  private keep(entries: Map<string, Entry>, countMax: number, entry: Entry): void {
    entries.set(entry.name, entry);
    this.tell('ADDED', entry);
    if (entries.size > countMax) this.forget(entries, entries.keys().next().value as string);
  }

  private forget(entries: Map<string, Entry>, name: string): void {
    const entry = entries.get(name);
    if (entry === undefined) return;
    entries.delete(name);
    this.tell('DELETED', entry);
  }

  private tell(type: 'ADDED' | 'DELETED', entry: Entry): void {
    if (this.listeners.size === 0 || this.undelivered.push({ type, object: traceOf(entry) }) > 1) return;
    this.clock.schedule(0, () => {
      const events = this.undelivered;
      this.undelivered = [];
      for (const listener of this.listeners) listener(events);
    });
  }
}

function traceOf(entry: Entry): PacketTrace {
  if (entry.made !== undefined) return entry.made;
  const { name, revision, atMs, record, asked } = entry;
  const { packet, sender, receiver, servicePortName, hops } = record;
  const [, namespace, service] = /^(.*?)\/([^:]*)/.exec(servicePortName ?? '') ?? [];
  const from = endOf(sender, packet.sourceIp);
  const destination = endOf(receiver, record.destinationIp);
  const target = asked ?? (service && namespace ? { service, namespace, address: packet.destinationIp } : destination);
  // A node port or a host port leads to a Service or a pod whose own address nobody has called.
  const wasCalled = service ? record.isToService : record.destinationIp === packet.destinationIp;
  const to = asked ?? (wasCalled ? target : { address: packet.destinationIp });
  const verdict = verdicts[record.verdict];
  const labels = {
    namespace: from.namespace ?? target.namespace,
    from: from.pod ?? from.node ?? 'outside',
    to: target.service ?? target.pod ?? target.node ?? target.address,
    name: record.calledName?.split('.')[0]?.toLowerCase(),
    port: String(packet.destinationPort),
    verdict,
    sent: String(asked === undefined),
  };
  entry.made = Object.freeze({
    apiVersion: 'lab.drydock.dev/v1alpha1',
    kind: 'PacketTrace',
    metadata: {
      name,
      uid: `packet-${atMs}-${revision}`,
      resourceVersion: String(revision),
      creationTimestamp: formatTime(atMs),
      labels: Object.fromEntries(Object.entries(labels).flatMap(([key, value]) => (value ? [[key, value]] : []))),
    },
    spec: {
      from,
      to,
      ...(packet.protocol === 'ICMP' ? {} : { port: packet.destinationPort }),
      protocol: packet.protocol,
    },
    status: { sent: asked === undefined, verdict, ...(service ? { service } : {}), destination, hops: hops.map(hopOf) },
  });
  return entry.made;
}

function endOf(owner: AddressOwner | undefined, address: string): PacketTrace['spec']['to'] {
  if (owner === undefined) return { address };
  const { pod, nodeName: node } = owner;
  return pod === undefined ? { node, address } : { pod: pod.name, namespace: pod.namespace, node, address };
}

function hopOf({ before, after, verdict: _verdict, ...hop }: Hop) {
  return { ...hop, before: headerOf(before), after: headerOf(after) };
}

function headerOf({ protocol, sourceIp, sourcePort, destinationIp, destinationPort }: Packet): PacketHeader {
  const address = (ip: string, port: number) => (protocol === 'ICMP' ? ip : `${ip}:${port}`);
  return { protocol, source: address(sourceIp, sourcePort), destination: address(destinationIp, destinationPort) };
}
