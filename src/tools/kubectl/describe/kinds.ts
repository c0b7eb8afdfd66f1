import type { KubernetesObject } from '../../../kubernetes/api/index.ts';
import { ownValue } from '../../../base/index.ts';
import { describeAnyKind } from './any-kind.ts';
import { describeAutoscaler } from './autoscaler.ts';
import { describeCertificateRequest } from './certificate-request.ts';
import { describeConfigMap, describeSecret } from './config-map-and-secret.ts';
import type { DescribeContext } from './context.ts';
import { describeDaemonSet } from './daemon-set.ts';
import { describeDeployment } from './deployment.ts';
import type { Description } from './description-writer.ts';
import { describeEndpoints, describeEndpointSlice } from './endpoints.ts';
import { type EventSubject, subjectOf } from './events.ts';
import { describeIngress, describeIngressClass } from './ingress.ts';
import { describeCronJob, describeJob } from './jobs.ts';
import { describeNamespace } from './namespace.ts';
import { describeNetworkPolicy } from './network-policy.ts';
import { describeNode, nodeSubjects } from './node.ts';
import { describePacketTrace } from './packet-trace.ts';
import { describeClaim } from './persistent-volume-claim.ts';
import { describePodDisruptionBudget } from './pod-disruption-budget.ts';
import { describePod, podSubjects } from './pod.ts';
import { describePriorityClass } from './priority-class.ts';
import { describeLimitRange, describeResourceQuota } from './quota-and-limit-range.ts';
import { describeReplicaSet, describeReplicationController } from './replica-set.ts';
import { describeRole, describeRoleBinding } from './roles-and-bindings.ts';
import { describeServiceAccount } from './service-account.ts';
import { describeIpAddress, describeServiceCidr } from './service-cidr-and-ip-address.ts';
import { describeService } from './service.ts';
import { describeStatefulSet } from './stateful-set.ts';
import {
  describeCsiNode,
  describePersistentVolume,
  describeStorageClass,
  describeVolumeAttributesClass,
} from './storage.ts';

/** How objects of one kind are described. */
export interface KindForm {
  describe(out: Description, object: KubernetesObject, context: DescribeContext): void | Promise<void>;
  /** The objects whose events are listed: mostly the object itself. Empty if the kind shows no events. */
  subjects(object: KubernetesObject): readonly EventSubject[];
  /** Fails if the events can't be read. Other kinds are then described without events. */
  readonly needsEvents?: true;
}

type Describe = KindForm['describe'];
type Subjects = KindForm['subjects'];

const form = (describe: Describe, subjects: Subjects = (object) => [subjectOf(object)]): KindForm => ({
  describe,
  subjects,
});
const withoutEvents = (describe: Describe) => form(describe, () => []);

/** By group and kind. Kubernetes: describerMap. */
const forms: Readonly<Record<string, Readonly<Record<string, KindForm>>>> = {
  '': {
    Pod: form(describePod, podSubjects),
    ReplicationController: form(describeReplicationController),
    Secret: withoutEvents(describeSecret),
    Service: form(describeService),
    ServiceAccount: form(describeServiceAccount),
    Node: form(describeNode, nodeSubjects),
    LimitRange: withoutEvents(describeLimitRange),
    ResourceQuota: withoutEvents(describeResourceQuota),
    PersistentVolume: form(describePersistentVolume),
    PersistentVolumeClaim: form(describeClaim),
    Namespace: withoutEvents(describeNamespace),
    Endpoints: form(describeEndpoints),
    ConfigMap: { ...form(describeConfigMap), needsEvents: true },
  },
  apps: {
    Deployment: form(describeDeployment),
    ReplicaSet: form(describeReplicaSet),
    DaemonSet: form(describeDaemonSet),
    StatefulSet: form(describeStatefulSet),
  },
  autoscaling: { HorizontalPodAutoscaler: form(describeAutoscaler) },
  batch: { Job: form(describeJob), CronJob: form(describeCronJob) },
  'certificates.k8s.io': { CertificateSigningRequest: form(describeCertificateRequest) },
  'discovery.k8s.io': { EndpointSlice: form(describeEndpointSlice) },
  'lab.drydock.dev': { PacketTrace: withoutEvents(describePacketTrace) },
  'networking.k8s.io': {
    Ingress: form(describeIngress),
    IngressClass: form(describeIngressClass),
    NetworkPolicy: withoutEvents(describeNetworkPolicy),
    ServiceCIDR: form(describeServiceCidr),
    IPAddress: form(describeIpAddress),
  },
  policy: { PodDisruptionBudget: form(describePodDisruptionBudget) },
  'rbac.authorization.k8s.io': {
    Role: withoutEvents(describeRole),
    ClusterRole: withoutEvents(describeRole),
    RoleBinding: withoutEvents(describeRoleBinding),
    ClusterRoleBinding: withoutEvents(describeRoleBinding),
  },
  'scheduling.k8s.io': { PriorityClass: form(describePriorityClass) },
  'storage.k8s.io': {
    StorageClass: form(describeStorageClass),
    CSINode: form(describeCsiNode),
    VolumeAttributesClass: form(describeVolumeAttributesClass),
  },
};

const anyKind = form(describeAnyKind);

/** Finds the form of a kind. Kinds without a form of their own share one. */
export function formOf(group: string, kind: string): KindForm {
  return ownValue(ownValue(forms, group) ?? {}, kind) ?? anyKind;
}
