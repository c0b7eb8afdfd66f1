import {
  certificateNotAfterMs,
  type CertificateSigningRequest,
  certificateSigningRequests,
  parseOptionalTime,
} from '../../../kubernetes/api/index.ts';
import type { StartController } from '../shared/context.ts';
import { Wiring } from '../shared/control-loop.ts';
import { unlessGone } from '../../../kubernetes/client/index.ts';

const hourMs = 60 * 60 * 1000;
/** Kubernetes: pollingInterval, approvedExpiration, deniedExpiration, pendingExpiration. */
const checkMs = hourMs;
const settledMs = hourMs;
const pendingMs = 24 * hourMs;

/** Deletes requests that are answered or that nobody answers. Kubernetes: pkg/controller/certificates/cleaner. */
export const startCertificateCleaner: StartController = (context) => {
  const { client, clock, informers, onError } = context;
  const wiring = new Wiring(context);
  const informer = informers.informer(certificateSigningRequests);
  const resource = client.resource(certificateSigningRequests);
  void informer
    .waitForSync()
    .then(clean)
    .then(() => wiring.repeat('clean', checkMs, clean));
  return wiring;

  async function clean(): Promise<void> {
    for (const request of informer.lister.list()) {
      if (wiring.isDisposed) return;
      if (!isDone(request, clock.nowMs())) continue;
      await unlessGone(resource.delete(request.metadata)).catch((error: unknown) =>
        onError(request.metadata.name, error),
      );
    }
  }
};

/** True if the request was answered an hour ago, has waited for a day, or its certificate has expired. */
function isDone({ metadata, status }: CertificateSigningRequest, nowMs: number): boolean {
  const isOlder = (time: string | undefined, ageMs: number) => {
    const sinceMs = parseOptionalTime(time);
    return sinceMs !== undefined && nowMs - sinceMs > ageMs;
  };
  const conditions = status?.conditions ?? [];
  if (conditions.length === 0) return isOlder(metadata.creationTimestamp, pendingMs);
  const certificate = status?.certificate ?? '';
  return conditions.some(({ type, lastUpdateTime }) => {
    if (type === 'Denied' || type === 'Failed') return isOlder(lastUpdateTime, settledMs);
    if (type !== 'Approved') return false;
    if (certificate === '') return isOlder(lastUpdateTime, pendingMs);
    return (
      isOlder(lastUpdateTime, settledMs) || (certificateNotAfterMs(certificate) ?? Number.POSITIVE_INFINITY) < nowMs
    );
  });
}
