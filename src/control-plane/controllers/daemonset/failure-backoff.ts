const firstMs = 1000;
const backoffMsMax = 900_000;

/**
 * Says when a failed pod may be replaced, so that a node that refuses the pod does not get a new one all the time. The
 * wait doubles from 1 s to 15 minutes. Kubernetes: DaemonSetsController.failedPodsBackoff.
 */
export class FailureBackoff {
  /** The oldest entry comes first. */
  private readonly entries = new Map<string, { readonly backoffMs: number; readonly sinceMs: number }>();

  /** How long key must still wait. If that is 0, the failure counts, and the next one waits longer. */
  take(key: string, nowMs: number): number {
    for (const [other, { sinceMs }] of this.entries) {
      if (nowMs - sinceMs <= 2 * backoffMsMax) break;
      this.entries.delete(other);
    }
    const last = this.entries.get(key);
    if (last !== undefined && nowMs < last.sinceMs + last.backoffMs) return last.sinceMs + last.backoffMs - nowMs;
    this.entries.delete(key);
    const backoffMs = last === undefined ? firstMs : Math.min(2 * last.backoffMs, backoffMsMax);
    this.entries.set(key, { backoffMs, sinceMs: nowMs });
    return 0;
  }
}
