import { type Disposable, trialEndpointDelayMs } from '../../../../base/index.ts';
import type { Pod, SentRequest } from '../../../../kubernetes/api/index.ts';
import type { Informer } from '../../../../kubernetes/client/index.ts';

/** How a pod has stopped. The API rounds these times down to a second. */
interface PodStop {
  readonly deletedAtMs: number;
  /** When its first container ended. Infinity while all run. */
  readonly endedAtMs: number;
}

/**
 * Follows the pods that stop during a trial. On a busy computer, the lab may take longer to remove one from its Service
 * than a sound app waits. The requests that it loses then are not the app's fault.
 */
export class PodStops implements Disposable {
  private readonly byUid = new Map<string, PodStop>();
  private readonly subscription: Disposable;

  /** The informer must have its first list. */
  constructor(pods: Informer<Pod>) {
    this.subscription = pods.addEventHandler({ onUpdate: (_, pod) => this.note(pod) });
  }

  /** True if a request has failed at a deleted pod that had waited as long as `drydock trial` asks. */
  excuses({ pod = '', atMs, durationMs }: SentRequest): boolean {
    const stop = this.byUid.get(pod);
    if (stop === undefined) return false;
    // A connection to a pod that is gone takes seconds to fail, so the end of the pod counts if it is earlier.
    return Math.min(atMs + durationMs, stop.endedAtMs) - stop.deletedAtMs >= trialEndpointDelayMs;
  }

  dispose(): void {
    this.subscription.dispose();
  }

  private note({ metadata: { uid, deletionTimestamp, deletionGracePeriodSeconds = 0 }, status }: Pod): void {
    if (deletionTimestamp === undefined) return;
    const deletedAtMs =
      this.byUid.get(uid)?.deletedAtMs ?? Date.parse(deletionTimestamp) - deletionGracePeriodSeconds * 1000;
    const ends = (status?.containerStatuses ?? []).flatMap(({ state }) => state?.terminated?.finishedAt ?? []);
    this.byUid.set(uid, { deletedAtMs, endedAtMs: Math.min(...ends.map(Date.parse)) });
  }
}
