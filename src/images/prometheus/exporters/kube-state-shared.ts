// What the tables of kube-state-metrics share. Upstream: internal/store.
import { type KubernetesObject, quantityMilliValue, quantityValue } from '../../../kubernetes/api/index.ts';
import { type MetricLabels, type MetricRows, type MetricTable, tableParts } from '../../../base/index.ts';
import { toLabelName } from '../discovery/object-labels.ts';

/** The metrics of one kind of objects. */
export interface States {
  /** For example `apps/v1/Deployment/deployments`. */
  readonly type: string;
  readonly plural: string;
  readonly isClusterWide: boolean;
  /** labelKeys: the Kubernetes labels that kube_…_labels shows. `*` stands for all. */
  parts(objects: readonly KubernetesObject[], labelKeys: readonly string[]): Iterable<string>;
}

/** The names in the table follow `kube_pod_` or the like. Every kind also gets `created` and `labels`. */
export function statesOf<T extends KubernetesObject>(type: string, table: MetricTable<T>): States {
  const [kind = '', plural = ''] = type.toLowerCase().split('/').slice(-2);
  const nameLabel = kind === 'job' ? 'job_name' : kind;
  const isClusterWide = kind === 'node' || kind === 'namespace';
  const labelsOf = ({ metadata }: T): MetricLabels => ({
    ...(!isClusterWide && { namespace: metadata.namespace }),
    [nameLabel]: metadata.name,
    ...(kind === 'pod' && { uid: metadata.uid }),
  });
  return {
    type,
    plural,
    isClusterWide,
    parts(objects, keys) {
      const shownLabels = ({ metadata }: T) =>
        Object.entries(metadata.labels ?? {}).flatMap(([key, value]) =>
          keys.includes(key) || keys.includes('*') ? [[`label_${toLabelName(key)}`, value]] : [],
        );
      const all: MetricTable<T> = {
        created: ['When it was created, in seconds since 1970.', ({ metadata }) => seconds(metadata.creationTimestamp)],
        labels: ['Its labels.', (object) => (keys.length === 0 ? [] : info(Object.fromEntries(shownLabels(object))))],
        ...table,
      };
      const named = Object.entries(all).map(([name, family]) => [`kube_${kind}${name && '_'}${name}`, family]);
      return tableParts(Object.fromEntries(named), objects as readonly T[], labelsOf);
    },
  };
}

/** A time as seconds since 1970. */
export function seconds(time: string | null | undefined): number | undefined {
  return time ? Date.parse(time) / 1000 : undefined;
}

/** One sample that says something with its labels. */
export function info(labels: MetricLabels): MetricRows {
  return [[labels, 1]];
}

/** One sample for each choice. That of the current one is 1. */
export function oneOf(label: string, choices: string, current: string | undefined, more: MetricLabels = {}) {
  return current === undefined
    ? []
    : choices.split(' ').map((choice) => [{ ...more, [label]: choice }, choice === current] as const);
}

/** Three samples for the status of a condition. */
export function truth(label: string, status: string | undefined, more?: MetricLabels) {
  return oneOf(label, 'true false unknown', status?.toLowerCase(), more);
}

/** Three samples for each condition. */
export function conditions(all: readonly { readonly type: string; readonly status: string }[] = []): MetricRows {
  return all.flatMap(({ type, status }) => truth('status', status, { condition: type }));
}

/** One sample for each owner, or one with empty labels. */
export function owners({ metadata: { ownerReferences = [] } }: KubernetesObject): MetricRows {
  if (ownerReferences.length === 0) return info({ owner_kind: '', owner_name: '', owner_is_controller: '' });
  return ownerReferences.map(({ kind, name, controller = false }) => [
    { owner_kind: kind, owner_name: name, owner_is_controller: String(controller) },
    1,
  ]);
}

/** One sample for each resource, in cores or bytes. */
export function amounts(list: Readonly<Record<string, string>> = {}, more: MetricLabels = {}) {
  return Object.entries(list).map(([name, amount]) => {
    const unit = name === 'cpu' ? 'core' : /^(memory|.*storage|hugepages-.*)$/.test(name) ? 'byte' : 'integer';
    const value = name === 'cpu' ? quantityMilliValue(amount) / 1000 : quantityValue(amount);
    return [{ ...more, resource: toLabelName(name), unit }, value] as const;
  });
}
