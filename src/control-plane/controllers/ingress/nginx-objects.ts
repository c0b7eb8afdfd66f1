import {
  type ConfigMap,
  configMaps,
  deployments,
  type Gateway,
  gatewayResources,
  type KubernetesObject,
  type ResourceRef,
  secrets,
  type Service,
  services,
} from '../../../kubernetes/api/index.ts';
import { encodeText, ingressAddon, isOfLabNginx, serverText } from '../../../base/index.ts';
import { type InformerFactory, unlessGone } from '../../../kubernetes/client/index.ts';
import { crc32 } from '../../../platform/index.ts';
import type { ControllerContext } from '../shared/context.ts';
import type { ControlLoop } from '../shared/control-loop.ts';
import { newControllerReference } from '../shared/owners.ts';
import { isAppliedOver, restoreSelector, selectAddon } from './addon-service.ts';
import { nginxConfig, type OutsidePort } from './nginx-config.ts';
import { bytesOfRoutes, configBytesMax, filesFolder, type Site } from './route.ts';

/** The label of the objects that the lab's ingress and gateway controllers have made. */
const managedBy = { 'app.kubernetes.io/managed-by': 'lab-ingress' } as const;

const applyOptions = { type: 'application/apply-patch+yaml', fieldManager: 'lab-ingress', force: true } as const;
const nginxKinds: readonly ResourceRef<KubernetesObject>[] = [services, deployments, configMaps, secrets];
/** Each new configuration costs a pod, so changes are collected for a moment. */
export const collectMs = 100;

/** The name of an nginx: of its ConfigMap, its Secret, its Deployment and its Service. */
export interface NginxName {
  readonly namespace: string;
  readonly name: string;
}

const isAddonName = ({ namespace, name }: NginxName): boolean =>
  namespace === ingressAddon.namespace && name === ingressAddon.name;

/** Where an nginx serves. */
export interface Served {
  readonly ip: string;
  readonly ports: readonly OutsidePort[];
  /** True if only the node ports are open, because the lab waits for trust. */
  readonly waitsForTrust: boolean;
}

/**
 * Runs an nginx for a site, as a pod behind a load balancer. A new configuration gets a new pod. Resolves with
 * the load balancer's address once the configuration is served. Rejects if somebody else's object has the name.
 */
export async function applyNginx(
  { client, informers }: ControllerContext,
  { namespace, name, type = 'LoadBalancer' }: NginxName & { readonly type?: 'LoadBalancer' | 'NodePort' },
  { listeners, files }: Site,
  gateway?: Gateway,
): Promise<Served | undefined> {
  if (bytesOfRoutes(listeners.flatMap(({ routes }) => routes)) > configBytesMax)
    throw new Error(serverText('the routes are too many for one nginx of the lab'));
  const labels = { 'app.kubernetes.io/name': name, ...managedBy };
  const metadata = {
    namespace,
    name,
    labels,
    ...(gateway && { ownerReferences: [newControllerReference(gatewayResources.gateways, gateway)] }),
  };
  const apply = <T extends KubernetesObject>(ref: ResourceRef<T>, apiVersion: string, content: object): Promise<T> => {
    const existing = informers.informer(ref).lister.get(namespace, name);
    if (existing !== undefined && !isOfLabNginx(existing))
      throw new Error(serverText("the {0} {1}/{2} exists already, and is not the lab's", ref.kind, namespace, name));
    return client.resource(ref).patch(metadata, { apiVersion, kind: ref.kind, metadata, ...content }, applyOptions);
  };
  // The Service comes first, because redirects need to know its ports.
  const ports = listeners
    .flatMap((listener) => listener.ports)
    .map(({ port, hasTls }) => ({ name: `${hasTls ? 'https' : 'http'}-${port}`, port }));
  const isAddon = isAddonName({ namespace, name });
  const service = informers.informer(services).lister.get(namespace, name);
  const served = servedAt(
    isAddon && service !== undefined && isOfLabNginx(service)
      ? await selectAddon(client, service, labels)
      : await apply(services, 'v1', { spec: { type, selector: labels, ports } }),
  );
  if (served === undefined) return undefined;
  const config = nginxConfig(listeners, served.ports);
  await apply(secrets, 'v1', { data: Object.fromEntries(files) });
  await apply(configMaps, 'v1', { data: { 'nginx.conf': config } });
  // The default certificate is random, and would make the pod's name so.
  const contents = [...files].filter(([file]) => !file.startsWith('default.'));
  const template = podTemplate(name, labels, String(crc32(encodeText(config + contents.join()))), isAddon);
  const spec = { replicas: 1, revisionHistoryLimit: 0, selector: { matchLabels: labels }, template };
  const deployment = await apply(deployments, 'apps/v1', { spec });
  const { observedGeneration, replicas, updatedReplicas, availableReplicas } = deployment.status ?? {};
  const isServed =
    observedGeneration === deployment.metadata.generation &&
    [replicas, updatedReplicas, availableReplicas].every((count) => count === 1);
  return isServed ? served : undefined;
}

function servedAt({ spec, status }: Service): Served | undefined {
  const { ip, ports = [] } =
    spec.type === 'LoadBalancer' ? (status?.loadBalancer?.ingress?.[0] ?? {}) : { ip: spec.clusterIP };
  const isOpen = (port: number) => ports.every((each) => each.port !== port || each.error === undefined);
  const outside = (spec.ports ?? []).map(({ port, nodePort = port }) => ({ port, nodePort, isOpen: isOpen(port) }));
  const waitsForTrust = ports.some(({ error }) => error?.endsWith('/WaitingForTrust'));
  return ip === undefined ? undefined : { ip, ports: outside, waitsForTrust };
}

/** The namespace and name of the Service whose load balancer has a port of the computer. */
export function ownerOfPort(all: readonly Service[], port: number): string | undefined {
  const owner = all.find(({ status }) =>
    status?.loadBalancer?.ingress?.[0]?.ports?.some((each) => each.port === port && each.error === undefined),
  );
  return owner && `${owner.metadata.namespace}/${owner.metadata.name}`;
}

/** Deletes what applyNginx has made. */
export async function deleteNginx(
  { client, informers }: ControllerContext,
  name: NginxName,
  kinds = nginxKinds,
): Promise<void> {
  for (const ref of kinds) {
    const existing = informers.informer(ref).lister.get(name.namespace, name.name);
    if (existing === undefined || !isOfLabNginx(existing) || (ref === configMaps && hasUsersKeys(existing))) continue;
    if (isAddonName(name) && ref === services && isAppliedOver(existing as Service, applyOptions.fieldManager)) {
      const selectsAddon = isOfLabNginx({ metadata: { labels: (existing as Service).spec.selector ?? {} } });
      if (selectsAddon) await restoreSelector(client, existing as Service);
      continue;
    }
    // The cache may be behind, and the user's object may have the name by now.
    await unlessGone(client.resource(ref).delete(name, { preconditions: { uid: existing.metadata.uid } }));
  }
}

/** ingress-nginx's settings have the name of the addon's ConfigMap, so `kubectl apply` merges them into it. */
function hasUsersKeys({ data = {} }: ConfigMap): boolean {
  return Object.keys(data).some((key) => key !== 'nginx.conf');
}

/** Deletes an nginx, and lets its DNS name lead to another Service. The checks of lessons call that name. */
export async function replaceNginxByAlias(context: ControllerContext, name: NginxName, target: Service): Promise<void> {
  await deleteNginx(context, name, [deployments, configMaps, secrets]);
  const externalName = `${target.metadata.name}.${target.metadata.namespace}.svc.cluster.local`;
  const existing = context.informers.informer(services).lister.get(name.namespace, name.name);
  if (existing !== undefined && (!isOfLabNginx(existing) || existing.spec.externalName === externalName)) return;
  const metadata = { ...name, labels: managedBy };
  const alias = { apiVersion: 'v1', kind: 'Service', metadata, spec: { type: 'ExternalName', externalName } };
  await context.client.resource(services).patch(name, alias, applyOptions);
}

/**
 * Adds the key '' to the queue after each change of these kinds, of a Service, a Secret or an nginx's objects. Resolves
 * when all of them are known.
 */
export async function onRoutingChange(
  informers: InformerFactory,
  kinds: readonly ResourceRef<KubernetesObject>[],
  loop: ControlLoop,
): Promise<void> {
  const watched = [...kinds, ...nginxKinds].map((ref) => {
    const onChange = (object: KubernetesObject): void => {
      if (ref === services || ref === secrets || kinds.includes(ref) || isOfLabNginx(object))
        loop.queue.addAfter('', collectMs);
    };
    const informer = informers.informer(ref);
    loop.onChange(informer, onChange);
    return informer.waitForSync();
  });
  await Promise.all(watched);
}

function podTemplate(name: string, labels: Readonly<Record<string, string>>, checksum: string, isAddon: boolean) {
  // ingress-nginx's own Service names these ports.
  const ports = [
    { name: 'http', containerPort: 80 },
    { name: 'https', containerPort: 443 },
  ];
  const volumeMounts = [
    { name: 'config', mountPath: '/etc/nginx/nginx.conf', subPath: 'nginx.conf' },
    { name: 'secrets', mountPath: filesFolder },
  ];
  // A replaced pod keeps its ports open until the nodes send no new connections to it.
  const lifecycle = { preStop: { sleep: { seconds: 1 } } };
  return {
    metadata: { labels, annotations: { 'lab.drydock.dev/config-checksum': checksum } },
    spec: {
      automountServiceAccountToken: false,
      containers: [{ name: 'nginx', image: 'nginx:1.27', volumeMounts, lifecycle, ...(isAddon && { ports }) }],
      volumes: [
        { name: 'config', configMap: { name } },
        { name: 'secrets', secret: { secretName: name } },
      ],
    },
  };
}
