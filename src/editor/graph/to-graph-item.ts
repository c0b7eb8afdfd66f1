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
  labDriverAccount,
  metricsText,
  type NetworkPolicy,
  type Node,
  type PersistentVolumeClaim,
  type Pod,
  isPodTerminal,
  podGraceSeconds,
  podRequests,
  podSummary,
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
import { podIn, toDeclaredItem } from './declared-item.ts';
import { liveCaptionOf } from './describe-object.ts';
import {
  type AutoscalerItem,
  type ClaimItem,
  type ClockItem,
  type Details,
  type FaultItem,
  type FlowItem,
  type GraphItem,
  isWorkload,
  type NodeItem,
  type Owner,
  type PodItem,
  type PolicyItem,
  type Task,
  type WorkloadItem,
} from './graph-item.ts';
import { containerStateOf, podState, readyReplicasOf } from './pod-state.ts';
import { isDrawnKind, knownKindOf } from './relations/kinds.ts';
import { liveLinksOf } from './relations/read-links.ts';

/** The fields that a kind adds to those of every item. */
type Parts<Item extends GraphItem> = Omit<Item, keyof GraphItem>;

/** Longer texts are cut after this many characters, e.g. messages of events. */
const textLengthMax = 400;
const taintsMax = 8;
/** Kubernetes sets these taints for states that a node's head shows in words. */
const stateTaints: ReadonlySet<string> = new Set([taintNotReady, taintUnreachable, taintUnschedulable]);

/**
 * Takes from an object of a cluster what the graph draws: what its manifest declares, and its status. The caller gives
 * kind and version, because the items of lists lack them.
 */
export function toGraphItem(object: KubernetesObject, apiVersion: string, kind: string, isDetailed = true): GraphItem {
  const { uid = '', name = '', namespace, creationTimestamp } = object.metadata;
  const declared = toDeclaredItem(object, { apiVersion, kind, namespace, name }, isDetailed);
  const known = knownKindOf(declared);
  const identity = {
    uid,
    createdAt: String(creationTimestamp ?? ''),
    owner: ownerOf(object),
    isBuiltIn: isBuiltIn(object, known) || undefined,
  };
  const links = liveLinksOf(object, known, declared);
  const parts = isWorkload(declared) ? workloadParts(object, declared) : kindParts(object, known);
  // The declared item is new, so it need not be copied for each of 10,000 pods.
  const item: GraphItem = Object.assign(declared, identity, links, parts);
  return item.details ? { ...item, details: { ...item.details, ...liveDetailsOf(object, item) } } : item;
}

function ownerOf({ metadata: { ownerReferences } }: KubernetesObject): Owner | undefined {
  const owner = ownerReferences?.find(({ controller }) => controller === true) ?? ownerReferences?.[0];
  if (owner === undefined) return undefined;
  const { uid, apiVersion, kind, name, controller } = owner;
  const isPassive = controller !== true || kind === 'Node';
  return {
    uid,
    apiVersion: isDrawnKind(owner) ? undefined : apiVersion,
    kind,
    name,
    isPassive: isPassive || undefined,
  };
}

function isBuiltIn({ metadata }: KubernetesObject, kind: string): boolean {
  const { name, namespace, labels, annotations } = metadata;
  switch (kind) {
    case 'ConfigMap':
      return name === 'kube-root-ca.crt';
    case 'ServiceAccount':
      return name === 'default';
    case 'Service':
      return name === 'kubernetes' && namespace === 'default';
    case 'ClusterRole':
    case 'ClusterRoleBinding':
      return (
        labels?.['kubernetes.io/bootstrapping'] !== undefined ||
        /^(system|kubeadm):/.test(name) ||
        name === labDriverAccount
      );
    case 'StorageClass':
      return annotations?.['storageclass.kubernetes.io/is-default-class'] === 'true';
    case 'CustomResourceDefinition':
      return name.endsWith('.k8s.io');
    default:
      return false;
  }
}

function liveDetailsOf(object: KubernetesObject, item: GraphItem): Details {
  switch (knownKindOf(item)) {
    case 'Pod': {
      const pod = object as Pod;
      const containers = item.details?.containers?.map((each) => ({
        ...each,
        state: containerStateOf(pod, each.name),
      }));
      return { ip: pod.status?.podIP, containers };
    }
    case 'Node':
      return { isControlPlane: object.metadata.labels?.['node-role.kubernetes.io/control-plane'] !== undefined };
    default:
      return { caption: liveCaptionOf(object, item) };
  }
}

function kindParts(object: KubernetesObject, kind: string): object {
  switch (kind) {
    case 'Pod':
      return podParts(object as Pod);
    case 'Application':
      return applicationParts(object as Application);
    case 'Node':
      return nodeParts(object as Node);
    case 'NetworkPolicy':
      return { directions: (object as NetworkPolicy).spec.policyTypes ?? [] } satisfies Parts<PolicyItem>;
    case 'PersistentVolumeClaim': {
      const ending = object.metadata.deletionTimestamp === undefined ? {} : ({ isTerminating: true } as const);
      return { volume: volumeText(object as PersistentVolumeClaim), ...ending } satisfies Parts<ClaimItem>;
    }
    case 'HorizontalPodAutoscaler': {
      const autoscaler = object as HorizontalPodAutoscaler;
      const { minReplicas = 1, maxReplicas } = autoscaler.spec;
      const metrics = cut(metricsText(autoscaler));
      return { range: [minReplicas, maxReplicas], metrics } satisfies Parts<AutoscalerItem>;
    }
    default:
      return labParts(object, kind) ?? {};
  }
}

function podParts(pod: Pod): Parts<PodItem> {
  const { spec, metadata } = pod;
  const summary = podState(pod);
  const { state } = summary;
  const { lastRestart } = podSummary(pod);
  const requests = isPodTerminal(pod) ? undefined : podRequests(pod);
  const message = state === 'ready' || state === 'ending' ? '' : messageOf(pod);
  const revision = metadata.labels?.['controller-revision-hash'];
  const containerCount = spec.containers.length + (spec.initContainers?.length ?? 0);
  const isFailedTry = state === 'broken' && pod.status?.phase === 'Failed' && controllerOf(pod) !== undefined;
  return {
    ...summary,
    image: imagesOf(spec.containers),
    cpuMilli: inUnits(requests?.get('cpu'), nanosPerMilli),
    memoryBytes: inUnits(requests?.get('memory'), nanosPerUnit),
    ...(message === '' ? {} : { message: cut(message) }),
    ...(lastRestart === '' ? {} : { lastRestart }),
    ...(spec.nodeName === undefined ? {} : { node: spec.nodeName }),
    ...(revision === undefined ? {} : { revision }),
    ...(containerCount > 1 ? { containerCount } : {}),
    ...(state === 'ending' ? { graceSeconds: podGraceSeconds(pod) } : {}),
    ...(isFailedTry ? { isFailedTry } : {}),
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

function nodeParts({ spec, status }: Node): Parts<NodeItem> {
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

function workloadParts(
  object: KubernetesObject,
  declared: WorkloadItem,
): Parts<WorkloadItem> & Pick<GraphItem, 'wanted'> {
  const { kind } = declared;
  const { labels, annotations } = object.metadata;
  const wanted = kind === 'DaemonSet' ? ((object as DaemonSet).status?.desiredNumberScheduled ?? 0) : declared.wanted;
  const revision = kind === 'ReplicaSet' ? Number(annotations?.[annotationDeploymentRevision]) : 0;
  const updateRevision = kind === 'StatefulSet' ? (object as StatefulSet).status?.updateRevision : undefined;
  const partOf = labels?.['app.kubernetes.io/part-of'];
  return {
    image: imagesOf((podIn(object, declared) as Partial<Pod>).spec?.containers),
    ...(wanted === undefined ? {} : { wanted, ready: readyReplicasOf(object) }),
    ...(revision ? { revision } : {}),
    ...(updateRevision === undefined ? {} : { updateRevision }),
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

/** Drydock's own objects: what the user has broken, how fast time runs, and what the network has counted. */
function labParts(
  object: KubernetesObject,
  kind: string,
): Parts<FaultItem> | Parts<ClockItem> | Parts<FlowItem> | undefined {
  const { spec = {}, status = {} } = object as { readonly spec?: JsonObject; readonly status?: JsonObject };
  const text = (value: unknown) => (typeof value === 'string' ? value : '');
  const number = (value: unknown) => (typeof value === 'number' ? value : 0);
  switch (kind) {
    case 'Fault':
      return {
        type: spec['type'] as FaultType, // the API server has checked it
        ...(spec['node'] === undefined ? {} : { node: text(spec['node']) }),
        ...(spec['peer'] === undefined ? {} : { peer: text(spec['peer']) }),
        ...(spec['component'] === undefined ? {} : { component: text(spec['component']) }),
        ...(spec['pod'] === undefined ? {} : { pod: [text(spec['namespace']) || 'default', text(spec['pod'])] }),
        ...(status['phase'] === 'Ended' || status['phase'] === 'Failed' ? { isOver: true } : {}),
      };
    case 'Clock':
      return {
        speed: number(spec['speed']) || 1,
        ...(status['time'] === undefined ? {} : { since: [text(status['time']), text(status['realTime'])] }),
      };
    case 'TrafficFlow': {
      const { deniedBy, failure } = status as Partial<TrafficFlow['status']>;
      return {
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
