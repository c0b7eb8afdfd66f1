import type { Disposable } from '../../base/index.ts';
import { newStatusError, type StatusError } from '../../kubernetes/api/index.ts';
import type { ApiRequest, Transport, WatchEvent, WatchSink } from '../../kubernetes/client/index.ts';
import { type Troubles, Way } from '../../nodes/network/index.ts';
import type { Damage } from './fault-effects.ts';

/** How long a component waits for a connection. Kubernetes: client-go's transport, net.Dialer. */
const dialMsMax = 30_000;
/** After this time without a sign of life, a connection counts as lost. Go: http2, ReadIdleTimeout and PingTimeout. */
const silenceMsMax = 45_000;

/** The connection of a node's component to the API server, which can be slow or cut. */
export class ControlWire implements Transport {
  private readonly transport: Transport;
  private readonly troubles: Troubles<Damage>;
  private readonly delayOf: (damage: Damage) => number;
  private readonly apiAddress: string;

  constructor(transport: Transport, nodeName: string, apiAddress: string, troubles: Troubles<Damage>) {
    this.transport = transport;
    this.troubles = troubles;
    this.delayOf = (damage) => damage.controlDelayMs(nodeName);
    this.apiAddress = apiAddress;
  }

  /** A request that began before any fault also gets its answer. */
  request(request: ApiRequest): Promise<unknown> {
    return this.troubles.current === undefined ? this.transport.request(request) : this.send(request);
  }

  watch(request: Omit<ApiRequest, 'verb'>, sink: WatchSink): Disposable {
    return new WireWatch(this.troubles, this.delayOf, sink, (own) => this.transport.watch(request, own));
  }

  private async send(request: ApiRequest): Promise<unknown> {
    await this.pass();
    const answer = await this.transport.request(request);
    if (this.troubles.current !== undefined) await this.pass();
    return answer;
  }

  private async pass(): Promise<void> {
    if (await this.troubles.arrival(this.delayOf, dialMsMax)) return;
    const { apiAddress } = this;
    throw newStatusError(500, 'InternalError', `Get "https://${apiAddress}": dial tcp ${apiAddress}: i/o timeout`);
  }
}

/** A watch over the wire. Every node has several, so it is a class: closures need more memory. */
class WireWatch implements WatchSink, Disposable {
  private readonly troubles: Troubles<Damage>;
  private readonly sink: WatchSink;
  /** Made at the first fault. */
  private way: Way<Damage> | undefined;
  private readonly delayOf: (damage: Damage) => number;
  private readonly watch: Disposable;
  private isOpen = true;

  constructor(
    troubles: Troubles<Damage>,
    delayOf: (damage: Damage) => number,
    sink: WatchSink,
    start: (sink: WatchSink) => Disposable,
  ) {
    this.troubles = troubles;
    this.delayOf = delayOf;
    this.sink = sink;
    this.watch = start(this);
  }

  onEvents(events: readonly WatchEvent[]): void {
    if (this.isFree) this.sink.onEvents(events);
    else this.delay(() => this.sink.onEvents(events));
  }

  onClose(error: StatusError | undefined): void {
    if (this.isFree) this.sink.onClose(error);
    else this.delay(() => this.sink.onClose(error));
  }

  dispose(): void {
    this.isOpen = false;
    this.watch.dispose();
  }

  private get isFree(): boolean {
    return this.way?.isFree ?? this.troubles.current === undefined;
  }

  private delay(deliver: () => void): void {
    this.way ??= new Way(this.troubles, this.delayOf);
    void this.way.send(0, () => this.isOpen && deliver());
    void this.troubles.arrival(this.delayOf, silenceMsMax).then((hasArrived) => {
      if (hasArrived || !this.isOpen) return;
      this.dispose();
      this.sink.onClose(newStatusError(500, 'InternalError', 'http2: client connection lost'));
    });
  }
}
