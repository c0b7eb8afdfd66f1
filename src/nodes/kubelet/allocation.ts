import { type Pod, qosClass, quantityMilliValue, quantityValue } from '../../kubernetes/api/index.ts';
import { admitHostPorts, admitPod, type NodeUsage, type Rejection } from './admission.ts';
import { isCritical } from './eviction/thresholds-and-ranking.ts';
import type { PodDriver } from './pod/pod-driver.ts';
import { podRequests } from './pod/requests.ts';
import { resizedContainers } from './pod/resize.ts';

/** What the pods of a node have been granted of its processors, memory and ports. Kubernetes: kubelet/allocation. */
export class Allocation {
  readonly admitted = new Set<PodDriver>();
  /** Pods that wait for room to grow. */
  private readonly deferred = new Set<PodDriver>();
  private readonly capacity: NodeUsage;
  private usage: NodeUsage = { pods: 0, milliCpu: 0, memoryBytes: 0 };

  constructor(allocatable: Readonly<Record<string, string>>) {
    this.capacity = {
      pods: Number(allocatable['pods']),
      milliCpu: quantityMilliValue(allocatable['cpu'] ?? '0'),
      memoryBytes: quantityValue(allocatable['memory'] ?? '0'),
    };
  }

  /** Why a new pod does not fit, or undefined if it does. */
  rejectionOf(pod: Pod): Rejection | undefined {
    return admitPod(pod, this.usage, this.capacity) ?? admitHostPorts(pod, this.admitted);
  }

  /** Like rejectionOf, but ends other pods if the new one fits then. Kubernetes: kubelet/preemption. */
  makeRoomFor(pod: Pod): Rejection | undefined {
    const ending = [...this.admitted].filter(({ worker }) => worker.isTerminating);
    const staying = [...this.admitted].filter(({ worker }) => !worker.isTerminating);
    const candidates = ['Guaranteed', 'Burstable', 'BestEffort'].flatMap((name) =>
      staying.filter((other) => !isCritical(other.pod) && qosClass(other.pod) === name),
    );
    let usage = [...ending, ...candidates].reduce((sum, other) => counted(sum, other, -1), this.usage);
    const rejection = admitPod(pod, usage, this.capacity) ?? admitHostPorts(pod, staying);
    if (rejection !== undefined) return rejection;
    const [reason, message] = ['Preempting', 'Preempted in order to admit critical pod'];
    for (const other of candidates) {
      const withOther = counted(usage, other, 1);
      if (admitPod(pod, withOther, this.capacity) === undefined) usage = withOther;
      else {
        other.tell('Warning', reason, message);
        other.input({ type: 'evict', reason, message, isDisruption: true });
      }
    }
    return undefined;
  }

  grant(driver: PodDriver): void {
    if (this.admitted.has(driver)) return;
    this.admitted.add(driver);
    this.usage = counted(this.usage, driver, 1);
  }

  takeBack(driver: PodDriver): void {
    if (this.admitted.delete(driver)) this.usage = counted(this.usage, driver, -1);
  }

  /** Gives pods the new sizes that fit. Kubernetes: RetryPendingResizes. */
  resizeWaiting(...changed: readonly PodDriver[]): void {
    for (const driver of new Set([...changed, ...this.deferred])) {
      const wasDeferred = this.deferred.delete(driver);
      const { worker, pod } = driver;
      if (worker.isTerminating || (!wasDeferred && resizedContainers(worker.allocated, pod.spec).length === 0))
        continue;
      this.takeBack(driver);
      const deferral = admitPod(pod, this.usage, this.capacity)?.message;
      if (deferral !== undefined) this.deferred.add(driver);
      driver.input({ type: 'resize', deferral });
      if (!worker.isFinished) this.grant(driver);
    }
  }
}

function counted(usage: NodeUsage, driver: PodDriver, sign: 1 | -1): NodeUsage {
  const requests = podRequests(driver.worker.allocated);
  return {
    pods: usage.pods + sign,
    milliCpu: usage.milliCpu + sign * requests.milliCpu,
    memoryBytes: usage.memoryBytes + sign * requests.memoryBytes,
  };
}
