import { type Disposable, Emitter, serverText, toDisposable } from '../../base/index.ts';
import type { ComputedResource } from '../../control-plane/apiserver/index.ts';
import {
  formatTime,
  type KubernetesObject,
  newStatusError,
  type SentRequest,
  type TrafficGenerator,
} from '../../kubernetes/api/index.ts';
import type { WatchEvent } from '../../kubernetes/client/index.ts';
import type { TrafficSender, TrafficTools } from './traffic-sender.ts';

const generatorsMax = 32;
/** A generator that nobody has watched for so long is removed: its client has died between two requests. */
const unwatchedMsMax = 60_000;

interface Entry {
  readonly object: TrafficGenerator;
  readonly sender: TrafficSender;
  /** Undefined once it sends. */
  unwatchedTimer: Disposable | undefined;
}

/** Keeps the TrafficGenerators. Each sends only while a client watches it by its name, so none outlives its client. */
export class TrafficGenerators implements ComputedResource, Disposable {
  revision = 0;
  private readonly entries = new Map<string, Entry>();
  private readonly events = new Emitter<readonly WatchEvent[]>();
  private readonly tools: TrafficTools;

  constructor(tools: TrafficTools) {
    this.tools = tools;
  }

  get(name: string): TrafficGenerator | undefined {
    return this.entries.get(name)?.object;
  }

  list(): readonly TrafficGenerator[] {
    return [...this.entries.values()].map(({ object }) => object);
  }

  /** Without a rate, it resolves when the requests have ended. The lab chooses the name. */
  async create(asked: KubernetesObject, isDryRun: boolean): Promise<TrafficGenerator> {
    const { clock, machineClock } = this.tools;
    const revision = ++this.revision;
    const creationTimestamp = formatTime(clock.nowMs());
    const name = `traffic-${revision}`;
    const metadata = { name, uid: `${name}-${clock.nowMs()}`, resourceVersion: String(revision), creationTimestamp };
    const object = Object.freeze({ ...(asked as TrafficGenerator), metadata, status: { requests: [] } });
    if (isDryRun) return object;
    if (this.entries.size >= generatorsMax)
      throw newStatusError(403, 'Forbidden', serverText('the lab runs at most {0} TrafficGenerators', generatorsMax));

    const loading = import('./traffic-sender.ts');
    machineClock.holdFor?.(loading);
    const sender = await (await loading).createSender(object, this.tools);
    if (object.spec.perSecond === undefined) return { ...object, status: { requests: await sender.sendOnce() } };

    const unwatchedTimer = machineClock.schedule(unwatchedMsMax, () => void this.delete(name));
    this.entries.set(name, { object, sender, unwatchedTimer });
    this.notify('ADDED', object, []);
    return object;
  }

  /** It sends no more, and goes when the requests under way have ended. */
  async delete(name: string): Promise<void> {
    const entry = this.entries.get(name);
    entry?.sender.stop();
    if (entry !== undefined) this.begin(entry);
  }

  watch(listener: (events: readonly WatchEvent[]) => void, fieldSelector = ''): Disposable {
    const name = /^metadata\.name==?([^,]+)$/.exec(fieldSelector)?.[1];
    const entry = this.entries.get(name ?? '');
    // No name comes back, so the client would wait in vain.
    if (name !== undefined && entry === undefined)
      throw newStatusError(404, 'NotFound', `trafficgenerators "${name}" not found`);
    const subscription = this.events.event(listener);
    if (entry?.unwatchedTimer === undefined) return subscription;
    this.begin(entry);
    return toDisposable(() => {
      subscription.dispose();
      entry.sender.dispose();
    });
  }

  dispose(): void {
    for (const { sender, unwatchedTimer } of this.entries.values()) {
      unwatchedTimer?.dispose();
      sender.dispose();
    }
    this.events.dispose();
  }

  private begin(entry: Entry): void {
    const { object, sender, unwatchedTimer } = entry;
    if (unwatchedTimer === undefined) return;
    unwatchedTimer.dispose();
    entry.unwatchedTimer = undefined;
    void sender
      .sendSteadily((requests) => this.notify('MODIFIED', object, requests))
      .then((requests) => {
        this.entries.delete(object.metadata.name);
        this.notify('DELETED', object, requests);
      });
  }

  private notify(type: 'ADDED' | 'MODIFIED' | 'DELETED', of: TrafficGenerator, requests: readonly SentRequest[]): void {
    const metadata = { ...of.metadata, resourceVersion: String(++this.revision) };
    const object: TrafficGenerator = Object.freeze({ ...of, metadata, status: { requests } });
    this.events.fire([{ type, object }]);
  }
}
