import type { Volume } from '../../../../kubernetes/api/index.ts';
import { addedCapabilities, procMount, seccompProfile } from './baseline-checks.ts';
import {
  type CheckPod,
  type Checks,
  containersWhere,
  joinQuoted,
  namedContainers,
  plural,
  setters,
  sorted,
  unlessUserNamespace,
  unlessWindows,
  uses,
} from './pod-check.ts';

const allowedVolumes = [
  'configMap',
  'csi',
  'downwardAPI',
  'emptyDir',
  'ephemeral',
  'image',
  'persistentVolumeClaim',
  'projected',
  'secret',
] as const;
/** The order in which upstream looks for them. */
const otherVolumes = [
  'hostPath',
  'gcePersistentDisk',
  'awsElasticBlockStore',
  'gitRepo',
  'nfs',
  'iscsi',
  'glusterfs',
  'rbd',
  'flexVolume',
  'cinder',
  'cephfs',
  'flocker',
  'fc',
  'azureFile',
  'vsphereVolume',
  'quobyte',
  'azureDisk',
  'photonPersistentDisk',
  'portworxVolume',
  'scaleIO',
  'storageos',
] as const satisfies readonly (keyof Volume)[];

const allowPrivilegeEscalation: CheckPod = (spec) => {
  const bad = containersWhere(spec, ({ securityContext }) => securityContext?.allowPrivilegeEscalation !== false);
  if (bad.length === 0) return undefined;
  return {
    reason: 'allowPrivilegeEscalation != false',
    detail: `${namedContainers(bad)} must set securityContext.allowPrivilegeEscalation=false`,
  };
};

const capabilities: CheckPod = (spec) => {
  const keeping = containersWhere(
    spec,
    ({ securityContext }) => !(securityContext?.capabilities?.drop ?? []).includes('ALL'),
  );
  const details = [
    ...(keeping.length === 0 ? [] : [`${namedContainers(keeping)} must set securityContext.capabilities.drop=["ALL"]`]),
    addedCapabilities(spec, ['NET_BIND_SERVICE']),
  ].filter((detail) => detail !== undefined);
  return details.length === 0 ? undefined : { reason: 'unrestricted capabilities', detail: details.join('; ') };
};

const restrictedVolumes: CheckPod = (spec) => {
  const bad = (spec.volumes ?? []).filter((volume) => !allowedVolumes.some((type) => volume[type] !== undefined));
  if (bad.length === 0) return undefined;
  const types = sorted(bad.map((volume) => otherVolumes.find((type) => volume[type] !== undefined) ?? 'unknown'));
  const names = bad.map(({ name }) => name);
  return {
    reason: 'restricted volume types',
    detail: `${plural('volume', names)} ${joinQuoted(names)} ${uses(names)} ${plural('restricted volume type', types)} ${joinQuoted(types)}`,
  };
};

const runAsNonRoot: CheckPod = (spec) => {
  const pod = spec.securityContext?.runAsNonRoot;
  const explicit = containersWhere(spec, ({ securityContext }) => securityContext?.runAsNonRoot === false);
  if (pod === false || explicit.length > 0) {
    return {
      reason: 'runAsNonRoot != true',
      detail: `${setters(pod === false, explicit)} must not set securityContext.runAsNonRoot=false`,
    };
  }
  const implicit =
    pod === true ? [] : containersWhere(spec, ({ securityContext }) => securityContext?.runAsNonRoot === undefined);
  if (implicit.length === 0) return undefined;
  return {
    reason: 'runAsNonRoot != true',
    detail: `pod or ${namedContainers(implicit)} must set securityContext.runAsNonRoot=true`,
  };
};

const runAsUser: CheckPod = (spec) => {
  const podIsBad = spec.securityContext?.runAsUser === 0;
  const bad = containersWhere(spec, ({ securityContext }) => securityContext?.runAsUser === 0);
  return podIsBad || bad.length > 0
    ? { reason: 'runAsUser=0', detail: `${setters(podIsBad, bad)} must not set runAsUser=0` }
    : undefined;
};

const restrictedSeccompProfile: CheckPod = (spec, annotations) => {
  const explicit = seccompProfile(spec, annotations);
  if (explicit !== undefined || spec.securityContext?.seccompProfile !== undefined) return explicit;
  const implicit = containersWhere(spec, ({ securityContext }) => securityContext?.seccompProfile === undefined);
  if (implicit.length === 0) return undefined;
  return {
    reason: 'seccompProfile',
    detail: `pod or ${namedContainers(implicit)} must set securityContext.seccompProfile.type to "RuntimeDefault" or "Localhost"`,
  };
};

/**
 * Checks that make pods safer than the baseline level does. Each replaces the baseline's check of the same name.
 * Kubernetes: the checks of LevelRestricted.
 */
export const restrictedChecks: Checks = {
  allowPrivilegeEscalation: { 8: allowPrivilegeEscalation, 25: unlessWindows(allowPrivilegeEscalation) },
  capabilities: { 22: capabilities, 25: unlessWindows(capabilities) },
  procMount: { 35: procMount },
  volumes: { 0: restrictedVolumes },
  runAsNonRoot: { 0: runAsNonRoot, 35: unlessUserNamespace(runAsNonRoot) },
  runAsUser: { 23: runAsUser, 35: unlessUserNamespace(runAsUser) },
  seccompProfile: { 19: restrictedSeccompProfile, 25: unlessWindows(restrictedSeccompProfile) },
};
