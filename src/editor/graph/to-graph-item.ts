import {
  annotationDeploymentRevision,
  type Application,
  completionsText,
  controllerOf,
  type CronJob,
  type DaemonSet,
  type FaultType,
  hasJobCondition,
  type HorizontalPodAutoscaler,
  type Job,
  type KubernetesObject,
  metricsText,
  type NetworkPolicy,
  type Node,
  type PersistentVolumeClaim,
  type Pod,
  type PodTemplateSpec,
  isPodTerminal,
  podGraceSeconds,
  podRequests,
  type Quantity,
  quantityMilliValue,
  quantityValue,
  type StatefulSet,
  taintNotReady,
  taintUnreachable,
  taintUnschedulable,
  type TrafficFlow,
} from '../../kubernetes/api/index.ts';
import { type JsonObject, shortText } from '../../base/index.ts';
import { applicationParts } from './application-item.ts';
import {
  type FaultItem,
  type GraphItem,
  type NodeItem,
  type PodItem,
  type PolicyItem,
  type ServiceItem,
  type SliceItem,
  type Task,
  type UsedObject,
  type WorkloadItem,
  workloadKinds,
} from './graph-item.ts';
import { podState, readyReplicasOf } from './pod-state.ts';
import { linksOf } from './relations/read-links.ts';
import { allReferencesOfPod } from './relations/references.ts';

/** The kinds of Kubernetes that the graph reads. */
export const kindsInGraph: readonly string[] = [
  'Node',
  ...workloadKinds,
  'Service',
  'EndpointSlice',
  'Ingress',
  'IngressClass',
  'NetworkPolicy',
  'PersistentVolumeClaim',
  'HorizontalPodAutoscaler',
  'Pod',
];
/** Drydock's own kinds in the graph, by resource. */
export const labResourcesInGraph: readonly string[] = [
  'faults',
  'clocks',
  'trafficflows',
  'dockercontainers',
  'dockerimages',
];

/** Longer texts are cut after this many characters, e.g. messages of events. */
const textLengthMax = 400;
const claimTemplatesMax = 8;
const taintsMax = 8;
/** Kubernetes sets these taints for states that a node's head shows in words. */
const stateTaints: ReadonlySet<string> = new Set([taintNotReady, taintUnreachable, taintUnschedulable]);

/**
 * Takes from an object what the graph needs. The caller gives kind and version, because the items of lists lack them.
 * Returns undefined for other kinds.
 */
export function toGraphItem(object: KubernetesObject, apiVersion: string, kind: string): GraphItem | undefined {
  const { uid = '', name = '', namespace, creationTimestamp, ownerReferences } = object.metadata;
  const owner = ownerReferences?.find((reference) => reference.controller === true);
  const base = {
    uid,
    apiVersion,
    name,
    createdAt: String(creationTimestamp ?? ''),
    ...(namespace === undefined ? {} : { namespace }),
    // A node owns its static pods. For the graph they stand alone.
    ...(owner === undefined || owner.kind === 'Node'
      ? {}
      : { owner: { uid: owner.uid, kind: owner.kind, name: owner.name } }),
  };
  const workload = workloadKinds.find((known) => known === kind);
  if (workload !== undefined)
    return { ...base, kind: workload, ...workloadParts(object, workload), ...setParts(object, workload) };
  switch (kind) {
    case 'Pod':
      return { ...base, kind, ...podParts(object as Pod) };
    case 'Application':
      return { ...base, kind, ...applicationParts(object as Application) };
    case 'Node':
      return { ...base, kind, ...nodeParts(object as Node) };
    case 'Service':
    case 'EndpointSlice':
    case 'Ingress':
      return { ...base, kind, ...linksOf(object, kind) } as ServiceItem | SliceItem;
    case 'IngressClass':
      return { ...base, kind };
    case 'NetworkPolicy': {
      const directions = (object as NetworkPolicy).spec.policyTypes ?? [];
      return { ...base, kind, ...linksOf(object, kind), directions } as PolicyItem;
    }
    case 'PersistentVolumeClaim': {
      const ending = object.metadata.deletionTimestamp === undefined ? {} : ({ isTerminating: true } as const);
      return { ...base, kind, volume: volumeText(object as PersistentVolumeClaim), ...ending };
    }
    case 'HorizontalPodAutoscaler': {
      const autoscaler = object as HorizontalPodAutoscaler;
      const { scaleTargetRef: target, minReplicas = 1, maxReplicas } = autoscaler.spec;
      return { ...base, kind, target, range: [minReplicas, maxReplicas], metrics: cut(metricsText(autoscaler)) };
    }
    default:
      return labItem(object, kind, base);
  }
}

function podParts(pod: Pod): Omit<PodItem, 'kind' | 'uid' | 'apiVersion' | 'name' | 'createdAt'> {
  const { spec, metadata } = pod;
  const summary = podState(pod);
  const { state } = summary;
  const requests = isPodTerminal(pod) ? undefined : podRequests(pod);
  const message = state === 'ready' || state === 'ending' ? '' : messageOf(pod);
  const revision = metadata.labels?.['controller-revision-hash'];
  const uses = usesOf(pod);
  const containerCount = spec.containers.length + (spec.initContainers?.length ?? 0);
  const isFailedTry = state === 'broken' && pod.status?.phase === 'Failed' && controllerOf(pod) !== undefined;
  return {
    ...summary,
    image: imagesOf(spec.containers),
    labels: metadata.labels ?? {},
    cpuMilli: inUnits(requests?.get('cpu'), nanosPerMilli),
    memoryBytes: inUnits(requests?.get('memory'), nanosPerUnit),
    ...(message === '' ? {} : { message: cut(message) }),
    ...(spec.nodeName === undefined ? {} : { node: spec.nodeName }),
    ...(revision === undefined ? {} : { revision }),
    ...(containerCount > 1 ? { containerCount } : {}),
    ...(state === 'ending' ? { graceSeconds: podGraceSeconds(pod) } : {}),
    ...(isFailedTry ? { isFailedTry } : {}),
    ...(uses.length === 0 ? {} : { uses }),
  };
}

/** The message that says why a pod does not run: from one of its containers or from the scheduler. */
function messageOf({ status }: Pod): string {
  for (const { state, lastState } of [...(status?.initContainerStatuses ?? []), ...(status?.containerStatuses ?? [])]) {
    const message =
      state?.waiting?.message ??
      state?.terminated?.message ??
      (state?.waiting === undefined ? undefined : lastState?.terminated?.message);
    if (message !== undefined && message !== '') return message;
  }
  const unscheduled = status?.conditions?.find(({ type, status: is }) => type === 'PodScheduled' && is === 'False');
  return unscheduled?.message ?? status?.message ?? '';
}

/** The first part of a provisioned volume's name is enough to find it. */
function volumeText({ metadata, spec, status }: PersistentVolumeClaim): string {
  if (metadata.deletionTimestamp !== undefined) return 'Terminating';
  if (status?.phase !== 'Bound') return status?.phase ?? 'Pending';
  return `${spec.volumeName?.replace(/^(pvc-\w{8})-.{27}$/, '$1')} ${status.capacity?.['storage']}`;
}

function usesOf(pod: Pod): readonly UsedObject[] {
  return allReferencesOfPod(pod, pod, { ...pod.metadata, apiVersion: 'v1', kind: 'Pod' })
    .filter(({ to }) => to.kind !== 'ServiceAccount')
    .map(({ to }) => [to.kind, to.name]);
}

function nodeParts({
  spec,
  status,
}: Node): Pick<NodeItem, 'state' | 'heardAt' | 'lostAt' | 'isCordoned' | 'taints' | 'cpuMilli' | 'memoryBytes'> {
  const ready = status?.conditions?.find(({ type }) => type === 'Ready');
  const isLost = ready?.status === 'Unknown';
  const taints = (spec?.taints ?? [])
    .filter(({ key }) => !stateTaints.has(key))
    .slice(0, taintsMax)
    .map(({ key, value, effect }) => `${key}${value ? `=${value}` : ''}:${effect}`);
  return {
    state: ready?.status === 'True' ? 'ready' : isLost ? 'lost' : 'notReady',
    isCordoned: spec?.unschedulable === true,
    ...(taints.length === 0 ? {} : { taints }),
    cpuMilli: milli((status?.allocatable ?? status?.capacity)?.['cpu']),
    memoryBytes: bytes((status?.allocatable ?? status?.capacity)?.['memory']),
    ...(isLost && ready.lastHeartbeatTime !== undefined ? { heardAt: String(ready.lastHeartbeatTime) } : {}),
    ...(isLost && ready.lastTransitionTime !== undefined ? { lostAt: String(ready.lastTransitionTime) } : {}),
  };
}

interface AnyWorkload {
  readonly replicas?: number;
  readonly template?: PodTemplateSpec;
  readonly jobTemplate?: { readonly spec?: { readonly template?: PodTemplateSpec } };
}

function workloadParts(
  object: KubernetesObject,
  kind: WorkloadItem['kind'],
): Pick<WorkloadItem, 'wanted' | 'ready' | 'labels' | 'revision' | 'partOf' | 'task'> {
  const spec = (object as KubernetesObject & { readonly spec?: AnyWorkload }).spec ?? {};
  const template = spec.template ?? spec.jobTemplate?.spec?.template;
  const { labels, annotations } = object.metadata;
  const revision = kind === 'ReplicaSet' ? Number(annotations?.[annotationDeploymentRevision] ?? 0) : 0;
  const partOf = labels?.['app.kubernetes.io/part-of'];
  const countsPods = kind !== 'DaemonSet' && kind !== 'Job' && kind !== 'CronJob';
  return {
    labels: template?.metadata?.labels ?? {},
    ...(countsPods ? { wanted: spec.replicas ?? 1, ready: readyReplicasOf(object) } : {}),
    ...(revision === 0 ? {} : { revision }),
    ...(partOf === undefined ? {} : { partOf }),
    ...(kind === 'Job' || kind === 'CronJob' ? { task: taskOf(object as Job | CronJob) } : {}),
  };
}

function taskOf(object: Job | CronJob): Task {
  const suspension = object.spec.suspend === true ? ({ state: 'suspended' } as const) : {};
  if ('schedule' in object.spec) return { ...suspension, schedule: cut(object.spec.schedule) };
  const job = object as Job;
  return {
    ...(hasJobCondition(job, 'FailureTarget') || hasJobCondition(job, 'Failed') ? { state: 'failed' } : suspension),
    progress: completionsText(job),
  };
}

/** What only a DaemonSet or StatefulSet has. */
function setParts(
  object: KubernetesObject,
  kind: string,
): Pick<WorkloadItem, 'wanted' | 'ready' | 'updateRevision' | 'claimTemplates'> {
  if (kind === 'DaemonSet')
    return { wanted: (object as DaemonSet).status?.desiredNumberScheduled ?? 0, ready: readyReplicasOf(object) };
  if (kind !== 'StatefulSet') return {};
  const { spec, status } = object as StatefulSet;
  const claimTemplates = spec.volumeClaimTemplates
    ?.slice(0, claimTemplatesMax)
    .map(({ metadata }) => metadata?.name ?? '');
  return {
    ...(status?.updateRevision === undefined ? {} : { updateRevision: status.updateRevision }),
    ...(claimTemplates === undefined ? {} : { claimTemplates }),
  };
}

/** Drydock's own objects: what the user has broken, how fast time runs, and what the network has counted. */
function labItem(
  object: KubernetesObject,
  kind: string,
  base: Omit<FaultItem, 'kind' | 'type'>,
): GraphItem | undefined {
  const { spec = {}, status = {} } = object as { readonly spec?: JsonObject; readonly status?: JsonObject };
  const text = (value: unknown) => (typeof value === 'string' ? value : '');
  const number = (value: unknown) => (typeof value === 'number' ? value : 0);
  switch (kind) {
    case 'Fault':
      return {
        ...base,
        kind,
        type: spec['type'] as FaultType, // the API server has checked it
        ...(spec['node'] === undefined ? {} : { node: text(spec['node']) }),
        ...(spec['peer'] === undefined ? {} : { peer: text(spec['peer']) }),
        ...(spec['component'] === undefined ? {} : { component: text(spec['component']) }),
        ...(spec['pod'] === undefined ? {} : { pod: [text(spec['namespace']) || 'default', text(spec['pod'])] }),
        ...(status['phase'] === 'Ended' || status['phase'] === 'Failed' ? { isOver: true } : {}),
      };
    case 'Clock':
      return {
        ...base,
        kind,
        speed: number(spec['speed']) || 1,
        ...(status['time'] === undefined ? {} : { since: [text(status['time']), text(status['realTime'])] }),
      };
    case 'DockerContainer':
    case 'DockerImage':
      return { ...base, kind: 'Docker' };
    case 'TrafficFlow': {
      const { deniedBy, failure } = status as Partial<TrafficFlow['status']>;
      return {
        ...base,
        kind,
        from: podName(spec['source']),
        service: fullName(spec['service']),
        pod: podName(spec['destination']),
        perSecond: number(status['perSecond']),
        count: number(status['connections']),
        ...(failure === undefined ? {} : { failure }),
        ...(deniedBy === undefined ? {} : { barredAt: deniedBy.direction }),
        ...(spec['service'] || spec['destination']
          ? {}
          : { unrouted: { address: text(spec['address']), port: number(spec['port']) } }),
      };
    }
    default:
      return undefined;
  }
}

/** `default/web`, or '' if there is no name. */
function fullName(end: unknown): string {
  const { namespace, name } = (end ?? {}) as JsonObject;
  return typeof namespace === 'string' && typeof name === 'string' ? `${namespace}/${name}` : '';
}

const podName = (end: unknown): string => ((end as JsonObject | undefined)?.['kind'] === 'Pod' ? fullName(end) : '');

const milli = (quantity: unknown): number => (quantity === undefined ? 0 : quantityMilliValue(String(quantity)));
const bytes = (quantity: unknown): number => (quantity === undefined ? 0 : quantityValue(String(quantity)));
const cut = (text: string): string => shortText(text, textLengthMax);
const nanosPerMilli = 1e6;
const nanosPerUnit = 1e9;
const inUnits = (amount: Quantity | undefined, unitNanos: number): number =>
  amount === undefined ? 0 : Math.ceil(Number(amount.nanos) / unitNanos);
const imagesOf = (containers: readonly { readonly image?: string }[] | undefined): string =>
  cut([...new Set((containers ?? []).map(({ image }) => image ?? ''))].join(', '));
