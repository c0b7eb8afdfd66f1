import type { Pod } from '../../../kubernetes/api/index.ts';

/** Pods that a kubelet starts only after more urgent work. */
export interface DeferredPods {
  readonly matches: (pod: Pod) => boolean;
  readonly until: Promise<void>;
}

/** Receives the changes of a node's pods. */
export interface PodHandler {
  onAdd(pod: Pod): void;
  onUpdate(old: Pod, pod: Pod): void;
  onDelete(pod: Pod): void;
}

/** Hides the deferred pods from a handler, and then adds each in its latest state. */
export function deferPods(
  deferred: DeferredPods | undefined,
  isStopped: () => boolean,
  handler: PodHandler,
): PodHandler {
  if (deferred === undefined) return handler;
  const waiting = new Map<string, Pod>();
  let isDeferring = true;
  void deferred.until.then(() => {
    isDeferring = false;
    if (!isStopped()) for (const pod of waiting.values()) handler.onAdd(pod);
    waiting.clear();
  });
  return {
    onAdd: (pod) => (isDeferring && deferred.matches(pod) ? waiting.set(pod.metadata.uid, pod) : handler.onAdd(pod)),
    onUpdate: (old, pod) =>
      waiting.delete(old.metadata.uid) ? waiting.set(pod.metadata.uid, pod) : handler.onUpdate(old, pod),
    onDelete: (pod) => waiting.delete(pod.metadata.uid) || handler.onDelete(pod),
  };
}
