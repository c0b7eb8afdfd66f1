import { busyboxLayer, monitoringFamilies } from '../../images/catalog/index.ts';
import type { AddOnImage, ImageFamily, LayerEntry } from '../../images/index.ts';
import { placeholderLayer, placeholderScript } from '../shared/placeholder-script.ts';

/** What the operator runs if an object names no version. */
export const newestVersions = { operator: 'v0.93.1', prometheus: 'v3.14.0', alertmanager: 'v0.34.0' } as const;

/** The operator, and the other images of Prometheus' charts. */
export const prometheusImages: readonly AddOnImage[] = [
  {
    repositories: 'quay.io/prometheus-operator/prometheus-operator ghcr.io/prometheus-operator/prometheus-operator',
    newest: newestVersions.operator,
    image: () => imageWith('/bin/operator', { program: 'prometheus-operator' }),
  },
  {
    repositories: 'quay.io/prometheus-operator/admission-webhook',
    newest: newestVersions.operator,
    image: () => imageWith('/bin/admission-webhook', { program: 'prometheus-admission-webhook' }),
  },
  {
    repositories: `quay.io/prometheus-operator/prometheus-config-reloader
      ghcr.io/prometheus-operator/prometheus-config-reloader`,
    newest: newestVersions.operator,
    image: () => imageWith('/bin/prometheus-config-reloader', { program: 'prometheus-config-reloader' }),
  },
  {
    repositories: 'jimmidyson/configmap-reload ghcr.io/jimmidyson/configmap-reload',
    newest: 'v0.15.0',
    image: () => imageWith('/configmap-reload', { program: 'configmap-reload' }),
  },
  {
    repositories: 'quay.io/prometheus/alertmanager prom/alertmanager',
    newest: newestVersions.alertmanager,
    image() {
      const reason = "It receives no alerts and notifies nobody. Prometheus' page shows the alerts.";
      return imageWith('/bin/alertmanager', placeholderScript('Alertmanager', reason, [9093]));
    },
  },
  {
    repositories: 'quay.io/prometheus/pushgateway prom/pushgateway',
    newest: 'v1.11.3',
    image() {
      const reason = 'It discards what is pushed to it. Let Prometheus scrape your program instead.';
      return imageWith('/bin/pushgateway', placeholderScript('the Pushgateway', reason, [9091]));
    },
  },
  // The catalog has these three, but neither their newest versions nor the originals' digests.
  {
    repositories: 'prom/prometheus quay.io/prometheus/prometheus',
    newest: newestVersions.prometheus,
    tags: /^v/,
    image: (tag) => fromCatalog('prom/prometheus', tag),
  },
  {
    repositories: 'prom/node-exporter quay.io/prometheus/node-exporter',
    newest: 'v1.12.1',
    tags: /^v/,
    image: (tag) => fromCatalog('prom/node-exporter', tag),
  },
  {
    repositories: 'registry.k8s.io/kube-state-metrics/kube-state-metrics',
    newest: 'v2.20.0',
    tags: /^v/,
    image: (tag) => fromCatalog('registry.k8s.io/kube-state-metrics/kube-state-metrics', tag),
  },
];

function imageWith(path: string, executable: LayerEntry): ReturnType<AddOnImage['image']> {
  return {
    config: { entrypoint: [path], user: '65534' },
    layers: [busyboxLayer, { ...placeholderLayer, [path]: executable }],
  };
}

function fromCatalog(name: string, tag: string): ReturnType<AddOnImage['image']> {
  const family = monitoringFamilies.find(({ repository }) => repository === name) as ImageFamily;
  return family.image({ version: tag.replace(/-.*/, ''), variant: '' });
}
