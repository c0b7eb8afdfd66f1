import {
  annotationDeploymentRevision,
  type Application,
  controllerOf,
  type CronJob,
  type DaemonSet,
  type EndpointSlice,
  type FaultType,
  hasJobCondition,
  type HorizontalPodAutoscaler,
  type Ingress,
  type IngressServiceBackend,
  type Job,
  type KubernetesObject,
  labelServiceName,
  metricsText,
  type NetworkPolicy,
  type Node,
  claimNamesOf,
  type PersistentVolumeClaim,
  type Pod,
  type PodTemplateSpec,
  quantityMilliValue,
  quantityValue,
  type Service,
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
  type IngressItem,
  type Labels,
  type NodeItem,
  type PodItem,
  type Task,
  type WorkloadItem,
  workloadKinds,
} from './graph-item.ts';
import { podState } from './pod-state.ts';

/** The kinds of Kubernetes that the graph reads. */
export const kindsInGraph: readonly string[] = [
  'Node',
  ...workloadKinds,
  'Service',
  'EndpointSlice',
  'Ingress',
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
const labelsMax = 12;
const usesMax = 8;
const taintsMax = 8;
/** Kubernetes sets these taints for states that a node's head shows in words. */
const stateTaints: ReadonlySet<string> = new Set([taintNotReady, taintUnreachable, taintUnschedulable]);

/**
 * Takes from an object what the graph needs. The caller gives kind and version, because the items of lists lack them.
 * Returns undefined for other kinds.
 */
export function toGraphItem(object: KubernetesObject, apiVersion: string, kind: string): GraphItem | undefined {
  const { uid = '', name = '', namespace, creationTimestamp, ownerReferences, labels } = object.metadata;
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
    case 'Service': {
      const { ports = [], selector } = (object as Service).spec;
      const portNames = ports.flatMap(({ name }) => (name ? [name] : []));
      const hasSelector = selector !== undefined && Object.keys(selector).length > 0;
      return {
        ...base,
        kind,
        ports: [...new Set(ports.map(({ port }) => port))].join(', '),
        ...(portNames.length > 0 ? { portNames } : {}),
        ...(hasSelector ? { selector } : {}),
      };
    }
    case 'EndpointSlice':
      return {
        ...base,
        kind,
        service: labels?.[labelServiceName] ?? '',
        endpoints: ((object as EndpointSlice).endpoints ?? []).flatMap(({ targetRef, conditions }) =>
          targetRef?.kind === 'Pod' ? [[targetRef.name ?? '', conditions?.ready !== false] as const] : [],
        ),
      };
    case 'PersistentVolumeClaim':
      return { ...base, kind, volume: volumeText(object as PersistentVolumeClaim) };
    case 'Ingress':
      return { ...base, kind, routes: routesOf(object as Ingress) };
    case 'NetworkPolicy': {
      const { podSelector = {}, policyTypes = [] } = (object as NetworkPolicy).spec;
      return { ...base, kind, spec: { podSelector, policyTypes } };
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
  const { state, status, restarts } = podState(pod);
  const message = state === 'ready' || state === 'ending' ? '' : messageOf(pod);
  const revision = metadata.labels?.['controller-revision-hash'];
  const uses = usesOf(pod);
  const containerCount = spec.containers.length + (spec.initContainers?.length ?? 0);
  const isFailedTry = state === 'broken' && pod.status?.phase === 'Failed' && controllerOf(pod)?.kind === 'Job';
  return {
    state,
    status,
    restarts,
    image: imagesOf(spec.containers),
    labels: fewLabels(metadata.labels),
    cpuMilli: spec.containers.reduce((sum, { resources }) => sum + milli(resources?.requests?.['cpu']), 0),
    memoryBytes: spec.containers.reduce((sum, { resources }) => sum + bytes(resources?.requests?.['memory']), 0),
    ...(message === '' ? {} : { message: cut(message) }),
    ...(spec.nodeName === undefined ? {} : { node: spec.nodeName }),
    ...(revision === undefined ? {} : { revision }),
    ...(containerCount > 1 ? { containerCount } : {}),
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

function usesOf(pod: Pod): readonly string[] {
  const { spec } = pod;
  const uses = new Set(claimNamesOf(pod).map((name) => `PersistentVolumeClaim ${name}`));
  for (const { configMap, secret } of spec.volumes ?? []) {
    // Every pod has this one, so that it can ask the API server.
    if (configMap?.name !== undefined && configMap.name !== 'kube-root-ca.crt') uses.add(`ConfigMap ${configMap.name}`);
    if (secret?.secretName !== undefined) uses.add(`Secret ${secret.secretName}`);
  }
  for (const { env = [], envFrom = [] } of spec.containers) {
    for (const { configMapRef, secretRef } of envFrom) {
      if (configMapRef?.name !== undefined) uses.add(`ConfigMap ${configMapRef.name}`);
      if (secretRef?.name !== undefined) uses.add(`Secret ${secretRef.name}`);
    }
    for (const { valueFrom } of env) {
      if (valueFrom?.configMapKeyRef?.name !== undefined) uses.add(`ConfigMap ${valueFrom.configMapKeyRef.name}`);
      if (valueFrom?.secretKeyRef?.name !== undefined) uses.add(`Secret ${valueFrom.secretKeyRef.name}`);
    }
  }
  return [...uses].slice(0, usesMax);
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
): Pick<WorkloadItem, 'wanted' | 'labels' | 'revision' | 'partOf' | 'task'> {
  const spec = (object as KubernetesObject & { readonly spec?: AnyWorkload }).spec ?? {};
  const template = spec.template ?? spec.jobTemplate?.spec?.template;
  const { labels, annotations } = object.metadata;
  const revision = kind === 'ReplicaSet' ? Number(annotations?.[annotationDeploymentRevision] ?? 0) : 0;
  const partOf = labels?.['app.kubernetes.io/part-of'];
  const countsPods = kind !== 'DaemonSet' && kind !== 'Job' && kind !== 'CronJob';
  return {
    labels: fewLabels(template?.metadata?.labels),
    ...(countsPods ? { wanted: spec.replicas ?? 1 } : {}),
    ...(revision === 0 ? {} : { revision }),
    ...(partOf === undefined ? {} : { partOf }),
    ...(kind === 'Job' || kind === 'CronJob' ? { task: taskOf(object as Job | CronJob) } : {}),
  };
}

function taskOf(object: Job | CronJob): Task {
  const suspension = object.spec.suspend === true ? ({ state: 'suspended' } as const) : {};
  if ('schedule' in object.spec) return { ...suspension, schedule: cut(object.spec.schedule) };
  const job = object as Job;
  const completions = job.spec.completions ?? 1;
  return {
    ...(hasJobCondition(job, 'FailureTarget') || hasJobCondition(job, 'Failed') ? { state: 'failed' } : suspension),
    progress: [Math.min(job.status?.succeeded ?? 0, completions), completions],
  };
}

/** What only a DaemonSet or StatefulSet has. */
function setParts(
  object: KubernetesObject,
  kind: string,
): Pick<WorkloadItem, 'wanted' | 'updateRevision' | 'claimTemplates'> {
  if (kind === 'DaemonSet') return { wanted: (object as DaemonSet).status?.desiredNumberScheduled ?? 0 };
  if (kind !== 'StatefulSet') return {};
  const { spec, status } = object as StatefulSet;
  const claimTemplates = spec.volumeClaimTemplates?.slice(0, usesMax).map(({ metadata }) => metadata?.name ?? '');
  return {
    ...(status?.updateRevision === undefined ? {} : { updateRevision: status.updateRevision }),
    ...(claimTemplates === undefined ? {} : { claimTemplates }),
  };
}

function routesOf({ spec }: Ingress): IngressItem['routes'] {
  const routes: IngressItem['routes'][number][] = [];
  const add = (host: string, service: IngressServiceBackend | undefined) => {
    if (service === undefined || routes.some((known) => known[0] === host && known[1] === service.name)) return;
    const port = service.port?.number ?? service.port?.name;
    routes.push(port === undefined ? [host, service.name] : [host, service.name, port]);
  };
  for (const { host = '', http } of spec.rules ?? [])
    for (const { path = '/', backend } of http?.paths ?? []) add(path === '/' ? host : host + path, backend.service);
  add('', spec.defaultBackend?.service);
  return routes;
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
const fewLabels = (labels: Labels | undefined): Labels =>
  Object.fromEntries(Object.entries(labels ?? {}).slice(0, labelsMax));
const imagesOf = (containers: readonly { readonly image?: string }[] | undefined): string =>
  cut([...new Set((containers ?? []).map(({ image }) => image ?? ''))].join(', '));
