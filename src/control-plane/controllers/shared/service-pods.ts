import { type Disposable, DisposableStore, jsonEqual } from '../../../base/index.ts';
import {
  isPodReady,
  isPodTerminal,
  lastingContainers,
  type Pod,
  pods,
  selectorOfMap,
  type Service,
  type ServicePort,
  services,
} from '../../../kubernetes/api/index.ts';
import { objectKey } from '../../../kubernetes/client/index.ts';
import type { ControllerContext } from './context.ts';
import { LingeringPods } from './lingering-pods.ts';

/**
 * Changes of a Service's pods are collected for 1 ms per pod, and at most half a second. Otherwise, if a thousand pods
 * become ready one by one, the work would grow with the square of their number.
 * Kubernetes: --endpoint-updates-batch-period.
 */
const batchMsPerPod = 1;
const batchMsMax = 500;
/** How many label keys get an index. Each costs a little at each change of a pod. */
const indexesMax = 4;

/** Some pods of a Service. */
export interface PodChanges {
  /** The names of all pods that have changed, come or gone. Undefined: `pods` are all pods of the Service. */
  readonly names: ReadonlySet<string> | undefined;
  /** Those that the Service selects now. */
  readonly pods: readonly Pod[];
}

/** Knows which pods of each Service have changed, so that a pass need not look at the others. */
export interface ServicePods extends Disposable {
  /** The changes since the last call for this Service. All its pods with `all`, or if the Service has changed. */
  take(service: Service, all: boolean): PodChanges;
}

/** Calls enqueue with the key of each Service that changed, or whose pods changed in a way that endpoints show. */
export function watchServicePods(
  { informers, scheduleEndpointRemoval }: ControllerContext,
  enqueue: (key: string, delayMs: number) => void,
): ServicePods {
  const disposables = new DisposableStore();
  const serviceInformer = informers.informer(services);
  const podInformer = informers.informer(pods);
  const indexedKeys = new Set<string>();
  const podCountOf = new Map<string, number>();
  const changes = new Map<string, { readonly service: Service; readonly names: Set<string> }>();
  const servicesOf = (pod: Pod, visit: (service: Service) => void) => {
    for (const service of serviceInformer.lister.listNamespace(pod.metadata.namespace ?? '')) {
      const { selector } = service.spec;
      if (selector !== undefined && selectorOfMap(selector).matches(pod.metadata.labels)) visit(service);
    }
  };
  const enqueueOf = (pod: Pod, change: number) =>
    servicesOf(pod, (service) => {
      const key = objectKey(service);
      const count = (podCountOf.get(key) ?? 0) + change;
      podCountOf.set(key, count);
      changes.get(key)?.names.add(pod.metadata.name);
      enqueue(key, Math.min(batchMsMax, count * batchMsPerPod));
    });
  const lingering =
    scheduleEndpointRemoval && disposables.add(new LingeringPods(scheduleEndpointRemoval, (pod) => enqueueOf(pod, 0)));

  disposables.add(
    serviceInformer.addEventHandler({
      onAdd: (service) => enqueue(objectKey(service), 0),
      onUpdate(_old, service) {
        changes.delete(objectKey(service));
        enqueue(objectKey(service), 0);
      },
      onDelete(service) {
        podCountOf.delete(objectKey(service));
        changes.delete(objectKey(service));
        enqueue(objectKey(service), 0);
      },
    }),
  );
  disposables.add(
    podInformer.addEventHandler({
      onAdd(pod) {
        if (hasAddress(pod)) enqueueOf(pod, 1);
      },
      onUpdate(old, pod) {
        if (!endpointChanged(old, pod)) return;
        if (isServing(old) && !isServing(pod)) lingering?.add(old);
        if (!hasSameLabels(old, pod)) enqueueOf(old, 0);
        enqueueOf(pod, Number(hasAddress(pod)) - Number(hasAddress(old)));
      },
      onDelete(pod) {
        // Without a grace period, the deletion is the first that is heard of a pod's end.
        const { deletionTimestamp: _, ...metadata } = pod.metadata;
        const last = pod.spec.terminationGracePeriodSeconds === 0 ? { ...pod, metadata } : pod;
        if (isServing(last)) lingering?.add(last);
        if (hasAddress(pod)) enqueueOf(pod, -1);
      },
    }),
  );
  /** An index by one label of the selector saves a look at all other pods of the namespace. */
  const candidatesOf = ({ metadata, spec }: Service): readonly Pod[] => {
    const [key, value = ''] = Object.entries(spec.selector ?? {})[0] ?? [];
    if (key === undefined || (indexedKeys.size === indexesMax && !indexedKeys.has(key)))
      return podInformer.lister.listNamespace(metadata.namespace ?? '');
    indexedKeys.add(key);
    podInformer.addIndex(`label ${key}`, (pod) => pod.metadata.labels?.[key]);
    return podInformer.lister.byIndex(`label ${key}`, value);
  };
  return {
    take(service, all) {
      const { namespace } = service.metadata;
      const known = changes.get(objectKey(service));
      changes.set(objectKey(service), { service, names: new Set() });
      const names = !all && known?.service === service ? known.names : undefined;
      const candidates =
        names === undefined
          ? candidatesOf(service)
          : [...names].flatMap((name) => podInformer.lister.get(namespace, name) ?? []);
      const selector = selectorOfMap(service.spec.selector);
      return {
        names,
        pods: (lingering?.among(candidates, names) ?? candidates).filter(
          ({ metadata }) => metadata.namespace === namespace && selector.matches(metadata.labels),
        ),
      };
    },
    dispose: () => disposables.dispose(),
  };
}

/**
 * True if a pod can have connections: it has an IP and has not ended. includeTerminating says whether pods that are
 * being deleted count. Kubernetes: endpointslice/util, ShouldPodBeInEndpoints.
 */
export function hasAddress(pod: Pod, includeTerminating = true): boolean {
  if ((pod.status?.podIP ?? '') === '' || isPodTerminal(pod)) return false;
  return includeTerminating || pod.metadata.deletionTimestamp === undefined;
}

/** The pod's port that a Service's port refers to, or undefined if the pod has none. Kubernetes: podutil.FindPort. */
export function findPort(pod: Pod, port: ServicePort): number | undefined {
  const target = port.targetPort ?? port.port;
  if (typeof target === 'number') return target;
  for (const container of lastingContainers(pod)) {
    for (const candidate of container.ports ?? []) {
      if (candidate.name === target && (candidate.protocol ?? 'TCP') === (port.protocol ?? 'TCP'))
        return candidate.containerPort;
    }
  }
  return undefined;
}

/** The pod's host name in the DNS of a headless Service, or undefined if it has none. Kubernetes: ShouldSetHostname. */
export function hostnameIn(service: Service, pod: Pod): string | undefined {
  const { hostname, subdomain } = pod.spec;
  return hostname !== undefined && hostname !== '' && subdomain === service.metadata.name ? hostname : undefined;
}

export const isHeadless = (service: Service) => service.spec.clusterIP === 'None';

const isServing = (pod: Pod): boolean => hasAddress(pod, false) && isPodReady(pod);

function endpointChanged(old: Pod, pod: Pod): boolean {
  return (
    old.status?.podIP !== pod.status?.podIP ||
    isPodReady(old) !== isPodReady(pod) ||
    (old.metadata.deletionTimestamp === undefined) !== (pod.metadata.deletionTimestamp === undefined) ||
    isPodTerminal(old) !== isPodTerminal(pod) ||
    old.spec.nodeName !== pod.spec.nodeName ||
    old.spec.hostname !== pod.spec.hostname ||
    old.spec.subdomain !== pod.spec.subdomain ||
    !hasSameLabels(old, pod)
  );
}

const hasSameLabels = (a: Pod, b: Pod) => jsonEqual(a.metadata.labels ?? {}, b.metadata.labels ?? {});
