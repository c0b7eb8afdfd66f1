/**
 * The core of priority and fairness: decides which requests of a priority level run now, wait, or are refused. It uses
 * no clock and no timers: callers pass the time, and `dispatched` reports each request that may start. Kubernetes:
 * util/flowcontrol/fairqueuing/queueset. Amounts of work are in seat-seconds.
 */
import type { RequestInfo } from '../attributes.ts';
import { seatsOf, type WorkEstimate } from './work-estimate.ts';

/** The expected duration of a request that has not run yet. */
const estimatedServiceSeconds = 0.003;

export interface QueuingConfig {
  /** Negative: no limits. 0: no queues, so a request is refused if there is no free seat. */
  readonly queues: number;
  readonly queueLengthLimit: number;
}

/** One queue. The requests of several flows wait here, and the first one is served first. */
export interface Queue {
  index: number;
  readonly waiting: FlowRequest[];
  /** The virtual time at which its next request would start if all queues were served at the same time. */
  nextDispatch: number;
  executing: number;
  seatsInUse: number;
  seatsWaiting: number;
  workWaiting: number;
}

export type RequestState = 'waiting' | 'executing' | 'lingering' | 'finished' | 'rejected';

/** A request in a priority level. */
export interface FlowRequest {
  readonly flowSchemaName: string;
  readonly flowDistinguisher: string;
  readonly userName: string;
  readonly info: RequestInfo;
  estimate: WorkEstimate;
  /** The largest number of seats that it uses. */
  seats: number;
  readonly work: number;
  readonly queue: Queue | undefined;
  readonly arrivedMs: number;
  /** The virtual time when it arrived. */
  readonly arrival: number;
  startedMs: number;
  state: RequestState;
}

/** Why a request was refused, as the metrics name it. */
export type RejectReason = 'concurrency-limit' | 'queue-full' | 'time-out';

export type NewRequest = Pick<FlowRequest, 'flowSchemaName' | 'flowDistinguisher' | 'userName' | 'info' | 'estimate'>;

/** A new request, and why it was refused, if it was. */
interface Started {
  readonly request: FlowRequest;
  readonly rejected?: RejectReason;
}

export interface QueueSetHost {
  /** Called when a waiting request may start. */
  dispatched(request: FlowRequest): void;
  /** Called with the number of seats that are used or wanted. */
  demand(seats: number, nowMs: number): void;
}

/** The queues of one priority level. */
export class QueueSet {
  queues: Queue[] = [];
  waiting = 0;
  executing = 0;
  seatsInUse = 0;
  seatsWaiting = 0;
  dispatchedTotal = 0;
  rejectedTotal = 0;
  cancelledTotal = 0;
  /** The virtual time: how much work each active queue could have done. */
  currentR = 0;
  /** The virtual time when the last request started, for the metrics. */
  lastDispatchR = 0;
  lastStartR = 0;
  readonly requestsExecuting = new Set<FlowRequest>();
  private readonly host: QueueSetHost;
  private config: QueuingConfig = { queues: 0, queueLengthLimit: 0 };
  private seatsMax = 0;
  private lastMs: number;
  private robin = 0;
  private enqueues = 0;
  private activeQueues = 0;
  private queuedSeatsInUse = 0;
  private readonly queuesWaiting = new Set<Queue>();

  constructor(host: QueueSetHost, nowMs: number) {
    this.host = host;
    this.lastMs = nowMs;
  }

  /** Kubernetes: queueSet.setConfiguration. If there are too many queues, they are removed when they are empty. */
  configure(config: QueuingConfig, seatsMax: number, nowMs: number): void {
    this.syncTime(nowMs);
    while (this.queues.length < config.queues) {
      this.queues.push({
        index: this.queues.length,
        waiting: [],
        nextDispatch: 0,
        executing: 0,
        seatsInUse: 0,
        seatsWaiting: 0,
        workWaiting: 0,
      });
    }
    this.config = config.queues > 0 ? config : { ...config, queueLengthLimit: this.config.queueLengthLimit };
    this.seatsMax = seatsMax;
    this.dispatchAll(nowMs);
  }

  get isIdle(): boolean {
    return this.waiting === 0 && this.executing === 0;
  }

  /** Starts a request, lets it wait, or refuses it; request.state shows the result. hand has the queues of its flow. */
  start(facts: NewRequest, hand: readonly number[], nowMs: number): Started {
    this.syncTime(nowMs);
    if (this.config.queues < 1) return this.startWithoutQueue(facts, nowMs);
    const queue = this.chooseQueue(hand);
    const request = this.newRequest(facts, queue, nowMs);
    if (this.seatsInUse >= this.seatsMax && queue.waiting.length >= this.config.queueLengthLimit) {
      this.bound(queue);
      this.rejectedTotal++;
      request.state = 'rejected';
      return { request, rejected: 'queue-full' };
    }
    if (queue.waiting.length === 0 && queue.executing === 0) queue.nextDispatch = this.currentR;
    this.enqueue(queue, request, nowMs);
    this.bound(queue);
    this.dispatchAll(nowMs);
    return { request };
  }

  /** The request is answered. Its seats stay in use for the returned seconds. Then release() must be called. */
  finish(request: FlowRequest, nowMs: number): number {
    this.syncTime(nowMs);
    const { queue, estimate } = request;
    this.executing--;
    this.requestsExecuting.delete(request);
    if (queue !== undefined) {
      const took = (nowMs - request.startedMs) / 1000;
      queue.executing--;
      if (queue.executing === 0 && queue.waiting.length === 0) this.activeQueues--;
      queue.nextDispatch -= estimate.initialSeats * (estimatedServiceSeconds - took);
      this.bound(queue);
    }
    if (estimate.additionalSeconds > 0) {
      request.state = 'lingering';
      this.dispatchAll(nowMs);
      return estimate.additionalSeconds;
    }
    this.releaseSeats(request, nowMs);
    return 0;
  }

  /** Frees the seats that stayed in use after the answer. */
  release(request: FlowRequest, nowMs: number): void {
    this.syncTime(nowMs);
    this.releaseSeats(request, nowMs);
  }

  /** Removes a waiting request, because its time is over or its client has gone. Returns false if it does not wait. */
  cancel(request: FlowRequest, nowMs: number): boolean {
    const { queue } = request;
    if (request.state !== 'waiting' || queue === undefined) return false;
    this.syncTime(nowMs);
    queue.waiting.splice(queue.waiting.indexOf(request), 1);
    this.leaveQueue(queue, request);
    if (queue.waiting.length === 0 && queue.executing === 0) this.activeQueues--;
    request.state = 'rejected';
    this.rejectedTotal++;
    this.cancelledTotal++;
    this.bound(queue);
    this.noteDemand(nowMs);
    // The request may have needed more seats than are free, and blocked others.
    this.dispatchAll(nowMs);
    return true;
  }

  private startWithoutQueue(facts: NewRequest, nowMs: number): Started {
    const request = this.newRequest(facts, undefined, nowMs);
    if (!this.hasSeats(request.seats)) {
      this.rejectedTotal++;
      request.state = 'rejected';
      return { request, rejected: 'concurrency-limit' };
    }
    this.beginExecuting(request, nowMs);
    this.noteDemand(nowMs);
    return { request };
  }

  private newRequest(facts: NewRequest, queue: Queue | undefined, nowMs: number): FlowRequest {
    const { estimate } = facts;
    return {
      flowSchemaName: facts.flowSchemaName,
      flowDistinguisher: facts.flowDistinguisher,
      userName: facts.userName,
      info: facts.info,
      estimate,
      seats: seatsOf(estimate),
      work: estimate.initialSeats * estimatedServiceSeconds + estimate.finalSeats * estimate.additionalSeconds,
      queue,
      arrivedMs: nowMs,
      arrival: this.currentR,
      startedMs: 0,
      state: 'waiting',
    };
  }

  /** Chooses the queue with the least work among those of the flow. Among equal ones, the choice changes each time. */
  private chooseQueue(hand: readonly number[]): Queue {
    const offset = this.enqueues++ % hand.length;
    let best: Queue | undefined;
    for (let index = 0; index < hand.length; index++) {
      const queue = this.queues[hand[(offset + index) % hand.length] ?? 0];
      if (queue !== undefined && (best === undefined || queue.workWaiting < best.workWaiting)) best = queue;
    }
    return best as Queue; // a hand always has at least one queue
  }

  private enqueue(queue: Queue, request: FlowRequest, nowMs: number): void {
    if (queue.waiting.length === 0) {
      this.queuesWaiting.add(queue);
      if (queue.executing === 0) this.activeQueues++;
    }
    queue.waiting.push(request);
    queue.seatsWaiting += request.seats;
    queue.workWaiting += request.work;
    this.waiting++;
    this.seatsWaiting += request.seats;
    this.noteDemand(nowMs);
  }

  private leaveQueue(queue: Queue, request: FlowRequest): void {
    if (queue.waiting.length === 0) {
      this.queuesWaiting.delete(queue);
      queue.workWaiting = 0; // removes rounding errors
    } else queue.workWaiting -= request.work;
    queue.seatsWaiting -= request.seats;
    this.waiting--;
    this.seatsWaiting -= request.seats;
  }

  private dispatchAll(nowMs: number): void {
    while (this.waiting > 0 && this.seatsInUse < this.seatsMax && this.dispatchOne(nowMs));
  }

  private dispatchOne(nowMs: number): boolean {
    const queue = this.nextQueue();
    const request = queue?.waiting[0];
    if (queue === undefined || request === undefined || !this.hasSeats(request.seats)) return false;
    queue.waiting.shift();
    this.leaveQueue(queue, request);
    if (request.estimate.finalSeats > this.seatsMax) {
      const { initialSeats, finalSeats, additionalSeconds } = request.estimate;
      request.estimate = {
        initialSeats,
        finalSeats: this.seatsMax,
        additionalSeconds: (additionalSeconds * finalSeats) / this.seatsMax,
      };
      request.seats = seatsOf(request.estimate);
    }
    this.robin = queue.index;
    this.lastDispatchR = this.currentR;
    this.lastStartR = queue.nextDispatch;
    queue.executing++;
    queue.seatsInUse += request.seats;
    this.queuedSeatsInUse += request.seats;
    queue.nextDispatch += request.work;
    this.bound(queue);
    this.beginExecuting(request, nowMs);
    this.noteDemand(nowMs);
    this.host.dispatched(request);
    return true;
  }

  private beginExecuting(request: FlowRequest, nowMs: number): void {
    request.state = 'executing';
    request.startedMs = nowMs;
    this.executing++;
    this.dispatchedTotal++;
    this.seatsInUse += request.seats;
    this.requestsExecuting.add(request);
  }

  /** The queue whose oldest request would end first in virtual time. Among equal ones, the next in order. */
  private nextQueue(): Queue | undefined {
    let best: Queue | undefined;
    let bestFinish = Number.POSITIVE_INFINITY;
    let bestDistance = 0;
    const count = this.queues.length;
    for (const queue of this.queuesWaiting) {
      const finish = queue.nextDispatch + (queue.waiting[0]?.work ?? 0);
      const distance = (queue.index - this.robin - 1 + count) % count;
      if (finish > bestFinish || (finish === bestFinish && distance > bestDistance)) continue;
      best = queue;
      bestFinish = finish;
      bestDistance = distance;
    }
    return best;
  }

  /** If a request needs more seats than the level has, it may run alone. */
  private hasSeats(seats: number): boolean {
    if (this.config.queues < 0) return true;
    return seats > this.seatsMax ? this.executing === 0 : this.seatsInUse + seats <= this.seatsMax;
  }

  private releaseSeats(request: FlowRequest, nowMs: number): void {
    const { queue } = request;
    request.state = 'finished';
    this.seatsInUse -= request.seats;
    if (queue !== undefined) {
      queue.seatsInUse -= request.seats;
      this.queuedSeatsInUse -= request.seats;
      this.dropIfSurplus(queue);
    }
    this.noteDemand(nowMs);
    this.dispatchAll(nowMs);
  }

  private dropIfSurplus(queue: Queue): void {
    if (
      this.queues.length <= this.config.queues ||
      queue.waiting.length > 0 ||
      queue.executing > 0 ||
      this.queues[queue.index] !== queue
    )
      return;
    this.queues.splice(queue.index, 1);
    for (let index = queue.index; index < this.queues.length; index++) (this.queues[index] as Queue).index = index;
    if (this.robin >= queue.index) this.robin = Math.max(0, this.robin - 1);
  }

  /** A queue gets no advantage from the time before its oldest request arrived. */
  private bound(queue: Queue): void {
    const oldest = queue.waiting[0];
    if (oldest !== undefined && queue.nextDispatch < oldest.arrival) queue.nextDispatch = oldest.arrival;
  }

  private syncTime(nowMs: number): void {
    const seconds = (nowMs - this.lastMs) / 1000;
    this.lastMs = nowMs;
    if (this.activeQueues === 0) return;
    this.currentR += (Math.min(this.queuedSeatsInUse + this.seatsWaiting, this.seatsMax) / this.activeQueues) * seconds;
  }

  private noteDemand(nowMs: number): void {
    this.host.demand(this.seatsInUse + this.seatsWaiting, nowMs);
  }
}
