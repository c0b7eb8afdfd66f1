/** An exponential back-off for one container or image. Kubernetes: client-go util/flowcontrol, Backoff. */
export interface Backoff {
  readonly delayMs: number;
  readonly lastUpdateMs: number;
}

/** Kubernetes: kubelet's backOffPeriod/MaxContainerBackOff and image back-off: 10 s, doubled up to 300 s. */
export const backoffMsInitial = 10_000;
export const backoffMsMax = 300_000;

/** The wait after a step of a pod's start has failed. Kubernetes: kubelet's backOffPeriod after a failed sync. */
export const syncBackoffMs = 10_000;
/** How long Error or ErrImagePull is shown before the back-off replaces it. Kubernetes: PLEG's relist period. */
export const relistMs = 1_000;

/** True if the last failure is so long ago that the back-off starts again: twice the maximum. */
function isExpired(backoff: Backoff, eventMs: number): boolean {
  return eventMs - backoff.lastUpdateMs > 2 * backoffMsMax;
}

/** The back-off after another failure. */
export function nextBackoff(backoff: Backoff | undefined, eventMs: number, nowMs: number): Backoff {
  const delayMs =
    backoff === undefined || isExpired(backoff, eventMs)
      ? backoffMsInitial
      : Math.min(backoff.delayMs * 2, backoffMsMax);
  return { delayMs, lastUpdateMs: nowMs };
}

/** When the wait that began at eventMs ends. Returns undefined if there is no wait. */
export function backoffEndMs(backoff: Backoff | undefined, eventMs: number): number | undefined {
  return backoff === undefined || isExpired(backoff, eventMs) ? undefined : eventMs + backoff.delayMs;
}
