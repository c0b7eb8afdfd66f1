import { type Application, automationOf, type ManagedResource } from '../../kubernetes/api/index.ts';
import type { ApplicationItem } from './graph-item.ts';

const objectsMax = 3;

/** What the graph shows of an Application. Of its objects, those that need a look come first. */
export function applicationParts(application: Application) {
  const { spec, status, operation } = application;
  const { sync, health, subject, resources = [] } = status ?? {};
  const rank = (each: ManagedResource) =>
    each.status !== 'Synced' ? 0 : (each.health?.status ?? 'Healthy') !== 'Healthy' ? 1 : each.group === 'apps' ? 2 : 3;
  return {
    repository: /([^\\/]+?)(?:\.git)?[\\/]*$/.exec(spec?.source?.repoURL.slice(-200) ?? '')?.[1] ?? '',
    commit: sync?.revision?.slice(0, 7) ?? '',
    subject: subject ?? '',
    sync: operation === undefined ? (sync?.status ?? 'Unknown') : 'Syncing',
    health: health?.status ?? 'Unknown',
    isAutomated: automationOf(application) !== undefined,
    destination: spec?.destination?.namespace ?? '',
    objects: resources
      .toSorted((a, b) => rank(a) - rank(b))
      .slice(0, objectsMax)
      .map((each) => ({
        kind: each.kind,
        name: each.name,
        sync: each.status,
        health: each.health?.status ?? 'Healthy',
      })),
    objectCount: resources.length,
  } satisfies Partial<ApplicationItem>;
}
