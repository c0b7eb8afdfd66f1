import type { Disposable } from '../../../base/index.ts';
import type { Pod } from '../../../kubernetes/api/index.ts';

/**
 * The pods that have stopped serving and are still endpoints, each as it last served. A real cluster learns late of a
 * stopping pod, and a trial's lab simulates that.
 */
export class LingeringPods implements Disposable {
  private readonly byUid = new Map<string, { readonly pod: Pod; readonly timer: Disposable }>();
  private readonly schedule: (remove: () => void) => Disposable;
  private readonly onRemoved: (pod: Pod) => void;

  constructor(schedule: LingeringPods['schedule'], onRemoved: LingeringPods['onRemoved']) {
    this.schedule = schedule;
    this.onRemoved = onRemoved;
  }

  /** Takes the last version of a pod that served. If the pod lingers already, its time starts again. */
  add(pod: Pod): void {
    const { uid } = pod.metadata;
    this.byUid.get(uid)?.timer.dispose();
    const timer = this.schedule(() => {
      this.byUid.delete(uid);
      this.onRemoved(pod);
    });
    this.byUid.set(uid, { pod, timer });
  }

  /** Adds the lingering pods with these names, or all, in place of their later versions. A successor of the same name stays. */
  among(current: readonly Pod[], names: ReadonlySet<string> | undefined): readonly Pod[] {
    const lingering = [...this.byUid.values()].map(({ pod }) => pod);
    return [
      ...current.filter(({ metadata }) => !this.byUid.has(metadata.uid)),
      ...lingering.filter(({ metadata }) => names?.has(metadata.name) ?? true),
    ];
  }

  dispose(): void {
    for (const { timer } of this.byUid.values()) timer.dispose();
  }
}
