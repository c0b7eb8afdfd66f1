import type { Message } from '../../base/index.ts';
import type { FaultType, LabelRequirement, PolicyDirection, TrafficFailure } from '../../kubernetes/api/index.ts';
import type { Health } from '../../why/index.ts';
import { familyOf, knownKindOf, type workloadKinds } from './relations/kinds.ts';
import type { Links, PodSelector, Reference, ServiceAddress, Slice } from './relations/links.ts';

/**
 * The part of an object or a manifest that the graph draws: a few hundred bytes instead of kilobytes. Most updates of a
 * pod don't change this part, and then nothing is sent. It never has a value of a Secret. Some kinds have more fields,
 * which `isKind` and `isWorkload` reveal.
 */
export interface GraphItem extends Links {
  /** For a manifest: its key. */
  readonly uid: string;
  readonly apiVersion: string;
  readonly kind: string;
  readonly namespace?: string;
  readonly name: string;
  /** In RFC 3339. Rows stand in this order. Empty for a manifest. */
  readonly createdAt: string;
  readonly owner?: Owner | undefined;
  /** Those of a pod, or of the pods that a workload makes. */
  readonly labels?: Labels | undefined;
  /** What a pod names. For a workload: what its template names, and only together with `details`. */
  readonly uses?: readonly UsedObject[] | undefined;
  /** How many pods a workload should have, if it has such a number of its own. */
  readonly wanted?: number | undefined;
  /** The cluster has made it. It gets a box only if something refers to it. */
  readonly isBuiltIn?: true | undefined;
  /** It comes from a file or a template, so it has no status. */
  readonly isManifest?: true | undefined;
  /** For an object that does not exist: the key of the workload whose template has it. */
  readonly plannedBy?: string | undefined;
  /** In a large cluster, items have them only while the tab *Objects* is open. */
  readonly details?: Details | undefined;
}

/** An object's controller, or else its first owner. */
export interface Owner {
  readonly uid: string;
  /** Missing for one of `drawnKinds`. */
  readonly apiVersion?: string | undefined;
  readonly kind: string;
  readonly name: string;
  /** It does not make the object: it is no controller, or the node of a static pod. */
  readonly isPassive?: true | undefined;
}

/** What only the close level and the boxes of *Objects* draw. */
export interface Details {
  /** Missing for a kind without a state, and for a pod, which has a PodStatus. */
  readonly caption?: Caption | undefined;
  /** One fact that tells it from others of its kind: a selector, a host, a size. */
  readonly fact?: string | undefined;
  /** For a pod that has one. */
  readonly ip?: string | undefined;
  /** For a pod, and for the template of a workload. Init containers come first. */
  readonly containers?: readonly ContainerDetails[] | undefined;
  readonly volumes?: readonly VolumeDetails[] | undefined;
  /** For a workload: the selector by which it finds its own pods. It makes no line. */
  readonly ownSelector?: readonly LabelRequirement[] | undefined;
  /** For a role: its first rules, and how many it has. */
  readonly permissions?: { readonly rules: readonly Permission[]; readonly count: number } | undefined;
  /** For a ConfigMap: its first keys, each with the start of its value. */
  readonly values?: readonly (readonly [key: string, value: string])[] | undefined;
  /** For a node. */
  readonly isControlPlane?: boolean | undefined;
}

/** How an object is, in the words of its box. */
export interface Caption {
  readonly health: Health;
  readonly text?: Message | undefined;
  /** The numbers of a text such as `2/3 ready`. */
  readonly ratio?: string | undefined;
}

/** A rule of a role. */
export interface Permission {
  /** As kubectl takes them: `pods, jobs.batch`. */
  readonly resources: string;
  readonly verbs: readonly string[];
}

/** The kinds with fields of their own, apart from workloads. */
export interface ItemsByKind {
  Pod: PodItem;
  Node: NodeItem;
  Service: ServiceItem;
  EndpointSlice: SliceItem;
  NetworkPolicy: PolicyItem;
  PersistentVolumeClaim: ClaimItem;
  HorizontalPodAutoscaler: AutoscalerItem;
  Fault: FaultItem;
  Clock: ClockItem;
  TrafficFlow: FlowItem;
  Application: ApplicationItem;
}

/** True for an object of a cluster that has this kind. A manifest has no status, and a custom kind only the same name. */
export const isKind = <Kind extends keyof ItemsByKind>(
  item: GraphItem | undefined,
  kind: Kind,
): item is ItemsByKind[Kind] => item?.kind === kind && !item.isManifest && knownKindOf(item) === kind;

/** True for a controller that makes pods, or its manifest. */
export const isWorkload = (item: GraphItem | undefined): item is WorkloadItem =>
  item !== undefined && familyOf(item) === 'workload';

/** The owner that makes and replaces an object. */
export const makerOf = ({ owner }: Pick<GraphItem, 'owner'>): Owner | undefined =>
  owner?.isPassive ? undefined : owner;

export type Labels = Readonly<Record<string, string>>;

/**
 * starting: not running yet. notReady: runs, but gets no requests. waiting: has no node yet. ending: was deleted. done:
 * has ended by itself and well.
 */
export type PodState = 'ready' | 'starting' | 'notReady' | 'waiting' | 'broken' | 'ending' | 'done';

/** What `kubectl get pods` says of a pod, and the state that the graph draws. */
export interface PodStatus {
  readonly state: PodState;
  /** The column STATUS: `Running`, `CrashLoopBackOff`. */
  readonly status: string;
  /** The column READY. */
  readonly ready: readonly [ready: number, containers: number];
  readonly restarts: number;
}

/** An init container ends before the next one starts. A sidecar starts like one, and keeps running. */
export type ContainerRole = 'init' | 'sidecar';

/** running: it is not ready. completed and failed: it has ended with the exit code 0, or with another. */
export type ContainerState = 'waiting' | 'running' | 'ready' | 'completed' | 'failed';

/**
 * A ConfigMap, a Secret, a claim or the ServiceAccount of a pod. It is short, because each pod has its own copy. An item
 * without details has only kinds and names, and no ServiceAccount.
 */
export type UsedObject = readonly [kind: string, name: string, field?: string, need?: Reference['need']];

/** The ConfigMaps, Secrets and claims that a pod uses. */
export const settingsAndClaimsOf = ({ uses = [] }: PodItem): readonly UsedObject[] =>
  uses.filter(([kind]) => kind !== 'ServiceAccount');

export interface PodItem extends GraphItem, PodStatus {
  readonly kind: 'Pod';
  /** What Kubernetes says about a pod that does not run. */
  readonly message?: string;
  /** A failed pod of a controller, such as a Job's or an evicted one. It stays for its log, but uses nothing, and nobody waits for it to be ready. */
  readonly isFailedTry?: true;
  /** For a pod that was deleted: how long it may take to end. */
  readonly graceSeconds?: number;
  /** When a container was last restarted, in RFC 3339. */
  readonly lastRestart?: string;
  readonly node?: string;
  readonly image: string;
  /** With init containers and sidecars. Missing if it has only one. */
  readonly containerCount?: number;
  readonly labels: Labels;
  /** For StatefulSets and DaemonSets: names the template that it was made from. */
  readonly revision?: string;
  /** The CPU that it reserves on its node, in thousandths. A pod that has ended reserves nothing. */
  readonly cpuMilli: number;
  readonly memoryBytes: number;
}

export interface ContainerDetails {
  readonly name: string;
  readonly image: string;
  readonly port?: number | undefined;
  readonly role?: ContainerRole | undefined;
  /** Only in a pod that exists. */
  readonly state?: ContainerState | undefined;
}

export interface VolumeDetails {
  /** The field of its source: `emptyDir`, `configMap`. */
  readonly type: string;
  /** The name of its claim, ConfigMap or Secret, or else its own. */
  readonly name: string;
  /** Empty if no container mounts it. */
  readonly mountPath: string;
}

export interface NodeItem extends GraphItem {
  readonly kind: 'Node';
  /** lost: the control plane no longer hears from it. */
  readonly state: 'ready' | 'notReady' | 'lost';
  /** When it was last heard of, in RFC 3339. Only for a lost node. */
  readonly heardAt?: string;
  /** When the control plane noticed the silence, in RFC 3339. Only for a lost node. */
  readonly lostAt?: string;
  readonly isCordoned: boolean;
  /** As kubectl writes them: `gpu:NoExecute`. Without those that only repeat the node's state. */
  readonly taints?: readonly string[];
  /** The CPU that pods may ask for, in thousandths. */
  readonly cpuMilli: number;
  readonly memoryBytes: number;
}

export interface WorkloadItem extends GraphItem {
  readonly kind: (typeof workloadKinds)[number];
  /** How many of its pods its controller has reported as ready. Only with `wanted`. */
  readonly ready?: number | undefined;
  readonly labels: Labels;
  /** The images of its template's containers. A manifest has them only in `details`. */
  readonly image?: string;
  /** For ReplicaSets of a Deployment: the newest has the highest. */
  readonly revision?: number | undefined;
  /** For StatefulSets: the revision of pods with the newest template. Behind a partition, new pods get an old one. */
  readonly updateRevision?: string;
  /** For StatefulSets: the names of its volumeClaimTemplates. */
  readonly claimTemplates?: readonly string[] | undefined;
  /** The larger whole that it belongs to: the label `app.kubernetes.io/part-of`. */
  readonly partOf?: string;
  readonly task?: Task;
}

/** What a Job or CronJob shows in place of a number of ready pods. */
export interface Task {
  readonly state?: 'failed' | 'suspended';
  /** For Jobs: kubectl's COMPLETIONS. */
  readonly progress?: string;
  /** For CronJobs. */
  readonly schedule?: string;
}

export interface ServiceItem extends GraphItem {
  readonly kind: 'Service';
  readonly address: ServiceAddress;
}

export interface SliceItem extends GraphItem {
  readonly kind: 'EndpointSlice';
  readonly slice: Slice;
}

/** Whom a NetworkPolicy isolates. What it lets through, the flows say. */
export interface PolicyItem extends GraphItem {
  readonly kind: 'NetworkPolicy';
  readonly selector: PodSelector;
  readonly directions: readonly string[];
}

export interface AutoscalerItem extends GraphItem {
  readonly kind: 'HorizontalPodAutoscaler';
  readonly range: readonly [min: number, max: number];
  /** As kubectl says it: `cpu: 40%/50%`. */
  readonly metrics: string;
}

/** Something that the user has broken. */
export interface FaultItem extends GraphItem {
  readonly kind: 'Fault';
  readonly type: FaultType;
  readonly node?: string;
  readonly peer?: string;
  /** A part of Kubernetes itself, e.g. kube-scheduler. */
  readonly component?: string;
  /** The namespace and name of a pod. */
  readonly pod?: readonly [namespace: string, name: string];
  /** True if it breaks nothing any more, or never did. */
  readonly isOver?: true;
}

/** How fast the cluster's time runs. */
export interface ClockItem extends GraphItem {
  readonly kind: 'Clock';
  readonly speed: number;
  /** When the speed was last changed, in the cluster's time and in real time. */
  readonly since?: readonly [time: string, realTime: string];
}

/** A claim, which is shown below the pods that use it. */
export interface ClaimItem extends GraphItem {
  readonly kind: 'PersistentVolumeClaim';
  /** Its volume and size, `pvc-eb0b3008 1Gi`, or else its state as kubectl says it: `Pending`, `Terminating`. */
  readonly volume: string;
  readonly isTerminating?: true;
}

/** Requests to a pod behind a Service, as the network has counted them. Names are namespace/name. */
export interface FlowItem extends GraphItem {
  readonly kind: 'TrafficFlow';
  /** The pod that asks; '' for anybody else. */
  readonly from: string;
  readonly service: string;
  /** The pod that answers; '' if the requests reach none. */
  readonly pod: string;
  readonly perSecond: number;
  /** How many have reached the pod so far. */
  readonly count: number;
  /** How these requests have failed lately. */
  readonly failure?: TrafficFailure;
  /** Set while NetworkPolicies drop these requests: at the caller (Egress), or at the pod (Ingress). */
  readonly barredAt?: PolicyDirection;
  /** What was called, if neither a port of a Service nor a pod or node is there. */
  readonly unrouted?: { readonly address: string; readonly port: number };
}

/** Argo CD's Application. States are its own words: `OutOfSync`, `Progressing`. */
export interface ApplicationItem extends GraphItem {
  readonly kind: 'Application';
  /** The last part of the repository's address. */
  readonly repository: string;
  /** The short hash. Empty if no commit was found. */
  readonly commit: string;
  readonly subject: string;
  readonly sync: string;
  readonly health: string;
  readonly isAutomated: boolean;
  readonly destination: string;
  /** The first of its objects. */
  readonly objects: readonly Readonly<Record<'kind' | 'name' | 'sync' | 'health', string>>[];
  readonly objectCount: number;
}
