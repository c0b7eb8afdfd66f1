// The pods of a Prometheus or an Alertmanager. Prometheus operator: pkg/prometheus/server/statefulset.go.
import type { JsonObject } from '../../base/index.ts';
import { parseImageReference } from '../../formats/index.ts';
import {
  applyStrategicMergePatch,
  type ObjectSchema,
  schemaOfKind,
  type StatefulSet,
} from '../../kubernetes/api/index.ts';
import { words } from '../../linux/lib/index.ts';
import { pickFields } from './fields.ts';
import { newestVersions } from './images.ts';
import { managedLabels } from './managed-objects.ts';
import type { Server } from './resources.ts';

/** Where Prometheus has the generated Secret. */
export const configFolder = '/etc/prometheus/config';
/** The key of the configuration in that Secret. */
export const configFileName = 'prometheus.yaml';
/** Where Prometheus has the generated ConfigMap. */
export const rulesFolder = '/etc/prometheus/rules';

const restartAnnotation = 'kubectl.kubernetes.io/restartedAt';
const setFields = words('minReadySeconds persistentVolumeClaimRetentionPolicy podManagementPolicy updateStrategy');
const containerFields = words('resources imagePullPolicy');
const podFields = words(`serviceAccountName automountServiceAccountToken securityContext nodeSelector affinity
  tolerations topologySpreadConstraints priorityClassName schedulerName imagePullSecrets hostAliases hostNetwork
  dnsPolicy dnsConfig enableServiceLinks terminationGracePeriodSeconds initContainers`);
const flagsByField = {
  retention: 'storage.tsdb.retention.time',
  externalUrl: 'web.external-url',
  routePrefix: 'web.route-prefix',
  logLevel: 'log.level',
  logFormat: 'log.format',
  enableFeatures: 'enable-feature',
};

/** The fields that decide the StatefulSet of both kinds. */
export const workloadFields: readonly string[] = [
  ...setFields,
  ...containerFields,
  ...podFields,
  ...words(
    'image version replicas portName serviceName podMetadata secrets configMaps volumes volumeMounts storage containers',
  ),
];
/** The fields that become flags of Prometheus. */
export const flagFields: readonly string[] = [...Object.keys(flagsByField), 'listenLocal', 'additionalArgs'];

/** What a server's objects are called, and where it listens. */
export interface Layout {
  readonly app: 'prometheus' | 'alertmanager';
  /** Of the StatefulSet and of the Secret. */
  readonly name: string;
  readonly rulesName: string;
  readonly serviceName: string;
  readonly portName: string;
  readonly port: number;
  readonly selector: Readonly<Record<string, string>>;
}

interface Mount {
  readonly name: string;
  readonly mountPath: string;
  readonly source: object;
}

/** The names and labels are the original's, because the charts' Services rely on them. */
export function layoutOf({ kind, metadata: { name }, spec }: Server): Layout {
  const app = kind === 'Prometheus' ? 'prometheus' : 'alertmanager';
  return {
    app,
    name: `${app}-${name}`,
    rulesName: `${app}-${name}-rulefiles-0`,
    serviceName: spec.serviceName ?? `${app}-operated`,
    portName: spec.portName || 'web',
    port: app === 'prometheus' ? 9090 : 9093,
    selector: {
      ...managedLabels,
      'app.kubernetes.io/name': app,
      'app.kubernetes.io/instance': name,
      [app]: name,
      ...(app === 'prometheus' && { 'operator.prometheus.io/name': name, 'operator.prometheus.io/shard': '0' }),
    },
  };
}

/** The version of Prometheus that the pods run, such as v3.5.0. */
export function versionOf(prometheus: Server): string {
  return /^v\d[\d.]*/.exec(parseImageReference(imageOf(prometheus)).tag ?? '')?.[0] ?? newestVersions.prometheus;
}

/** The spec of a server's StatefulSet. `reloader` has the image and the resources of the sidecar. */
export function makeStatefulSetSpec(server: Server, reloader: JsonObject, current: StatefulSet | undefined): object {
  const { spec } = server;
  const { app, serviceName, selector } = layoutOf(server);
  const annotations = {
    ...pickFields(current?.spec.template.metadata?.annotations ?? {}, [restartAnnotation]),
    'kubectl.kubernetes.io/default-container': app,
    ...spec.podMetadata?.annotations,
  };
  const storage = storageOf(server);
  const mounts = [...generatedMounts(server), ...requestedMounts(server)];
  const pod = {
    metadata: { labels: { ...spec.podMetadata?.labels, ...selector }, annotations },
    spec: {
      ...(spec.hostNetwork && { dnsPolicy: 'ClusterFirstWithHostNet' }),
      ...pickFields(spec, podFields),
      containers: [mainContainer(server, mounts, storage.name), { ...reloaderContainer(server), ...reloader }],
      volumes: [
        ...mounts.map(({ name, source }) => ({ name, ...source })),
        ...storage.volumes,
        ...(spec.volumes ?? []),
      ],
    },
  };
  const patch = { spec: { containers: spec.containers ?? [] } };
  return {
    serviceName,
    replicas: spec.replicas ?? 1,
    podManagementPolicy: 'Parallel',
    ...pickFields(spec, setFields),
    selector: { matchLabels: selector },
    template: applyStrategicMergePatch(pod, patch, schemaOfKind('', 'v1', 'Pod') as ObjectSchema),
    volumeClaimTemplates: storage.claims,
  };
}

function imageOf(server: Server): string {
  const { app } = layoutOf(server);
  const image = server.spec.image || `quay.io/prometheus/${app}`;
  return /:[^/]*$/.test(image) ? image : `${image}:${server.spec.version || newestVersions[app]}`;
}

function storageOf(server: Server): { name: string; volumes: object[]; claims: object[] } {
  const { emptyDir, ephemeral, volumeClaimTemplate: claim } = server.spec.storage ?? {};
  const name = claim?.metadata?.name || `${layoutOf(server).name}-db`.slice(0, 63).replace(/-+$/, '');
  if (emptyDir || !(ephemeral || claim)) return { name, volumes: [{ name, emptyDir: emptyDir ?? {} }], claims: [] };
  if (ephemeral) return { name, volumes: [{ name, ephemeral }], claims: [] };
  const spec = { accessModes: ['ReadWriteOnce'], ...claim?.spec };
  return { name, volumes: [], claims: [{ metadata: { ...claim?.metadata, name }, spec }] };
}

function generatedMounts(server: Server): Mount[] {
  const { app, name, rulesName } = layoutOf(server);
  if (app !== 'prometheus') return [];
  return [
    { name: 'config', mountPath: configFolder, source: { secret: { secretName: name } } },
    { name: 'rules', mountPath: rulesFolder, source: { configMap: { name: rulesName } } },
  ];
}

function requestedMounts(server: Server): Mount[] {
  const { secrets = [], configMaps = [] } = server.spec;
  const mount = (kind: string, name: string, index: number, source: object): Mount => {
    return { name: `${kind}-${index}`, mountPath: `/etc/${layoutOf(server).app}/${kind}s/${name}`, source };
  };
  return [
    ...secrets.map((name, index) => mount('secret', name, index, { secret: { secretName: name } })),
    ...configMaps.map((name, index) => mount('configmap', name, index, { configMap: { name } })),
  ];
}

const securityContext = {
  allowPrivilegeEscalation: false,
  readOnlyRootFilesystem: true,
  capabilities: { drop: ['ALL'] },
};
const toVolumeMount = ({ name, mountPath }: Mount): object => ({ name, mountPath, readOnly: true });
const lifecyclePath = ({ spec }: Server, action: string): string =>
  `/${spec.routePrefix ?? ''}/-/${action}`.replace(/\/+/g, '/');

function mainContainer(server: Server, mounts: readonly Mount[], dataVolume: string): object {
  const { spec } = server;
  const { app, port, portName } = layoutOf(server);
  const probe = (action: string): object => ({
    httpGet: { path: lifecyclePath(server, action), port: portName },
    timeoutSeconds: 3,
  });
  return {
    name: app,
    image: imageOf(server),
    ...pickFields(spec, containerFields),
    ...(app === 'prometheus' && { args: prometheusArgs(server) }),
    ...(!spec.listenLocal && {
      ports: [{ name: portName, containerPort: port }],
      livenessProbe: { ...probe('healthy'), failureThreshold: 12 },
      readinessProbe: { ...probe('ready'), periodSeconds: 5 },
    }),
    volumeMounts: [
      ...mounts.map(toVolumeMount),
      { name: dataVolume, mountPath: `/${app}` },
      ...(spec.volumeMounts ?? []),
    ],
    securityContext,
  };
}

function prometheusArgs({ spec }: Server): string[] {
  const defaults: JsonObject = { retention: '24h', routePrefix: '/' };
  return [
    `--config.file=${configFolder}/${configFileName}`,
    '--storage.tsdb.path=/prometheus',
    '--web.enable-lifecycle',
    ...(spec.listenLocal ? ['--web.listen-address=127.0.0.1:9090'] : []),
    ...Object.entries(flagsByField).flatMap(([field, flag]) => {
      const value = spec[field] || defaults[field];
      return value ? `--${flag}=${value}` : [];
    }),
    ...(spec.additionalArgs ?? []).map(({ name, value }) => (value ? `--${name}=${value}` : `--${name}`)),
  ];
}

function reloaderContainer(server: Server): object {
  const mounts = generatedMounts(server);
  return {
    name: 'config-reloader',
    args: [
      '--listen-address=:8080',
      `--reload-url=http://127.0.0.1:${layoutOf(server).port}${lifecyclePath(server, 'reload')}`,
      ...mounts.map(({ mountPath }) => `--watched-dir=${mountPath}`),
    ],
    ports: [{ name: 'reloader-web', containerPort: 8080 }],
    volumeMounts: mounts.map(toVolumeMount),
    securityContext,
  };
}
