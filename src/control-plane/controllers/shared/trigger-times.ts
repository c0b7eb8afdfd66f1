import { formatTime, parseOptionalTime, podCondition, type Service } from '../../../kubernetes/api/index.ts';
import type { PodChanges } from './service-pods.ts';

interface SeenTimes {
  readonly serviceMs: number | undefined;
  readonly podMs: Map<string, number>;
}

/** This annotation of an endpoints object says when the change happened that it shows. */
export const annotationLastChangeTriggerTime = 'endpoints.kubernetes.io/last-change-trigger-time';

/**
 * Finds the time of the oldest change that a pass over a Service will show. With it, one can measure how quickly the
 * network follows changes. Kubernetes: endpointslice/trigger_time_tracker.go.
 */
export class TriggerTimes {
  private readonly seen = new Map<string, SeenTimes>();

  /** Returns the time as text, or undefined if no change with a known time has happened since the last call. */
  compute(key: string, service: Service, { names, pods }: PodChanges): string | undefined {
    const before = this.seen.get(key);
    const podMs = new Map<string, number>();
    let firstMs = Number.POSITIVE_INFINITY;
    for (const pod of pods) {
      // Only changes of readiness have a time. Kubernetes: getPodTriggerTime.
      const ms = parseOptionalTime(podCondition(pod, 'Ready')?.lastTransitionTime);
      if (ms === undefined) continue;
      podMs.set(pod.metadata.name, ms);
      const knownMs = before?.podMs.get(pod.metadata.name);
      if (before !== undefined && (knownMs === undefined || ms > knownMs)) firstMs = Math.min(firstMs, ms);
    }
    const serviceMs = parseOptionalTime(service.metadata.creationTimestamp);
    if (serviceMs !== undefined && (before?.serviceMs === undefined || serviceMs > before.serviceMs))
      firstMs = Math.min(firstMs, serviceMs);
    if (names === undefined || before === undefined) this.seen.set(key, { serviceMs, podMs });
    else {
      for (const name of names) before.podMs.delete(name);
      for (const [name, ms] of podMs) before.podMs.set(name, ms);
    }
    return firstMs === Number.POSITIVE_INFINITY ? undefined : formatTime(firstMs);
  }

  forget(key: string): void {
    this.seen.delete(key);
  }
}
