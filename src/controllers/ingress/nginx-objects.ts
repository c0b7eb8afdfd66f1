import {
  configMaps,
  deployments,
  type KubernetesObject,
  type OwnerReference,
  type ResourceRef,
  services,
} from '../../api/index.ts';
import { crc32, type DisposableStore, encodeText } from '../../base/index.ts';
import { type Client, type InformerFactory, onEveryChange, type RateLimitedQueue } from '../../client/index.ts';
import { unlessGone } from '../shared/retry.ts';
import { bytesOfRoutes, configBytesMax, type Listener, nginxConfig } from './nginx-config.ts';

/** The label of the objects that the lab's ingress and gateway controllers have made. */
const managedBy = { 'app.kubernetes.io/managed-by': 'lab-ingress' } as const;

const nginxKinds: readonly ResourceRef<KubernetesObject>[] = [services, deployments, configMaps];
/** Each new configuration costs a pod, so changes are collected for a moment. */
const collectMs = 100;

/** The name of an nginx: of its ConfigMap, its Deployment and its Service. */
export interface NginxName {
  readonly namespace: string;
  readonly name: string;
}

/** True if one of these controllers has made the object. */
function isOfNginx({ metadata }: KubernetesObject): boolean {
  return metadata.labels?.['app.kubernetes.io/managed-by'] === managedBy['app.kubernetes.io/managed-by'];
}

/**
 * Runs an nginx for the listeners, as a pod behind a load balancer. A new configuration gets a new pod. Resolves with
 * the load balancer's address once the configuration is served. Rejects if somebody else's object has the name.
 */
export async function applyNginx(
  { client, informers }: { readonly client: Client; readonly informers: InformerFactory },
  { namespace, name }: NginxName,
  listeners: readonly Listener[],
  ownerReferences: readonly OwnerReference[] = [],
): Promise<string | undefined> {
  if (bytesOfRoutes(listeners.flatMap(({ routes }) => routes)) > configBytesMax)
    throw new Error('the routes are too many for one nginx of the lab');
  const config = nginxConfig(listeners);
  const labels = { 'app.kubernetes.io/name': name, ...managedBy };
  const metadata = { namespace, name, labels, ...(ownerReferences.length === 0 ? {} : { ownerReferences }) };
  const apply = <T extends KubernetesObject>(ref: ResourceRef<T>, apiVersion: string, content: object): Promise<T> => {
    const existing = informers.informer(ref).lister.get(namespace, name);
    if (existing !== undefined && !isOfNginx(existing))
      throw new Error(`the ${ref.kind} ${namespace}/${name} exists already, and is not the lab's`);
    const options = { type: 'application/apply-patch+yaml', fieldManager: 'lab-ingress', force: true } as const;
    return client.resource(ref).patch(metadata, { apiVersion, kind: ref.kind, metadata, ...content }, options);
  };
  await apply(configMaps, 'v1', { data: { 'nginx.conf': config } });
  const template = podTemplate(name, labels, String(crc32(encodeText(config))));
  const spec = { replicas: 1, revisionHistoryLimit: 0, selector: { matchLabels: labels }, template };
  const deployment = await apply(deployments, 'apps/v1', { spec });
  const ports = listeners.map(({ port }) => ({ name: `http-${port}`, port }));
  const service = await apply(services, 'v1', { spec: { type: 'LoadBalancer', selector: labels, ports } });
  const { observedGeneration, replicas, updatedReplicas, availableReplicas } = deployment.status ?? {};
  const isServed =
    observedGeneration === deployment.metadata.generation &&
    [replicas, updatedReplicas, availableReplicas].every((count) => count === 1);
  return isServed ? service.status?.loadBalancer?.ingress?.[0]?.ip : undefined;
}

/** Deletes what applyNginx has made. */
export async function deleteNginx(
  { client, informers }: { readonly client: Client; readonly informers: InformerFactory },
  name: NginxName,
): Promise<void> {
  for (const ref of nginxKinds) {
    const existing = informers.informer(ref).lister.get(name.namespace, name.name);
    if (existing !== undefined && isOfNginx(existing)) await unlessGone(client.resource(ref).delete(name));
  }
}

/**
 * Adds the key '' to the queue after each change of these kinds, of a Service or of an nginx's objects. Resolves when
 * all of them are known.
 */
export async function onRoutingChange(
  informers: InformerFactory,
  kinds: readonly ResourceRef<KubernetesObject>[],
  queue: RateLimitedQueue<string>,
  disposables: DisposableStore,
): Promise<void> {
  const watched = [...kinds, ...nginxKinds].map((ref) => {
    const onChange = (object: KubernetesObject): void => {
      if (ref === services || kinds.includes(ref) || isOfNginx(object)) queue.addAfter('', collectMs);
    };
    const informer = informers.informer(ref);
    disposables.add(onEveryChange(informer, onChange));
    return informer.waitForSync();
  });
  await Promise.all(watched);
}

function podTemplate(name: string, labels: Readonly<Record<string, string>>, checksum: string) {
  const mount = { name: 'config', mountPath: '/etc/nginx/nginx.conf', subPath: 'nginx.conf' };
  return {
    metadata: { labels, annotations: { 'lab.drydock.dev/config-checksum': checksum } },
    spec: {
      automountServiceAccountToken: false,
      containers: [{ name: 'nginx', image: 'nginx:1.27', volumeMounts: [mount] }],
      volumes: [{ name: 'config', configMap: { name } }],
    },
  };
}
