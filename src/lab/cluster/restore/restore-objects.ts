import { deepFreeze, Emitter } from '../../../base/index.ts';
import { formatTime, newStatusError, type Restore } from '../../../kubernetes/api/index.ts';
import { type ComputedResource, noEncryption } from '../../../control-plane/apiserver/index.ts';
import type { WatchEvent } from '../../../kubernetes/client/index.ts';
import type { World } from '../../../platform/index.ts';
import type { ClusterSpec } from '../cluster-spec.ts';
import type { LabFacts } from './plan.ts';
import type { Restorer, RestorerOptions } from './restorer.ts';

const listedMax = 100;

/** The resource restores.lab.drydock.dev. Creating one restores the cluster, and answers when it runs again. */
export function restoreObjects(
  world: Pick<World, 'clock' | 'random'>,
  options: RestorerOptions,
): ComputedResource & Required<Pick<ComputedResource, 'create'>> {
  const changes = new Emitter<readonly WatchEvent[]>();
  const done: Restore[] = [];
  let revision = 1;
  let restorer: Restorer | undefined;
  let isBusy = false;
  const get = (name: string) => done.find(({ metadata }) => metadata.name === name);

  const note = (restore: Restore) => {
    done.push(restore);
    const dropped = done.splice(0, done.length - listedMax).map((object) => ({ type: 'DELETED', object }) as const);
    changes.fire([...dropped, { type: 'ADDED', object: restore }]);
  };
  return {
    get revision() {
      return revision;
    },
    get,
    list: () => done,
    watch: (listener) => changes.event(listener),
    async create(object, isDryRun, user) {
      // A restore writes roles and bindings without any check, so no role can allow it.
      if (!user.groups.includes('system:masters'))
        throw newStatusError(403, 'Forbidden', 'only members of the group system:masters can restore the cluster');
      const { metadata, spec } = object as Restore;
      const name = metadata.name || `restore-${revision}`;
      if (get(name) !== undefined)
        throw newStatusError(409, 'AlreadyExists', `restores.lab.drydock.dev "${name}" already exists`);
      if (isBusy) throw newStatusError(409, 'Conflict', 'another restore is running');
      isBusy = true;
      try {
        restorer ??= (await import('./restorer.ts')).createRestorer(options);
        const status = await restorer(spec, isDryRun);
        if (!isDryRun) revision++;
        const creationTimestamp = formatTime(world.clock.nowMs());
        const restore: Restore = deepFreeze({
          apiVersion: 'lab.drydock.dev/v1alpha1',
          kind: 'Restore',
          metadata: {
            name,
            uid: world.random.uuid(),
            resourceVersion: String(revision),
            creationTimestamp,
            ...(metadata.labels && { labels: metadata.labels }),
          },
          spec: spec.revision ? { revision: spec.revision } : {},
          status,
        });
        if (!isDryRun) note(restore);
        return restore;
      } finally {
        isBusy = false;
      }
    },
  };
}

/** What a restore must know of a cluster. */
export function labFactsOf(spec: Pick<ClusterSpec, 'nodes' | 'authorityPem' | 'encryption'>): LabFacts {
  return { nodes: spec.nodes, authorityPem: spec.authorityPem ?? '', encryption: spec.encryption ?? noEncryption };
}
