import { type Difference, type Handover, ownValue, runsControllerOf } from '../../base/index.ts';
import {
  type Deployment,
  hasPodTemplate,
  type KubernetesObject,
  type Pod,
  type PodSpec,
  podTemplateOf,
  type ResourceName,
} from '../api/index.ts';

/** Finds differences in one valid object. Entries that are no objects are skipped. */
export type PortabilityRule<T> = (object: T, cluster: ClusterLookup) => readonly (Difference | false | undefined)[];

/** Where the lab would treat an object otherwise than a real cluster. */
export interface PortabilityRules {
  /** By resource, such as `services` or `cronjobs.batch`. */
  readonly resources: Readonly<Record<string, PortabilityRule<never>>>;
  /** For pods and all pod templates. */
  readonly podSpec: PortabilityRule<PodSpec>;
}

/** The kinds that a rule may read beside its object. */
export type LookedUpKind =
  'ConfigMap' | 'DaemonSet' | 'Deployment' | 'Ingress' | 'IngressClass' | 'Namespace' | 'StorageClass';

/** Reads the cluster for a rule. */
export interface ClusterLookup {
  get(kind: LookedUpKind, namespace: string | undefined, name: string): KubernetesObject | undefined;
  list(kind: LookedUpKind): Iterable<KubernetesObject> | undefined;
}

/** The differences of one valid object. */
export function findDifferences(
  rules: PortabilityRules,
  type: ResourceName,
  object: KubernetesObject,
  cluster: ClusterLookup,
): readonly Difference[] {
  const podSpec = (keyOf(type) === 'pods' ? (object as Pod) : podTemplateOf(type, object))?.spec;
  return [
    ...(ownValue(rules.resources, keyOf(type))?.(object as never, cluster) ?? []),
    ...(podSpec === undefined ? [] : rules.podSpec(podSpec, cluster)),
  ].flatMap((found) => found || []);
}

/** False if `findDifferences` finds nothing in any object of this resource. */
export function hasPortabilityRule(rules: PortabilityRules, type: ResourceName): boolean {
  return keyOf(type) === 'pods' || Object.hasOwn(rules.resources, keyOf(type)) || hasPodTemplate(type);
}

const keyOf = ({ group, resource }: ResourceName): string => (group === '' ? resource : `${resource}.${group}`);

/** True if a Deployment or a DaemonSet runs the add-on's controller. One with a scheduling gate does not yet. */
export function hasAddOn(handover: Handover, cluster: ClusterLookup): boolean {
  return [...(cluster.list('Deployment') ?? []), ...(cluster.list('DaemonSet') ?? [])].some((workload) => {
    const { containers = [], schedulingGates = [] } = (workload as Deployment).spec.template.spec ?? {};
    return schedulingGates.length === 0 && containers.some((container) => runsControllerOf(handover, container));
  });
}
