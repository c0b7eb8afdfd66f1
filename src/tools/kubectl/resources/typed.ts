import { type JsonObject, ownValue } from '../../../base/index.ts';
import type { KubernetesObject } from '../../../kubernetes/api/index.ts';

/** Fields that kubectl prints even if they are empty. Kubernetes: the fields in k8s.io/api without omitempty. */
const always: Readonly<Record<string, JsonObject>> = {
  Deployment: { spec: { selector: null, strategy: {} }, status: {} },
  StatefulSet: {
    spec: { selector: null, serviceName: '', updateStrategy: {} },
    status: { replicas: 0, availableReplicas: 0 },
  },
  DaemonSet: {
    spec: { selector: null, updateStrategy: {} },
    status: { currentNumberScheduled: 0, numberMisscheduled: 0, desiredNumberScheduled: 0, numberReady: 0 },
  },
  ReplicaSet: { spec: { selector: null }, status: { replicas: 0 } },
  ReplicationController: { status: { replicas: 0 } },
  Job: { status: {} },
  CronJob: { spec: { schedule: '' }, status: {} },
  Pod: { status: {} },
  Service: { status: { loadBalancer: {} } },
  Ingress: { status: { loadBalancer: {} } },
  Namespace: { spec: {}, status: {} },
  Node: { spec: {}, status: { daemonEndpoints: { kubeletEndpoint: { Port: 0 } }, nodeInfo: {} } },
  ResourceQuota: { spec: {}, status: {} },
  PodDisruptionBudget: {
    status: { disruptionsAllowed: 0, currentHealthy: 0, desiredHealthy: 0, expectedPods: 0 },
  },
  HorizontalPodAutoscaler: { status: { desiredReplicas: 0, currentMetrics: null } },
};

const metadataFields = [
  ...['name', 'generateName', 'namespace', 'uid', 'resourceVersion', 'generation', 'creationTimestamp'],
  ...['deletionTimestamp', 'deletionGracePeriodSeconds', 'labels', 'annotations', 'ownerReferences', 'finalizers'],
];
/** Maps with keys from the user. Their keys are printed in sorted order. */
const maps = new Set([
  ...['labels', 'annotations', 'matchLabels', 'nodeSelector', 'data', 'binaryData', 'limits', 'requests', 'hard'],
]);
const containers = new Set(['containers', 'initContainers', 'ephemeralContainers']);

/**
 * An object as kubectl prints it after reading it into its Go types: kind comes first, and
 * `resources: {}` and `status: {}` are added. Commands that print objects unchanged don't need this.
 */
export function asTyped<T extends KubernetesObject>(object: T): T {
  const { kind, apiVersion, metadata, ...rest } = object;
  const fields = fill(typedFields(rest), ownValue(always, kind ?? '') ?? {});
  return { kind, apiVersion, metadata: typedMetadata(metadata as unknown as JsonObject), ...fields } as unknown as T;
}

function typedFields(fields: JsonObject): JsonObject {
  return Object.fromEntries(Object.entries(fields).map(([key, value]) => [key, typedValue(key, value)]));
}

function typedValue(key: string, value: unknown): unknown {
  if (Array.isArray(value)) {
    if (value.length === 0) return key === 'rules' ? null : undefined;
    const items = value.map((item) => typedValue('', item));
    if (containers.has(key))
      return items.map((item) => ({ ...(item as JsonObject), resources: (item as JsonObject)['resources'] ?? {} }));
    if (key === 'volumeClaimTemplates')
      return items.map((item) => fill(withMetadata(item as JsonObject), { spec: { resources: {} }, status: {} }));
    return items;
  }
  if (typeof value !== 'object' || value === null) return value;
  if (maps.has(key) && Object.keys(value).length === 0) return undefined;
  if (maps.has(key)) return Object.fromEntries(Object.entries(value).sort(([a], [b]) => (a < b ? -1 : 1)));
  const fields = typedFields(value as JsonObject);
  return key === 'template' || key === 'jobTemplate' ? withMetadata(fields) : fields;
}

const withMetadata = ({ metadata, ...rest }: JsonObject): JsonObject => ({
  metadata: typedMetadata((metadata ?? {}) as JsonObject),
  ...rest,
});

function typedMetadata(metadata: JsonObject): JsonObject {
  const fields = typedFields({ ...metadata, creationTimestamp: metadata['creationTimestamp'] ?? undefined }); // no null since 1.34
  const names = [...metadataFields, ...Object.keys(fields).filter((name) => !metadataFields.includes(name))];
  return Object.fromEntries(names.filter((name) => fields[name] !== undefined).map((name) => [name, fields[name]]));
}

/** Adds missing fields after the existing ones. */
function fill(fields: JsonObject, missing: JsonObject): JsonObject {
  const filled: Record<string, unknown> = { ...fields };
  for (const [key, value] of Object.entries(missing)) {
    const present = fields[key];
    if (present === undefined) filled[key] = value;
    else if (value !== null && typeof value === 'object' && typeof present === 'object' && present !== null)
      filled[key] = fill(present as JsonObject, value as JsonObject);
  }
  return filled;
}
