import type { KubernetesObject, Pod, PodSpec } from '../../../../kubernetes/api/index.ts';
import { warn } from '../../call.ts';
import { qualifiedResource } from '../../errors.ts';
import type { AdmissionPlugin } from '../chain.ts';
import type { DynamicSources } from '../dynamic/sources.ts';
import { hasPodTemplate, podTemplateOf } from '../pod-template.ts';

/** Reads a built-in object. */
export type ClusterLookup = (
  group: string,
  resource: string,
  name: string,
  namespace?: string,
) => KubernetesObject | undefined;

/** The warnings about one valid object. Entries that are no strings are skipped. */
export type PortabilityRule<T> = (object: T, lookup: ClusterLookup) => readonly (string | false | undefined)[];

/** What works in this cluster, but would fail or act differently in a real one. */
export interface PortabilityRules {
  /** By resource, such as `services` or `cronjobs.batch`. */
  readonly resources: Readonly<Record<string, PortabilityRule<never>>>;
  /** For pods and all pod templates. */
  readonly podSpec: PortabilityRule<PodSpec>;
}

/** Sends the rules' warnings to clients outside this process. It never refuses. Upstream has no such plugin. */
export function portability(rules: PortabilityRules, { cacheOf }: Pick<DynamicSources, 'cacheOf'>): AdmissionPlugin {
  const byResource = new Map(Object.entries(rules.resources));
  const lookup: ClusterLookup = (group, resource, name, namespace = '') =>
    cacheOf(group, resource).objects.get(namespace, name)?.object;
  return {
    name: 'Portability',
    handles(definition, operation, subresource) {
      if (subresource || (operation !== 'CREATE' && operation !== 'UPDATE')) return false;
      const resource = qualifiedResource(definition);
      return resource === 'pods' || byResource.has(resource) || hasPodTemplate(definition);
    },
    validate(call, object) {
      if (!call.untrusted || object === undefined) return;
      const resource = qualifiedResource(call.definition);
      const podSpec = (resource === 'pods' ? (object as Pod) : podTemplateOf(call.definition, object))?.spec;
      const warnings = [
        ...(byResource.get(resource)?.(object as never, lookup) ?? []),
        ...(podSpec === undefined ? [] : rules.podSpec(podSpec, lookup)),
      ];
      for (const warning of warnings) if (warning) warn(call, warning);
    },
  };
}
