import { ownValue } from '../../../base/index.ts';
import { isDrawnKind, isUserOrGroup } from '../relations/kinds.ts';
import type { ObjectName } from '../relations/links.ts';

const cube = 'M7 1 12.2 4v6L7 13 1.8 10V4zM1.8 4 7 7l5.2-3M7 7v6';
const copies = 'M1.5 5.5h7v7h-7zM3.5 5.5v-2h7v7h-2M5.5 3.5v-2h7v7h-2';
const fork = 'M1 7h4M5 7c3 0 2-4.5 5-4.5h3M5 7h8M5 7c3 0 2 4.5 5 4.5h3';
const signpost = 'M6 1v12M2 3h8l2.5 2L10 7H2zM4 13h4';
const cylinder = 'M2 3.5c0-2.7 10-2.7 10 0s-10 2.7-10 0v7c0 2.7 10 2.7 10 0v-7';
const link = 'M5.5 8.5l3-3M6 3.5l1-1a3 3 0 0 1 4.5 4.5l-1 1M8 10.5l-1 1A3 3 0 0 1 2.5 7l1-1';
const key = 'M6.5 7.5 12.5 1.5M10 4l2 2M7 10a2.8 2.8 0 1 1-5.6 0A2.8 2.8 0 0 1 7 10';
const gauge = 'M2.3 11.5a5.8 5.8 0 1 1 9.4 0zM7 8.5 9.5 5';
const ring = 'M12.5 7a5.5 5.5 0 1 1-11 0 5.5 5.5 0 0 1 11 0';

/** Outlines on a grid of 14 pixels. */
const glyphs: Readonly<Record<string, string>> = {
  Pod: cube,
  Deployment: 'M12 7a5 5 0 1 1-1.6-3.7M11 .8v3H8M5.5 5.5h3v3h-3z',
  ReplicaSet: copies,
  ReplicationController: copies,
  StatefulSet: 'M5 2h8v2.5H5zM5 5.8h8v2.5H5zM5 9.5h8V12H5zM1 3.2h2M1 7h2M1 10.8h2',
  DaemonSet: 'M1.5 1.5h4v4h-4zM8.5 1.5h4v4h-4zM1.5 8.5h4v4h-4zM8.5 8.5h4v4h-4z',
  Job: 'M1.5 1.5h11v11h-11zM4 7l2.2 2.2L10 4.8',
  CronJob: `${ring}M7 3.8V7l2.2 1.5`,
  Service: fork,
  Ingress: 'M6 1.5h6.5v11H6M.8 7h8M6.2 4.3 9 7 6.2 9.7',
  Gateway: 'M1.5 12.5v-6a5.5 5.2 0 0 1 11 0v6h-3v-5a2.5 2.5 0 0 0-5 0v5z',
  HTTPRoute: signpost,
  GRPCRoute: signpost,
  ConfigMap: 'M2.5 1h6l3 3v9h-9zM4.8 6.5h4.4M4.8 9.5h4.4',
  Secret: 'M2.5 6h9v6.5h-9zM4.5 6V4a2.5 2.5 0 0 1 5 0v2M7 8.5V10',
  PersistentVolumeClaim: 'M1 3h12v2.5a1.5 1.5 0 0 0 0 3V11H1V8.5a1.5 1.5 0 0 0 0-3zM8.5 5v4',
  PersistentVolume: cylinder,
  StorageClass: `${cylinder}M2 7c0 2.7 10 2.7 10 0`,
  ServiceAccount: 'M9.5 4a2.5 2.5 0 1 1-5 0 2.5 2.5 0 0 1 5 0M2 12.5c0-5.3 10-5.3 10 0z',
  RoleBinding: link,
  ClusterRoleBinding: link,
  Role: key,
  ClusterRole: key,
  HorizontalPodAutoscaler: 'M1 7h12M3.5 4.5 1 7l2.5 2.5M10.5 4.5 13 7l-2.5 2.5M7 2v2M7 10v2',
  NetworkPolicy: 'M7 1l5 2v4c0 3-2.5 5-5 6-2.5-1-5-3-5-6V3z',
  PodDisruptionBudget: 'M1 7a6 5.5 0 0 1 12 0zM7 7v4.5a1.3 1.3 0 0 1-2.6 0',
  ResourceQuota: gauge,
  LimitRange: gauge,
};

/** The icon of a container. */
export const containerGlyph = 'M.5 2.5h10v7H.5zM3.5 4.5v3M5.5 4.5v3M7.5 4.5v3';

/** The icon of a box's kind. All custom kinds share one. */
export const glyphOf = (box: Pick<ObjectName, 'apiVersion' | 'kind'>): string =>
  (isDrawnKind(box) ? ownValue(glyphs, box.kind) : undefined) ??
  (isUserOrGroup(box) ? glyphs['ServiceAccount'] : undefined) ??
  (box.kind === '' ? ring : 'M7 1l6 6-6 6-6-6zM7 5l2 2-2 2-2-2z');
