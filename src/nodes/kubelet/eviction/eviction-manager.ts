import { type Disposable, systemUse } from '../../../base/index.ts';
import type { Pod } from '../../../kubernetes/api/index.ts';
import type { EventRecorder } from '../../../kubernetes/client/index.ts';
import type { RuntimeService } from '../../containers/index.ts';
import type { Clock } from '../../../platform/index.ts';
import { nodeReference } from '../node/node-status.ts';
import type { DrivenPod } from '../pod/node-context.ts';
import { podUse, type PodUse } from './pod-use.ts';
import {
  evictionMessage,
  firstToEvict,
  isCritical,
  type Pressure,
  pressures,
  resourceOf,
  scarceRest,
} from './thresholds-and-ranking.ts';
import { exceededStorageLimit, hasStorageLimit } from './storage-limits.ts';

/** Kubernetes: evictionMonitoringPeriod, --eviction-pressure-transition-period and immediateEvictionGracePeriodSeconds. */
const monitorMs = 10_000;
const transitionMs = 300_000;
const graceMs = 1_000;

/** The reasons of the node's events when a pressure begins, and when it ends. */
const eventReasons: Readonly<Record<Pressure, readonly [string, string]>> = {
  MemoryPressure: ['NodeHasInsufficientMemory', 'NodeHasSufficientMemory'],
  DiskPressure: ['NodeHasDiskPressure', 'NodeHasNoDiskPressure'],
  PIDPressure: ['NodeHasInsufficientPID', 'NodeHasSufficientPID'],
};

export interface EvictionOptions {
  readonly clock: Clock;
  readonly recorder: EventRecorder;
  readonly runtime: RuntimeService;
  readonly nodeName: string;
  readonly memoryBytes: number;
  /** The pods that have a place on the node. */
  readonly pods: Iterable<DrivenPod>;
  readonly removeUnusedImages: () => void;
  /** Called when `reported` has changed. */
  readonly onChange: () => void;
}

/**
 * Evicts pods that exceed their storage, and one pod every 10 s while the node is short of something. It has no timer
 * while nothing grows. Kubernetes: pkg/kubelet/eviction.
 */
export class EvictionManager implements Disposable {
  /** The node's conditions. Each stays for five minutes after the shortage. */
  reported: readonly Pressure[] = [];
  private readonly options: EvictionOptions;
  private readonly growth: Disposable;
  private readonly lastSeenMs = new Map<Pressure, number>();
  private forced: readonly Pressure[] = [];
  private timer: Disposable | undefined;

  constructor(options: EvictionOptions) {
    this.options = options;
    this.growth = options.runtime.onGrowth(() => this.lookSoon());
  }

  /** Says of which resources nothing is left, whatever the pods use. */
  force(forced: readonly Pressure[]): void {
    if (forced.length === 0 && this.forced.length === 0) return;
    this.forced = forced;
    this.report(forced);
    this.lookSoon();
  }

  /** Call this for each pod that gets a place on the node. */
  watch(pod: Pod): void {
    if (hasStorageLimit(pod)) this.lookSoon();
  }

  dispose(): void {
    this.growth.dispose();
    this.timer?.dispose();
  }

  private lookSoon(): void {
    this.timer ??= this.options.clock.schedule(monitorMs, () => {
      this.timer = undefined;
      this.look();
    });
  }

  private look(): void {
    const { pods, runtime, memoryBytes } = this.options;
    // Pods that are ending free what they use soon.
    const running = [...pods].filter(({ worker }) => !worker.isTerminating);
    const uses = running.map(({ pod, sandboxId }) => podUse(runtime, pod, sandboxId));
    const evict = (use: PodUse, message: string, isDisruption: boolean) => {
      const driver = running[uses.indexOf(use)];
      driver?.tell('Warning', 'Evicted', message);
      driver?.input({ type: 'evict', reason: 'Evicted', message, graceMs, isDisruption });
    };
    const rests = new Map<Pressure, number>();
    for (const pressure of pressures) {
      const rest = this.forced.includes(pressure) ? 0 : scarceRest(pressure, uses, memoryBytes - systemUse.memoryBytes);
      if (rest !== undefined) rests.set(pressure, rest);
    }
    this.report([...rests.keys()]);
    const limited = uses.filter(({ pod }) => hasStorageLimit(pod) && !isCritical(pod));
    if (this.reported.length > 0 || limited.length > 0) this.lookSoon();

    let hasEvicted = false;
    for (const use of limited) {
      const message = exceededStorageLimit(use);
      if (message !== undefined) evict(use, message, false);
      hasEvicted ||= message !== undefined;
    }
    const [scarce] = rests;
    if (hasEvicted || scarce === undefined) return;
    const [pressure, rest] = scarce;
    this.tell('Warning', 'EvictionThresholdMet', `Attempting to reclaim ${resourceOf(pressure)}`);
    if (pressure === 'DiskPressure') this.options.removeUnusedImages();
    const victim = firstToEvict(pressure, uses);
    if (victim !== undefined) evict(victim, evictionMessage(pressure, rest, victim), true);
  }

  private report(seen: readonly Pressure[]): void {
    const { clock, nodeName, onChange } = this.options;
    const before = this.reported;
    for (const pressure of seen) this.lastSeenMs.set(pressure, clock.elapsedMs());
    this.reported = pressures.filter(
      (pressure) => clock.elapsedMs() - (this.lastSeenMs.get(pressure) ?? Number.NEGATIVE_INFINITY) < transitionMs,
    );
    for (const pressure of pressures) {
      if (before.includes(pressure) === this.reported.includes(pressure)) continue;
      const reason = eventReasons[pressure][Number(before.includes(pressure))] ?? '';
      this.tell('Normal', reason, `Node ${nodeName} status is now: ${reason}`);
      onChange();
    }
  }

  private tell(type: 'Normal' | 'Warning', reason: string, message: string): void {
    this.options.recorder.event(nodeReference(this.options.nodeName), type, reason, message);
  }
}
