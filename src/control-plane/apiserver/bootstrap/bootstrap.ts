import { type Disposable, jsonEqual, toDisposable } from '../../../base/index.ts';
import {
  type FlowSchema,
  formatTime,
  hasReason,
  type KubernetesObject,
  type NewObject,
} from '../../../kubernetes/api/index.ts';
import type { RetriedWrites, Transport } from '../../../kubernetes/client/index.ts';
import { automanaged, localApiServices } from '../aggregator/index.ts';
import {
  type AdvertisedAddress,
  authenticationConfigMap,
  bootstrapNamespaces,
  bootstrapPriorityClasses,
  defaultServiceCidr,
  kubernetesEndpoints,
  kubernetesEndpointSlice,
  kubernetesService,
  readyServiceCidrStatus,
  systemNamespaces,
} from './system-objects.ts';
import { bootstrapFlowSchemas, bootstrapPriorityLevels, danglingCondition } from '../flowcontrol/index.ts';
import { serviceIpAddress } from '../registry/services/address-keeper.ts';
import {
  bootstrapClusterRoleBindings,
  bootstrapClusterRoles,
  bootstrapNamespaceRoles,
  labRoles,
} from './rbac/bootstrap-policy.ts';
import { reconcileBinding, reconcileRole } from './rbac/reconcile.ts';
import { seed, type Seed, type SeedOptions } from './seed.ts';
import type { ResourceCache } from '../watchcache/index.ts';

const rbac = 'rbac.authorization.k8s.io';
const flowcontrol = 'flowcontrol.apiserver.k8s.io';
const networking = 'networking.k8s.io';

export interface BootstrapOptions extends SeedOptions {
  /** A transport with all rights. */
  readonly transport: Transport;
  readonly address: AdvertisedAddress;
  /** The first address of the Service range. */
  readonly kubernetesIp: string;
  /** For example 10.96.0.0/12. */
  readonly serviceRange: string;
  /** PEM, or '' if there is none. */
  readonly clientCa: string;
  /** The authority (PEM) of the front proxy's certificate, or '' if there is none. */
  readonly requestHeaderCa: string;
  /** True if the store has no object. */
  isEmpty(): boolean;
  /** Resolves when the caches have the writes of all servers. */
  catchUp(): Promise<void> | undefined;
  readonly writes: RetriedWrites;
}

/** Another server may write the same object at the same time. Then it is looked at again. */
const attemptsMax = 3;

/**
 * Writes the objects that every cluster needs, if they are missing. It may run at every start, and on several servers
 * at once. A refused write is retried in the background. Rejects if the store fails.
 */
export async function bootstrap(options: BootstrapOptions): Promise<void> {
  const wanted = bootstrapObjects(options);
  const isSeeded = options.isEmpty() && (await seed(options, wanted));
  await options.catchUp();
  if (isSeeded) return;
  for (const each of wanted) {
    const { kind, metadata } = each.object;
    const name = metadata.namespace === undefined ? metadata.name : `${metadata.namespace}/${metadata.name}`;
    await options.writes.run(`${kind} ${name}`, () => ensureDespiteRaces(options, each));
  }
}

async function ensureDespiteRaces(options: BootstrapOptions, wanted: BootstrapObject): Promise<void> {
  for (let attempt = 1; ; attempt++) {
    try {
      return await ensure(options, wanted);
    } catch (error) {
      if (attempt === attemptsMax || !hasReason(error, 'AlreadyExists', 'Conflict', 'NotFound', 'Invalid')) throw error;
    }
  }
}

/** If the Service kubernetes was deleted, it is created again after this time. */
const missingMsMax = 1000;

/**
 * Pods find the API through the Service kubernetes. If somebody deletes it, as `kubectl delete all --all` does, this
 * creates it and its related objects again. Kubernetes: controlplane/controller/kubernetesservice. Only etcdctl can
 * delete the namespace default. Then everything that is missing is created again. A deleted system namespace comes
 * back too. Kubernetes: controlplane/controller/systemnamespaces.
 */
export function keepKubernetesService(services: ResourceCache, options: BootstrapOptions): Disposable {
  const namespaces = options.endpoints.cacheOf('', 'namespaces');
  let timer: Disposable | undefined;
  let isStopped = false;
  const restore = async () => {
    timer = undefined;
    const belonging = bootstrapObjects(options).filter(({ object: { metadata, kind } }) =>
      kind === 'IPAddress'
        ? metadata.name === options.kubernetesIp
        : kind === 'Namespace' || metadata.name === 'kubernetes',
    );
    try {
      if (namespaces.objects.get('', 'default') === undefined) await bootstrap(options);
      for (const each of belonging) await ensure(options, each);
      if (namespaces.objects.get('', 'default') === undefined) schedule();
    } catch {
      schedule(); // its IP address may not be free yet
    }
  };
  const schedule = () => {
    if (!isStopped) timer ??= options.clock.schedule(missingMsMax, () => void restore());
  };
  services.onChange((object, previous) => {
    if (object !== undefined || previous === undefined) return;
    const { name, namespace } = previous.metadata;
    if (name === 'kubernetes' && namespace === 'default') schedule();
  });
  namespaces.onChange((object, previous) => {
    if (object === undefined && systemNamespaces.includes(previous?.metadata.name ?? '')) schedule();
  });
  if (namespaces.objects.get('', 'default') === undefined) schedule();
  return toDisposable(() => {
    isStopped = true;
    timer?.dispose();
  });
}

interface BootstrapObject extends Seed {
  /** Default: an existing object stays as it is. */
  readonly reconcile?: Reconcile;
}

/** Everything that a cluster begins with, in the order in which it is written. */
function bootstrapObjects(options: BootstrapOptions): readonly BootstrapObject[] {
  const { address, kubernetesIp, serviceRange, clientCa, requestHeaderCa, endpoints } = options;
  const wanted: BootstrapObject[] = [];
  const add = (group: string, resource: string, object: object, more?: Pick<BootstrapObject, 'reconcile' | 'status'>) =>
    wanted.push({ group, resource, object: object as NewObject<KubernetesObject>, ...more });
  for (const object of bootstrapNamespaces()) add('', 'namespaces', object);
  for (const object of bootstrapPriorityClasses()) add('scheduling.k8s.io', 'priorityclasses', object);
  for (const object of bootstrapClusterRoles()) add(rbac, 'clusterroles', object, { reconcile: reconcileRole });
  for (const [role, binding] of labRoles()) {
    add(rbac, 'clusterroles', role);
    add(rbac, 'clusterrolebindings', binding);
  }
  for (const object of bootstrapClusterRoleBindings())
    add(rbac, 'clusterrolebindings', object, { reconcile: reconcileBinding });
  for (const object of bootstrapNamespaceRoles()) {
    if (object.kind === 'Role') add(rbac, 'roles', object, { reconcile: reconcileRole });
    else add(rbac, 'rolebindings', object, { reconcile: reconcileBinding });
  }
  // Later, flow control maintains these objects.
  for (const { object } of bootstrapPriorityLevels) add(flowcontrol, 'prioritylevelconfigurations', object);
  for (const { object } of bootstrapFlowSchemas) {
    const status = (now: string) => ({ conditions: [danglingCondition(object as unknown as FlowSchema, false, now)] });
    add(flowcontrol, 'flowschemas', object, { status });
  }
  add('', 'configmaps', authenticationConfigMap(clientCa, requestHeaderCa), { reconcile: replaceFields('data') });
  // APIServices for CustomResourceDefinitions are not here: they come and go while the server runs.
  for (const object of localApiServices(endpoints.all().filter(({ custom }) => custom === undefined)).values())
    add('apiregistration.k8s.io', 'apiservices', object, { reconcile: mendAtStart });
  add(networking, 'servicecidrs', defaultServiceCidr(serviceRange), { status: readyServiceCidrStatus });
  add(networking, 'ipaddresses', serviceIpAddress(kubernetesIp, 'default', 'kubernetes'));
  add('', 'services', kubernetesService(kubernetesIp, address));
  add('', 'endpoints', kubernetesEndpoints(address), { reconcile: replaceFields('subsets') });
  add('discovery.k8s.io', 'endpointslices', kubernetesEndpointSlice(address), {
    reconcile: replaceFields('endpoints', 'ports'),
  });
  return wanted;
}

/** Returns the corrected object, the same object if it is correct, or 'recreate' if it can't be corrected. */
type Reconcile = (current: KubernetesObject, wanted: NewObject<KubernetesObject>) => KubernetesObject | 'recreate';

/** Creates the object if it is missing, and otherwise corrects it. */
async function ensure(
  options: BootstrapOptions,
  { group, resource, object: wanted, reconcile, status }: BootstrapObject,
): Promise<void> {
  const { transport, endpoints, clock } = options;
  if (endpoints.get(group, 'v1', resource) === undefined) return;
  const { name = '', namespace } = wanted.metadata;
  const target = { group, version: 'v1', resource, ...(namespace === undefined ? {} : { namespace }) };
  try {
    const query = { resourceVersion: '0' };
    const current = (await transport.request({ ...target, verb: 'get', name, query })) as KubernetesObject;
    const next = reconcile?.(current, wanted) ?? current;
    if (next === 'recreate') {
      await transport.request({ ...target, verb: 'delete', name });
      await transport.request({ ...target, verb: 'create', body: wanted });
    } else if (next !== current) await transport.request({ ...target, verb: 'update', name, body: next });
  } catch (error) {
    if (!hasReason(error, 'NotFound')) throw error;
    const created = (await transport.request({ ...target, verb: 'create', body: wanted })) as KubernetesObject;
    if (status === undefined) return;
    const body = { ...created, status: status(formatTime(clock.nowMs())) };
    await transport.request({ ...target, verb: 'update', subresource: 'status', name, body });
  }
}

/** Sets these top-level fields to their wanted values. */
function replaceFields(...fields: readonly string[]): Reconcile {
  return (current, wanted) => {
    const wrong = Object.entries(wanted).filter(
      ([field, value]) => fields.includes(field) && !jsonEqual(current[field as keyof KubernetesObject], value),
    );
    return wrong.length === 0 ? current : { ...current, ...Object.fromEntries(wrong) };
  };
}

/** Corrects APIServices of this server that still have the label. Kubernetes: autoregister, checkAPIService. */
const mendAtStart: Reconcile = (current, wanted) =>
  current.metadata.labels?.[automanaged] === 'onstart' ? replaceFields('spec')(current, wanted) : current;
