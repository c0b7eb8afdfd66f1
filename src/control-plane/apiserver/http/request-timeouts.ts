import type { Disposable } from '../../../base/index.ts';
import { durationProblem, parseDuration } from '../../../formats/index.ts';
import type { Clock } from '../../../platform/index.ts';
import type { Deadline } from '../call.ts';
import { newBadRequest } from '../errors.ts';
import type { HttpCall } from './http-call.ts';
import { labelsOf, type RequestLabels } from './metrics/request-labels.ts';

/** The time limit for requests, except watches, logs and streams. Kubernetes: --request-timeout. */
const requestMsMax = 60_000;

const timedOut = Buffer.from(
  `${JSON.stringify({
    metadata: {},
    status: 'Failure',
    message: 'Timeout: request did not complete within the allotted timeout',
    reason: 'Timeout',
    details: {},
    code: 504,
  })}\n`,
  'utf8',
);

/** A request with a time limit. */
interface Running extends Deadline {
  expired: boolean;
  readonly call: HttpCall;
  timer: Disposable | undefined;
}

/**
 * Answers 504 if a request takes too long. Almost all requests have the same limit, so they expire in order, and one
 * timer is enough. It runs while there are requests, and up to a minute longer. Kubernetes: filters/timeout.go.
 */
export class Deadlines {
  private readonly clock: Clock;
  private readonly waiting = new Set<Running>();
  private timer: Disposable | undefined;
  private readonly onExpired: (labels: RequestLabels) => void;

  constructor(clock: Clock, onExpired: (labels: RequestLabels) => void) {
    this.clock = clock;
    this.onExpired = onExpired;
  }

  /** Ends the request after this time, unless done() is called before. */
  begin(call: HttpCall, milliseconds = requestMsMax): Running {
    const atMs = this.clock.elapsedMs() + milliseconds;
    const deadline: Running = { atMs, expired: false, isAbandoned: () => call.exchange.closed, call, timer: undefined };
    if (milliseconds < requestMsMax) {
      deadline.timer = this.clock.schedule(milliseconds, () => this.expire(deadline));
    } else {
      this.waiting.add(deadline);
      if (this.timer === undefined) this.schedule(atMs);
    }
    return deadline;
  }

  done(deadline: Running): void {
    if (deadline.timer === undefined) this.waiting.delete(deadline);
    else deadline.timer.dispose();
  }

  dispose(): void {
    this.timer?.dispose();
  }

  private schedule(atMs: number): void {
    this.timer = this.clock.schedule(Math.max(0, atMs - this.clock.elapsedMs()), () => this.check());
  }

  private check(): void {
    this.timer = undefined;
    const nowMs = this.clock.elapsedMs();
    for (const deadline of this.waiting) {
      if (deadline.atMs > nowMs) {
        this.schedule(deadline.atMs);
        return;
      }
      this.waiting.delete(deadline);
      this.expire(deadline);
    }
  }

  /** If the answer has already started, closes the connection. */
  private expire(deadline: Running): void {
    const { exchange } = deadline.call;
    deadline.expired = true;
    this.onExpired(labelsOf(deadline.call));
    if (exchange.answered) exchange.destroy();
    else exchange.respond(504, { 'content-type': 'text/plain; charset=utf-8' }, timedOut);
    exchange.onAbandoned?.();
  }
}

/** The time limit in the query parameter `timeout`, if there is one. Throws 400 if it is not a duration. */
export function requestedMs(text: string | undefined): number | undefined {
  if (text === undefined || text === '') return undefined;
  const milliseconds = parseDuration(text);
  if (Number.isNaN(milliseconds))
    throw newBadRequest(`invalid timeout specified in the request URL - ${durationProblem(text)}`);
  return milliseconds > 0 && milliseconds < requestMsMax ? milliseconds : undefined;
}
