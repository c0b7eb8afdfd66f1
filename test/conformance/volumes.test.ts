// @module-tag cpu-bound
import { it } from 'vitest';
import {
  allocatable,
  binaryData,
  combined,
  configMap,
  consumable,
  downward,
  downwardSubPath,
  emptyDir,
  emptyDirMode,
  metadataUpdates,
  multiple,
  optionalUpdates,
  podName,
  projectedConfigMap,
  projectedDownward,
  projectedSecret,
  resource,
  sameNameElsewhere,
  secret,
  shared,
  subPath,
  updates,
  useCluster,
} from './volume-checks.ts';

useCluster();

const behaviours: readonly (readonly [string, () => Promise<void>])[] = [
  ['[sig-storage] ConfigMap binary data should be reflected in volume [NodeConformance] [Conformance]', binaryData],
  [
    '[sig-storage] ConfigMap optional updates should be reflected in volume [NodeConformance] [Conformance]',
    () => optionalUpdates(configMap),
  ],
  [
    '[sig-storage] ConfigMap should be consumable from pods in volume [NodeConformance] [Conformance]',
    () => consumable(configMap),
  ],
  [
    '[sig-storage] ConfigMap should be consumable from pods in volume as non-root [NodeConformance] [Conformance]',
    () => consumable(configMap, { user: 1000 }),
  ],
  [
    '[sig-storage] ConfigMap should be consumable from pods in volume with defaultMode set [LinuxOnly] [NodeConformance] [Conformance]',
    () => consumable(configMap, { defaultMode: 0o400 }),
  ],
  [
    '[sig-storage] ConfigMap should be consumable from pods in volume with mappings [NodeConformance] [Conformance]',
    () => consumable(configMap, { isMapped: true }),
  ],
  [
    '[sig-storage] ConfigMap should be consumable from pods in volume with mappings and Item mode set [LinuxOnly] [NodeConformance] [Conformance]',
    () => consumable(configMap, { isMapped: true, itemMode: 0o400 }),
  ],
  [
    '[sig-storage] ConfigMap should be consumable from pods in volume with mappings as non-root [NodeConformance] [Conformance]',
    () => consumable(configMap, { isMapped: true, user: 1000 }),
  ],
  [
    '[sig-storage] ConfigMap should be consumable in multiple volumes in the same pod [NodeConformance] [Conformance]',
    () => multiple(configMap),
  ],
  [
    '[sig-storage] ConfigMap updates should be reflected in volume [NodeConformance] [Conformance]',
    () => updates(configMap),
  ],
  [
    "[sig-storage] Downward API volume should provide container's cpu limit [NodeConformance] [Conformance]",
    () => resource(downward, 'limits.cpu', '2'),
  ],
  [
    "[sig-storage] Downward API volume should provide container's cpu request [NodeConformance] [Conformance]",
    () => resource(downward, 'requests.cpu', '1'),
  ],
  [
    "[sig-storage] Downward API volume should provide container's memory limit [NodeConformance] [Conformance]",
    () => resource(downward, 'limits.memory', '67108864'),
  ],
  [
    "[sig-storage] Downward API volume should provide container's memory request [NodeConformance] [Conformance]",
    () => resource(downward, 'requests.memory', '33554432'),
  ],
  [
    '[sig-storage] Downward API volume should provide node allocatable (cpu) as default cpu limit if the limit is not set [NodeConformance] [Conformance]',
    () => allocatable(downward, 'cpu'),
  ],
  [
    '[sig-storage] Downward API volume should provide node allocatable (memory) as default memory limit if the limit is not set [NodeConformance] [Conformance]',
    () => allocatable(downward, 'memory'),
  ],
  [
    '[sig-storage] Downward API volume should provide podname only [NodeConformance] [Conformance]',
    () => podName(downward),
  ],
  [
    '[sig-storage] Downward API volume should set DefaultMode on files [LinuxOnly] [NodeConformance] [Conformance]',
    () => podName(downward, { defaultMode: 0o400 }),
  ],
  [
    '[sig-storage] Downward API volume should set mode on item file [LinuxOnly] [NodeConformance] [Conformance]',
    () => podName(downward, { itemMode: 0o400 }),
  ],
  [
    '[sig-storage] Downward API volume should update annotations on modification [NodeConformance] [Conformance]',
    () => metadataUpdates(downward, 'annotations'),
  ],
  [
    '[sig-storage] Downward API volume should update labels on modification [NodeConformance] [Conformance]',
    () => metadataUpdates(downward, 'labels'),
  ],
  ['[sig-storage] EmptyDir volumes pod should support shared volumes between containers [Conformance]', shared],
  [
    '[sig-storage] EmptyDir volumes should support (non-root,0644,default) [LinuxOnly] [NodeConformance] [Conformance]',
    () => emptyDir('', 1001, '644'),
  ],
  [
    '[sig-storage] EmptyDir volumes should support (non-root,0644,tmpfs) [LinuxOnly] [NodeConformance] [Conformance]',
    () => emptyDir('Memory', 1001, '644'),
  ],
  [
    '[sig-storage] EmptyDir volumes should support (non-root,0666,default) [LinuxOnly] [NodeConformance] [Conformance]',
    () => emptyDir('', 1001, '666'),
  ],
  [
    '[sig-storage] EmptyDir volumes should support (non-root,0666,tmpfs) [LinuxOnly] [NodeConformance] [Conformance]',
    () => emptyDir('Memory', 1001, '666'),
  ],
  [
    '[sig-storage] EmptyDir volumes should support (non-root,0777,default) [LinuxOnly] [NodeConformance] [Conformance]',
    () => emptyDir('', 1001, '777'),
  ],
  [
    '[sig-storage] EmptyDir volumes should support (non-root,0777,tmpfs) [LinuxOnly] [NodeConformance] [Conformance]',
    () => emptyDir('Memory', 1001, '777'),
  ],
  [
    '[sig-storage] EmptyDir volumes should support (root,0644,default) [LinuxOnly] [NodeConformance] [Conformance]',
    () => emptyDir('', 0, '644'),
  ],
  [
    '[sig-storage] EmptyDir volumes should support (root,0644,tmpfs) [LinuxOnly] [NodeConformance] [Conformance]',
    () => emptyDir('Memory', 0, '644'),
  ],
  [
    '[sig-storage] EmptyDir volumes should support (root,0666,default) [LinuxOnly] [NodeConformance] [Conformance]',
    () => emptyDir('', 0, '666'),
  ],
  [
    '[sig-storage] EmptyDir volumes should support (root,0666,tmpfs) [LinuxOnly] [NodeConformance] [Conformance]',
    () => emptyDir('Memory', 0, '666'),
  ],
  [
    '[sig-storage] EmptyDir volumes should support (root,0777,default) [LinuxOnly] [NodeConformance] [Conformance]',
    () => emptyDir('', 0, '777'),
  ],
  [
    '[sig-storage] EmptyDir volumes should support (root,0777,tmpfs) [LinuxOnly] [NodeConformance] [Conformance]',
    () => emptyDir('Memory', 0, '777'),
  ],
  [
    '[sig-storage] EmptyDir volumes volume on default medium should have the correct mode [LinuxOnly] [NodeConformance] [Conformance]',
    () => emptyDirMode(''),
  ],
  [
    '[sig-storage] EmptyDir volumes volume on tmpfs should have the correct mode [LinuxOnly] [NodeConformance] [Conformance]',
    () => emptyDirMode('Memory'),
  ],
  [
    '[sig-storage] Projected combined should project all components that make up the projection API [Projection] [NodeConformance] [Conformance]',
    combined,
  ],
  [
    '[sig-storage] Projected configMap optional updates should be reflected in volume [NodeConformance] [Conformance]',
    () => optionalUpdates(projectedConfigMap),
  ],
  [
    '[sig-storage] Projected configMap should be consumable from pods in volume [NodeConformance] [Conformance]',
    () => consumable(projectedConfigMap),
  ],
  [
    '[sig-storage] Projected configMap should be consumable from pods in volume as non-root [NodeConformance] [Conformance]',
    () => consumable(projectedConfigMap, { user: 1000 }),
  ],
  [
    '[sig-storage] Projected configMap should be consumable from pods in volume with defaultMode set [LinuxOnly] [NodeConformance] [Conformance]',
    () => consumable(projectedConfigMap, { defaultMode: 0o400 }),
  ],
  [
    '[sig-storage] Projected configMap should be consumable from pods in volume with mappings [NodeConformance] [Conformance]',
    () => consumable(projectedConfigMap, { isMapped: true }),
  ],
  [
    '[sig-storage] Projected configMap should be consumable from pods in volume with mappings and Item mode set [LinuxOnly] [NodeConformance] [Conformance]',
    () => consumable(projectedConfigMap, { isMapped: true, itemMode: 0o400 }),
  ],
  [
    '[sig-storage] Projected configMap should be consumable from pods in volume with mappings as non-root [NodeConformance] [Conformance]',
    () => consumable(projectedConfigMap, { isMapped: true, user: 1000 }),
  ],
  [
    '[sig-storage] Projected configMap should be consumable in multiple volumes in the same pod [NodeConformance] [Conformance]',
    () => multiple(projectedConfigMap),
  ],
  [
    '[sig-storage] Projected configMap updates should be reflected in volume [NodeConformance] [Conformance]',
    () => updates(projectedConfigMap),
  ],
  [
    "[sig-storage] Projected downwardAPI should provide container's cpu limit [NodeConformance] [Conformance]",
    () => resource(projectedDownward, 'limits.cpu', '2'),
  ],
  [
    "[sig-storage] Projected downwardAPI should provide container's cpu request [NodeConformance] [Conformance]",
    () => resource(projectedDownward, 'requests.cpu', '1'),
  ],
  [
    "[sig-storage] Projected downwardAPI should provide container's memory limit [NodeConformance] [Conformance]",
    () => resource(projectedDownward, 'limits.memory', '67108864'),
  ],
  [
    "[sig-storage] Projected downwardAPI should provide container's memory request [NodeConformance] [Conformance]",
    () => resource(projectedDownward, 'requests.memory', '33554432'),
  ],
  [
    '[sig-storage] Projected downwardAPI should provide node allocatable (cpu) as default cpu limit if the limit is not set [NodeConformance] [Conformance]',
    () => allocatable(projectedDownward, 'cpu'),
  ],
  [
    '[sig-storage] Projected downwardAPI should provide node allocatable (memory) as default memory limit if the limit is not set [NodeConformance] [Conformance]',
    () => allocatable(projectedDownward, 'memory'),
  ],
  [
    '[sig-storage] Projected downwardAPI should provide podname only [NodeConformance] [Conformance]',
    () => podName(projectedDownward),
  ],
  [
    '[sig-storage] Projected downwardAPI should set DefaultMode on files [LinuxOnly] [NodeConformance] [Conformance]',
    () => podName(projectedDownward, { defaultMode: 0o400 }),
  ],
  [
    '[sig-storage] Projected downwardAPI should set mode on item file [LinuxOnly] [NodeConformance] [Conformance]',
    () => podName(projectedDownward, { itemMode: 0o400 }),
  ],
  [
    '[sig-storage] Projected downwardAPI should update annotations on modification [NodeConformance] [Conformance]',
    () => metadataUpdates(projectedDownward, 'annotations'),
  ],
  [
    '[sig-storage] Projected downwardAPI should update labels on modification [NodeConformance] [Conformance]',
    () => metadataUpdates(projectedDownward, 'labels'),
  ],
  [
    '[sig-storage] Projected secret optional updates should be reflected in volume [NodeConformance] [Conformance]',
    () => optionalUpdates(projectedSecret),
  ],
  [
    '[sig-storage] Projected secret should be consumable from pods in volume [NodeConformance] [Conformance]',
    () => consumable(projectedSecret),
  ],
  [
    '[sig-storage] Projected secret should be consumable from pods in volume as non-root with defaultMode and fsGroup set [LinuxOnly] [NodeConformance] [Conformance]',
    () => consumable(projectedSecret, { user: 1000, fsGroup: 1001, defaultMode: 0o440 }),
  ],
  [
    '[sig-storage] Projected secret should be consumable from pods in volume with defaultMode set [LinuxOnly] [NodeConformance] [Conformance]',
    () => consumable(projectedSecret, { defaultMode: 0o400 }),
  ],
  [
    '[sig-storage] Projected secret should be consumable from pods in volume with mappings [NodeConformance] [Conformance]',
    () => consumable(projectedSecret, { isMapped: true }),
  ],
  [
    '[sig-storage] Projected secret should be consumable from pods in volume with mappings and Item Mode set [LinuxOnly] [NodeConformance] [Conformance]',
    () => consumable(projectedSecret, { isMapped: true, itemMode: 0o400 }),
  ],
  [
    '[sig-storage] Projected secret should be consumable in multiple volumes in a pod [NodeConformance] [Conformance]',
    () => multiple(projectedSecret),
  ],
  [
    '[sig-storage] Secrets optional updates should be reflected in volume [NodeConformance] [Conformance]',
    () => optionalUpdates(secret),
  ],
  [
    '[sig-storage] Secrets should be able to mount in a volume regardless of a different secret existing with same name in different namespace [NodeConformance] [Conformance]',
    sameNameElsewhere,
  ],
  [
    '[sig-storage] Secrets should be consumable from pods in volume [NodeConformance] [Conformance]',
    () => consumable(secret),
  ],
  [
    '[sig-storage] Secrets should be consumable from pods in volume as non-root with defaultMode and fsGroup set [LinuxOnly] [NodeConformance] [Conformance]',
    () => consumable(secret, { user: 1000, fsGroup: 1001, defaultMode: 0o440 }),
  ],
  [
    '[sig-storage] Secrets should be consumable from pods in volume with defaultMode set [LinuxOnly] [NodeConformance] [Conformance]',
    () => consumable(secret, { defaultMode: 0o400 }),
  ],
  [
    '[sig-storage] Secrets should be consumable from pods in volume with mappings [NodeConformance] [Conformance]',
    () => consumable(secret, { isMapped: true }),
  ],
  [
    '[sig-storage] Secrets should be consumable from pods in volume with mappings and Item Mode set [LinuxOnly] [NodeConformance] [Conformance]',
    () => consumable(secret, { isMapped: true, itemMode: 0o400 }),
  ],
  [
    '[sig-storage] Secrets should be consumable in multiple volumes in a pod [NodeConformance] [Conformance]',
    () => multiple(secret),
  ],
  [
    '[sig-storage] Subpath Atomic writer volumes should support subpaths with configmap pod [Conformance]',
    () => subPath(configMap),
  ],
  [
    '[sig-storage] Subpath Atomic writer volumes should support subpaths with configmap pod with mountPath of existing file [Conformance]',
    () => subPath(configMap, '/etc/resolv.conf'),
  ],
  [
    '[sig-storage] Subpath Atomic writer volumes should support subpaths with downward pod [Conformance]',
    downwardSubPath,
  ],
  [
    '[sig-storage] Subpath Atomic writer volumes should support subpaths with projected pod [Conformance]',
    () => subPath(projectedConfigMap),
  ],
  [
    '[sig-storage] Subpath Atomic writer volumes should support subpaths with secret pod [Conformance]',
    () => subPath(secret),
  ],
];

for (const [name, check] of behaviours) it(name, check);
