import { infoOf } from '../../call.ts';
import { labelsOf } from '../metrics/request-labels.ts';
import { respondTooManyRequests } from '../respond.ts';
import type { Stage } from './stage.ts';

/** Streams run at once; all other requests wait for their turn. Kubernetes: filters/priority-and-fairness.go. */
export const inTurn: Stage = async (deps, call, next) => {
  const { exchange, user, verb, deadline } = call;
  const isWatch = verb === 'watch' && call.path === undefined;
  if (call.isLongRunning && !isWatch) return next(deps, call);
  const { metrics } = deps;
  const { flowControl } = deps.apiServer;
  const info = infoOf(call);
  const waitMs = deadline === undefined ? undefined : (deadline.atMs - deps.world.clock.elapsedMs()) / 4;
  const ticket = flowControl?.begin(user, info, call.parameters, waitMs) ?? deps.maxInFlight.begin(user, info);
  if (flowControl !== undefined) {
    exchange.answer.flowSchemaUid = ticket.flowSchemaUid;
    exchange.answer.priorityLevelUid = ticket.priorityLevelUid;
  }
  const isMutating = verb !== 'get' && verb !== 'list' && verb !== 'watch';
  let isExecuting = false;
  const release = () => {
    if (isExecuting) metrics.inFlight(isMutating, -1);
    isExecuting = false;
    ticket.finish();
  };
  let forgetWatch: (() => void) | undefined;
  try {
    let { admitted } = ticket;
    if (typeof admitted !== 'boolean') {
      exchange.onClose(() => ticket.finish());
      metrics.inQueue(isMutating, 1);
      admitted = await admitted;
      metrics.inQueue(isMutating, -1);
    }
    if (!admitted) {
      metrics.dropped(labelsOf(call));
      return respondTooManyRequests(exchange, ticket.retryAfterSeconds);
    }
    if (deadline?.expired === true) return;
    metrics.inFlight(isMutating, 1);
    isExecuting = true;
    if (isWatch) {
      forgetWatch = flowControl?.watches.add(info);
      // A watch counts only until it has started.
      if (exchange.upgrade === undefined) exchange.answer.onBegin = release;
      else release();
    }
    await next(deps, call);
  } finally {
    forgetWatch?.();
    release();
  }
};
