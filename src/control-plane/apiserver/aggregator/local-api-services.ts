import type { APIService, NewObject, ResourceDefinition } from '../../../kubernetes/api/index.ts';
import { priorityOf } from './priorities.ts';

/**
 * This label says that the server manages the APIService. 'onstart': creates it at start only. 'true': keeps it always.
 * Kubernetes: autoregister.AutoRegisterManagedLabel.
 */
export const automanaged = 'kube-aggregator.kubernetes.io/automanaged';

/** This group lists all others, but it has no APIService itself. */
const ownGroup = 'apiregistration.k8s.io';

/** The APIServices for the group versions that the server serves itself, by name. */
export function localApiServices(
  definitions: readonly ResourceDefinition[],
): ReadonlyMap<string, NewObject<APIService>> {
  const services = new Map<string, NewObject<APIService>>();
  for (const { group, version, custom } of definitions) {
    const name = `${version}.${group}`;
    if (group === ownGroup || services.has(name)) continue;
    const priority = priorityOf(group, version);
    services.set(name, {
      apiVersion: `${ownGroup}/v1`,
      kind: 'APIService',
      metadata: { name, labels: { [automanaged]: custom === undefined ? 'onstart' : 'true' } },
      spec: {
        ...(group === '' ? {} : { group }),
        version,
        groupPriorityMinimum: priority.group,
        versionPriority: priority.version,
      },
    });
  }
  return services;
}
