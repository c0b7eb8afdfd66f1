import { jsonEqual, parseBool } from '../../../base/index.ts';
import { hasReason, type KubernetesObject } from '../../../kubernetes/api/index.ts';
import type { Transport } from '../../../kubernetes/client/index.ts';
import type { ResourceCache } from '../watchcache/index.ts';
import {
  autoUpdateAnnotation,
  type BootstrapConfiguration,
  bootstrapFlowSchemas,
  bootstrapPriorityLevels,
  group,
} from './bootstrap-configuration.ts';

interface Configuration extends KubernetesObject {
  readonly spec?: unknown;
}

export interface EnsureSources {
  readonly transport: Transport;
  readonly flowSchemas: ResourceCache;
  readonly priorityLevels: ResourceCache;
}

/**
 * Restores the objects that every cluster needs: first the suggested ones, then the mandatory ones. Removes those that
 * the server maintained in the past but does not know any more. Kubernetes: registry/flowcontrol/rest, ensure.
 */
export async function ensureConfiguration({ transport, flowSchemas, priorityLevels }: EnsureSources): Promise<void> {
  for (const mandatory of [false, true]) {
    for (const each of bootstrapPriorityLevels)
      if (each.mandatory === mandatory) await ensure(transport, priorityLevels, 'prioritylevelconfigurations', each);
    for (const each of bootstrapFlowSchemas)
      if (each.mandatory === mandatory) await ensure(transport, flowSchemas, 'flowschemas', each);
  }
  await removeOutdated(transport, flowSchemas, 'flowschemas', bootstrapFlowSchemas);
  await removeOutdated(transport, priorityLevels, 'prioritylevelconfigurations', bootstrapPriorityLevels);
}

async function ensure<T extends KubernetesObject>(
  transport: Transport,
  cache: ResourceCache,
  resource: string,
  wanted: BootstrapConfiguration<T>,
): Promise<void> {
  const { name } = wanted.object.metadata;
  const target = { group, version: 'v1', resource };
  const current = cache.objects.get('', name)?.object;
  const next = current === undefined ? wanted.object : revised(current, wanted.object, wanted.mandatory);
  if (next === undefined) return;
  try {
    if (current === undefined) await transport.request({ ...target, verb: 'create', body: next });
    else await transport.request({ ...target, verb: 'update', name, body: next });
  } catch (error) {
    // Somebody else has written first. The next run checks the result.
    if (!hasReason(error, 'AlreadyExists', 'Conflict', 'NotFound')) throw error;
  }
}

/** Returns undefined if the object is correct. Kubernetes: ensurer/strategy.go, ReviseIfNeeded. */
function revised(current: Configuration, wanted: Configuration, mandatory: boolean): Configuration | undefined {
  const kept = mandatory || isKept(current);
  const annotation = parseBool(current.metadata.annotations?.[autoUpdateAnnotation]);
  const specChanged = kept && !jsonEqual(current.spec, wanted.spec);
  if (annotation === kept && !specChanged) return undefined;
  const annotations =
    annotation === kept
      ? current.metadata.annotations
      : { ...current.metadata.annotations, [autoUpdateAnnotation]: String(kept) };
  return {
    ...current,
    metadata: { ...current.metadata, ...(annotations === undefined ? {} : { annotations }) },
    ...(specChanged ? { spec: wanted.spec } : {}),
  };
}

/** False if a user has changed a suggested object: then the change stays. */
function isKept(current: KubernetesObject): boolean {
  return parseBool(current.metadata.annotations?.[autoUpdateAnnotation]) ?? current.metadata.generation === 1;
}

/** Removes objects with the annotation that are not known any more. Kubernetes: ensurer.RemoveUnwantedObjects. */
async function removeOutdated<T extends KubernetesObject>(
  transport: Transport,
  cache: ResourceCache,
  resource: string,
  known: readonly BootstrapConfiguration<T>[],
): Promise<void> {
  const names = new Set(known.map(({ object }) => object.metadata.name));
  for (const { metadata } of cache.objects.list({})) {
    if (names.has(metadata.name) || parseBool(metadata.annotations?.[autoUpdateAnnotation]) !== true) continue;
    const preconditions = { uid: metadata.uid, resourceVersion: metadata.resourceVersion };
    const body = { kind: 'DeleteOptions', apiVersion: 'v1', preconditions };
    try {
      await transport.request({ group, version: 'v1', resource, verb: 'delete', name: metadata.name, body });
    } catch (error) {
      if (!hasReason(error, 'NotFound', 'Conflict')) throw error;
    }
  }
}
