import type { AppliedObject } from '../../../formats/messages/index.ts';
import type { Pod } from '../../../kubernetes/api/index.ts';
import type { Reason } from '../../../why/index.ts';
import { findCertainBlame } from '../../observe/certain-cause.ts';
import type { WorkloadState } from '../../observe/workload-state.ts';
import { isServing } from '../disruptions/index.ts';
import { hasHad } from './pod-history.ts';
import { isUnschedulable, type TrialApp } from './trial-app.ts';

/** A workload that does not become calm, and the uids of its pods that show it. */
export interface Trouble {
  readonly workload: AppliedObject;
  readonly pods: readonly string[];
}

/** *Why?* is asked after so long without a moving pod, and then after each pause. */
const quietMsMin = 3000;
const pauseMs = 2000;
/** After a pod has made room, the scheduler may let another one wait for ten seconds. */
const schedulerMsMax = 12_000;
/** Pods that have worked before get so long to work again. */
export const recoveryMsMax: number = 45_000;

/** Decides during one wait whether more waiting could still bring the app to rest. */
export class TroubleFinder {
  private readonly app: TrialApp;
  private readonly beginMs: number;
  private readonly beginDateMs: number;
  private askedAtMs = Number.NEGATIVE_INFINITY;
  private earlierReasons: readonly Reason[] = [];

  constructor(app: TrialApp) {
    this.app = app;
    this.beginMs = app.awakeMs;
    this.beginDateMs = app.lab.clock.nowMs();
  }

  /** Of the workloads that are not at rest, those that will stay so. Empty as long as that is not known. */
  async find(open: readonly AppliedObject[]): Promise<readonly Trouble[]> {
    const { app } = this;
    const quietMs = app.awakeMs - Math.max(app.movedAtMs, this.beginMs);
    if (quietMs < quietMsMin || app.workloads.some((workload) => app.hasOldPods(workload))) return [];
    const states = open.map((workload) => this.stateOf(workload));
    const troubles = states.map(({ pods }, at) => ({ workload: open[at] as AppliedObject, pods: pods.map(uidOf) }));

    const hasLapsed = ({ pods }: WorkloadState): boolean => pods.length > 0 && pods.every((pod) => this.hasWorked(pod));
    if (quietMs >= recoveryMsMax && states.every(hasLapsed)) return troubles;
    if (app.awakeMs - this.askedAtMs < pauseMs) return [];

    this.askedAtMs = app.awakeMs;
    const { earlierReasons } = this;
    const reasons = await app.lab.readReasons(states.map(({ ref }) => ref));
    this.earlierReasons = reasons;
    if (quietMs < schedulerMsMax && states.some((state) => this.mayGetRoom(state))) return [];
    const nowMs = app.lab.clock.nowMs();
    const blame = findCertainBlame({
      open: states,
      reasons,
      nowMs,
      writeMs: this.beginDateMs,
      progressMs: nowMs - quietMs,
      hasStoppingPods: false,
      mayBlame: () => true,
      ageMsOf: ({ id, object }) =>
        earlierReasons.some((earlier) => earlier.id === id && earlier.object.uid === object.uid) ? quietMs : 0,
    });
    return troubles.filter((_, at) => states[at] === blame?.state);
  }

  /** With only the pods that are not in service. */
  private stateOf(workload: AppliedObject): WorkloadState {
    const { uids, pods } = this.app.viewOf(workload);
    const waiting = pods.filter((pod) => !isServing(pod) || !this.app.isInService(workload, pod));
    return { ref: { ...workload, apiVersion: '' }, phase: 'waiting', uids, pods: waiting };
  }

  private hasWorked(pod: Pod): boolean {
    const record = this.app.recordOf(pod);
    return record !== undefined && hasHad(record, 'ready');
  }

  /** True if a pod waits for a node, and another one has gone since it was created. */
  private mayGetRoom({ pods }: WorkloadState): boolean {
    const goneMs = this.app.history.flatMap(({ events }) => events.filter(({ type }) => type === 'gone'));
    const createdMs = (pod: Pod): number => this.app.recordOf(pod)?.events[0]?.atMs ?? 0;
    return pods.some((pod) => isUnschedulable(pod) && goneMs.some(({ atMs }) => atMs >= createdMs(pod) - pauseMs));
  }
}

const uidOf = ({ metadata }: Pod): string => metadata.uid;
