import {
  type JsonObject,
  apiVersionOf,
  type AccessReport,
  type APIService,
  type Application,
  applications,
  type ClusterRole,
  type ClusterRoleBinding,
  type ConfigMap,
  type ControlPlane,
  type CronJob,
  type DaemonSet,
  type Deployment,
  type DockerContainer,
  type DockerEngine,
  type DockerImage,
  type EndpointSlice,
  type Event,
  type FailedCall,
  type Fault,
  type Gateway,
  type GatewayClass,
  gatewayResources,
  type HorizontalPodAutoscaler,
  type HttpRoute,
  type Ingress,
  type IngressClass,
  type Job,
  type KubernetesObject,
  type MutatingWebhookConfiguration,
  type Namespace,
  type NetworkPolicy,
  type Node,
  type NodeConfig,
  type ObjectRef,
  type PersistentVolume,
  type PersistentVolumeClaim,
  type Pod,
  type PodDisruptionBudget,
  type ReplicaSet,
  type ReplicationController,
  type ResourceQuota,
  type ResourceRef,
  resourceRefs,
  type Role,
  type RoleBinding,
  type Secret,
  type Service,
  type ServiceAccount,
  type StaleInput,
  type StatefulSet,
  type StorageClass,
  type TrafficFlow,
  type UsedSecret,
  type ValidatingWebhookConfiguration,
} from '../kubernetes/api/index.ts';
import type { LogFacts } from './log-facts.ts';

/** The kinds that the rules read. */
export interface ViewedKinds {
  readonly APIService: APIService;
  readonly Application: Application;
  readonly ClusterRole: ClusterRole;
  readonly ClusterRoleBinding: ClusterRoleBinding;
  readonly ConfigMap: ConfigMap;
  readonly ControlPlane: ControlPlane;
  readonly CronJob: CronJob;
  readonly DaemonSet: DaemonSet;
  readonly Deployment: Deployment;
  readonly DockerContainer: DockerContainer;
  readonly DockerEngine: DockerEngine;
  readonly DockerImage: DockerImage;
  readonly EndpointSlice: EndpointSlice;
  readonly Event: Event;
  readonly FailedCall: FailedCall;
  readonly Fault: Fault;
  readonly Gateway: Gateway;
  readonly GatewayClass: GatewayClass;
  readonly HTTPRoute: HttpRoute;
  readonly HorizontalPodAutoscaler: HorizontalPodAutoscaler;
  readonly Ingress: Ingress;
  readonly IngressClass: IngressClass;
  readonly Job: Job;
  readonly MutatingWebhookConfiguration: MutatingWebhookConfiguration;
  readonly Namespace: Namespace;
  readonly NetworkPolicy: NetworkPolicy;
  readonly Node: Node;
  readonly NodeConfig: NodeConfig;
  readonly PersistentVolume: PersistentVolume;
  readonly PersistentVolumeClaim: PersistentVolumeClaim;
  readonly Pod: Pod;
  readonly PodDisruptionBudget: PodDisruptionBudget;
  readonly PodMonitor: KubernetesObject;
  readonly Prometheus: KubernetesObject;
  readonly PrometheusRule: KubernetesObject;
  readonly ReplicaSet: ReplicaSet;
  readonly ReplicationController: ReplicationController;
  readonly ResourceQuota: ResourceQuota;
  readonly Role: Role;
  readonly RoleBinding: RoleBinding;
  readonly Secret: Secret;
  readonly Service: Service;
  readonly ServiceAccount: ServiceAccount;
  readonly ServiceMonitor: KubernetesObject;
  readonly AccessReport: AccessReport;
  readonly StaleInput: StaleInput;
  readonly StatefulSet: StatefulSet;
  readonly StorageClass: StorageClass;
  readonly TigeraStatus: KubernetesObject;
  readonly TrafficFlow: TrafficFlow;
  readonly UsedSecret: UsedSecret;
  readonly ValidatingWebhookConfiguration: ValidatingWebhookConfiguration;
}

const monitoring = { group: 'monitoring.coreos.com', version: 'v1', namespaced: true };
const tigera = { group: 'operator.tigera.io', version: 'v1', namespaced: false };

/** How the server calls the kinds that the rules read. */
export const viewedResources: { readonly [K in keyof ViewedKinds]: ResourceRef<ViewedKinds[K]> } = {
  ...resourceRefs,
  Application: applications,
  Gateway: gatewayResources.gateways,
  GatewayClass: gatewayResources.classes,
  HTTPRoute: gatewayResources.routes,
  PodMonitor: { ...monitoring, kind: 'PodMonitor', resource: 'podmonitors' },
  Prometheus: { ...monitoring, kind: 'Prometheus', resource: 'prometheuses' },
  PrometheusRule: { ...monitoring, kind: 'PrometheusRule', resource: 'prometheusrules' },
  ServiceMonitor: { ...monitoring, kind: 'ServiceMonitor', resource: 'servicemonitors' },
  TigeraStatus: { ...tigera, kind: 'TigeraStatus', resource: 'tigerastatuses' },
};

/** Names an object of a known kind. */
export function refOf(object: KubernetesObject, kind: keyof ViewedKinds): ObjectRef {
  const { name, namespace, uid } = object.metadata;
  return {
    apiVersion: apiVersionOf(viewedResources[kind]),
    kind,
    name,
    ...(namespace === undefined ? {} : { namespace }),
    ...(uid === undefined ? {} : { uid }),
  };
}

/** Pods of one controller, which are alike. A pod without a controller is a group of its own. */
export interface PodGroup {
  readonly first: Pod;
  readonly count: number;
}

/** What Helm has stored about the result of a revision. */
export interface ReleaseOutcome {
  /** The name of its chart. */
  readonly chart: string;
  /** The supplied values, and what each values file gave to them. A file's name is its path from the chart. */
  readonly config: JsonObject;
  readonly valuesFiles: readonly { readonly name: string; readonly values: JsonObject }[];
  readonly description: string;
  /** The hook that has failed, or was running. */
  readonly hook: { readonly kind: string; readonly name: string } | undefined;
}

/** The cluster as the rules see it. Reading is cheap, and never waits. */
export interface HealthView {
  /** True outside the lab: what the rules know about its registry does not hold. */
  readonly isOtherCluster?: boolean;
  /** True if this time has come, in ms since 1970. Otherwise the rule is asked again then. */
  isPast(ms: number): boolean;
  /** Undefined: the objects of this kind are not known yet. Then nothing follows from a missing object. */
  list<K extends keyof ViewedKinds>(kind: K, namespace?: string): Iterable<ViewedKinds[K]> | undefined;
  get<K extends keyof ViewedKinds>(kind: K, namespace: string | undefined, name: string): ViewedKinds[K] | undefined;
  podGroups(namespace: string): Iterable<PodGroup>;
  /** The pods of all namespaces that have this label. */
  podsLabeled(key: string, value: string): Iterable<Pod>;
  /** The EndpointSlices of a Service. Undefined: not known yet. */
  slicesOf(service: Service): Iterable<EndpointSlice> | undefined;
  /** The warnings about an object, the newest first. Each message is as it was before events were combined. */
  warningsOf(object: KubernetesObject): readonly Event[];
  /** The events in which the kubelet says why it stops a pod's containers, the newest first. */
  killsOf(pod: Pod): readonly Event[];
  /** The events `Pulling` and `Pulled` of a pod, the newest first. Within one second, `Pulled` counts as newer. */
  pullsOf(pod: Pod): readonly Event[];
  /** The events in which the lab says that a real node would treat a pod otherwise, the newest first. */
  differencesOf(pod: Pod): readonly Event[];
  /** The events in which a controller says that it has read an Ingress again, the newest first. */
  syncsOf(ingress: Ingress): readonly Event[];
  /** The Ingresses of all namespaces that have a rule for this host. '' is the host of a rule without one. */
  ingressesOf(host: string): readonly Ingress[];
  /** The pods of a controller, by its uid. */
  podsOf(controllerUid: string): Iterable<Pod>;
  replicaSetsOf(deployment: Deployment): readonly ReplicaSet[];
  /** The pods with a placeholder. Another cluster has none. */
  placeholderPods(): readonly Pod[];
  podsOn(node: string): Iterable<Pod>;
  /** The pods that have a claim among their volumes. */
  podsUsing(claim: KubernetesObject): readonly Pod[];
  /** The Services of all namespaces that have this name or cluster IP. */
  servicesBy(nameOrAddress: string): readonly Service[];
  /** The Secrets that match a label selector. The others are not fetched. */
  secretsLabeled(selector: string): readonly Secret[];
  /** Undefined if the Secret's data is unknown, as in another cluster, or holds no release. */
  releaseIn(secret: Secret): ReleaseOutcome | undefined;
  /** What a container has written since it last started. Undefined: not known yet. A new recordUid reads it again. */
  logOf(pod: Pod, container: string, recordUid?: string): LogFacts | undefined;
}

/** True if the object was made at least so long ago. Otherwise the rule is asked again then. */
export function isOlderThan({ metadata }: KubernetesObject, ageMs: number, view: HealthView): boolean {
  return view.isPast(Date.parse(metadata.creationTimestamp ?? '') + ageMs);
}
