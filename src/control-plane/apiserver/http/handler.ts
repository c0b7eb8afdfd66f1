import { formatTime, newStatusError } from '../../../kubernetes/api/index.ts';
import type { HttpDeps } from './deps.ts';
import type { Exchange } from './exchange.ts';
import { type HttpCall, readCall } from './http-call.ts';
import { otherLabels } from './metrics/request-labels.ts';
import { serveOther } from './serve-other.ts';
import { aggregatedRoute, serveAggregated } from './proxy/aggregated.ts';
import { servePrivateList } from './serve-private-list.ts';
import { serveResource } from './serve-resource.ts';
import { answerFailure } from './respond.ts';
import { audited, decisionAudited } from './stages/audit.ts';
import { answerAndCount } from './stages/count.ts';
import { withinDeadline } from './stages/deadline.ts';
import { inTurn } from './stages/flow-control.ts';
import { authenticated, impersonated } from './stages/identity.ts';
import { compose } from './stages/stage.ts';

/** The way of each request. Kubernetes: DefaultBuildHandlerChain. */
const passStages = compose(
  [answerAndCount, withinDeadline, authenticated, audited, impersonated, inTurn, decisionAudited],
  route,
);

/** Serves a request, from its path and user to the answer. */
export function handleExchange(deps: HttpDeps, exchange: Exchange): void {
  const privateList = deps.privateLists?.find(({ path }) => path === exchange.target);
  if (privateList !== undefined) {
    servePrivateList(privateList, exchange).catch((error: unknown) => answerFailure(exchange, error));
    return;
  }
  const { answer, headers } = exchange;
  const { clock, random } = deps.world;
  answer.auditId = (typeof headers['audit-id'] === 'string' && headers['audit-id']) || random.uuid();
  answer.servedBy = deps.apiServer.servedBy?.();
  const clusterMs = deps.clusterClock.nowMs();
  if (clusterMs - clock.nowMs() > 1000) answer.clusterTime = formatTime(clusterMs);
  try {
    void passStages(deps, readCall(deps.apiServer.resources, exchange));
  } catch (error) {
    answerFailure(exchange, error);
    deps.metrics.requestEnded(otherLabels, exchange.code, 0, answer.sentBytes);
  }
}

/**
 * No stage refuses a user without rights: upstream answers some mistakes before that. So each handler must authorize,
 * with `authorizeOrThrow` or through the ApiServer.
 */
function route(deps: HttpDeps, call: HttpCall): Promise<void> {
  const outage = deps.apiServer.outage?.();
  if (outage !== undefined && !survivesOutage(call)) throw newStatusError(503, 'ServiceUnavailable', outage);
  const other = aggregatedRoute(deps, call.urlPath);
  if (other !== undefined) return serveAggregated(deps, call, other);
  return call.path === undefined ? serveResource(deps, call) : serveOther(deps, call);
}

/** Clients need discovery to reach the lab's resources. */
function survivesOutage({ path, group }: HttpCall): boolean {
  return path === undefined ? group === 'lab.drydock.dev' : !/^\/(?:healthz|livez|readyz|metrics)\/?$/.test(path);
}
