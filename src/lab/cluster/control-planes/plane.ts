import { type Disposable, messageOf, MetricsRegistry } from '../../../base/index.ts';
import type { ApiServer, UserInfo } from '../../../control-plane/apiserver/index.ts';
import type { Transport } from '../../../kubernetes/client/index.ts';
import { isSharedStore, type Member, type Store } from '../../../control-plane/etcd/index.ts';
import type { ComponentLog } from '../component-log.ts';
import { type LeadingComponents, type LeadingName, leadingNames } from './leader-elected-components.ts';
import { HealthCheck } from './health-check.ts';
import type { Holds } from './holds.ts';

/** If nobody waits to take over, a Lease is renewed five times more rarely than upstream: each renewal is a write. */
const aloneRetryMs = 10_000;
/** With several control planes each renewal is a write on every member. Upstream renews every 2 s. */
const sharedRenewalMs = 5000;

/** The logs of what runs on a control plane, by the name of its pod. */
export type PlaneLogs = Readonly<Record<'etcd' | 'kube-apiserver' | LeadingName, ComponentLog>>;

/** What all control planes have in common. */
export interface PlaneDeps {
  /** The node whose name the components give as theirs. */
  readonly node: string;
  readonly holds: Holds;
  /** Returns the same logs each time for a number. */
  readonly logsOf: (number: number) => PlaneLogs;
  readonly createServer: (store: Store, log: ComponentLog) => ApiServer;
  readonly overTransport: (transport: Transport, user: UserInfo) => Transport;
}

/** 2 for the member etcd-2. */
export const planeNumber = (member: string) => Number(member.slice('etcd-'.length));

/**
 * One control plane: an API server on a member of etcd, a controller manager and a scheduler. As with kubeadm, the two
 * talk to their own API server, not to the load balancer. So they lose their Leases if their member is cut off.
 */
export class Plane {
  readonly number: number;
  readonly store: Store;
  /** Undefined if the lab uses an etcd outside of itself. */
  readonly member: Member | undefined;
  readonly logs: PlaneLogs;
  /** True while its member is stopped or paused. */
  isSwitchedOff = false;
  /** True while its member is being removed. */
  isLeaving = false;
  /** Undefined until it has started. */
  server: ApiServer | undefined;
  /** The components that hold their Lease. */
  readonly leases = new Set<LeadingName>();
  /** What each component has counted since it started. */
  readonly metrics = new Map<LeadingName, MetricsRegistry>();
  private readonly deps: PlaneDeps;
  private readonly onChange: () => void;
  private readonly health: HealthCheck;
  /** The API server from the moment when it begins to start. */
  private powered: ApiServer | undefined;
  private readonly components = new Map<LeadingName, Disposable>();
  /** The request that each component has sent when it stopped. It gives the Lease back. */
  private readonly lastRequests = new Map<LeadingName, Promise<unknown>>();

  /** onChange is called when its API server has started, and when one of its components gets or loses a Lease. */
  constructor(store: Store, member: Member | undefined, deps: PlaneDeps, onChange: () => void) {
    this.number = member === undefined ? 1 : planeNumber(member.name);
    this.store = store;
    this.member = member;
    this.logs = deps.logsOf(this.number);
    this.deps = deps;
    this.onChange = onChange;
    this.health = new HealthCheck(store);
  }

  get isReachable(): boolean {
    return this.member?.status().isReachable ?? true;
  }

  get isVoter(): boolean {
    return this.member?.status().role !== 'Learner';
  }

  /** True if the load balancer should send requests to it. */
  get isHealthy(): boolean {
    return this.server !== undefined && !this.isSwitchedOff && !this.isLeaving && this.health.isPassing;
  }

  /** Checks its health, and switches it off if its member has stopped by itself. Returns true if anything has changed. */
  check(hasQuorum: boolean): boolean {
    if (!this.isSwitchedOff && this.member?.status().failure !== undefined) {
      this.isSwitchedOff = true;
      return true;
    }
    const wasHealthy = this.isHealthy;
    this.health.run(hasQuorum, this.isReachable);
    return this.isHealthy !== wasHealthy;
  }

  /** Switches it on or off, as its member is. Resolves when a start has ended. A failed start is only logged. */
  async powerAsWanted(): Promise<void> {
    if (this.isSwitchedOff) this.powerOff();
    else if (this.powered === undefined && !this.isLeaving)
      await this.powerOn().catch((error) => this.logs['kube-apiserver'].error(messageOf(error)));
  }

  /** Starts the API server, which waits for a quorum. Also resolves if the power goes off meanwhile. */
  async powerOn(): Promise<void> {
    const { store, logs, onChange } = this;
    const server = (this.powered = this.deps.createServer(store, logs['kube-apiserver']));
    try {
      await server.start();
    } catch (error) {
      if (this.powered !== server) return;
      this.powerOff();
      throw error;
    }
    if (this.powered !== server) return;
    this.server = server;
    this.health.reset();
    logs.etcd.info(`serving ${store.status().keyCount} keys at revision ${store.status().revision}`);
    logs['kube-apiserver'].info('serving the API');
    onChange();
  }

  /** Ends everything at once. The Leases can't be given back any more, so the others must wait until they expire. */
  powerOff(): void {
    this.powered?.stop();
    this.powered = this.server = undefined;
    void this.resign();
  }

  runs(name: LeadingName): boolean {
    return this.components.has(name);
  }

  /** Runs these components, if they are on and the API server serves, and stops the others. */
  run(wanted: Partial<LeadingComponents>): void {
    const { server } = this;
    if (server === undefined) return;
    const { holds } = this.deps;
    for (const name of leadingNames) {
      const start = holds.missing === undefined && holds.isOn(name) ? wanted[name] : undefined;
      if (start === undefined) this.stop(name);
      else if (!this.runs(name)) this.components.set(name, this.start(name, start, server));
    }
  }

  /** Stops the components. Resolves when they have given their Leases back, or have failed to. */
  async resign(): Promise<void> {
    for (const name of leadingNames) this.stop(name);
    if (this.isReachable) await Promise.all(this.lastRequests.values());
  }

  private stop(name: LeadingName): void {
    const component = this.components.get(name);
    this.components.delete(name);
    component?.dispose();
  }

  private start(name: LeadingName, start: LeadingComponents[LeadingName], server: ApiServer): Disposable {
    const { node, overTransport } = this.deps;
    const log = this.logs[name];
    const isAlone = this.member === undefined || !isSharedStore(this.store);
    const onLeading = (isLeading: boolean) => {
      this.leases[isLeading ? 'add' : 'delete'](name);
      if (!isAlone) log.info(isLeading ? `successfully acquired lease kube-system/${name}` : 'stopped leading');
      this.onChange();
    };
    const transportFor = (user: UserInfo): Transport => {
      const transport = overTransport(server.transportFor(user), user);
      return {
        request: (request) => {
          const answer = transport.request(request);
          if (request.resource === 'leases' && !this.runs(name))
            this.lastRequests.set(name, Promise.allSettled([answer]));
          return answer;
        },
        watch: (request, sink) => transport.watch(request, sink),
      };
    };
    const identity = this.number === 1 ? node : `${node}_${this.number}`;
    const candidate = { identity, onLeading, ...(isAlone ? { retryMs: aloneRetryMs } : { sharedRenewalMs }) };
    if (!isAlone) log.info(`attempting to acquire leader lease kube-system/${name}...`);
    const metrics = new MetricsRegistry();
    this.metrics.set(name, metrics);
    return start({ transportFor, resources: server.resources, candidate, log, metrics });
  }
}
