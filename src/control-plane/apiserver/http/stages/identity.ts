import { infoOf } from '../../call.ts';
import { authenticate, type RequestIdentity } from '../authentication.ts';
import type { HttpDeps } from '../deps.ts';
import type { HttpCall } from '../http-call.ts';
import { wantedUser } from '../impersonation-headers.ts';
import { auditRefusal } from './audit.ts';
import type { Handler, Stage } from './stage.ts';

/** Finds the user, or refuses with 401. Kubernetes: filters/authentication.go. */
export const authenticated: Stage = (deps, call, next) => {
  const { identity, headers } = call.exchange;
  let found: RequestIdentity | Promise<RequestIdentity>;
  try {
    found = authenticate(deps.apiServer, identity, headers);
  } catch (error) {
    return refuse(deps, call, error);
  }
  if (!(found instanceof Promise)) return goOnAs(deps, call, next, found);
  return found.then(
    (late) => goOnAs(deps, call, next, late),
    (error: unknown) => refuse(deps, call, error),
  );
};

function goOnAs(deps: HttpDeps, call: HttpCall, next: Handler, { user, warnings, annotations }: RequestIdentity) {
  call.user = user;
  call.exchange.answer.warnings = warnings;
  if (deps.auditor !== undefined) call.auditAnnotations = new Map(Object.entries(annotations));
  return next(deps, call);
}

function refuse(deps: HttpDeps, call: HttpCall, error: unknown): never {
  const attempted = call.exchange.headers.authorization === undefined ? 'x509' : 'bearer';
  auditRefusal(deps, call, `Authentication failed, attempted: ${attempted}`, 401);
  deps.apiServer.noteUnauthenticated(call, error);
  throw error;
}

/** Goes on as the user that the Impersonate headers name, if that is allowed. Kubernetes: filters/impersonation.go. */
export const impersonated: Stage = (deps, call, next) => {
  const { headers, answer } = call.exchange;
  const wanted = wantedUser(headers);
  if (wanted === undefined) return next(deps, call);
  const acting = deps.apiServer.impersonate(call.user, wanted, infoOf(call));
  call.user = acting.user;
  if (answer.audit !== undefined) {
    answer.audit.impersonated = acting.user;
    answer.audit.impersonationConstraint = acting.constraint;
  }
  return next(deps, call);
};
