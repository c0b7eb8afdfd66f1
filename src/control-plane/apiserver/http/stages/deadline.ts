import { messageOf } from '../../../../base/index.ts';
import { requestedMs } from '../request-timeouts.ts';
import { textParameter } from '../query.ts';
import { auditRefusal } from './audit.ts';
import type { Stage } from './stage.ts';

/** Answers 504 if the rest takes longer than the client or the server allows. Kubernetes: filters/timeout.go. */
export const withinDeadline: Stage = async (deps, call, next) => {
  if (call.isLongRunning) return next(deps, call);
  let limitMs: number | undefined;
  try {
    limitMs = requestedMs(textParameter(call.parameters, 'timeout'));
  } catch (error) {
    auditRefusal(deps, call, messageOf(error), 400);
    throw error;
  }
  const deadline = deps.deadlines.begin(call, limitMs);
  call.deadline = deadline;
  try {
    await next(deps, call);
  } finally {
    deps.deadlines.done(deadline);
  }
};
