import type { FaultType, NetworkPolicySpec, PolicyDirection, TrafficFailure } from '../../kubernetes/api/index.ts';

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

export interface PodItem extends ItemBase {
  readonly kind: 'Pod';
  readonly state: PodState;
  /** As kubectl says it: `Running`, `CrashLoopBackOff`. */
  readonly status: string;
  /** What Kubernetes says about a pod that does not run. */
  readonly message?: string;
  readonly restarts: number;
  /** A failed pod of a Job. It stays for its log, but uses nothing, and nobody waits for it to be ready. */
  readonly isFailedTry?: true;
  readonly node?: string;
  readonly image: string;
  /** With init containers and sidecars. Missing if it has only one. */
  readonly containerCount?: number;
  readonly labels: Labels;
  /** For StatefulSets and DaemonSets: names the template that it was made from. */
  readonly revision?: string;
  /** The CPU that it asks for, in thousandths. */
  readonly cpuMilli: number;
  readonly memoryBytes: number;
  /** ConfigMaps, Secrets and claims that it uses: `ConfigMap settings`. */
  readonly uses?: readonly string[];
  readonly details?: PodDetails;
}

/** What only the close level draws of a pod. Items have `details` only while the cluster is small. */
export interface PodDetails {
  /** Empty until it has one. */
  readonly ip: string;
  /** As in kubectl's column READY. */
  readonly ready: readonly [ready: number, containers: number];
  readonly containers: readonly ContainerDetails[];
  readonly volumes: readonly VolumeDetails[];
  /** How many containers and volumes are not listed. */
  readonly omitted: number;
}

export interface ContainerDetails {
  readonly name: string;
  readonly image: string;
  readonly port: number | undefined;
  /** False for a sidecar. */
  readonly isInit: boolean;
  readonly isReady: boolean;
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
  /** For Jobs. Without completions, one success is enough. */
  readonly progress?: readonly [succeeded: number, completions: number];
  /** For CronJobs. */
  readonly schedule?: string;
}

export interface ServiceItem extends ItemBase {
  readonly kind: 'Service';
  /** The ports, as `80` or `80, 443`. */
  readonly ports: string;
  /** Missing if no port has a name. */
  readonly portNames?: readonly string[];
  /** Missing if it has no selector, e.g. because it leads out of the cluster. */
  readonly selector?: Labels;
  /** address: its cluster IP or external name. Empty for a headless Service. */
  readonly details?: { readonly address: string };
}

export interface SliceItem extends ItemBase {
  readonly kind: 'EndpointSlice';
  readonly service: string;
  /** The pods behind the Service. isReady: the pod gets requests. */
  readonly endpoints: readonly (readonly [pod: string, isReady: boolean])[];
}

export interface IngressItem extends ItemBase {
  readonly kind: 'Ingress';
  /** Which host, perhaps with a path, leads to which Service and port. '' stands for all hosts. */
  readonly routes: readonly (readonly [host: string, service: string, port?: number | string])[];
}

/** Whom a NetworkPolicy isolates. What it lets through, the flows say. */
export interface PolicyItem extends ItemBase {
  readonly kind: 'NetworkPolicy';
  readonly spec: Pick<NetworkPolicySpec, 'podSelector' | 'policyTypes'>;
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
