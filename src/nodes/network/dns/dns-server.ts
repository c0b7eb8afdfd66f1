import { type Disposable, DisposableStore } from '../../../base/index.ts';
import type { Clock } from '../../../platform/index.ts';
import { answerPage, metricsPage } from '../status-page.ts';
import type { ServerBlock } from '../../../formats/index.ts';
import { exchangeOnce } from './dns-client.ts';
import {
  decodeQuestion,
  type DnsAnswer,
  type DnsMessage,
  type DnsRecord,
  dnsTypeOf,
  encodeDns,
  framedDns,
  frameDns,
  NetworkError,
  type PodConnection,
  type PodNetwork,
} from '../../../linux/kernel/net/index.ts';
import { DnsMetrics } from './dns-metrics.ts';
import { answerInZone, type ServiceView } from './cluster-zone.ts';

const dnsPort = 53;
const metricsPort = 9153;
/** How long CoreDNS waits for a server to which it forwards. */
const forwardTimeoutMs = 2_000;
/** How many forwarded questions may wait. This also ends a loop, in which CoreDNS forwards to itself. */
const forwardsMax = 100;
/** No record is shorter. */
const recordBytesMin = 12;
const serverFailure: DnsAnswer = { rcode: 'SERVFAIL', answers: [] };
/** The lab is offline, so no name outside exists. */
const outside: DnsAnswer = { rcode: 'NXDOMAIN', answers: [] };

/** What the cluster DNS knows, and where it writes its log. */
export interface DnsSource {
  readonly view: ServiceView;
  /** The current settings. */
  readonly blocks: () => readonly ServerBlock[];
  readonly log: ((line: string) => void) | undefined;
}

/** CoreDNS: answers on port 53 of its pod, over UDP and TCP, as its Corefile says. */
export class DnsServer implements Disposable {
  private readonly pod: PodNetwork;
  private readonly clock: Clock;
  private readonly source: DnsSource;
  private readonly store = new DisposableStore();
  private readonly metrics = new DnsMetrics();
  private forwardCount = 0;

  constructor(pod: PodNetwork, clock: Clock, source: DnsSource) {
    this.pod = pod;
    this.clock = clock;
    this.source = source;
    const socket = pod.bindUdp(dnsPort, {
      onDatagram: ({ data, remoteIp, remotePort }) =>
        this.serve(data, `${remoteIp}:${remotePort}`, 'udp', (answer) => socket.send(answer, remoteIp, remotePort)),
    });
    this.store.add(socket);
    this.store.add(pod.listen(dnsPort, (connection) => void this.serveConnection(connection)));
    const page = ({ path }: { path: string }) => metricsPage(path === '/metrics' ? this.metrics.text() : undefined);
    this.store.add(pod.listen(metricsPort, (connection) => void answerPage(connection, page)));
    for (const zone of source.blocks().flatMap(({ zones }) => zones)) source.log?.(`${zone}.:${dnsPort}`);
  }

  dispose(): void {
    this.store.dispose();
  }

  private async serveConnection({ reader, writer, remoteIp, remotePort }: PodConnection): Promise<void> {
    try {
      for await (const bytes of framedDns(() => reader.read())) {
        const answer = await new Promise<Uint8Array | undefined>((resolve) => {
          if (this.store.isDisposed || !this.serve(bytes, `${remoteIp}:${remotePort}`, 'tcp', resolve))
            resolve(undefined);
        });
        if (answer === undefined) break;
        await writer.write(frameDns(answer));
      }
    } catch {
      // The client is gone.
    }
    reader.cancel();
    writer.end();
  }

  /** Returns false if the bytes are not a question. Its own names are answered before it returns. */
  private serve(
    bytes: Uint8Array,
    client: string,
    protocol: 'udp' | 'tcp',
    send: (answer: Uint8Array) => void,
  ): boolean {
    const question = decodeQuestion(bytes);
    if (question === undefined) return false;
    const name = question.name.toLowerCase();
    const block = closest(this.source.blocks(), name, ({ zones }) => zones);
    const startMs = this.clock.elapsedMs();
    const bytesMax = protocol === 'tcp' ? 65_535 : Math.min(Math.max(512, question.udpBytes ?? 0), 4_096);
    const reply = (answer: DnsAnswer) => {
      const encoded = encodeWithin(question, answer, bytesMax);
      const seconds = (this.clock.elapsedMs() - startMs) / 1000;
      const zone = closest(block?.zones ?? [], name, (own) => [own]) ?? '';
      this.metrics.count({ zone, protocol, type: dnsTypeOf(question.type) ?? 'other', rcode: answer.rcode, seconds });
      if (block?.logs === true) {
        const asked = `${dnsTypeOf(question.type) ?? `TYPE${question.type}`} IN ${name}. ${protocol} ${bytes.length} false ${bytesMax}`;
        const flags = answer.isAuthoritative ? 'qr,aa,rd' : 'qr,rd';
        this.source.log?.(
          `[INFO] ${client} - ${question.id} "${asked}" ${answer.rcode} ${flags} ${encoded.length} ${Number(seconds.toFixed(6))}s`,
        );
      }
      send(encoded);
    };
    const answer =
      block === undefined
        ? { rcode: 'REFUSED' as const, answers: [] }
        : this.answer(block, question, name, protocol === 'tcp');
    if (answer instanceof Promise) void answer.then(reply);
    else reply(answer);
    return true;
  }

  /** Asks the plug-ins in CoreDNS's order: rewrite, hosts, kubernetes, forward. */
  private answer(
    block: ServerBlock,
    question: DnsMessage,
    asked: string,
    overTcp: boolean,
  ): DnsAnswer | Promise<DnsAnswer> {
    const rule = block.rewrites.find(({ from, isSuffix }) => (isSuffix ? asked.endsWith(from) : asked === from));
    const name = rule === undefined ? asked : asked.slice(0, asked.length - rule.from.length) + rule.to;
    const type = dnsTypeOf(question.type);
    const asAsked = (answer: DnsAnswer): DnsAnswer => ({
      ...answer,
      answers: answer.answers.map((record) => (record.name === name ? { ...record, name: question.name } : record)),
    });
    const { hosts, kubernetes } = block;
    const listed = hosts?.addresses.get(name);
    if (listed !== undefined) {
      const answers = listed.map((address): DnsRecord => ({ name, type: 'A', address, ttl: 3600 }));
      return asAsked({ rcode: 'NOERROR', answers: type === 'A' ? answers : [], isAuthoritative: true });
    }
    if (hosts?.fallsThrough === false) return serverFailure;
    const zone = kubernetes && {
      domain: closest(kubernetes.domains, name, (domain) => [domain]) ?? kubernetes.domains[0] ?? '',
      ttl: kubernetes.ttl,
    };
    const own = zone && answerInZone(this.source.view, zone, name, type, this.clock.nowMs());
    if (own !== undefined) return asAsked(own);
    const servers = closest(block.forwards, name, ({ zone }) => [zone])?.servers;
    if (servers === undefined) return serverFailure;
    return servers.length === 0 ? outside : this.forward(servers, { ...question, name }, overTcp).then(asAsked);
  }

  /** It asks as it was asked. If it went from UDP to TCP by itself, each round of a loop would double the work. */
  private async forward(
    servers: readonly { ip: string; port: number }[],
    question: DnsMessage,
    overTcp: boolean,
  ): Promise<DnsAnswer> {
    if (this.forwardCount >= forwardsMax) return { rcode: 'REFUSED', answers: [] };
    let answer = outside;
    this.forwardCount++;
    try {
      for (const { ip, port } of servers) {
        try {
          const exchange = { server: ip, port, timeoutMs: forwardTimeoutMs, overTcp };
          return await exchangeOnce(this.pod, this.clock, question, exchange);
        } catch (error) {
          if (!(error instanceof NetworkError)) throw error;
          if (error.code === 'EHOSTUNREACH') continue;
          const reason = error.code === 'ETIMEDOUT' ? 'i/o timeout' : 'read: connection refused';
          this.source.log?.(
            `[ERROR] plugin/errors: 2 ${question.name}. ${dnsTypeOf(question.type)}: read udp ${ip}:${port}: ${reason}`,
          );
          answer = serverFailure;
        }
      }
      return answer;
    } finally {
      this.forwardCount--;
    }
  }
}

/** The item with the longest zone that contains the name. */
function closest<T>(items: readonly T[], name: string, zonesOf: (item: T) => readonly string[]): T | undefined {
  let best: { readonly item: T; readonly length: number } | undefined;
  for (const item of items) {
    for (const zone of zonesOf(item)) {
      const contains = zone === '' || name === zone || name.endsWith(`.${zone}`);
      if (contains && zone.length > (best?.length ?? -1)) best = { item, length: zone.length };
    }
  }
  return best?.item;
}

/** Encodes an answer. If it is too long, it loses records and says that it is truncated. */
function encodeWithin({ id, name, type, udpBytes }: DnsMessage, answer: DnsAnswer, bytesMax: number): Uint8Array {
  let message: DnsMessage = { ...answer, id, name, type, udpBytes, isResponse: true };
  for (;;) {
    const bytes = message.answers.length * recordBytesMin > bytesMax ? undefined : encodeDns(message);
    if (bytes !== undefined && bytes.length <= bytesMax) return bytes;
    const answers = message.answers.slice(0, message.answers.length >> 1);
    message = { ...message, answers, authorities: [], additionals: [], isTruncated: true };
  }
}
