import { createSharing } from '../../../base/index.ts';
import {
  type Container,
  type ContainerState,
  type ContainerStatus,
  formatTime,
  ignoredStopConditionPrefix,
  type Pod,
  type PodCondition,
  type PodStatus,
  qosClass,
  placeholderConditionPrefix,
} from '../../../kubernetes/api/index.ts';
import { type ContainerFacts, containerSpec, type PodFacts, terminatedState } from './pod-facts.ts';
import { resourcesIn } from './resize.ts';
import { restartsAfter } from './restart-policy.ts';

/**
 * Conditions that the kubelet writes. It keeps all others as they are. Kubernetes: kubelet/types,
 * PodConditionByKubelet.
 */
const ownConditions = new Set([
  'PodReadyToStartContainers',
  'Initialized',
  'Ready',
  'ContainersReady',
  'PodScheduled',
  'PodResizePending',
]);

const ownPrefixes = [placeholderConditionPrefix, ignoredStopConditionPrefix];

/** How the message of a pod begins that its node did not admit. */
export const rejectedPrefix = 'Pod was rejected: ';

/** A condition without its times. */
interface Verdict {
  readonly status: 'True' | 'False';
  readonly reason?: string;
  readonly message?: string;
}

const yes: Verdict = { status: 'True' };
const no: Verdict = { status: 'False' };

const noState: ContainerState = {};
const sharedConditions = createSharing<readonly PodCondition[]>();
const sharedState = createSharing<ContainerState>();

type Mutable<T> = { -readonly [K in keyof T]: T[K] };
type StatusByName = ReadonlyMap<string, ContainerStatus>;

/**
 * Makes the status of a pod from the facts. Pure. Times of conditions come from the old status, and an unchanged
 * condition stays the same object. Kubernetes: kubelet_pods.go, generateAPIPodStatus.
 */
export function buildPodStatus(facts: PodFacts, nowMs: number): PodStatus {
  const { pod, failure } = facts;
  const before = pod.status ?? {};
  const { spec } = pod;
  const phase = failure === undefined ? podPhase(facts) : 'Failed';
  const statuses = new Map<string, ContainerStatus>();
  for (const container of facts.containers) statuses.set(container.name, containerStatus(facts, container));
  const generation = pod.metadata.generation;
  // This runs several times for each pod. Assignments are much faster here than spreads of optional parts.
  const status: Mutable<PodStatus> = {};
  if (generation !== undefined) status.observedGeneration = generation;
  status.phase = phase;
  status.conditions = sharedConditions(buildConditions(facts, phase, statuses, before.conditions, generation, nowMs));
  if (failure !== undefined) {
    status.reason = failure.reason;
    status.message = failure.message;
  }
  if (before.nominatedNodeName !== undefined) status.nominatedNodeName = before.nominatedNodeName;
  status.hostIP = facts.hostIp;
  status.hostIPs = [{ ip: facts.hostIp }];
  if (facts.podIp !== undefined) {
    status.podIP = facts.podIp;
    status.podIPs = [{ ip: facts.podIp }];
  }
  status.startTime = before.startTime ?? formatTime(facts.startMs);
  status.qosClass = before.qosClass ?? qosClass(pod);
  // Its containers never existed. So kubectl shows the pod's reason. Kubernetes: rejectPod.
  if (failure?.message.startsWith(rejectedPrefix) === true) return status;
  if (spec.initContainers !== undefined && spec.initContainers.length > 0)
    status.initContainerStatuses = statusesOf(spec.initContainers, statuses);
  status.containerStatuses = statusesOf(spec.containers, statuses);
  if (spec.ephemeralContainers !== undefined && spec.ephemeralContainers.length > 0)
    status.ephemeralContainerStatuses = statusesOf(spec.ephemeralContainers, statuses);
  if (before.resourceClaimStatuses !== undefined) status.resourceClaimStatuses = before.resourceClaimStatuses;
  return status;
}

function statusesOf(containers: readonly Container[], statuses: StatusByName): readonly ContainerStatus[] {
  const result: ContainerStatus[] = [];
  for (const { name } of containers) {
    const status = statuses.get(name);
    if (status !== undefined) result.push(status);
  }
  return result.slice(); // push has reserved room for 16 more
}

function buildConditions(
  facts: PodFacts,
  phase: string,
  statuses: StatusByName,
  before: readonly PodCondition[] | undefined,
  generation: number | undefined,
  nowMs: number,
): readonly PodCondition[] {
  const containersReady = containersReadyVerdict(facts, phase, statuses);
  const conditions: PodCondition[] = [];
  for (const condition of before ?? [])
    if (!ownConditions.has(condition.type) && !ownPrefixes.some((prefix) => condition.type.startsWith(prefix)))
      conditions.push(condition);
  const add = (type: string, verdict: Verdict) => conditions.push(withTimes(type, verdict, before, generation, nowMs));
  if (facts.failure?.isDisruption === true && !conditions.some(({ type }) => type === 'DisruptionTarget'))
    add('DisruptionTarget', { status: 'True', reason: 'TerminationByKubelet', message: facts.failure.message });
  if (facts.deferral !== undefined && !facts.isTerminal)
    add('PodResizePending', { status: 'True', reason: 'Deferred', message: facts.deferral });
  add('PodReadyToStartContainers', facts.sandboxReady ? yes : no);
  add('Initialized', initializedVerdict(facts, phase, statuses));
  add('Ready', readyVerdict(facts.pod, containersReady));
  add('ContainersReady', containersReady);
  add('PodScheduled', yes);
  for (const container of facts.containers) {
    const run = container.phase.type === 'waiting' ? container.newestRun : container.phase.run;
    if (run?.placeholder !== undefined)
      add(placeholderConditionPrefix + container.name, { status: 'True', message: run.placeholder });
    if (container.phase.type === 'running' && container.phase.ignoresStop)
      add(ignoredStopConditionPrefix + container.name, { status: 'True', reason: 'NoSignalHandler' });
  }
  return conditions;
}

function withTimes(
  type: string,
  { status, reason, message }: Verdict,
  before: readonly PodCondition[] | undefined,
  generation: number | undefined,
  nowMs: number,
): PodCondition {
  const old = before?.find((condition) => condition.type === type);
  // After the computer's date was set back, minReadySeconds would count from a time in the future.
  const isSame = old?.status === status && Date.parse(old.lastTransitionTime ?? '') <= nowMs + 1000;
  if (isSame && old.reason === reason && old.message === message && old.observedGeneration === generation) return old;
  const condition: Mutable<PodCondition> = { type, status };
  if (generation !== undefined) condition.observedGeneration = generation;
  condition.lastTransitionTime =
    isSame && old.lastTransitionTime !== undefined ? old.lastTransitionTime : formatTime(nowMs);
  if (reason !== undefined) condition.reason = reason;
  if (message !== undefined) condition.message = message;
  return condition;
}

/** Kubernetes: kubelet_pods.go, getPhase. */
function podPhase(facts: PodFacts): string {
  const hasEnded = (container: ContainerFacts): boolean =>
    container.phase.type === 'exited' && !restartsAfter(facts.pod, container, container.phase.run.exitCode ?? 1);
  for (const container of facts.containers) {
    if (container.kind === 'init' && !isCompleted(container)) {
      return facts.isTerminal || hasEnded(container) ? 'Failed' : 'Pending';
    }
    if (container.kind === 'sidecar' && !container.hasRun && !facts.isTerminal) return 'Pending';
  }
  let waiting = 0;
  let running = facts.containers.some((container) => container.kind === 'sidecar' && container.phase.type === 'running')
    ? 1
    : 0;
  let stopped = 0;
  let succeeded = 0;
  for (const container of facts.containers) {
    if (container.kind !== 'main') continue;
    if (container.phase.type === 'running' || (container.isReplaced && !facts.isTerminal)) running++;
    else if (container.phase.type === 'exited') {
      stopped++;
      if (container.phase.run.exitCode === 0) succeeded++;
    } else if (container.hasRun)
      stopped++; // waits for its restart
    else waiting++;
  }
  if (waiting > 0) return facts.isTerminal ? 'Failed' : 'Pending';
  if (running > 0) return 'Running';
  if (facts.isTerminal) return stopped === succeeded ? 'Succeeded' : 'Failed';
  if (!facts.containers.every((container) => container.kind !== 'main' || hasEnded(container))) return 'Running';
  return stopped === succeeded ? 'Succeeded' : 'Failed';
}

/** Kubernetes: status_manager.go, hasPodInitialized. */
function isInitialized({ containers }: PodFacts): boolean {
  return (
    containers.some(({ kind, hasRun }) => kind === 'main' && hasRun) ||
    containers.every((container) => container.kind !== 'init' || isCompleted(container))
  );
}

function isCompleted(container: ContainerFacts): boolean {
  return container.phase.type === 'exited' && container.phase.run.exitCode === 0;
}

/** Kubernetes: status/generate.go, GeneratePodInitializedCondition. */
function initializedVerdict(facts: PodFacts, phase: string, statuses: StatusByName): Verdict {
  if (phase === 'Succeeded' && (facts.pod.spec.initContainers ?? []).length > 0)
    return { status: 'True', reason: 'PodCompleted' };
  if (facts.containers.some((container) => container.kind === 'main' && container.hasRun)) return yes;
  const incomplete = (facts.pod.spec.initContainers ?? []).filter(({ name, restartPolicy }) => {
    const status = statuses.get(name);
    return restartPolicy === 'Always' ? status?.started !== true : status?.ready !== true;
  });
  return incomplete.length === 0
    ? yes
    : {
        status: 'False',
        reason: 'ContainersNotInitialized',
        message: `containers with incomplete status: [${incomplete.map(({ name }) => name).join(' ')}]`,
      };
}

/** Kubernetes: status/generate.go, GenerateContainersReadyCondition. */
function containersReadyVerdict(facts: PodFacts, phase: string, statuses: StatusByName): Verdict {
  if (phase === 'Succeeded') return { status: 'False', reason: 'PodCompleted' };
  if (phase === 'Failed') return { status: 'False', reason: 'PodFailed' };
  const { pod } = facts;
  const judged = [
    ...(pod.spec.initContainers ?? []).filter((container) => container.restartPolicy === 'Always'),
    ...pod.spec.containers,
  ];
  const unready = judged.filter((container) => statuses.get(container.name)?.ready !== true);
  return unready.length === 0
    ? yes
    : {
        status: 'False',
        reason: 'ContainersNotReady',
        message: `containers with unready status: [${unready.map((container) => container.name).join(' ')}]`,
      };
}

/** Kubernetes: status/generate.go, GeneratePodReadyCondition. */
function readyVerdict(pod: Pod, containersReady: Verdict): Verdict {
  if (containersReady.status === 'False') return containersReady;
  const messages = (pod.spec.readinessGates ?? []).flatMap(({ conditionType }) => {
    const condition = pod.status?.conditions?.find((candidate) => candidate.type === conditionType);
    if (condition === undefined)
      return [`corresponding condition of pod readiness gate "${conditionType}" does not exist.`];
    return condition.status === 'True'
      ? []
      : [`the status of pod readiness gate "${conditionType}" is not "True", but ${condition.status}`];
  });
  return messages.length === 0
    ? containersReady
    : { status: 'False', reason: 'ReadinessGatesNotReady', message: messages.join(', ') };
}

function containerStatus(facts: PodFacts, container: ContainerFacts): ContainerStatus {
  const spec = containerSpec(facts.pod, container.name);
  const { phase } = container;
  const run = phase.type === 'waiting' ? container.newestRun : phase.run;
  const isRunning = phase.type === 'running';
  const containerID = run === undefined ? container.last?.containerID : `drydock://${run.containerId}`;
  const status: Mutable<ContainerStatus> = {
    name: container.name,
    state: sharedState(containerState(facts, container)),
    lastState: container.last === undefined ? noState : { terminated: container.last },
    ready:
      container.kind === 'init'
        ? isCompleted(container)
        : container.kind !== 'ephemeral' && isRunning && container.ready && container.started,
    restartCount: container.restartCount,
    image: run?.image ?? spec?.image ?? '',
    imageID: run?.imageId ?? '',
  };
  if (containerID !== undefined && containerID !== '') status.containerID = containerID;
  status.started = container.kind !== 'ephemeral' && isRunning && container.started;
  const resources = resourcesIn(facts.allocated, container.name) ?? spec?.resources;
  if (resources?.requests !== undefined) status.allocatedResources = resources.requests;
  if (run !== undefined && resources !== undefined) status.resources = resources;
  if (spec?.volumeMounts !== undefined && spec.volumeMounts.length > 0) {
    status.volumeMounts = spec.volumeMounts.map(({ name, mountPath, readOnly }) =>
      readOnly === true ? { name, mountPath, readOnly: true, recursiveReadOnly: 'Disabled' } : { name, mountPath },
    );
  }
  if (run?.user !== undefined) status.user = run.user;
  return status;
}

function containerState(facts: PodFacts, { kind, phase, newestRun }: ContainerFacts): ContainerState {
  if (phase.type === 'running') return { running: { startedAt: formatTime(phase.run.startedAtMs) } };
  if (phase.type === 'exited') return { terminated: terminatedState(phase.run) };
  if (facts.isTerminal && facts.containers.some(({ hasRun }) => hasRun) && (kind !== 'main' || isInitialized(facts))) {
    // when the pod has ended, only containers whose turn never came may be shown as waiting
    return {
      terminated:
        newestRun?.exitCode === undefined
          ? {
              exitCode: 137,
              reason: 'ContainerStatusUnknown',
              message: 'The container could not be located when the pod was terminated',
            }
          : terminatedState(newestRun),
    };
  }
  const reason =
    phase.reason ?? ((facts.pod.spec.initContainers ?? []).length > 0 ? 'PodInitializing' : 'ContainerCreating');
  return { waiting: { reason, ...(phase.message === undefined ? {} : { message: phase.message }) } };
}
