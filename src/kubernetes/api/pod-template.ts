import type { KubernetesObject } from './meta.ts';
import type { ResourceDefinition } from './resource-definition.ts';
import type { PodTemplateSpec } from './types.ts';

/** Kinds with a pod template, and how to find it. Pods themselves are not here. */
const templates: ReadonlyMap<string, (object: KubernetesObject) => PodTemplateSpec | undefined> = new Map([
  ['podtemplates.', (object) => (object as { readonly template?: PodTemplateSpec }).template],
  ...[
    'replicationcontrollers.',
    'replicasets.apps',
    'deployments.apps',
    'statefulsets.apps',
    'daemonsets.apps',
    'jobs.batch',
  ].map((resource) => [resource, (object: KubernetesObject) => specOf(object).template] as const),
  ['cronjobs.batch', (object) => specOf(object).jobTemplate?.spec?.template],
]);

interface SpecWithTemplate {
  readonly template?: PodTemplateSpec;
  readonly jobTemplate?: { readonly spec?: { readonly template?: PodTemplateSpec } };
}

const specOf = (object: KubernetesObject): SpecWithTemplate =>
  (object as KubernetesObject & { readonly spec?: SpecWithTemplate }).spec ?? {};

/** True if controllers make pods from this kind. */
export function hasPodTemplate({ resource, group }: Pick<ResourceDefinition, 'resource' | 'group'>): boolean {
  return templates.has(`${resource}.${group}`);
}

/** The template for an object's pods, or undefined if the kind or the object has none. */
export function podTemplateOf(
  { resource, group }: Pick<ResourceDefinition, 'resource' | 'group'>,
  object: KubernetesObject,
): PodTemplateSpec | undefined {
  return templates.get(`${resource}.${group}`)?.(object);
}
