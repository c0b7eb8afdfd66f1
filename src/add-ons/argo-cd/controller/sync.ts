// Argo CD: gitops-engine, pkg/sync.
import {
  type Application,
  hasReason,
  type KubernetesObject,
  namespaces,
  type OperationState,
  type ResourceKey,
  StatusError,
  type SyncedResource,
} from '../../../kubernetes/api/index.ts';
import { jsonEqual, messageOf } from '../../../base/index.ts';
import type { Client } from '../../../kubernetes/client/index.ts';
import { createUnlessThere } from '../../../control-plane/controllers/shared/index.ts';
import { contentOf, ignoredPaths, withLiveValue } from './ignore-differences.ts';
import { healthOf } from './health.ts';
import type { LiveObjects } from './live-objects.ts';
import { keyText, optionsOf, type Target } from './desired-objects.ts';

const messageLettersMax = 500;

/** What a sync works with. */
export interface Sync {
  readonly client: Client;
  readonly live: LiveObjects;
  readonly application: Application;
  /** All objects of the commit, also if only some are synced. */
  readonly targets: readonly Target[];
  readonly options: readonly string[];
}

export interface SyncProgress extends Required<Pick<OperationState, 'phase' | 'message'>> {
  readonly resources: readonly SyncedResource[];
}

/**
 * Takes a sync as far as it can go now: wave after wave, then the pruning. `done` is what earlier calls have done. A
 * wave begins when those before it are healthy.
 */
export async function continueSync(sync: Sync, done: readonly SyncedResource[]): Promise<SyncProgress> {
  const { application, live } = sync;
  const isDryRun = application.operation?.sync?.dryRun === true;
  const targets = sync.targets.filter(({ key }) => isChosen(application, key));
  const resources = [...done];
  const end = (phase: SyncProgress['phase'], message: string) => ({ phase, message, resources });
  if (done.length === 0) {
    const refused = await dryRun(sync, targets);
    if (refused.length > 0) return failure(refused, ' (dry run)');
    if (!isDryRun) await createNamespace(sync);
  }
  const applied = new Set(done.map(keyText));
  const waves = [...new Set(targets.map(({ wave }) => wave))];
  for (const wave of waves) {
    const own = targets.filter((target) => target.wave === wave);
    for (const target of own.filter(({ key }) => !applied.has(keyText(key)))) {
      if (target.resource !== undefined) resources.push(await apply(sync, target, isDryRun));
      else if (!isDryRun) return end('Running', `waiting for the kind ${target.key.kind} to be served`);
    }
    if (resources.some(({ status }) => status === 'SyncFailed')) return failure(resources);
    for (const { key } of isDryRun || wave === waves.at(-1) ? [] : own) {
      const object = await live.get(key);
      const { status = 'Healthy', message } = (object && healthOf(key, object)) ?? {};
      const name = `${key.group ?? ''}/${key.kind}/${key.name}`;
      if (status === 'Degraded') return end('Failed', `${name} is Degraded: ${message ?? 'it has failed'}`);
      if (status !== 'Healthy') return end('Running', `waiting for healthy state of ${name}`);
    }
  }
  resources.push(...(await prune(sync, isDryRun)));
  if (resources.some(({ status }) => status === 'SyncFailed')) return failure(resources);
  return end('Succeeded', 'successfully synced (all tasks run)');
}

function isChosen({ operation }: Application, key: ResourceKey): boolean {
  const chosen = operation?.sync?.resources ?? [];
  return chosen.length === 0 || chosen.some((each) => keyText({ ...key, group: '', ...each }) === keyText(key));
}

function failure(resources: readonly SyncedResource[], how = ''): SyncProgress {
  const reasons = new Set(resources.filter(({ status }) => status === 'SyncFailed').map(({ message }) => message));
  const message = `one or more objects failed to apply${how}, reason: ${[...reasons].slice(0, 3).join(',')}`;
  return { phase: 'Failed', message, resources };
}

/** The objects that the server refuses. A missing kind or namespace is no error if this sync may still create it. */
async function dryRun({ live }: Sync, targets: readonly Target[]): Promise<readonly SyncedResource[]> {
  const refused: SyncedResource[] = [];
  const bringsKinds = targets.some(({ key }) => key.kind === 'CustomResourceDefinition');
  for (const target of targets) {
    const { group = '', version, kind, namespace = '', name } = target.key;
    if (target.resource !== undefined)
      await live.apply(target, true).catch((error: unknown) => {
        if (!hasReason(error, 'NotFound', 'Forbidden')) refused.push(failed(target.key, error));
      });
    else if (!bringsKinds) {
      const message = `The Kubernetes API could not find ${group}/${kind} for requested resource ${namespace}/${name}. Make sure the "${kind}" CRD is installed on the destination cluster, and serves the version ${version}.`;
      refused.push({ ...target.key, status: 'SyncFailed', message });
    }
  }
  return refused;
}

async function createNamespace({ client, application, options }: Sync): Promise<void> {
  const name = application.spec.destination?.namespace;
  if (name && options.includes('CreateNamespace=true'))
    await createUnlessThere(client.resource(namespaces).create({ metadata: { name }, spec: {} })).catch(
      (error: unknown) => {
        if (!hasReason(error, 'Invalid', 'Forbidden')) throw error; // the objects will say that it is missing
      },
    );
}

async function apply({ live, application, options }: Sync, target: Target, isDryRun: boolean): Promise<SyncedResource> {
  const { key } = target;
  const before = await live.get(key);
  const kept = options.includes('RespectIgnoreDifferences=true') ? ignoredPaths(application, key) : [];
  const object = kept.reduce((each, path) => withLiveValue(each, before, path) as KubernetesObject, target.object);
  try {
    const after = await live.apply({ ...target, object }, isDryRun);
    const verb = !before ? 'created' : jsonEqual(contentOf(before), contentOf(after)) ? 'unchanged' : 'configured';
    const name = `${key.kind.toLowerCase()}${key.group ? `.${key.group}` : ''}/${key.name}`;
    return { ...key, status: 'Synced', message: `${name} ${verb}${isDryRun ? ' (dry run)' : ''}` };
  } catch (error) {
    return failed(key, error);
  }
}

async function prune({ live, application, targets, options }: Sync, isDryRun: boolean): Promise<SyncedResource[]> {
  const results: SyncedResource[] = [];
  const policies = ['Background', 'Orphan'];
  const propagationPolicy = policies.find((each) => options.includes(`PrunePropagationPolicy=${each.toLowerCase()}`));
  for (const each of live.leftOver(application, targets).filter(({ key }) => isChosen(application, key))) {
    const { key, object } = each;
    const note = (status: SyncedResource['status'], message: string) => results.push({ ...key, status, message });
    if (application.operation?.sync?.prune !== true) note('PruneSkipped', 'ignored (requires pruning)');
    else if ([...options, ...optionsOf(object)].includes('Prune=false')) note('PruneSkipped', 'ignored (no prune)');
    else if (isDryRun) note('Pruned', 'pruned (dry run)');
    else
      await live.delete(each, { propagationPolicy: (propagationPolicy ?? 'Foreground') as 'Foreground' }).then(
        () => note('Pruned', 'pruned'),
        (error: unknown) => results.push(failed(key, error)),
      );
  }
  return results;
}

function failed(key: Target['key'], error: unknown): SyncedResource {
  if (!(error instanceof StatusError)) throw error;
  return { ...key, status: 'SyncFailed', message: messageOf(error).slice(0, messageLettersMax) };
}
