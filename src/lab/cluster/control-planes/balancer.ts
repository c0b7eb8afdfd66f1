import {
  createDeferred,
  type Deferred,
  type Disposable,
  Emitter,
  serverText,
  toDisposable,
} from '../../../base/index.ts';
import { newStatusError, type ResourceName, type StatusError } from '../../../kubernetes/api/index.ts';
import { type Aggregator, type ApiServer, isLabDoor, type UserInfo } from '../../../control-plane/apiserver/index.ts';
import type { Transport, WatchEvent, WatchSink } from '../../../kubernetes/client/index.ts';

const noServerText = serverText('the load balancer finds no API server that runs. To see why: kubectl get raftmembers');

type StartWatch = (server: ApiServer, sink: WatchSink) => Disposable;

/** An API server that gets requests. */
interface Target {
  readonly name: string | undefined;
  readonly server: ApiServer;
  readonly watches: Set<TargetWatch>;
  readonly subscriptions: readonly Disposable[];
  isOut: boolean;
}

/** The load balancer in front of the API servers. A connection stays with one server until that is taken out. */
export class Balancer {
  /** Fires when the served resources may have changed. */
  private readonly changed = new Emitter<void>();
  private targets: readonly Target[] = [];
  private turn = 0;
  /** The last server that got requests. Also after it has stopped, it answers for the lab's own objects. */
  private door!: ApiServer;
  private held: Deferred<void> | undefined;
  private readonly outage: () => string | undefined;

  /** While outage gives a reason, the servers get only the lab's own requests. Call `set` when that changes. */
  constructor(outage: () => string | undefined = () => undefined) {
    this.outage = outage;
  }

  /** Sets the servers that get requests, with the names that they show. The watches on all others end. */
  set(healthy: ReadonlyMap<ApiServer, string | undefined>): void {
    const servers: typeof healthy = this.outage() === undefined ? healthy : new Map();
    this.door = healthy.keys().next().value ?? this.door;
    const before = this.targets;
    if (before.length === servers.size && before.every(({ server }) => servers.has(server))) return;
    const notify = () => this.changed.fire();
    this.targets = Array.from(servers, ([server, name]) => {
      const known = before.find((target) => target.server === server);
      if (known !== undefined) return known;
      const subscriptions = [server.resources.onChange(notify), server.aggregator.onChange(notify)];
      return { name, server, watches: new Set(), subscriptions, isOut: false };
    });
    const gone = before.filter(({ server }) => !servers.has(server));
    for (const target of gone) target.isOut = true;
    for (const { watches, subscriptions } of gone) {
      for (const subscription of subscriptions) subscription.dispose();
      for (const watch of [...watches]) watch.end();
    }
    notify();
  }

  has(server: ApiServer | undefined): boolean {
    return this.targets.some((target) => target.server === server);
  }

  /** Until disposed, requests that find no server wait instead of failing. */
  hold(): Disposable {
    const held = (this.held = createDeferred<void>());
    return toDisposable(() => {
      this.held = undefined;
      held.resolve();
    });
  }

  /** A new connection. It looks like one API server. */
  connect(): ApiServer {
    const pick = this.newPicker();
    const now = () => pick()?.server ?? this.door;
    const aggregator: Aggregator = {
      get isUsed() {
        return now().aggregator.isUsed;
      },
      route: (group, version) => now().aggregator.route(group, version),
      builtIn: (group, version) => now().aggregator.builtIn(group, version),
      metricsReader: (request) => now().aggregator.metricsReader(request),
      all: () => now().aggregator.all(),
      onChange: this.changed.event,
    };
    return {
      start: async () => undefined, // the control planes start and stop their servers
      stop: () => undefined,
      connect: () => this.connect(),
      servedBy: () => pick()?.name,
      transportFor: (user) => this.transportFor(user),
      serve: (call) => this.send(pick, call, (server) => server.serve(call)),
      request: (user, request) => this.send(pick, request, (server) => server.request(user, request)),
      serveWatch: (call, sink) => this.watch(pick, call, sink, (server, own) => server.serveWatch(call, own)),
      watch: (user, request, sink) =>
        this.watch(pick, request, sink, (server, own) => server.watch(user, request, own)),
      noteUnauthenticated: (call, error) => pick()?.server.noteUnauthenticated(call, error),
      noteForbidden: (call, attributes) => pick()?.server.noteForbidden?.(call, attributes),
      authorize: (user, attributes) => now().authorize(user, attributes),
      admitConnect: (call, options) => now().admitConnect(call, options),
      authenticateToken: (token) => now().authenticateToken(token),
      impersonate: (user, wanted, attributes) => now().impersonate(user, wanted, attributes),
      auditor: () => now().auditor?.(),
      outage: this.outage,
      writeFailure: () => now().writeFailure(),
      catchUp: () => pick()?.server.catchUp?.(),
      startHooks: () => now().startHooks?.() ?? [],
      objectCounts: () => now().objectCounts?.() ?? [],
      resources: {
        get: (group, version, resource) => now().resources.get(group, version, resource),
        find: (group, version, resource) => now().resources.find(group, version, resource),
        all: () => now().resources.all(),
        onChange: this.changed.event,
      },
      aggregator,
      get flowControl() {
        return pick()?.server.flowControl;
      },
    };
  }

  private transportFor(user: UserInfo): Transport {
    const pick = this.newPicker();
    let target: Target | undefined;
    let direct: Transport | undefined;
    return {
      request: (request) => {
        if (target === undefined || target.isOut) direct = (target = pick())?.server.transportFor(user);
        return (
          direct?.request(request) ?? this.send(pick, request, (server) => server.transportFor(user).request(request))
        );
      },
      watch: (request, sink) => this.watch(pick, request, sink, (server, own) => server.watch(user, request, own)),
    };
  }

  /** Returns a function that gives the server of one connection. The servers take turns. */
  private newPicker(): () => Target | undefined {
    let target: Target | undefined;
    return () => {
      if (target === undefined || target.isOut) target = this.targets[this.turn++ % this.targets.length];
      return target;
    };
  }

  private send<T>(
    pick: () => Target | undefined,
    request: ResourceName,
    through: (server: ApiServer) => Promise<T>,
  ): Promise<T> {
    const target = pick();
    if (target !== undefined) return through(target.server);
    if (this.isForDoor(request)) return through(this.door);
    return this.held?.promise.then(() => this.send(pick, request, through)) ?? Promise.reject(this.newRefusal());
  }

  private watch(pick: () => Target | undefined, request: ResourceName, sink: WatchSink, start: StartWatch): Disposable {
    const target = pick();
    if (this.isForDoor(request)) return start(target?.server ?? this.door, sink);
    if (target !== undefined) return new TargetWatch(target, sink, start);
    let later: Disposable | undefined;
    let isDisposed = false;
    const { held } = this;
    void Promise.resolve(held?.promise).then(() => {
      if (isDisposed) return;
      if (held === undefined && pick() === undefined) sink.onClose(this.newRefusal());
      else later = this.watch(pick, request, sink, start);
    });
    return toDisposable(() => {
      isDisposed = true;
      later?.dispose();
    });
  }

  private isForDoor({ group, version, resource }: ResourceName): boolean {
    // A Fault may be what keeps the API down.
    if (group === 'lab.drydock.dev' && this.outage() !== undefined && this.held === undefined) return true;
    return isLabDoor(this.door.resources.get(group, version, resource));
  }

  private newRefusal(): StatusError {
    return newStatusError(503, 'ServiceUnavailable', this.outage() ?? noServerText);
  }
}

/** A watch that ends when its server is taken out. */
class TargetWatch implements WatchSink, Disposable {
  private readonly watches: Set<TargetWatch>;
  private readonly sink: WatchSink;
  private readonly watch: Disposable;

  constructor({ server, watches }: Target, sink: WatchSink, start: StartWatch) {
    this.watches = watches.add(this);
    this.sink = sink;
    this.watch = start(server, this);
  }

  onEvents(events: readonly WatchEvent[]): void {
    this.sink.onEvents(events);
  }

  onClose(error: StatusError | undefined): void {
    this.watches.delete(this);
    this.sink.onClose(error);
  }

  end(): void {
    if (!this.watches.has(this)) return;
    this.dispose();
    this.sink.onClose(undefined);
  }

  dispose(): void {
    this.watches.delete(this);
    this.watch.dispose();
  }
}
