import { createMutex, type Disposable, DisposableStore, Emitter, serverText } from '../../../base/index.ts';
import { quorumAmong } from '../../../kubernetes/api/index.ts';
import type { ApiServer } from '../../../control-plane/apiserver/index.ts';
import type { Etcd, Member, Members, MemberTrouble, MessageView, Store } from '../../../control-plane/etcd/index.ts';
import type { Clock } from '../../../platform/index.ts';
import { Balancer } from './balancer.ts';
import type { LeadingComponents } from './leader-elected-components.ts';
import { Ensemble } from './etcd-members.ts';
import { logElections } from './etcd-log.ts';
import { checkMs } from './health-check.ts';
import type { Holds } from './holds.ts';
import { outageText } from './outage.ts';
import { Plane, type PlaneDeps, planeNumber } from './plane.ts';

/** Before the API servers stop, their requests get this much time. Kubernetes: --shutdown-delay-duration. */
const drainMs = 100;
/** After a replacement, requests wait at most so long for the new API servers. */
const startMsMax = 15_000;
/** When the cluster stops, the components get so long to give their Leases back. */
const resignMsMax = 1000;

/**
 * - down: at the start, and while etcd is replaced. The API servers get no requests, and nothing starts by itself.
 * - up: `update` keeps everything as it is wanted.
 * - stopped: for good.
 */
type Phase = 'down' | 'up' | 'stopped';

/**
 * All control planes of a cluster. Everybody else sees them as one API server.
 *
 * It works like a controller. A trouble, a change of size or a health check only notes what is wanted: in `phase`, or in
 * a Plane's `isSwitchedOff`, `isLeaving` and health. Then `update` makes the load balancer, the API servers and their
 * components so. Read `update` first.
 */
export class ControlPlanes {
  private readonly balancer = new Balancer(() => outageText(this.holds, this.deps.node));
  private readonly labBalancer = new Balancer();
  /** The load balancer. */
  readonly apiServer: ApiServer = this.balancer.connect();
  /** For the lab itself. It also answers while no container holds the API server, so that faults begin and end. */
  readonly labServer: ApiServer = this.labBalancer.connect();
  /** All control planes follow the manifests of the one node that they are on. */
  readonly holds: Holds;
  planes: readonly Plane[] = [];
  private readonly changed = new Emitter<void>();
  /** Fires when members or control planes have come, gone, stopped or started, and when the quorum is lost or back. */
  readonly onChange = this.changed.event;
  /** Adds a line to the log of a member's pod. */
  readonly logOfMember = (member: string, line: string) => this.deps.logsOf(planeNumber(member)).etcd.info(line);
  /** Undefined if etcd is outside of the lab. */
  private readonly ensemble: Ensemble | undefined;
  private readonly clock: Clock;
  private readonly deps: PlaneDeps;
  /** Changes run one after the other. */
  private readonly inTurn = createMutex();
  /** Troubles keep their order, also those that do not wait for a change. */
  private readonly troublesInTurn = createMutex();
  private components: Partial<LeadingComponents> = {};
  /** The health checks and the log of elections. They run only with Raft. */
  private checking: DisposableStore | undefined;
  private phase: Phase = 'down';
  /** At the last health check. */
  private hadQuorum = true;

  /** A store is an etcd outside of the lab, which its owner closes. The clock is the machine's. */
  constructor(etcd: Ensemble | Store, clock: Clock, deps: PlaneDeps) {
    this.clock = clock;
    this.deps = deps;
    this.holds = deps.holds;
    this.holds.onChange(() => this.update());
    if (etcd instanceof Ensemble) this.ensemble = etcd;
    else this.planes = [this.newPlane(etcd)];
    this.followMembers();
  }

  // What others can see.

  /** Undefined if etcd is outside of the lab. There are new ones after each change between one and more. */
  get members(): Members | undefined {
    return this.ensemble?.members;
  }

  /** How many members must agree. */
  get quorum(): number {
    return quorumAmong(this.planes.filter((plane) => plane.isVoter).length);
  }

  get hasQuorum(): boolean {
    return this.planes.filter((plane) => plane.isVoter && plane.isReachable).length >= this.quorum;
  }

  /** The store of the member that knows the most. */
  get store(): Store {
    const reachable = this.planes.filter((plane) => plane.isReachable);
    const stores = (reachable.length > 0 ? reachable : this.planes).map((plane) => plane.store);
    return stores.reduce((best, store) => (store.status().revision > best.status().revision ? store : best));
  }

  isServing({ server }: Plane): boolean {
    return this.balancer.has(server);
  }

  /** Calls back after onChange, and when the status or the log of a member has changed. */
  observe(listener: () => void): Disposable {
    const subscriptions = new DisposableStore();
    subscriptions.add(this.onChange(listener));
    const onNews = (message?: MessageView) => {
      // A call without a message says that a status or a log has changed.
      if (message === undefined) listener();
    };
    if (this.ensemble !== undefined) subscriptions.add(this.ensemble.observe(onNews));
    return subscriptions;
  }

  /** Calls back with each message between members. Undefined if etcd is outside of the lab. */
  observeMessages(listener: (message: MessageView) => void): Disposable | undefined {
    return this.ensemble?.observe((message) => message && listener(message));
  }

  // Starting, running and stopping.

  /** Resolves when all API servers serve. If it rejects, call stop(). */
  async start(): Promise<void> {
    for (const plane of this.planes) await plane.powerOn();
    this.phase = 'up';
    this.update();
  }

  /** Says which components run on each control plane. */
  run(components: Partial<LeadingComponents>): void {
    this.components = components;
    this.update();
  }

  /** Stops everything, and closes the members. */
  async stop(): Promise<void> {
    this.phase = 'stopped';
    await this.inTurn(async () => {
      this.checking?.dispose();
      const resigning = Promise.all(this.planes.map((plane) => plane.resign()));
      if (this.planes.length > 1 && this.hasQuorum) await waitAtMost(this.clock, resignMsMax, resigning);
      for (const plane of this.planes) plane.powerOff();
      this.balancer.set(new Map());
      this.labBalancer.set(new Map());
      await this.members?.close();
    });
  }

  /** Makes the load balancer and the control planes as they should be now. */
  private update(): void {
    if (this.phase === 'stopped') return;
    const healthy = this.phase === 'up' ? this.planes.filter((plane) => plane.isHealthy) : [];
    const nameOf = ({ number }: Plane) => (this.planes.length === 1 ? undefined : `kube-apiserver-${number}`);
    const servers = new Map(healthy.map((plane) => [plane.server as ApiServer, nameOf(plane)]));
    this.labBalancer.set(servers);
    this.balancer.set(servers);
    if (this.phase === 'up') {
      for (const plane of this.planes) void plane.powerAsWanted();
      for (const plane of this.planes) if (!plane.isLeaving) plane.run(this.components);
    }
    this.changed.fire();
  }

  /** Gives each member a control plane, and runs the checks if there is Raft. Returns true if any has come or gone. */
  private followMembers(): boolean {
    const { ensemble, planes: before } = this;
    if (ensemble === undefined) return false;
    this.planes = ensemble.members
      .list()
      .map((each) => before.find(({ member }) => member === each) ?? this.newPlane(each.etcd, each));
    const gone = before.filter((plane) => !this.planes.includes(plane));
    for (const plane of gone) plane.powerOff();
    if (ensemble.hasRaft) this.checking ??= this.startChecks(ensemble.members);
    else {
      this.checking?.dispose();
      this.checking = undefined;
    }
    return gone.length > 0 || before.length !== this.planes.length;
  }

  private newPlane(store: Store, member?: Member): Plane {
    return new Plane(store, member, this.deps, () => queueMicrotask(() => this.update()));
  }

  private startChecks(members: Members): DisposableStore {
    const checking = new DisposableStore();
    checking.add(logElections(members, this.logOfMember));
    const check = () => {
      timer = this.clock.schedule(checkMs, check);
      if (this.phase === 'up') this.checkHealth();
    };
    let timer = this.clock.schedule(checkMs, check);
    checking.add({ dispose: () => timer.dispose() });
    return checking;
  }

  private checkHealth(): void {
    const hasNewMembers = this.followMembers(); // etcdctl can add and remove them
    const { hasQuorum, hadQuorum } = this;
    const changes = this.planes.filter((plane) => plane.check(hasQuorum));
    this.hadQuorum = hasQuorum;
    if (hasNewMembers || hasQuorum !== hadQuorum || changes.length > 0) this.update();
  }

  // The trouble of one member.

  /** Replaces a member's trouble. If it stops or pauses, its whole control plane does. Rejects with a StoreError. */
  setTrouble(name: string, trouble: MemberTrouble): Promise<void> {
    const stops = trouble.state !== undefined;
    const find = () => this.planes.find(({ member }) => member?.name === name);
    // A control plane goes off before its member does, and comes on after it.
    const apply = async () => {
      const plane = find();
      if (plane !== undefined && stops && this.ensemble?.hasRaft) plane.isSwitchedOff = true;
      this.update();
      await this.members?.setTrouble(name, trouble);
      if (plane !== undefined && !stops) plane.isSwitchedOff = false;
      this.update();
    };
    return this.troublesInTurn(() => {
      const staysOn = this.phase === 'up' && !stops && find()?.isSwitchedOff === false;
      // What stops and starts nothing does not wait for a change of etcd, which may itself wait for this repair.
      return staysOn ? apply() : this.inTurn(apply);
    });
  }

  // Changes of the whole etcd.

  /**
   * Stops all API servers and their components, changes etcd, and starts them again. Requests wait meanwhile, watches
   * end, and pods run on. Rejects without a quorum, and if the change does.
   */
  replace(change: (etcd: Etcd) => Promise<void>): Promise<void> {
    return this.withQuorum((ensemble) => this.whileDown(() => change(ensemble.newest())));
  }

  /** Changes the number of control planes. Between one and more, it is a replacement. Rejects without a quorum. */
  scale(count: number): Promise<void> {
    return this.withQuorum(async (ensemble) => {
      const resize = () => ensemble.resize(count, (member) => this.retire(member));
      try {
        await (ensemble.needsMove(count) ? this.whileDown(resize) : resize());
      } finally {
        for (const plane of this.planes) plane.isLeaving = false;
        this.followMembers();
        this.update();
      }
    });
  }

  /** Why etcd can't be changed as a whole now, or undefined if it can. */
  refusal(): string | undefined {
    if (this.ensemble === undefined) return serverText('this cluster uses an etcd outside of the lab');
    if (this.phase === 'stopped') return 'the cluster has stopped';
    if (this.hasQuorum || this.phase === 'down') return undefined;
    return serverText(
      'etcd has no quorum: {0} of its {1} members must be in touch. To see them: kubectl get raftmembers',
      this.quorum,
      this.planes.length,
    );
  }

  private withQuorum(change: (ensemble: Ensemble) => Promise<void>): Promise<void> {
    return this.inTurn(async () => {
      const refusal = this.refusal();
      if (refusal !== undefined || this.ensemble === undefined) throw new Error(refusal);
      await change(this.ensemble);
    });
  }

  /** Does work while no API server runs. The load balancer holds the requests. */
  private async whileDown(work: () => Promise<void>): Promise<void> {
    const waits = [this.balancer.hold(), this.labBalancer.hold()];
    this.phase = 'down';
    await this.drain(this.planes);
    try {
      await work();
    } finally {
      this.followMembers();
      // stop() may have ended this phase during the work, or may do so during the start.
      if (this.phase === 'down') {
        await waitAtMost(this.clock, startMsMax, Promise.all(this.planes.map((plane) => plane.powerAsWanted())));
        if (this.phase === 'down') this.phase = 'up';
      }
      this.update();
      for (const wait of waits) wait.dispose();
    }
  }

  /** Takes the control plane of a member out of the load balancer, and switches it off. */
  private async retire(member: Member): Promise<void> {
    const plane = this.planes.find((each) => each.member === member);
    if (plane === undefined) return;
    plane.isLeaving = true;
    await this.drain([plane]);
  }

  /** Lets requests end and components give their Leases back, then cuts the power. */
  private async drain(planes: readonly Plane[]): Promise<void> {
    this.update();
    await Promise.all([this.clock.sleep(drainMs), ...planes.map((plane) => plane.resign())]);
    for (const plane of planes) plane.powerOff();
  }
}

async function waitAtMost(clock: Clock, limitMs: number, work: Promise<unknown>): Promise<void> {
  const done = new AbortController();
  await Promise.race([work, clock.sleep(limitMs, done.signal)]);
  done.abort();
}
