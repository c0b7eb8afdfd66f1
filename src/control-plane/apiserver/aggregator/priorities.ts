import { ownValue } from '../../../base/index.ts';

/** The priority of a group among all groups, and of a version in its group. */
export interface ApiServicePriority {
  readonly group: number;
  readonly version: number;
}

/** Discovery lists the groups in this order, and kubectl looks for a resource in it. Kubernetes: apiVersionPriorities. */
const groupPriorities: Readonly<Record<string, number>> = {
  '': 18_000,
  'apiregistration.k8s.io': 18_000,
  apps: 17_800,
  'events.k8s.io': 17_750,
  'authentication.k8s.io': 17_700,
  'authorization.k8s.io': 17_600,
  autoscaling: 17_500,
  batch: 17_400,
  'certificates.k8s.io': 17_300,
  'networking.k8s.io': 17_200,
  policy: 17_100,
  'rbac.authorization.k8s.io': 17_000,
  'storage.k8s.io': 16_800,
  'apiextensions.k8s.io': 16_700,
  'admissionregistration.k8s.io': 16_700,
  'scheduling.k8s.io': 16_600,
  'coordination.k8s.io': 16_500,
  'node.k8s.io': 16_300,
  'discovery.k8s.io': 16_200,
  'resource.k8s.io': 16_200,
  'flowcontrol.apiserver.k8s.io': 16_100,
};

/** Versions that don't have the usual priority. */
const versionPriorities: Readonly<Record<string, number>> = {
  '/v1': 1,
  'autoscaling/v2': 30,
  'resource.k8s.io/v1': 21,
  'flowcontrol.apiserver.k8s.io/v1': 21,
};

const versionPriority = 15;
/** For groups of CustomResourceDefinitions. Kubernetes: crdregistration, handleVersionUpdate. */
const customPriority: ApiServicePriority = { group: 1000, version: 100 };

/** The priority of a group version that this server serves itself. */
export function priorityOf(group: string, version: string): ApiServicePriority {
  const ofGroup = ownValue(groupPriorities, group);
  if (ofGroup === undefined) return customPriority;
  return { group: ofGroup, version: versionPriorities[`${group}/${version}`] ?? versionPriority };
}
