import {
  type Application,
  type ApplicationCondition,
  type Difference,
  type KubernetesObject,
  type ManagedResource,
  StatusError,
  trackedBy,
} from '../../../kubernetes/api/index.ts';
import { jsonEqual } from '../../../base/index.ts';
import { contentOf, differencesOf, ignoredPaths } from './ignore-differences.ts';
import { healthOf } from './health.ts';
import type { LiveObjects } from './live-objects.ts';
import { instanceOf, keyText, type Target } from './desired-objects.ts';

/** More would make the Application too large to store. */
const objectsWithDifferencesMax = 50;

/** For each object: what was compared last, and the result. Undefined differences: the server refuses the target. */
export type LastCompared = Map<
  string,
  { readonly input: unknown; readonly differences: readonly Difference[] | undefined }
>;

export interface Comparison {
  readonly resources: readonly ManagedResource[];
  readonly conditions: readonly ApplicationCondition[];
}

/**
 * Compares the cluster with a commit. For each object, the API server says in a dry run what a sync would make of it, so
 * defaults and the fields of others are no difference. Resolves with undefined if the caches are behind.
 */
export async function compare(
  live: LiveObjects,
  application: Application,
  targets: readonly Target[],
  last: LastCompared,
): Promise<Comparison | undefined> {
  const resources: ManagedResource[] = [];
  const conditions: ApplicationCondition[] = [];
  let differing = 0;
  for (const target of targets) {
    const { key, wave } = target;
    const object = live.cached(key);
    const head = { ...key, ...(wave === 0 ? {} : { syncWave: wave }) };
    if (object === undefined) {
      resources.push({ ...head, status: 'OutOfSync', health: { status: 'Missing' } });
      continue;
    }
    const owner = trackedBy(object) ?? instanceOf(application);
    const message = `${key.kind}/${key.name} is part of applications ${instanceOf(application)} and ${owner}`;
    if (owner !== instanceOf(application)) conditions.push({ type: 'SharedResourceWarning', message });
    if (!(await predict(live, application, target, object, last))) return undefined;
    const { differences } = last.get(keyText(key)) ?? {};
    const health = healthOf(key, object);
    resources.push({
      ...head,
      status: differences?.length === 0 ? 'Synced' : 'OutOfSync',
      ...(health && { health }),
      ...(differences?.length && ++differing <= objectsWithDifferencesMax ? { differences } : {}),
    });
  }
  const wanted = new Set(targets.map(({ key }) => keyText(key)));
  for (const known of last.keys()) if (!wanted.has(known)) last.delete(known);
  for (const { key } of live.leftOver(application, targets))
    resources.push({ ...key, status: 'OutOfSync', requiresPruning: true });
  return { resources, conditions };
}

/** Brings `last` up to date for one object. False if the object has changed meanwhile. */
async function predict(
  live: LiveObjects,
  application: Application,
  target: Target,
  object: KubernetesObject,
  last: LastCompared,
): Promise<boolean> {
  const ignored = ignoredPaths(application, target.key);
  const input = [contentOf(object), target.object, ignored];
  if (jsonEqual(input, last.get(keyText(target.key))?.input)) return true;
  const predicted = await live.apply(target, true).catch((error: unknown) => {
    if (error instanceof StatusError && error.code !== 503 && error.code !== 504) return undefined; // a sync tells why
    throw error;
  });
  if (predicted !== undefined && predicted.metadata.resourceVersion !== object.metadata.resourceVersion) return false;
  const differences = predicted && differencesOf(contentOf(object), contentOf(predicted), ignored);
  last.set(keyText(target.key), { input, differences });
  return true;
}
