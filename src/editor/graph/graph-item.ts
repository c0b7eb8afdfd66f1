import type { FaultType, PolicyDirection, TrafficFailure } from '../../kubernetes/api/index.ts';
import type { Links, PodSelector, ServiceAddress, Slice } from './relations/links.ts';

/**
 * The part of an object that the graph panel needs: a few hundred bytes instead of kilobytes. Most updates of a pod
 * don't change this part, and then nothing is sent.
 */
export type GraphItem =
  | PodItem
  | NodeItem
  | WorkloadItem
  | ServiceItem
  | SliceItem
  | IngressItem
  | IngressClassItem
  | PolicyItem
  | ClaimItem
  | AutoscalerItem
  | FaultItem
  | ClockItem
  | FlowItem
  | ApplicationItem
  | DockerItem;

interface ItemBase {
  readonly uid: string;
  readonly apiVersion: string;
  readonly namespace?: string;
  readonly name: string;
  /** In RFC 3339. Rows stand in this order. */
  readonly createdAt: string;
  /** The controller that made it. */
  readonly owner?: OwnerName;
}

export interface OwnerName {
  readonly uid: string;
  readonly kind: string;
  readonly name: string;
}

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

/** A ConfigMap, a Secret or a claim of a pod's namespace. */
export type UsedObject = readonly [kind: string, name: string];

export interface PodItem extends ItemBase, PodStatus {
  readonly kind: 'Pod';
  /** What Kubernetes says about a pod that does not run. */
  readonly message?: string;
  /** A failed pod of a controller, such as a Job's or an evicted one. It stays for its log, but uses nothing, and nobody waits for it to be ready. */
  readonly isFailedTry?: true;
  /** For a pod that was deleted: how long it may take to end. */
  readonly graceSeconds?: number;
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
  readonly uses?: readonly UsedObject[];
  readonly details?: PodDetails;
}

/** What only the close level draws of a pod. Items have `details` only while the cluster is small. */
export interface PodDetails {
  /** Empty until it has one. */
  readonly ip: string;
  readonly containers: readonly ContainerDetails[];
  readonly volumes: readonly VolumeDetails[];
  /** How many containers and volumes are not listed. */
  readonly omitted: number;
}

export interface ContainerDetails {
  readonly name: string;
  readonly image: string;
  readonly port: number | undefined;
  readonly role?: ContainerRole | undefined;
  readonly state: ContainerState;
}

export interface VolumeDetails {
  /** The field of its source: `emptyDir`, `configMap`. */
  readonly type: string;
  /** The name of its claim, ConfigMap or Secret, or else its own. */
  readonly name: string;
  /** Empty if no container mounts it. */
  readonly mountPath: string;
}

export interface NodeItem extends ItemBase {
  readonly kind: 'Node';
  /** lost: the control plane no longer hears from it. */
  readonly state: 'ready' | 'notReady' | 'lost';
  /** When it was last heard of, in RFC 3339. Only for a lost node. */
  readonly heardAt?: string;
  /** When the control plane noticed the silence, in RFC 3339. Only for a lost node. */
  readonly lostAt?: string;
  readonly isCordoned: boolean;
  readonly details?: { readonly isControlPlane: boolean };
  /** As kubectl writes them: `gpu:NoExecute`. Without those that only repeat the node's state. */
  readonly taints?: readonly string[];
  /** The CPU that pods may ask for, in thousandths. */
  readonly cpuMilli: number;
  readonly memoryBytes: number;
}

/** The controllers whose pods make a row. */
export const workloadKinds = [
  'Deployment',
  'ReplicaSet',
  'ReplicationController',
  'StatefulSet',
  'DaemonSet',
  'Job',
  'CronJob',
] as const;

export interface WorkloadItem extends ItemBase {
  readonly kind: (typeof workloadKinds)[number];
  /** How many pods it should have, if it has such a number of its own. */
  readonly wanted?: number;
  /** How many of its pods its controller has reported as ready. Only with `wanted`. */
  readonly ready?: number;
  /** The labels of the pods that it makes. */
  readonly labels: Labels;
  /** For ReplicaSets of a Deployment: the newest has the highest. */
  readonly revision?: number;
  /** For StatefulSets: the revision of pods with the newest template. Behind a partition, new pods get an old one. */
  readonly updateRevision?: string;
  /** For StatefulSets: the names of its volumeClaimTemplates. */
  readonly claimTemplates?: readonly string[];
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

export interface ServiceItem extends ItemBase, Links {
  readonly kind: 'Service';
  readonly address: ServiceAddress;
}

export interface SliceItem extends ItemBase, Links {
  readonly kind: 'EndpointSlice';
  readonly slice: Slice;
}

export interface IngressItem extends ItemBase, Links {
  readonly kind: 'Ingress';
}

interface IngressClassItem extends ItemBase {
  readonly kind: 'IngressClass';
}

/** Whom a NetworkPolicy isolates. What it lets through, the flows say. */
export interface PolicyItem extends ItemBase, Links {
  readonly kind: 'NetworkPolicy';
  readonly selector: PodSelector;
  readonly directions: readonly string[];
}

export interface AutoscalerItem extends ItemBase {
  readonly kind: 'HorizontalPodAutoscaler';
  /** The workload that it scales. */
  readonly target: { readonly kind: string; readonly name: string };
  readonly range: readonly [min: number, max: number];
  /** As kubectl says it: `cpu: 40%/50%`. */
  readonly metrics: string;
}

/** Something that the user has broken. */
export interface FaultItem extends ItemBase {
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
export interface ClockItem extends ItemBase {
  readonly kind: 'Clock';
  readonly speed: number;
  /** When the speed was last changed, in the cluster's time and in real time. */
  readonly since?: readonly [time: string, realTime: string];
}

/** A claim, which is shown below the pods that use it. */
export interface ClaimItem extends ItemBase {
  readonly kind: 'PersistentVolumeClaim';
  /** Its volume and size, `pvc-eb0b3008 1Gi`, or else its state as kubectl says it: `Pending`, `Terminating`. */
  readonly volume: string;
  readonly isTerminating?: true;
}

/** Requests to a pod behind a Service, as the network has counted them. Names are namespace/name. */
export interface FlowItem extends ItemBase {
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
export interface ApplicationItem extends ItemBase {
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

/** A container or an image of Docker. It only makes the tab *Docker* appear, which has a feed of its own. */
interface DockerItem extends ItemBase {
  readonly kind: 'Docker';
}
