import { type Disposable, DisposableStore } from '../../base/index.ts';
import {
  controllerOf,
  type KubernetesObject,
  oldestFirst,
  type Pod,
  type ResourceRef,
  resourceRefs,
} from '../../kubernetes/api/index.ts';
import {
  createClient,
  createInformerFactory,
  type Informer,
  type InformerFactory,
  type ReflectorSelection,
  type Transport,
} from '../../kubernetes/client/index.ts';
import type { Clock } from '../../platform/index.ts';

/** A pod, or an object that owns pods. It is known by its name, so it may be deleted and created again. */
export interface LogTarget {
  readonly kind: string;
  readonly name: string;
  readonly namespace: string;
  /** Takes the pods with these labels instead, and watches no others: for a Service, or in a large namespace. */
  readonly labelSelector?: string | undefined;
}

/** The kinds that own pods, each with the resource that stands between it and them. */
const workloadKinds = new Map<string, ResourceRef<KubernetesObject> | undefined>([
  ['Deployment', resourceRefs.ReplicaSet],
  ['CronJob', resourceRefs.Job],
  ['ReplicaSet', undefined],
  ['ReplicationController', undefined],
  ['StatefulSet', undefined],
  ['DaemonSet', undefined],
  ['Job', undefined],
]);

/** True for Kubernetes' own kinds that own pods. */
export const isWorkloadKind = (kind: string): boolean => workloadKinds.has(kind);

/** The pods at one moment. */
export interface PodView {
  /** The pods of the targets, oldest first. */
  readonly wanted: readonly Pod[];
  /** The pod as it is now, also if it has lost its owner. Undefined: it is deleted. */
  current(pod: Pod): Pod | undefined;
}

/** Receives the pods of the targets. */
export interface PodListener {
  /** Called once all are listed, and after each change. */
  onView(view: PodView): void;
  /** Gets the last state of a deleted pod, before the view without it. */
  onDelete(pod: Pod): void;
  /** The watch tries again by itself. */
  onError(error: unknown): void;
}

/** Watches the pods of the targets. Targets of one namespace share their watches. */
export function watchPods(
  transport: Transport,
  clock: Clock,
  targets: readonly LogTarget[],
  listener: PodListener,
): Disposable {
  const store = new DisposableStore();
  const factory = store.add(
    createInformerFactory({ client: createClient(transport), clock, onError: (_, error) => listener.onError(error) }),
  );
  const watched = targets.map((target) => watchTarget(factory, target));
  const podInformers = new Set(watched.map(({ pods }) => pods));
  const informers = new Set([...podInformers, ...watched.flatMap(({ owners }) => owners ?? [])]);

  const look = (): void => {
    if (![...informers].every(({ hasSynced }) => hasSynced)) return;
    const all = new Map(watched.flatMap(({ pods }) => pods.lister.list()).map((pod) => [pod.metadata.uid, pod]));
    const wanted = new Set(watched.flatMap(({ pods, has }) => pods.lister.list().filter(has)));
    listener.onView({ wanted: [...wanted].sort(oldestFirst), current: (pod) => all.get(pod.metadata.uid) });
  };
  for (const informer of informers) informer.addEventHandler({ onBatchEnd: look });
  for (const informer of podInformers) informer.addEventHandler({ onDelete: listener.onDelete });
  factory.start();
  if (targets.length === 0) look();
  return store;
}

function watchTarget(factory: InformerFactory, { kind, name, namespace, labelSelector }: LogTarget) {
  const podsWith = (selection: ReflectorSelection): Informer<Pod> =>
    factory.informer(resourceRefs.Pod, { namespace, ...selection });
  if (labelSelector !== undefined) return { pods: podsWith({ labelSelector }), has: () => true };
  if (kind === 'Pod') return { pods: podsWith({ fieldSelector: `metadata.name=${name}` }), has: () => true };

  const between = workloadKinds.get(kind);
  const owners = between && factory.informer(between, { namespace });
  const isOwned = (object: KubernetesObject | undefined): boolean => {
    const owner = object && controllerOf(object);
    return owner?.kind === kind && owner.name === name;
  };
  const has = (pod: Pod): boolean => {
    const owner = controllerOf(pod);
    if (owners === undefined || owner === undefined) return isOwned(pod);
    const found = owners.lister.get(namespace, owner.name);
    return found?.metadata.uid === owner.uid && isOwned(found);
  };
  return { pods: podsWith({}), owners, has };
}
