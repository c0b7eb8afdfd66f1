// Names of labels, annotations, taints and finalizers that have a meaning in Kubernetes itself.
// Kubernetes: api/core/v1/well_known_labels.go and the packages that own them.

export const labelHostname = 'kubernetes.io/hostname';
export const labelZone = 'topology.kubernetes.io/zone';
export const labelRegion = 'topology.kubernetes.io/region';
export const labelNamespaceName = 'kubernetes.io/metadata.name';
export const labelServiceName = 'kubernetes.io/service-name';
/** Marks a pod that Drydock has started for a task of its own. The value names the task. */
export const labelHelper = 'lab.drydock.dev/helper';
/** With a container's name, the type of a pod's condition. Its message is the program that the lab can't run. */
export const placeholderConditionPrefix = 'placeholder.lab.drydock.dev/';
/** With a container's name, the type of a pod's condition while that container's PID 1 ignores its stop signal. */
export const ignoredStopConditionPrefix = 'ignores-stop.lab.drydock.dev/';
export const labelEndpointSliceManagedBy = 'endpointslice.kubernetes.io/managed-by';
export const labelHeadlessService = 'service.kubernetes.io/headless';
export const labelControllerRevisionHash = 'controller-revision-hash';
export const labelPodTemplateHash = 'pod-template-hash';

export const annotationLastApplied = 'kubectl.kubernetes.io/last-applied-configuration';
export const annotationDeploymentRevision = 'deployment.kubernetes.io/revision';
export const annotationPodDeletionCost = 'controller.kubernetes.io/pod-deletion-cost';
export const annotationInitialEventsEnd = 'k8s.io/initial-events-end';

export const taintNotReady = 'node.kubernetes.io/not-ready';
export const taintUnreachable = 'node.kubernetes.io/unreachable';
export const taintUnschedulable = 'node.kubernetes.io/unschedulable';
export const taintMemoryPressure = 'node.kubernetes.io/memory-pressure';
export const taintDiskPressure = 'node.kubernetes.io/disk-pressure';
export const taintPidPressure = 'node.kubernetes.io/pid-pressure';
export const taintNetworkUnavailable = 'node.kubernetes.io/network-unavailable';
export const taintOutOfService = 'node.kubernetes.io/out-of-service';

export const finalizerOrphan = 'orphan';
export const finalizerForeground = 'foregroundDeletion';
export const finalizerKubernetes = 'kubernetes';

/** A label of every namespace that a lesson has made. One without it is the user's, and is never used or deleted. */
export const lessonLabel = 'lab.drydock.dev/lesson';
/** A label of the namespace of a lesson that uses the whole cluster. Its value is the lesson's id. */
export const wholeClusterLabel = 'lab.drydock.dev/whole-cluster';
