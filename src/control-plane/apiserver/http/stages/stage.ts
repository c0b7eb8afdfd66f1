import type { HttpDeps } from '../deps.ts';
import type { HttpCall } from '../http-call.ts';

/** Answers a request. Throws or rejects with a StatusError to refuse it. */
export type Handler = (deps: HttpDeps, call: HttpCall) => Promise<void>;

/** One step on the way to the handler. It calls next to let the request go on, or answers it itself. */
export type Stage = (deps: HttpDeps, call: HttpCall, next: Handler) => Promise<void>;

/** A handler that passes the stages in order, and then calls last. */
export function compose(stages: readonly Stage[], last: Handler): Handler {
  return stages.reduceRight<Handler>((next, stage) => (deps, call) => stage(deps, call, next), last);
}
