import { corefileDifferences, defaultCorefile } from '../../formats/index.ts';
import {
  clusterRoleBindings,
  clusterRoles,
  type ConfigMap,
  configMaps,
  daemonSets,
  deployments,
  dnsDeployment,
  lessonLabel,
  proxyDaemonSet,
  serviceAccounts,
  services,
} from '../../kubernetes/api/index.ts';
import { type Difference, type Disposable, DisposableStore, messageOf, serverText } from '../../base/index.ts';
import { type Client, createEventRecorder, createInformerFactory } from '../../kubernetes/client/index.ts';
import {
  defaultProxyConfigText,
  type Network,
  parseProxyConfig,
  proxyConfigDifferences,
  type ServiceCatalog,
} from '../../nodes/network/index.ts';
import type { Clock } from '../../platform/index.ts';
import type { MachinesSpec } from './boot-machine.ts';
import { type BuiltInObject, builtInObject } from './built-in-object.ts';
import type { ComponentLog } from './component-log.ts';
import { podRangeFor } from './node-settings.ts';

const namespace = 'kube-system';
const dnsSettings = 'coredns';
const cniSettings = 'kube-flannel-cfg';
const proxySettings = 'kube-proxy';
const proxyKey = 'config.conf';
const cniKey = 'net-conf.json';

/** The Service of DNS, and the settings of DNS, kube-proxy and the pod network, as kubeadm and flannel make them. */
export function networkObjects(dnsIp: string, spec: MachinesSpec): readonly BuiltInObject[] {
  const labels = { 'k8s-app': 'kube-dns', 'kubernetes.io/cluster-service': 'true', 'kubernetes.io/name': 'CoreDNS' };
  return [
    builtInObject(services, {
      apiVersion: 'v1',
      kind: 'Service',
      metadata: { name: 'kube-dns', namespace, labels },
      spec: {
        clusterIP: dnsIp,
        selector: { 'k8s-app': 'kube-dns' },
        ports: [
          { name: 'dns', port: 53, protocol: 'UDP', targetPort: 53 },
          { name: 'dns-tcp', port: 53, protocol: 'TCP', targetPort: 53 },
        ],
      },
    }),
    dnsConfigMap(),
    ...dnsAccount(),
    proxyConfigMap(),
    builtInObject(serviceAccounts, { metadata: { name: 'kube-proxy', namespace } }),
    ...cniConfigMaps(spec),
  ];
}

/** The Deployment of CoreDNS and the DaemonSet of kube-proxy. Their pods need the `networkObjects`. */
export function networkWorkloads(): readonly BuiltInObject[] {
  return [builtInObject(deployments, dnsDeployment()), builtInObject(daemonSets, proxyDaemonSet())];
}

/** CoreDNS's ServiceAccount and its permissions. Kubernetes: kubeadm, phases/addons/dns. */
function dnsAccount(): readonly BuiltInObject[] {
  const account = { name: 'coredns', namespace };
  const name = 'system:coredns';
  const verbs = ['list', 'watch'];
  return [
    builtInObject(serviceAccounts, { metadata: account }),
    builtInObject(clusterRoles, {
      metadata: { name },
      rules: [
        { apiGroups: [''], resources: ['endpoints', 'services', 'pods', 'namespaces'], verbs },
        { apiGroups: ['discovery.k8s.io'], resources: ['endpointslices'], verbs },
      ],
    }),
    builtInObject(clusterRoleBindings, {
      metadata: { name },
      roleRef: { apiGroup: clusterRoles.group, kind: clusterRoles.kind, name },
      subjects: [{ kind: 'ServiceAccount', ...account }],
    }),
  ];
}

function dnsConfigMap(): BuiltInObject {
  return builtInObject(configMaps, { metadata: { name: dnsSettings, namespace }, data: { Corefile: defaultCorefile } });
}

/** Empty machines have none until the user installs Flannel. */
function cniConfigMaps({ nodes, emptyMachines }: MachinesSpec): readonly BuiltInObject[] {
  const settings = { Network: podRangeFor(nodes).cidr, Backend: { Type: 'host-gw' } };
  const data = { [cniKey]: `${JSON.stringify(settings, undefined, 2)}\n` };
  return emptyMachines ? [] : [builtInObject(configMaps, { metadata: { name: cniSettings, namespace }, data })];
}

/** What replaces a deleted ConfigMap. A lesson's clean-up deletes the Corefile that it has changed. */
function replacementOf({ metadata: { name, labels } }: ConfigMap, spec: MachinesSpec): BuiltInObject | undefined {
  if (name === cniSettings) return cniConfigMaps(spec)[0]; // an older Flannel's manifest has the same ConfigMap
  if (name === proxySettings) return proxyConfigMap();
  return name === dnsSettings && labels?.[lessonLabel] !== undefined ? dnsConfigMap() : undefined;
}

function proxyConfigMap(): BuiltInObject {
  const data = { [proxyKey]: defaultProxyConfigText };
  return builtInObject(configMaps, { metadata: { name: proxySettings, namespace }, data });
}

/** What a real CoreDNS or kube-proxy would do differently with this ConfigMap. */
export function networkSettingsDifferences({ metadata, data = {} }: ConfigMap): readonly Difference[] {
  if (metadata.namespace !== namespace) return [];
  if (metadata.name === dnsSettings) return corefileDifferences(data['Corefile'] ?? '');
  // Each start writes the defaults, and must not have to load the YAML parser.
  const text = metadata.name === proxySettings ? (data[proxyKey] ?? '') : defaultProxyConfigText;
  return text === defaultProxyConfigText ? [] : proxyConfigDifferences(text);
}

export interface NetworkAddonOptions {
  readonly spec: MachinesSpec;
  readonly client: Client;
  readonly clock: Clock;
  readonly network: Network;
  readonly catalog: ServiceCatalog;
  readonly dnsLog: ComponentLog;
  readonly proxyLog: ComponentLog;
}

/**
 * Applies the ConfigMaps of CoreDNS, kube-proxy and flannel whenever they change. If one is wrong, it gets an event, and
 * the old settings stay. They also stay if it is deleted, unless it is replaced with its defaults.
 */
export function followNetworkSettings(options: NetworkAddonOptions): Disposable {
  const { client, clock, network, dnsLog } = options;
  const store = new DisposableStore();
  let corefile = defaultCorefile;
  const recorder = store.add(createEventRecorder({ client, clock, component: 'network' }));
  const applyCorefile = (text = '') => {
    if (text === corefile) return undefined;
    corefile = text;
    const problem = network.configureDns(text);
    if (problem === undefined) dnsLog.info('[INFO] Reloading complete');
    else dnsLog.error(`[ERROR] Restart failed: ${problem}`);
    return problem;
  };
  const appliers: Readonly<Record<string, (data: Readonly<Record<string, string>>) => string | undefined>> = {
    [dnsSettings]: (data) => applyCorefile(data['Corefile']),
    [proxySettings]: (data) => applyProxyConfig(options, data[proxyKey]),
    [cniSettings]: (data) => applyBackend(network, data[cniKey]),
  };
  const apply = ({ metadata: { namespace = '', name, uid }, data = {} }: ConfigMap) => {
    const problem = appliers[name]?.(data);
    if (problem === undefined) return;
    const message = `${problem}. The old settings stay.`;
    recorder.event(
      { apiVersion: 'v1', kind: 'ConfigMap', namespace, name, uid },
      'Warning',
      'InvalidSettings',
      message,
    );
  };
  const informers = store.add(createInformerFactory({ client, clock }));
  const followed = Object.keys(appliers).map((name) => ({ namespace, name }));
  if (options.spec.emptyMachines) followed.push({ namespace: 'kube-flannel', name: cniSettings });
  for (const { namespace, name } of followed) {
    const informer = informers.informer(configMaps, { namespace, fieldSelector: `metadata.name=${name}` });
    const onDelete = (deleted: ConfigMap) => {
      // If it is refused, the next start creates it.
      replacementOf(deleted, options.spec)
        ?.createIfMissing(client)
        .catch(() => undefined);
    };
    store.add(informer.addEventHandler({ onAdd: apply, onUpdate: (_old, settings) => apply(settings), onDelete }));
  }
  informers.start();
  return store;
}

/** Returns the problem, if there is one. */
function applyProxyConfig({ catalog, proxyLog }: NetworkAddonOptions, text: string | undefined): string | undefined {
  const config = text === undefined ? { problem: 'the ConfigMap has no such key' } : parseProxyConfig(text);
  if ('problem' in config) return `${proxyKey}: ${config.problem}`;
  const { mode, scheduler } = config;
  if (mode === catalog.table.config.mode && scheduler === catalog.table.config.scheduler) return undefined;
  catalog.configure(config);
  proxyLog.info(`Using ${mode} Proxier${mode === 'ipvs' ? ` with the scheduler ${scheduler}` : ''}`);
  if (mode === 'userspace')
    proxyLog.info(serverText('Kubernetes 1.26 removed this mode. The lab has it to show how it worked.'));
  return undefined;
}

/** Returns the problem, if there is one. */
function applyBackend(network: Network, text = ''): string | undefined {
  let type: unknown;
  try {
    type = (JSON.parse(text) as { Backend?: { Type?: unknown } } | null)?.Backend?.Type;
  } catch (error) {
    return `${cniKey} is not JSON: ${messageOf(error)}`;
  }
  if (type !== 'host-gw' && type !== 'vxlan')
    return serverText('unknown backend type: {0}. This lab has "host-gw" and "vxlan"', JSON.stringify(type ?? ''));
  network.setBackend(type);
  return undefined;
}
