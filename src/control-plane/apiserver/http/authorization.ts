import type { StatusError } from '../../../kubernetes/api/index.ts';
import type { AuthorizationAttributes } from '../attributes.ts';
import { newUnauthorizedRequest } from '../authorization/index.ts';
import { infoOf, type IncomingCall } from '../call.ts';
import type { HttpDeps } from './deps.ts';

/** Throws 403 with upstream's message if the call's user may not do this. For all that does not reach the registry. */
export function authorizeOrThrow(
  deps: HttpDeps,
  call: IncomingCall,
  asked: AuthorizationAttributes = infoOf(call),
): void {
  const refusal = refusalOf(deps, call, asked);
  if (refusal !== undefined) throw refusal;
}

/** The 403 error if the call's user may not do this. */
export function refusalOf(
  deps: HttpDeps,
  call: IncomingCall,
  asked: AuthorizationAttributes = infoOf(call),
): StatusError | undefined {
  const decision = deps.apiServer.authorize(call.user, asked);
  if (decision.allowed) return undefined;
  deps.apiServer.noteForbidden?.(call, asked);
  return newUnauthorizedRequest(call.user, asked, decision.reason);
}
