export { storageClassOf } from './access-modes.ts';
export { bindings, validatePodBinding } from './binding.ts';
export { componentStatuses, componentStatusOf, type ComponentHealth } from './component-status.ts';
export { configMaps } from './config-map.ts';
export { endpoints } from './endpoints.ts';
export { events } from './event.ts';
export { limitRanges } from './limit-range.ts';
export { namespaces, prepareNamespaceFinalize, validateNamespaceFinalize } from './namespace.ts';
export { deprecatedNodeLabels } from './node-label-warnings.ts';
export { isNodeReady, nodes } from './node.ts';
export { podTemplates } from './pod-template.ts';
export { isMirrorPod, uidOnNode } from './mirror-pod.ts';
export { mirrorAnnotation } from './pod-spec/template-validation.ts';
export { apiReferenceOf, configMapNamesOf, secretNamesOf } from './pod-references.ts';
export { qosClass } from './pod-qos.ts';
export {
  isPodReady,
  isPodTerminal,
  lastingContainers,
  observedGenerationOf,
  podCondition,
  podStatusText,
  podSummary,
  type PodSummary,
  restartsText,
} from './pod-status.ts';
export { pods, prepareEphemeralContainers } from './pod.ts';
export { preparePodResize, validatePodResize } from './pod-resize.ts';
export { validatePodEphemeralContainersUpdate } from './pod-validation.ts';
export { persistentVolumeClaims } from './persistent-volume-claim.ts';
export { persistentVolumes } from './persistent-volume.ts';
export { defaultPodTemplate, defaultGraceSeconds } from './pod-spec/pod-spec-defaults.ts';
export { imageTag } from './pod-spec/image-name.ts';
export { replicationControllers } from './replication-controller.ts';
export { resourceQuotas } from './resource-quota.ts';
export { secrets } from './secret.ts';
export { serviceAccounts } from './service-account.ts';
export { externalIpText } from './service-columns.ts';
export { services } from './service.ts';
