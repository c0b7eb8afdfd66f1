import { splitApiVersion } from './api-version.ts';
import type { ControlPlane } from './lab/control-plane.ts';
import type { DockerOverview } from './lab/docker-overview.ts';
import type { DockerContainer, DockerEngine, DockerImage } from './lab/docker-objects.ts';
import type { FailedCall } from './lab/failed-call.ts';
import type { AccessReport } from './lab/access-report.ts';
import type { NodeConfig } from './lab/node-config.ts';
import type { StaleInput } from './lab/stale-input.ts';
import type { PodChange } from './lab/pod-change.ts';
import type { UsedSecret } from './lab/used-secret.ts';
import type { Fault } from './lab/fault.ts';
import type { LabClock } from './lab/clock.ts';
import type { Machine } from './lab/machine.ts';
import type { Moment } from './lab/moment.ts';
import type { PacketTrace } from './lab/packet-trace.ts';
import type { TrafficGenerator } from './lab/traffic-generator.ts';
import type { RaftEntry } from './lab/raft-entry.ts';
import type { RaftMember } from './lab/raft-member.ts';
import type { RequestTrace } from './lab/request-trace.ts';
import type { Restore } from './lab/restore.ts';
import type { SchedulingDecision } from './lab/scheduling-decision.ts';
import type { TrafficFlow } from './lab/traffic-flow.ts';
import type { KubernetesObject, ResourceRef } from './meta.ts';
import type {
  APIService,
  ClusterRole,
  ClusterRoleBinding,
  ConfigMap,
  CronJob,
  DaemonSet,
  Deployment,
  EndpointSlice,
  Event,
  HorizontalPodAutoscaler,
  Ingress,
  IngressClass,
  Job,
  Lease,
  MutatingWebhookConfiguration,
  Namespace,
  NetworkPolicy,
  Node,
  PersistentVolume,
  PersistentVolumeClaim,
  Pod,
  PodDisruptionBudget,
  ReplicaSet,
  ReplicationController,
  ResourceQuota,
  Role,
  RoleBinding,
  Secret,
  Service,
  ServiceAccount,
  StatefulSet,
  StorageClass,
  SubjectAccessReview,
  ValidatingWebhookConfiguration,
} from './types.ts';

const lab = 'lab.drydock.dev/v1alpha1';

/**
 * How the server calls the resources that its clients use. Only names: whoever imports a resource's definition also
 * loads the server's rules for it.
 */
export const resourceRefs = {
  APIService: ref<APIService>('apiregistration.k8s.io/v1', 'APIService', 'apiservices', false),
  Clock: ref<LabClock>(lab, 'Clock', 'clocks', false),
  ClusterRole: ref<ClusterRole>('rbac.authorization.k8s.io/v1', 'ClusterRole', 'clusterroles', false),
  ClusterRoleBinding: ref<ClusterRoleBinding>(
    'rbac.authorization.k8s.io/v1',
    'ClusterRoleBinding',
    'clusterrolebindings',
    false,
  ),
  ConfigMap: ref<ConfigMap>('v1', 'ConfigMap', 'configmaps'),
  ControlPlane: ref<ControlPlane>(lab, 'ControlPlane', 'controlplanes', false),
  CronJob: ref<CronJob>('batch/v1', 'CronJob', 'cronjobs'),
  DaemonSet: ref<DaemonSet>('apps/v1', 'DaemonSet', 'daemonsets'),
  Deployment: ref<Deployment>('apps/v1', 'Deployment', 'deployments'),
  EndpointSlice: ref<EndpointSlice>('discovery.k8s.io/v1', 'EndpointSlice', 'endpointslices'),
  Event: ref<Event>('v1', 'Event', 'events'),
  DockerImage: ref<DockerImage>(lab, 'DockerImage', 'dockerimages', false),
  DockerContainer: ref<DockerContainer>(lab, 'DockerContainer', 'dockercontainers', false),
  DockerEngine: ref<DockerEngine>(lab, 'DockerEngine', 'dockerengines', false),
  DockerOverview: ref<DockerOverview>(lab, 'DockerOverview', 'dockeroverviews', false),
  FailedCall: ref<FailedCall>(lab, 'FailedCall', 'failedcalls', false),
  AccessReport: ref<AccessReport>(lab, 'AccessReport', 'accessreports', false),
  StaleInput: ref<StaleInput>(lab, 'StaleInput', 'staleinputs', false),
  PodChange: ref<PodChange>(lab, 'PodChange', 'podchanges', false),
  UsedSecret: ref<UsedSecret>(lab, 'UsedSecret', 'usedsecrets', false),
  NodeConfig: ref<NodeConfig>(lab, 'NodeConfig', 'nodeconfigs', false),
  Fault: ref<Fault>(lab, 'Fault', 'faults', false),
  HorizontalPodAutoscaler: ref<HorizontalPodAutoscaler>(
    'autoscaling/v2',
    'HorizontalPodAutoscaler',
    'horizontalpodautoscalers',
  ),
  Ingress: ref<Ingress>('networking.k8s.io/v1', 'Ingress', 'ingresses'),
  IngressClass: ref<IngressClass>('networking.k8s.io/v1', 'IngressClass', 'ingressclasses', false),
  Job: ref<Job>('batch/v1', 'Job', 'jobs'),
  Lease: ref<Lease>('coordination.k8s.io/v1', 'Lease', 'leases'),
  Machine: ref<Machine>(lab, 'Machine', 'machines', false),
  Moment: ref<Moment>(lab, 'Moment', 'moments', false),
  MutatingWebhookConfiguration: ref<MutatingWebhookConfiguration>(
    'admissionregistration.k8s.io/v1',
    'MutatingWebhookConfiguration',
    'mutatingwebhookconfigurations',
    false,
  ),
  Namespace: ref<Namespace>('v1', 'Namespace', 'namespaces', false),
  NetworkPolicy: ref<NetworkPolicy>('networking.k8s.io/v1', 'NetworkPolicy', 'networkpolicies'),
  Node: ref<Node>('v1', 'Node', 'nodes', false),
  TrafficGenerator: ref<TrafficGenerator>(lab, 'TrafficGenerator', 'trafficgenerators', false),
  PacketTrace: ref<PacketTrace>(lab, 'PacketTrace', 'packettraces', false),
  PersistentVolume: ref<PersistentVolume>('v1', 'PersistentVolume', 'persistentvolumes', false),
  PersistentVolumeClaim: ref<PersistentVolumeClaim>('v1', 'PersistentVolumeClaim', 'persistentvolumeclaims'),
  Pod: ref<Pod>('v1', 'Pod', 'pods'),
  PodDisruptionBudget: ref<PodDisruptionBudget>('policy/v1', 'PodDisruptionBudget', 'poddisruptionbudgets'),
  RaftEntry: ref<RaftEntry>(lab, 'RaftEntry', 'raftentries', false),
  RaftMember: ref<RaftMember>(lab, 'RaftMember', 'raftmembers', false),
  ReplicaSet: ref<ReplicaSet>('apps/v1', 'ReplicaSet', 'replicasets'),
  ReplicationController: ref<ReplicationController>('v1', 'ReplicationController', 'replicationcontrollers'),
  RequestTrace: ref<RequestTrace>(lab, 'RequestTrace', 'requesttraces', false),
  ResourceQuota: ref<ResourceQuota>('v1', 'ResourceQuota', 'resourcequotas'),
  Restore: ref<Restore>(lab, 'Restore', 'restores', false),
  Role: ref<Role>('rbac.authorization.k8s.io/v1', 'Role', 'roles'),
  RoleBinding: ref<RoleBinding>('rbac.authorization.k8s.io/v1', 'RoleBinding', 'rolebindings'),
  SchedulingDecision: ref<SchedulingDecision>(lab, 'SchedulingDecision', 'schedulingdecisions'),
  Secret: ref<Secret>('v1', 'Secret', 'secrets'),
  Service: ref<Service>('v1', 'Service', 'services'),
  ServiceAccount: ref<ServiceAccount>('v1', 'ServiceAccount', 'serviceaccounts'),
  StatefulSet: ref<StatefulSet>('apps/v1', 'StatefulSet', 'statefulsets'),
  StorageClass: ref<StorageClass>('storage.k8s.io/v1', 'StorageClass', 'storageclasses', false),
  SubjectAccessReview: ref<SubjectAccessReview>(
    'authorization.k8s.io/v1',
    'SubjectAccessReview',
    'subjectaccessreviews',
    false,
  ),
  TrafficFlow: ref<TrafficFlow>(lab, 'TrafficFlow', 'trafficflows', false),
  ValidatingWebhookConfiguration: ref<ValidatingWebhookConfiguration>(
    'admissionregistration.k8s.io/v1',
    'ValidatingWebhookConfiguration',
    'validatingwebhookconfigurations',
    false,
  ),
} as const;

function ref<T extends KubernetesObject>(
  apiVersion: string,
  kind: string,
  resource: string,
  namespaced = true,
): ResourceRef<T> {
  return { ...splitApiVersion(apiVersion), resource, kind, namespaced };
}
