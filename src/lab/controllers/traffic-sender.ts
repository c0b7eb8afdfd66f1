// Sends the requests of one TrafficGenerator. It uses the simulated network alone, and never a socket of the computer.
import {
  type ByteDuplex,
  concatBytes,
  createDeferred,
  decodeText,
  type Disposable,
  DisposableStore,
  encodeText,
  toDisposable,
} from '../../base/index.ts';
import {
  addressOfTarget,
  invalid,
  newInvalidError,
  parseRequestUrl,
  pods,
  type RequestUrl,
  type SentRequest,
  type TrafficGenerator,
  type TrafficTarget,
  uidOnNode,
} from '../../kubernetes/api/index.ts';
import type { Client } from '../../kubernetes/client/index.ts';
import type { PodNetwork } from '../../linux/kernel/net/index.ts';
import { encodeHead, hangUp, HttpReader } from '../../linux/lib/index.ts';
import type { Flow, Network } from '../../nodes/network/index.ts';
import type { Clock, World } from '../../platform/index.ts';
import { translatedPacketOf } from './connection-attempt.ts';

/** What the senders of a lab share. */
export interface TrafficTools extends Pick<World, 'tls'> {
  readonly network: Network;
  /** The lab's clock, for the rate and the reported times. */
  readonly clock: Clock;
  /** For timeouts, because real programs answer. */
  readonly machineClock: Clock;
  readonly client: () => Client;
}

type Outcome = Pick<SentRequest, 'result' | 'isDenied' | 'body'>;

interface UnderWay {
  readonly target: number;
  readonly sentAtTick: number;
  readonly connections: Disposable;
  pod?: string | undefined;
  end(outcome: Outcome): void;
}

const tickMs = 100;
/** 15 seconds, longer than resolvers, proxies and most apps wait. A stall of the lab counts as one tick. */
const timeoutTicks = 150;
const defaultUnderWayMax = 64;
/** Above the ephemeral ports, so that a pod's own programs don't have them. */
const sourcePortFirst = 61_000;
const sourcePortCount = 4_500;
/** The senders that share a pod must not share ports. */
const sentCounts = new WeakMap<PodNetwork, number>();

/** Gives a valid generator its place in the network. Rejects with NotFound or Invalid if its pod does not run. */
export async function createSender({ metadata, spec }: TrafficGenerator, tools: TrafficTools): Promise<TrafficSender> {
  const { network } = tools;
  const { namespace } = spec;
  const refuse = (field: string, value: string, detail: string): never => {
    throw newInvalidError('lab.drydock.dev', 'TrafficGenerator', metadata.name, [invalid(field, value, detail)]);
  };
  if (spec.pod) {
    const pod = await tools.client().resource(pods).get({ namespace, name: spec.pod });
    const place = network.node(pod.spec.nodeName ?? '')?.podNetworkOf(uidOnNode(pod));
    return new TrafficSender(spec, place ?? refuse('spec.pod', spec.pod, 'it does not run'), tools);
  }

  const { cni } = network.nodes[0] ?? refuse('spec.namespace', namespace, 'no node runs');
  const { name, uid = name } = metadata;
  const sandbox = { sandboxId: uid, namespace, name, uid, hostname: name, hostNetwork: false };
  const place = cni.add({ ...sandbox, dnsSearches: [], hostAliases: [] });
  return new TrafficSender(spec, place, tools, () => cni.remove(uid));
}

/** Sends from one place, either once or steadily. Then it disposes of itself. */
export class TrafficSender implements Disposable {
  private readonly spec: TrafficGenerator['spec'];
  private readonly place: PodNetwork;
  private readonly tools: TrafficTools;
  private readonly store = new DisposableStore();
  /** By the client's address and port. */
  private readonly underWay = new Map<string, UnderWay>();
  /** By address. A Service may still lead to a pod that has gone. */
  private readonly lastPods = new Map<string, string | undefined>();
  private readonly over = createDeferred<void>();
  private ended: SentRequest[] = [];
  private tickCount = 0;
  private isStopped = false;
  private tickTimer: Disposable | undefined;
  private sendTimer: Disposable | undefined;

  constructor(spec: TrafficGenerator['spec'], place: PodNetwork, tools: TrafficTools, leave = (): void => undefined) {
    this.spec = spec;
    this.place = place;
    this.tools = tools;
    for (const [ip, { pod }] of tools.network.owners) this.lastPods.set(ip, pod?.uid);
    this.store.add(toDisposable(leave));
    this.store.add(tools.network.onFlow((flow) => this.noteFlow(flow)));
  }

  /** Sends one request to each target, and resolves with them in that order. */
  async sendOnce(): Promise<readonly SentRequest[]> {
    this.tickUntilOver();
    for (const index of this.spec.targets.keys()) this.send(index);
    this.stop();
    await this.over.promise;
    return this.ended.sort((a, b) => a.target - b.target);
  }

  /** Sends until it is stopped or its pod has gone. Resolves with the last requests, which `onEnded` has not got. */
  async sendSteadily(onEnded: (requests: readonly SentRequest[]) => void): Promise<readonly SentRequest[]> {
    const { network, clock } = this.tools;
    const { targets, perSecond = 1, underWayMax = defaultUnderWayMax } = this.spec;
    const owner = network.ownerOf(this.place.ip);
    const periodMs = 1000 / (perSecond * targets.length);
    let dueMs = clock.elapsedMs();
    let turn = 0;
    const sendDue = (): void => {
      if (network.ownerOf(this.place.ip) !== owner) return this.dispose();
      const nowMs = clock.elapsedMs();
      // A timer that is a little late keeps the rate. A stall is followed by no burst.
      dueMs = Math.max(dueMs, nowMs - tickMs * (clock.speed ?? 1));
      for (; dueMs <= nowMs; dueMs += periodMs) {
        const target = turn++ % targets.length;
        if ([...this.underWay.values()].filter((each) => each.target === target).length < underWayMax)
          this.send(target);
      }
      this.sendTimer = clock.schedule(Math.ceil(dueMs - nowMs), sendDue);
    };

    if (!this.isStopped) {
      this.tickUntilOver(() => this.ended.length > 0 && onEnded(this.ended.splice(0)));
      sendDue();
    }
    await this.over.promise;
    return this.ended;
  }

  /** Sends no more, and lets the requests under way end. */
  stop(): void {
    this.isStopped = true;
    this.sendTimer?.dispose();
    if (this.underWay.size === 0) this.dispose();
  }

  /** Gives up the requests under way, and does not report them. */
  dispose(): void {
    this.isStopped = true;
    this.sendTimer?.dispose();
    this.tickTimer?.dispose();
    for (const { connections } of this.underWay.values()) connections.dispose();
    this.underWay.clear();
    this.store.dispose();
    this.over.resolve();
  }

  private tickUntilOver(onTick?: () => void): void {
    this.tickTimer = this.tools.machineClock.schedule(tickMs, () => {
      this.tickUntilOver(onTick);
      this.tickCount++;
      for (const { sentAtTick, end } of [...this.underWay.values()])
        if (this.tickCount - sentAtTick > timeoutTicks) end({ result: 'timeout' });
      onTick?.();
    });
  }

  private send(index: number): void {
    const { place, tools } = this;
    const count = sentCounts.get(place) ?? 0;
    sentCounts.set(place, count + 1);
    const sourcePort = sourcePortFirst + (count % sourcePortCount);
    const client = `${place.ip}:${sourcePort}`;
    if (this.underWay.has(client)) return;

    const atMs = tools.clock.nowMs();
    const connections = new DisposableStore();
    const request: UnderWay = {
      target: index,
      connections,
      sentAtTick: this.tickCount,
      end: (outcome) => {
        if (this.underWay.get(client) !== request) return;
        this.underWay.delete(client);
        connections.dispose();
        const { pod } = request;
        this.ended.push({
          target: index,
          atMs,
          durationMs: tools.clock.nowMs() - atMs,
          ...outcome,
          ...(pod && { pod }),
        });
        if (this.isStopped) this.stop();
      },
    };
    this.underWay.set(client, request);
    void this.request(this.spec.targets[index] as TrafficTarget, sourcePort, connections).then(request.end);
  }

  private async request(target: TrafficTarget, sourcePort: number, connections: DisposableStore): Promise<Outcome> {
    const { place } = this;
    const url = parseRequestUrl(target.url) as RequestUrl; // it is validated
    const { host, port } = addressOfTarget(target) ?? url;
    let failure: Outcome['result'] = 'unknown-host';
    const onResolved = (): void => {
      failure = 'refused';
    };
    try {
      const plain = await place.connect(host, port, onResolved, undefined, sourcePort, `${place.ip}:${sourcePort}`);
      failure = 'cut';
      connections.add(toDisposable(() => hangUp(plain)));
      const connection = url.scheme === 'https' ? await this.tools.tls.connect(plain, { serverName: url.host }) : plain;
      if (connection !== plain) connections.add(toDisposable(() => hangUp(connection)));
      return await exchange(connection, url, target.post, this.spec.bodyBytesMax ?? 0);
    } catch {
      return { result: failure };
    }
  }

  /** A flow is the request's own connection, or the one that an ingress controller has opened for it. */
  private noteFlow(flow: Flow): void {
    const request = this.underWay.get(flow.client ?? '');
    if (request === undefined) return;
    const isOwn = flow.sourceIp === this.place.ip;
    const hasProxy = Boolean(this.spec.targets[request.target]?.via);
    // An app's own nginx is the pod that has got the request, and what it calls is its own affair.
    if (!isOwn && !hasProxy) return;

    const { network } = this.tools;
    const packet = translatedPacketOf(flow);
    const pod = network.ownerOf(packet.destinationIp)?.pod;
    if (pod !== undefined) this.lastPods.set(packet.destinationIp, pod.uid);
    if (!(isOwn && hasProxy)) request.pod = this.lastPods.get(packet.destinationIp);
    if (flow.outcome === 'dropped' && network.denialOf(packet) !== undefined)
      request.end({ result: 'timeout', isDenied: true });
  }
}

/** Sends a request, and reads the whole response. Rejects if the connection ends before that, or does not speak HTTP. */
async function exchange(
  { reader, writer }: ByteDuplex,
  { authority, path, query }: RequestUrl,
  post: string | undefined,
  bodyBytesMax: number,
): Promise<Outcome> {
  const sentBody = encodeText(post ?? '');
  const headers = { Host: authority, 'User-Agent': 'drydock', Accept: '*/*', Connection: 'close' };
  const head = encodeHead(
    `${post === undefined ? 'GET' : 'POST'} ${path}${query} HTTP/1.1`,
    Object.entries(post === undefined ? headers : { ...headers, 'Content-Length': String(sentBody.length) }),
  );
  // A server may answer and hang up before it has read everything.
  writer.write(concatBytes([head, sentBody])).catch(() => undefined);

  const messages = new HttpReader(reader);
  for (;;) {
    const response = await messages.readHead();
    const status = Number(/^HTTP\/1\.[01] (\d{3})/.exec(response?.startLine ?? '')?.[1]);
    if (response === undefined || Number.isNaN(status)) throw new Error('no HTTP response');
    if (status < 200) continue;
    let body: Uint8Array = new Uint8Array(0);
    if (status !== 204 && status !== 304)
      for await (const chunk of messages.readBody(response, true))
        if (body.length < bodyBytesMax) body = concatBytes([body, chunk.subarray(0, bodyBytesMax - body.length)]);
    return { result: status, ...(bodyBytesMax > 0 && { body: decodeText(body) }) };
  }
}
