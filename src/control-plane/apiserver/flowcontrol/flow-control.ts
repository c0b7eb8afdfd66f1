import type { Disposable, MetricsWriter } from '../../../base/index.ts';
import type { FlowSchema, PriorityLevelConfiguration } from '../../../kubernetes/api/index.ts';
import type { Transport } from '../../../kubernetes/client/index.ts';
import type { Clock, Random } from '../../../platform/index.ts';
import type { RequestInfo, UserInfo } from '../attributes.ts';
import type { ResourceCache } from '../watchcache/index.ts';
import { bootstrapPriorityLevels } from './bootstrap-configuration.ts';
import { DanglingConditions } from './dangling.ts';
import { ensureConfiguration } from './ensure-configuration.ts';
import { FlowMetrics } from './flow-metrics.ts';
import { type Flow, Flows } from './flows.ts';
import { adjustBorrowing, divideSeats, isUsable, newPriorityLevel, type PriorityLevel } from './priority-level.ts';
import type { FlowRequest } from './queue-set.ts';
import { WatchCounts } from './watch-counts.ts';
import { estimateWork, type EstimateSources, type ObjectStats, type Query } from './work-estimate.ts';

/** The sum of Kubernetes' --max-requests-inflight (400) and --max-mutating-requests-inflight (200). */
const serverSeats = 600;
const borrowingMs = 10_000;
const ensureMs = 60_000;
const retryMs = 1000;
/** If a flow schema's condition was written too often, the next try comes after 30 to 75 s. */
const conditionRetryMs = 30_000;
const conditionRetrySpreadMs = 45_000;
/** A request waits in a queue for at most this time. Kubernetes: a quarter of --request-timeout. */
const defaultWaitMsMax = 15_000;

export interface FlowControlSources {
  readonly clock: Clock;
  readonly random: Random;
  readonly transport: Transport;
  readonly flowSchemas: ResourceCache;
  readonly priorityLevels: ResourceCache;
  /** The number and size of a resource's objects. Returns undefined if the resource is not served. */
  readonly stats: (group: string, resource: string) => ObjectStats | undefined;
}

/** The result for one request. */
export interface FlowTicket {
  /** '' if the object is not in the store. */
  readonly flowSchemaUid: string;
  readonly priorityLevelUid: string;
  /** Whether the request may run. A promise if it has to wait. */
  readonly admitted: boolean | Promise<boolean>;
  /** How long the client should wait if the request was refused. */
  readonly retryAfterSeconds: number;
  /** Must be called once, after the answer is sent or the watch has started. Does nothing for refused requests. */
  finish(): void;
}

class Ticket implements FlowTicket {
  readonly admitted: boolean | Promise<boolean>;
  private readonly flow: Flow;
  private readonly request: FlowRequest;
  private readonly finished: (flow: Flow, request: FlowRequest) => void;

  constructor(
    flow: Flow,
    admitted: boolean | Promise<boolean>,
    request: FlowRequest,
    finished: (flow: Flow, request: FlowRequest) => void,
  ) {
    this.admitted = admitted;
    this.flow = flow;
    this.request = request;
    this.finished = finished;
  }

  get flowSchemaUid(): string {
    return this.flow.schema.metadata.uid ?? '';
  }

  get priorityLevelUid(): string {
    return this.flow.level.configuration.metadata.uid ?? '';
  }

  get retryAfterSeconds(): number {
    return this.flow.level.retryAfter.seconds;
  }

  finish(): void {
    this.finished(this.flow, this.request);
  }
}

/** Priority and fairness: decides which requests run now and which ones wait. Kubernetes: util/flowcontrol. */
export class FlowControl {
  readonly watches = new WatchCounts();
  levels: ReadonlyMap<string, PriorityLevel> = new Map();
  private readonly sources: FlowControlSources;
  private readonly estimates: EstimateSources;
  private readonly metrics = new FlowMetrics();
  private readonly dangling: DanglingConditions;
  private readonly waiting = new Map<
    FlowRequest,
    { readonly level: PriorityLevel; readonly decide: (execute: boolean) => void }
  >();
  private flows!: Flows;
  private nominalSum = 0;
  private readonly timers = new Map<string | FlowRequest, Disposable>();
  private running = false;

  constructor(sources: FlowControlSources) {
    this.sources = sources;
    this.estimates = { stats: sources.stats, watchers: (request) => this.watches.interestedIn(request) };
    this.dangling = new DanglingConditions(sources.transport, sources.clock);
    this.digest();
  }

  /** Must be called after the caches are filled. From then on, the server's own objects are maintained. */
  start(): Disposable {
    const { flowSchemas, priorityLevels } = this.sources;
    this.running = true;
    flowSchemas.onChange((object, previous) => {
      const [next, old] = [object as FlowSchema | undefined, previous as FlowSchema | undefined];
      if (next?.spec !== old?.spec || next?.status !== old?.status) this.digestSoon();
    });
    priorityLevels.onChange((object, previous) => {
      const [next, old] = [object, previous] as (PriorityLevelConfiguration | undefined)[];
      if (next?.spec !== old?.spec) this.digestSoon();
    });
    this.digest();
    void this.ensure();
    this.after('borrowing', borrowingMs, () => this.adjust());
    return {
      dispose: () => {
        this.running = false;
        for (const timer of this.timers.values()) timer.dispose();
        this.timers.clear();
        for (const request of [...this.waiting.keys()]) this.giveUp(request);
      },
    };
  }

  /** Decides about a request. It waits for at most waitMsMax. */
  begin(user: UserInfo, info: RequestInfo, query: Query, waitMsMax = defaultWaitMsMax): FlowTicket {
    const { clock } = this.sources;
    const flow = this.flows.of(user, info);
    const { schema, level, counters, distinguisher } = flow;
    const estimate = estimateWork(info, query, level.requestSeatsMax, this.estimates);
    const nowMs = clock.elapsedMs();
    const facts = {
      flowSchemaName: schema.metadata.name,
      flowDistinguisher: distinguisher,
      userName: user.name,
      info,
      estimate,
    };
    const { request, rejected } = level.queues.start(facts, flow.hand, nowMs);
    counters.seats.observe(request.seats);
    const isLimited = level.configuration.spec.type !== 'Exempt';
    if (request.queue !== undefined && rejected === undefined)
      counters.queueLength.observe(request.queue.waiting.length + (request.state === 'executing' ? 1 : 0));
    let admitted: boolean | Promise<boolean> = request.state === 'executing';
    if (rejected !== undefined) {
      counters.rejected(rejected);
      level.retryAfter.noteDropped(clock.nowMs());
    } else if (admitted) this.noteDispatched(flow, isLimited ? 0 : undefined);
    else admitted = this.wait(flow, request, Math.min(waitMsMax, defaultWaitMsMax));
    return new Ticket(flow, admitted, request, this.finished);
  }

  write(writer: MetricsWriter): void {
    this.metrics.write(writer, this.levels.values());
  }

  /** Converts a moment of the clock's elapsedMs into a date. */
  dateOf(elapsedMs: number): number {
    const { clock } = this.sources;
    return clock.nowMs() - (clock.elapsedMs() - elapsedMs);
  }

  private wait(flow: Flow, request: FlowRequest, waitMsMax: number): Promise<boolean> {
    const { clock } = this.sources;
    return new Promise((resolve) => {
      const timer = clock.schedule(waitMsMax, () => this.giveUp(request));
      const decide = (execute: boolean) => {
        timer.dispose();
        this.waiting.delete(request);
        const waitedSeconds = (clock.elapsedMs() - request.arrivedMs) / 1000;
        if (execute) this.noteDispatched(flow, waitedSeconds);
        else {
          flow.counters.waitedInVain.observe(waitedSeconds);
          flow.counters.rejected('time-out');
          flow.level.retryAfter.noteDropped(clock.nowMs());
        }
        resolve(execute);
      };
      this.waiting.set(request, { level: flow.level, decide });
    });
  }

  /** Ends the wait of a request, because the time is over or the server stops. */
  private giveUp(request: FlowRequest): void {
    const waiting = this.waiting.get(request);
    if (waiting === undefined) return;
    waiting.level.queues.cancel(request, this.sources.clock.elapsedMs());
    waiting.decide(false);
  }

  private noteDispatched({ counters }: Flow, waitedSeconds: number | undefined): void {
    counters.dispatched.value++;
    if (waitedSeconds !== undefined) counters.waited.observe(waitedSeconds);
  }

  private readonly finished = ({ level, counters }: Flow, request: FlowRequest): void => {
    const { clock } = this.sources;
    const { queues } = level;
    const nowMs = clock.elapsedMs();
    if (request.state === 'waiting') {
      this.giveUp(request);
      return;
    }
    if (request.state !== 'executing') return;
    const isWatch = request.info.verb === 'watch' && request.info.path === undefined;
    (isWatch ? counters.executedWatch : counters.executed).observe((nowMs - request.startedMs) / 1000);
    const lingerSeconds = queues.finish(request, nowMs);
    if (lingerSeconds > 0) this.after(request, lingerSeconds * 1000, () => queues.release(request, clock.elapsedMs()));
    if (level.quiescing && queues.isIdle) this.digestSoon();
  };

  /** Reads the current configuration. Kubernetes: lockAndDigestConfigObjects. */
  private digest(): void {
    const nowMs = this.sources.clock.elapsedMs();
    const configured = this.sources.priorityLevels.objects.list({}) as PriorityLevelConfiguration[];
    const levels = new Map<string, PriorityLevel>();
    const use = (configuration: PriorityLevelConfiguration) => {
      const level =
        this.levels.get(configuration.metadata.name) ??
        newPriorityLevel(configuration, nowMs, (request) => this.waiting.get(request)?.decide(true));
      level.configuration = configuration;
      level.quiescing = false;
      levels.set(level.name, level);
    };
    for (const configuration of configured) if (isUsable(configuration)) use(configuration);
    const isKnown = new Set(levels.keys());
    for (const { object, mandatory } of bootstrapPriorityLevels) {
      const { name } = object.metadata;
      if (mandatory && !levels.has(name)) use(this.levels.get(name)?.configuration ?? object);
    }
    for (const level of this.levels.values()) {
      if (levels.has(level.name) || level.queues.isIdle) continue;
      level.quiescing = true;
      levels.set(level.name, level);
    }
    this.levels = levels;
    const schemas = this.sources.flowSchemas.objects.list({}) as FlowSchema[];
    const isDangling = ({ spec }: FlowSchema) => !isKnown.has(spec.priorityLevelConfiguration.name);
    const usable = schemas.filter((schema) => !isDangling(schema));
    this.flows = new Flows(usable, levels, this.metrics);
    this.nominalSum = divideSeats([...levels.values()], serverSeats);
    this.lendSeats(nowMs);
    if (!this.running) return;
    void this.dangling.update(schemas, isDangling).then((complete) => {
      if (complete) return;
      const delayMs = conditionRetryMs + this.sources.random.next() * conditionRetrySpreadMs;
      this.after('conditions', delayMs, () => this.digest());
    });
  }

  private digestSoon(): void {
    if (this.running && !this.timers.has('digest')) this.after('digest', 0, () => this.digest());
  }

  private lendSeats(nowMs: number): void {
    this.metrics.fairProportion = adjustBorrowing([...this.levels.values()], this.nominalSum, nowMs);
  }

  private adjust(): void {
    this.lendSeats(this.sources.clock.elapsedMs());
    this.after('borrowing', borrowingMs, () => this.adjust());
  }

  private async ensure(): Promise<void> {
    let delayMs = ensureMs;
    try {
      await ensureConfiguration(this.sources);
    } catch {
      delayMs = retryMs; // the store can't be reached
    }
    this.after('ensure', delayMs, () => void this.ensure());
  }

  private after(what: string | FlowRequest, delayMs: number, run: () => void): void {
    if (!this.running) return;
    this.timers.get(what)?.dispose();
    this.timers.set(
      what,
      this.sources.clock.schedule(delayMs, () => {
        this.timers.delete(what);
        run();
      }),
    );
  }
}
