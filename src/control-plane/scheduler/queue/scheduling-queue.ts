import { type Disposable, Heap } from '../../../base/index.ts';
import type { Clock } from '../../../platform/index.ts';
import type { PodInfo } from '../cache/pod-info.ts';
import type { ClusterChange, ClusterEvent, SchedulerPlugin } from '../framework/interface.ts';

/** A pod that waits for a node, or for its binding. */
export interface QueuedPod {
  info: PodInfo;
  /** How often the scheduler has tried to place it. */
  attempts: number;
  /** The time when it was added, or when its gates were opened. */
  enteredMs: number;
  /** The time when it was added, or of its last failure. */
  sinceMs: number;
  /** The plugins that rejected nodes in the last attempt. */
  rejectedBy: readonly SchedulerPlugin[];
  /** assumed: it counts on its node, but its binding has not arrived through the watch yet. */
  state: 'active' | 'backoff' | 'unschedulable' | 'gated' | 'deciding' | 'assumed';
  /** The number of its place in the active or the back-off queue. Its other tickets are invalid. */
  ticket: number | undefined;
}

/** What the queue asks and tells its scheduler. */
export interface QueueOwner {
  /** True if a plugin keeps the pod out of the queue. */
  isGated(info: PodInfo): boolean;
  /** A plugin's hint: false if the change can't make the pod fit. */
  mayHelp(plugin: SchedulerPlugin, info: PodInfo, change: ClusterChange): boolean;
  /** A pod may be ready for pop(). */
  onActive(): void;
  /** A pod has entered the queue of its state. The cause is a ClusterEvent, or a step of the queue. */
  onEnter(state: QueuedPod['state'], cause: string): void;
}

interface Ticket {
  readonly queued: QueuedPod;
  readonly sequence: number;
  readonly priority: number;
  readonly atMs: number;
}

/** The defaults of podInitialBackoffSeconds, podMaxBackoffSeconds, podMaxInUnschedulablePodsDuration and its check. */
const backoffMsInitial = 1000;
const backoffMsMax = 10_000;
const unschedulableMsMax = 300_000;
const leftoverCheckMs = 30_000;
/** With more events of one kind at once, the hints would cost more than a new attempt. */
const hintedChangesMax = 16;

/**
 * The pods that wait for a node. Kubernetes: scheduler/backend/queue.
 * - pop() returns active pods by priority, then by age.
 * - A pod that did not fit is tried again after an event that can help: each plugin that rejected nodes lists such
 *   events, and its hint looks at each. The pod also waits for its back-off (1 s, doubled up to 10 s). After 5 minutes
 *   it is tried again without an event.
 * - A gated pod waits until a change of the pod lets it in.
 * The queue collects events until the next pop(), so that many events need only one pass over the waiting pods.
 */
export class SchedulingQueue implements Disposable {
  private readonly clock: Clock;
  private readonly owner: QueueOwner;
  private readonly pods = new Map<string, QueuedPod>();
  private readonly unschedulable = new Set<QueuedPod>();
  /** The unschedulable pods by the events that they wait for, so that other events cost nothing. */
  private readonly awaiting = new Map<ClusterEvent, Set<QueuedPod>>();
  private readonly active = new Heap<Ticket>(comesFirst);
  private readonly backoff = new Heap<Ticket>(
    (a, b) => a.atMs < b.atMs || (a.atMs === b.atMs && a.sequence < b.sequence),
  );
  private readonly moves = new Map<ClusterEvent, ClusterChange[]>();
  private sequence = 0;
  private backoffTimer: Disposable | undefined;
  private leftoverTimer: Disposable | undefined;

  constructor(clock: Clock, owner: QueueOwner) {
    this.clock = clock;
    this.owner = owner;
  }

  all(): Iterable<QueuedPod> {
    return this.pods.values();
  }

  get(key: string): QueuedPod | undefined {
    return this.pods.get(key);
  }

  /** Adds a pod without a node. */
  add(info: PodInfo): void {
    const nowMs = this.clock.elapsedMs();
    const queued: QueuedPod = {
      info,
      attempts: 0,
      enteredMs: nowMs,
      sinceMs: nowMs,
      rejectedBy: noPlugins,
      state: 'gated',
      ticket: undefined,
    };
    this.delete(info.key);
    this.pods.set(info.key, queued);
    if (!this.owner.isGated(info)) this.activate(queued, 'PodAdd');
  }

  /** Updates a waiting pod. specChanged: the change may make it fit. */
  update(info: PodInfo, specChanged: boolean): void {
    const queued = this.pods.get(info.key);
    if (queued === undefined) return this.add(info);
    const priorityChanged = queued.info.priority !== info.priority;
    queued.info = info;
    if (queued.state === 'gated') {
      if (this.owner.isGated(info)) return;
      queued.enteredMs = this.clock.elapsedMs();
      this.activate(queued, 'PodUpdate');
    } else if (queued.state === 'unschedulable' && specChanged) this.release(queued, 'PodUpdate');
    else if (queued.state === 'active' && priorityChanged) this.activate(queued, 'PodUpdate');
  }

  /** Removes a pod that has got a node or was deleted. Returns it, if it was here. */
  delete(key: string): QueuedPod | undefined {
    const queued = this.pods.get(key);
    if (queued === undefined) return undefined;
    this.pods.delete(key);
    queued.ticket = undefined;
    this.stopWaiting(queued);
    return queued;
  }

  /** Takes the next pod. Afterwards set its state to assumed, or call delete, fail or retry. */
  pop(): QueuedPod | undefined {
    this.carryOutMoves();
    for (let ticket = this.active.pop(); ticket !== undefined; ticket = this.active.pop()) {
      const { queued } = ticket;
      if (queued.ticket !== ticket.sequence) continue;
      queued.ticket = undefined;
      queued.state = 'deciding';
      queued.attempts++;
      return queued;
    }
    return undefined;
  }

  /** Puts a pod back that fits on no node. */
  fail(queued: QueuedPod, rejectedBy: readonly SchedulerPlugin[]): void {
    if (this.pods.get(queued.info.key) !== queued) return;
    queued.sinceMs = this.clock.elapsedMs();
    queued.rejectedBy = rejectedBy;
    queued.state = 'unschedulable';
    this.unschedulable.add(queued);
    this.owner.onEnter('unschedulable', 'ScheduleAttemptFailure');
    // No plugin has refused the pod if there is no node at all.
    for (const event of rejectedBy.length === 0 ? (['NodeAdd'] as const) : rejectedBy.flatMap(({ retryOn }) => retryOn))
      this.awaiting.set(event, (this.awaiting.get(event) ?? new Set()).add(queued));
    this.leftoverTimer ??= this.clock.schedule(leftoverCheckMs, () => this.releaseLeftovers());
  }

  /** Tries a pod again after its back-off, because of another failure, such as a refused binding. */
  retry(queued: QueuedPod): void {
    if (this.pods.get(queued.info.key) !== queued) return;
    queued.sinceMs = this.clock.elapsedMs();
    this.release(queued, 'ScheduleAttemptFailure');
  }

  /** Reports an event after which waiting pods may fit. */
  move(event: ClusterEvent, about?: Omit<ClusterChange, 'event'>): void {
    if ((this.awaiting.get(event)?.size ?? 0) === 0) return;
    const changes = this.moves.get(event) ?? [];
    if (changes.length <= hintedChangesMax) changes.push({ event, ...about });
    this.moves.set(event, changes);
    this.owner.onActive();
  }

  dispose(): void {
    this.backoffTimer?.dispose();
    this.leftoverTimer?.dispose();
    for (const queued of this.pods.values()) queued.ticket = undefined;
    this.pods.clear();
    this.unschedulable.clear();
    this.awaiting.clear();
  }

  private carryOutMoves(): void {
    if (this.moves.size === 0) return;
    for (const [event, changes] of this.moves)
      for (const queued of this.awaiting.get(event) ?? []) {
        const isHelped = (plugin: SchedulerPlugin) =>
          plugin.retryOn.includes(event) && changes.some((change) => this.owner.mayHelp(plugin, queued.info, change));
        if (changes.length > hintedChangesMax || queued.rejectedBy.length === 0 || queued.rejectedBy.some(isHelped))
          this.release(queued, event);
      }
    this.moves.clear();
  }

  private stopWaiting(queued: QueuedPod): void {
    if (this.unschedulable.size > 0 && this.unschedulable.delete(queued))
      for (const pods of this.awaiting.values()) pods.delete(queued);
  }

  /** Makes a pod active, now or after its back-off. */
  private release(queued: QueuedPod, cause: string): void {
    this.stopWaiting(queued);
    const atMs = queued.sinceMs + Math.min(backoffMsMax, backoffMsInitial * 2 ** (queued.attempts - 1));
    if (atMs <= this.clock.elapsedMs()) return this.activate(queued, cause);
    queued.state = 'backoff';
    this.owner.onEnter('backoff', cause);
    const ticket = this.newTicket(queued, atMs);
    this.backoff.push(ticket);
    if (this.backoff.peek() === ticket) this.planBackoff();
  }

  private activate(queued: QueuedPod, cause: string): void {
    queued.state = 'active';
    this.owner.onEnter('active', cause);
    this.stopWaiting(queued);
    this.active.push(this.newTicket(queued, queued.sinceMs));
    this.owner.onActive();
  }

  private newTicket(queued: QueuedPod, atMs: number): Ticket {
    queued.ticket = this.sequence++;
    return { queued, sequence: queued.ticket, priority: queued.info.priority, atMs };
  }

  private planBackoff(): void {
    this.backoffTimer?.dispose();
    const first = this.backoff.peek();
    this.backoffTimer = first && this.clock.schedule(first.atMs - this.clock.elapsedMs(), () => this.endBackoffs());
  }

  private endBackoffs(): void {
    const nowMs = this.clock.elapsedMs();
    for (let next = this.backoff.peek(); next !== undefined && next.atMs <= nowMs; next = this.backoff.peek()) {
      this.backoff.pop();
      if (next.queued.ticket === next.sequence) this.activate(next.queued, 'BackoffComplete');
    }
    this.planBackoff();
  }

  private releaseLeftovers(): void {
    const nowMs = this.clock.elapsedMs();
    for (const queued of [...this.unschedulable])
      if (nowMs - queued.sinceMs >= unschedulableMsMax) this.release(queued, 'UnschedulableTimeout');
    this.leftoverTimer =
      this.unschedulable.size === 0 ? undefined : this.clock.schedule(leftoverCheckMs, () => this.releaseLeftovers());
  }
}

const noPlugins: readonly SchedulerPlugin[] = [];

/** True if a comes before b: by priority, then by time. Kubernetes: plugins/queuesort, PrioritySort. */
function comesFirst(a: Ticket, b: Ticket): boolean {
  const difference = a.priority - b.priority;
  if (difference !== 0) return difference > 0;
  return a.atMs < b.atMs || (a.atMs === b.atMs && a.sequence < b.sequence);
}
