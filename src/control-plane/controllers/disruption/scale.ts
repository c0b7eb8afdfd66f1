import {
  splitApiVersion,
  controllerOf,
  deployments,
  type KubernetesObject,
  type OwnerReference,
  type Pod,
  replicaSets,
  replicationControllers,
  type Scale,
  statefulSets,
} from '../../../kubernetes/api/index.ts';
import { type Client, type Informer, type InformerFactory, unlessGone } from '../../../kubernetes/client/index.ts';
import { resourceOfKind, type ServedResources } from '../shared/served-resources.ts';

interface ControllerScale {
  readonly uid: string;
  readonly replicas: number;
}

interface WithReplicas extends KubernetesObject {
  readonly spec?: { readonly replicas?: number };
}

/** How many pods the controllers of the given pods want together. */
export interface ExpectedScale {
  readonly count: number;
  /** True if one of the pods has no controller. */
  readonly hasUnmanaged: boolean;
}

/**
 * Finds the controllers of pods, and how many pods they want. It reads caches if they have the answer, otherwise the
 * scale subresource. Kubernetes: disruption, finders.
 */
export class ScaleFinder {
  private readonly client: Client;
  private readonly resources: ServedResources;
  private readonly known: ReadonlyMap<string, Informer<WithReplicas>>;

  constructor(client: Client, informers: InformerFactory, resources: ServedResources) {
    this.client = client;
    this.resources = resources;
    // The code reads only the replicas of these four kinds.
    const withReplicas = (informer: unknown): Informer<WithReplicas> => informer as Informer<WithReplicas>;
    this.known = new Map([
      ['/ReplicationController', withReplicas(informers.informer(replicationControllers))],
      ['apps/ReplicaSet', withReplicas(informers.informer(replicaSets))],
      ['apps/Deployment', withReplicas(informers.informer(deployments))],
      ['apps/StatefulSet', withReplicas(informers.informer(statefulSets))],
    ]);
  }

  async waitForSync(): Promise<void> {
    await Promise.all([...this.known.values()].map((informer) => informer.waitForSync()));
  }

  /** Rejects if the kind of a pod's controller is unknown. Kubernetes: getExpectedScale. */
  async of(pods: readonly Pod[]): Promise<ExpectedScale> {
    const scales = new Map<string, number>();
    const seen = new Set<string>();
    for (const pod of pods) {
      const controller = controllerOf(pod);
      if (controller === undefined || seen.has(controller.uid)) continue;
      seen.add(controller.uid);
      const scale = await this.find(controller, pod.metadata.namespace ?? '');
      if (scale === undefined) throw new Error(`found no controllers for pod ${JSON.stringify(pod.metadata.name)}`);
      scales.set(scale.uid, scale.replicas);
    }
    let count = 0;
    for (const replicas of scales.values()) count += replicas;
    return { count, hasUnmanaged: pods.some((pod) => controllerOf(pod) === undefined) };
  }

  private async find(reference: OwnerReference, namespace: string): Promise<ControllerScale | undefined> {
    const found = this.cached(reference, namespace);
    if (found === undefined) return this.fromScale(reference, namespace);
    const owner = controllerOf(found);
    // If the ReplicaSet belongs to a Deployment, the Deployment's number counts.
    const above = owner?.kind === 'Deployment' ? this.cached(owner, namespace) : undefined;
    if (owner?.kind === 'Deployment' && above === undefined) return this.fromScale(reference, namespace);
    const controller = above ?? found;
    return { uid: controller.metadata.uid, replicas: controller.spec?.replicas ?? 1 };
  }

  private cached({ apiVersion, kind, name, uid }: OwnerReference, namespace: string): WithReplicas | undefined {
    const object = this.known.get(`${splitApiVersion(apiVersion).group}/${kind}`)?.lister.get(namespace, name);
    return object?.metadata.uid === uid ? object : undefined;
  }

  /** Kubernetes: getScaleController. */
  private async fromScale(
    { apiVersion, kind, name, uid }: OwnerReference,
    namespace: string,
  ): Promise<ControllerScale | undefined> {
    const found = resourceOfKind(this.resources, apiVersion, kind);
    if (found === undefined)
      throw new Error(`no matches for kind ${JSON.stringify(kind)} in version ${JSON.stringify(apiVersion)}`);
    const { group, version, resource, subresources } = found;
    if (subresources?.some((subresource) => subresource.name === 'scale') !== true)
      throw new Error(`${group === '' ? resource : `${resource}.${group}`} does not implement the scale subresource`);
    const request = { verb: 'get', group, version, resource, subresource: 'scale', namespace, name } as const;
    const scale = (await unlessGone(this.client.transport.request(request))) as Scale | undefined;
    return scale?.metadata?.uid === uid ? { uid, replicas: scale.spec?.replicas ?? 0 } : undefined;
  }
}
