import { type Message, message, MessageError } from '../../../base/index.ts';
import { hasBuildSuffix } from '../../../formats/index.ts';
import { type AppliedObject, isSameObject, type PodRecord } from '../../../formats/messages/index.ts';
import {
  type Container,
  controllerOf,
  isPodTerminal,
  type KubernetesObject,
  type ObjectRef,
  type Pod,
  podCondition,
  type ResourceRef,
  resourceRefs,
} from '../../../kubernetes/api/index.ts';
import type { Client } from '../../../kubernetes/client/index.ts';
import type { Clock } from '../../../platform/index.ts';
import { placeholdersOf, type Reason, stopsAsOriginal } from '../../../why/index.ts';
import type { PodRecorder } from '../backing/record-pods.ts';
import { isRolledOut } from '../disruptions/index.ts';
import { hasHad, isRoutedAt, openPortsAt } from './pod-history.ts';

/** How the scenarios reach the trial's lab. */
export interface LabAccess {
  readonly client: Client;
  /** Its date is the lab's. */
  readonly clock: Clock;
  readonly signal: AbortSignal;
  /** What *Why?* says about these workloads now. */
  readReasons(workloads: readonly ObjectRef[]): Promise<readonly Reason[]>;
}

/** A workload at the last look. */
interface WorkloadView {
  readonly live: KubernetesObject;
  /** Its own, and those of its ReplicaSets. */
  readonly uids: readonly string[];
  /** With those that are stopping, and without those that have ended. */
  readonly pods: readonly Pod[];
}

/** What a workload's pods have shown while all was calm. */
interface Habits {
  readonly ports: readonly number[];
  readonly isRouted: boolean;
  /** The program for which one of its containers is only a placeholder. */
  readonly placeholder: string | undefined;
  /** The containers whose image of the lab may stop otherwise than its original. */
  readonly standIns: readonly string[];
}

/** The kinds whose pods keep running. */
export const workloadResources: ReadonlyMap<string, ResourceRef<KubernetesObject>> = new Map(
  (['Deployment', 'StatefulSet', 'DaemonSet', 'ReplicaSet', 'ReplicationController', 'Pod'] as const).map((kind) => [
    kind,
    resourceRefs[kind] as ResourceRef<KubernetesObject>,
  ]),
);

const pollMs = 200;
/** Of a longer pause between two looks, the rest was a sleep or a stall of the computer. */
const pauseMsMax = 1000;
/** A wait gives up after so long without a pod that comes or goes. */
const stillMsMax = 300_000;

/** The project's workloads and pods in the trial's lab. Each wait looks at them again. */
export class TrialApp {
  readonly lab: LabAccess;
  readonly workloads: readonly AppliedObject[];
  readonly recorder: PodRecorder;
  /** Counts only the time in which waits have looked. Limits use it, so that a sleep uses up none. */
  awakeMs = 0;
  /** When a pod last came, began to stop, or went, by `awakeMs`. */
  movedAtMs = 0;
  /** True if all pods have answered, and since then the trial has done nothing and no request was lost. */
  isUndisturbed = false;
  /** All pods since the trial began, as of the last look. */
  history: readonly PodRecord[] = [];
  private readonly startMs: number;
  private readonly views = new Map<AppliedObject, WorkloadView>();
  private readonly habits = new Map<AppliedObject, Habits>();
  private lookedAtMs: number;
  private census = '';

  constructor(lab: LabAccess, workloads: readonly AppliedObject[], recorder: PodRecorder) {
    this.lab = lab;
    this.workloads = workloads;
    this.recorder = recorder;
    this.startMs = lab.clock.nowMs();
    this.lookedAtMs = lab.clock.elapsedMs();
  }

  viewOf(workload: AppliedObject): WorkloadView {
    const view = this.views.get(this.own(workload));
    if (view === undefined) throw new MessageError(message('{0} was deleted during the trial.', workload.name));
    return view;
  }

  podsOf(workload: AppliedObject): readonly Pod[] {
    return this.viewOf(workload).pods;
  }

  habitsOf(workload: AppliedObject): Habits {
    return this.habits.get(this.own(workload)) ?? { ports: [], isRouted: false, placeholder: undefined, standIns: [] };
  }

  recordOf({ metadata }: Pod): PodRecord | undefined {
    return this.history.find(({ uid }) => uid === metadata.uid);
  }

  /** Takes what the pods do now for what each later pod has to do. */
  learnHabits(): void {
    for (const [workload, { pods }] of this.views) {
      const records = pods.flatMap((pod) => this.recordOf(pod) ?? []);
      const [first = [], ...others] = records.map((record) => openPortsAt(record));
      const containers = pods.slice(0, 1).flatMap(lastingContainersOf);
      this.habits.set(workload, {
        ports: first.filter((port) => others.every((ports) => ports.includes(port))),
        isRouted: records.length > 0 && records.every((record) => isRoutedAt(record)),
        placeholder: pods
          .flatMap(placeholdersOf)
          .find(({ pod, container }) => lastingContainersOf(pod).includes(container))?.program,
        standIns: containers
          .filter((container) => !hasBuildSuffix(container.image ?? '') && !stopsAsOriginal(container))
          .map(({ name }) => name),
      });
    }
  }

  /** True if a pod listens and gets requests, as its workload's pods did in the calm. One without a probe is ready earlier. */
  isInService(workload: AppliedObject, pod: Pod): boolean {
    const { ports, isRouted } = this.habitsOf(workload);
    const record = this.recordOf(pod);
    if (record === undefined || (isRouted && !isRoutedAt(record))) return false;
    return ports.every((port) => openPortsAt(record).includes(port));
  }

  /** True while a pod of the workload stops, or is gone and still gets requests. */
  hasOldPods(workload: AppliedObject): boolean {
    const own = this.own(workload);
    return (
      this.podsOf(own).some(({ metadata }) => metadata.deletionTimestamp !== undefined) ||
      this.history.some((pod) => pod.workload === own && hasHad(pod, 'deleting') && isRoutedAt(pod))
    );
  }

  /** True if a workload has all its pods in service, and no other. */
  isAtRest(workload: AppliedObject): boolean {
    const { live, pods } = this.viewOf(workload);
    return (
      isRolledOut(workload.kind, live, pods) &&
      !this.hasOldPods(workload) &&
      pods.every((pod) => this.isInService(workload, pod))
    );
  }

  /** Looks until the condition holds. Rejects when the trial is cancelled, and when nothing has moved for minutes. */
  async waitUntil(holds: () => boolean | Promise<boolean>, awaited: Message): Promise<void> {
    const { clock, signal } = this.lab;
    const beginMs = this.awakeMs;
    for (; ; await clock.sleep(pollMs, signal)) {
      signal.throwIfAborted();
      await this.look();
      if (await holds()) return;
      if (this.awakeMs - Math.max(beginMs, this.movedAtMs) < stillMsMax) continue;
      throw new MessageError(message('The trial has waited for {0} s. {1}', stillMsMax / 1000, awaited));
    }
  }

  /** Lists afresh, so it sees each earlier write. The pods come last, so a status is never newer than they are. */
  async look(): Promise<void> {
    const { client, clock } = this.lab;
    const lists = new Map<string, readonly KubernetesObject[]>();
    for (const [kind, resource] of workloadResources) {
      const isOwner = kind === 'ReplicaSet' && lists.has('Deployment');
      if (kind === 'Pod' || isOwner || this.workloads.some((workload) => workload.kind === kind))
        lists.set(kind, (await client.resource(resource).list()).items);
    }

    const active = (lists.get('Pod') as readonly Pod[]).filter((pod) => !isPodTerminal(pod) || isStopping(pod));
    this.views.clear();
    for (const workload of this.workloads) {
      const live = lists
        .get(workload.kind)
        ?.find(({ metadata }) => isSameObject(workload, { ...metadata, kind: workload.kind }));
      if (live === undefined) continue;
      const sets = (lists.get('ReplicaSet') ?? []).filter((set) => controllerOf(set)?.uid === live.metadata.uid);
      const uids = [live, ...sets].map(({ metadata }) => metadata.uid);
      const pods = active.filter((pod) => uids.includes((controllerOf(pod) ?? pod.metadata).uid));
      this.views.set(workload, { live, uids, pods });
    }

    this.history = this.recorder.read(this.startMs);
    this.awakeMs += Math.min(clock.elapsedMs() - this.lookedAtMs, pauseMsMax);
    this.lookedAtMs = clock.elapsedMs();
    const census = this.history
      .map((pod) => [hasHad(pod, 'ready'), hasHad(pod, 'deleting'), hasHad(pod, 'gone')])
      .join();
    if (census !== this.census) this.movedAtMs = this.awakeMs;
    this.census = census;
  }

  private own(workload: AppliedObject): AppliedObject {
    return this.workloads.find((each) => isSameObject(each, workload)) ?? workload;
  }
}

/** True if a pod has been deleted or evicted. */
export const isStopping = ({ metadata }: Pod): boolean => metadata.deletionTimestamp !== undefined;

/** True if the scheduler has found no node for a pod. */
export const isUnschedulable = (pod: Pod): boolean => podCondition(pod, 'PodScheduled')?.status === 'False';

/** The containers and sidecars of a pod. */
export const lastingContainersOf = ({ spec }: Pod): readonly Container[] => [
  ...spec.containers,
  ...(spec.initContainers ?? []).filter(({ restartPolicy }) => restartPolicy === 'Always'),
];
