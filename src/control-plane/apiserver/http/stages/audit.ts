import { isIP } from 'node:net';
import { messageOf } from '../../../../base/index.ts';
import { StatusError } from '../../../../kubernetes/api/index.ts';
import type { AuditSource } from '../../audit/index.ts';
import { infoOf } from '../../call.ts';
import type { HttpDeps } from '../deps.ts';
import { headerList } from '../headers.ts';
import type { HttpCall } from '../http-call.ts';
import { labelsOf } from '../metrics/request-labels.ts';
import { answerFailure } from '../respond.ts';
import type { Stage } from './stage.ts';

/** Records the request and its answer, if the audit policy says so. Kubernetes: filters/audit.go. */
export const audited: Stage = (deps, call, next) => {
  const audit = auditorOf(deps)?.begin(call.user, infoOf(call), sourceOf(deps, call), call.isLongRunning);
  for (const [key, value] of call.auditAnnotations ?? []) audit?.annotate(key, value);
  call.auditAnnotations = audit?.annotations;
  if (audit === undefined) return next(deps, call);
  call.exchange.answer.audit = audit;
  const record = async () => {
    try {
      await next(deps, call);
    } catch (error) {
      if (!(error instanceof StatusError)) audit.noteBug(messageOf(error));
      answerFailure(call.exchange, error); // the event has the answer
    }
    if (labelsOf(call).deprecated === true) audit.annotate('k8s.io/deprecated', 'true');
    audit.end();
  };
  return record();
};

/** Notes the authorizers' decision in the audit event. It refuses nothing: the handlers do. */
export const decisionAudited: Stage = (deps, call, next) => {
  const { audit } = call.exchange.answer;
  if (audit !== undefined) {
    const { allowed, reason } = deps.apiServer.authorize(call.user, infoOf(call));
    audit.annotate('authorization.k8s.io/decision', allowed ? 'allow' : 'forbid');
    audit.annotate('authorization.k8s.io/reason', reason);
  }
  return next(deps, call);
};

/** Records a request that ends before its user is known. */
export function auditRefusal(deps: HttpDeps, call: HttpCall, message: string, code: number): void {
  auditorOf(deps)?.refused(infoOf(call), sourceOf(deps, call), message, code);
}

const auditorOf = ({ auditor, apiServer }: HttpDeps) => auditor ?? apiServer.auditor?.();

function sourceOf({ world }: HttpDeps, { exchange: { answer, target, headers } }: HttpCall): AuditSource {
  return {
    auditId: answer.auditId,
    uri: target,
    userAgent: headers['user-agent'] ?? '',
    receivedMs: world.clock.nowMs(),
    sourceIps: sourceIps(headers['x-forwarded-for'], headers['x-real-ip']),
  };
}

/** The server listens only on this address. */
const remoteIp = '127.0.0.1';

/** The addresses of proxies and of the sender. Kubernetes: utilnet.SourceIPs. */
function sourceIps(forwarded: string | string[] | undefined, real: string | string[] | undefined): readonly string[] {
  const ips = headerList(forwarded).filter((text) => isIP(text) !== 0);
  if (typeof real === 'string' && isIP(real) !== 0 && !ips.includes(real)) ips.push(real);
  if (ips.at(-1) !== remoteIp) ips.push(remoteIp);
  return ips;
}
