import { type CertificateSigningRequest, certificateSigningRequests } from '../../../kubernetes/api/index.ts';
import type { Disposable } from '../../../base/index.ts';
import type { ControllerContext } from '../shared/context.ts';
import { ControlLoop } from '../shared/control-loop.ts';

/** Kubernetes: NewCertificateController's rate limiter. */
const rateLimits = { baseDelayMs: 200, maxDelayMs: 1_000_000, tokensPerSecond: 10, burst: 100 };

/** An error that is not reported, because it is usually a user's mistake. Kubernetes: certificates.IgnorableError. */
export class IgnorableError extends Error {}

/** Calls handle for every request that has no certificate yet. Kubernetes: certificates, CertificateController. */
export function startRequestController(
  context: ControllerContext,
  handle: (request: CertificateSigningRequest) => Promise<void>,
): Disposable {
  const onError = (key: string, error: unknown) => {
    if (!(error instanceof IgnorableError)) context.onError(key, error);
  };
  const requests = context.informers.informer(certificateSigningRequests);
  const loop = new ControlLoop(context, rateLimits);
  return loop.workOn(requests, ({ status }) => !status?.certificate, handle, { concurrency: 1, onError });
}
