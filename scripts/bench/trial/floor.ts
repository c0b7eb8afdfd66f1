import { trialEndpointDelayMs } from '../../../src/base/index.ts';
import { awayMs } from '../../../src/project/trial/backing/callers.ts';
import { calmMs } from '../../../src/project/trial/scenarios/calm.ts';

/** What a workload's manifest and program declare. */
export interface WorkloadFacts {
  readonly replicas: number;
  /** How long its program waits on purpose before it listens. */
  readonly warmUpMs?: number;
  /** Of its readiness probe. */
  readonly probePeriodMs?: number;
  readonly preStopMs?: number;
  /** Set if it ignores SIGTERM. */
  readonly graceMs?: number;
  /** A new pod starts only when the old one is gone. */
  readonly isStatefulSet?: boolean;
  /** It gets an outage and a marker too, and is drained after the others. */
  readonly isDatabase?: boolean;
  /** Its outage crashes a caller, so the trial neither rolls it out nor drains it. */
  readonly isSpared?: boolean;
}

/**
 * The waits that a trial's scenarios and an app's manifests demand, one after another. Programs start, builds run and
 * requests are answered in no time.
 */
export function floorMsOf(workloads: readonly WorkloadFacts[]): number {
  const databases = workloads.filter(({ isDatabase }) => isDatabase);
  const moved = workloads.filter(({ isSpared }) => !isSpared);
  const steps = [
    Math.max(...workloads.map(startMsOf)),
    calmMs,
    ...moved.map(rolloutMsOf),
    drainMsOf(moved.filter(({ isDatabase }) => !isDatabase)),
    drainMsOf(moved.filter(({ isDatabase }) => isDatabase)),
    ...databases.map((each) => replacementMsOf(each)),
    ...databases.map((each) => preStopMsOf(each) + awayMs + startMsOf(each)),
  ];
  return steps.reduce((sum, ms) => sum + ms);
}

/** The first probe comes at the container's start, too early for any program. */
const startMsOf = ({ warmUpMs = 0, probePeriodMs }: WorkloadFacts): number =>
  probePeriodMs === undefined ? warmUpMs : (Math.floor(warmUpMs / probePeriodMs) + 1) * probePeriodMs;

const preStopMsOf = ({ preStopMs = 0 }: WorkloadFacts): number => preStopMs;

/** A pod counts until it is gone, and gets no more requests. */
const stopMsOf = (facts: WorkloadFacts): number => Math.max(preStopMsOf(facts), trialEndpointDelayMs);

const replacementMsOf = (facts: WorkloadFacts): number =>
  Math.max(stopMsOf(facts), (facts.isStatefulSet ? preStopMsOf(facts) : 0) + startMsOf(facts));

/** Up to three replicas surge one at a time. Only here a kill has to be awaited, and only the first one. */
function rolloutMsOf(facts: WorkloadFacts): number {
  const { replicas, graceMs = 0, isStatefulSet } = facts;
  if (isStatefulSet) return replicas * replacementMsOf(facts);
  return Math.max(replicas * startMsOf(facts) + stopMsOf(facts), startMsOf(facts) + graceMs);
}

/** At best the workloads share their nodes, and each node has one replica of each. */
function drainMsOf(workloads: readonly WorkloadFacts[]): number {
  let ms = 0;
  for (let node = 0; workloads.some(({ replicas }) => replicas > node); node++)
    ms += Math.max(...workloads.filter(({ replicas }) => replicas > node).map(replacementMsOf));
  return ms;
}
