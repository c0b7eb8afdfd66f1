import { labelsOf } from '../metrics/request-labels.ts';
import { answerFailure } from '../respond.ts';
import type { Stage } from './stage.ts';

/** Answers each refusal of a later stage, and counts the request when it has ended. Never rejects. */
export const answerAndCount: Stage = async (deps, call, next) => {
  const { metrics, world } = deps;
  const { exchange } = call;
  const startMs = world.clock.elapsedMs();
  const labels = labelsOf(call);
  const ended = call.isLongRunning ? metrics.longRunningStarted(labels) : undefined;
  try {
    await next(deps, call);
  } catch (error) {
    answerFailure(exchange, error);
  }
  const durationMs = world.clock.elapsedMs() - startMs;
  if (ended === undefined) metrics.requestEnded(labels, exchange.code, durationMs, exchange.answer.sentBytes);
  else ended(exchange.code, durationMs);
};
