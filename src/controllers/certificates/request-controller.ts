import { approvalOf, type CertificateSigningRequest, certificateSigningRequests } from '../../api/index.ts';
import { type Disposable, DisposableStore } from '../../base/index.ts';
import { RateLimitedQueue, reconciled, type ReconcileResult } from '../../client/index.ts';
import type { ControllerContext } from '../shared/context.ts';

/** Kubernetes: NewCertificateController's rate limiter. */
const rateLimits = { baseDelayMs: 200, maxDelayMs: 1_000_000, tokensPerSecond: 10, burst: 100 };

/** An error that is not reported, because it is usually a user's mistake. Kubernetes: certificates.IgnorableError. */
export class IgnorableError extends Error {
  constructor(message: string) {
    super(message);
    this.name = 'IgnorableError';
  }
}

/** Calls handle for every request that has no certificate yet. Kubernetes: certificates, CertificateController. */
export function startRequestController(
  { clock, runWorkers, informers, onError }: ControllerContext,
  handle: (request: CertificateSigningRequest) => Promise<void>,
): Disposable {
  const disposables = new DisposableStore();
  const queue = new RateLimitedQueue<string>(clock, rateLimits);
  const informer = informers.informer(certificateSigningRequests);
  disposables.add(
    informer.addEventHandler({
      onAdd: ({ metadata }) => queue.add(metadata.name),
      onUpdate: (_old, { metadata }) => queue.add(metadata.name),
    }),
  );
  disposables.add(
    runWorkers({
      queue,
      concurrency: 1,
      reconcile,
      onError: (key, error) => {
        if (!(error instanceof IgnorableError)) onError(key, error);
      },
    }),
  );
  return disposables;

  async function reconcile(name: string): Promise<ReconcileResult> {
    const request = informer.lister.getByKey(name);
    if (request !== undefined && !request.status?.certificate) await handle(request);
    return reconciled;
  }
}

/** True if somebody has approved the request and nobody has denied it. */
export function isApproved(request: CertificateSigningRequest): boolean {
  const { approved, denied } = approvalOf(request);
  return approved && !denied;
}
