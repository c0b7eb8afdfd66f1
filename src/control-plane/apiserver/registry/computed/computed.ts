import type { Disposable } from '../../../../base/index.ts';
import {
  annotationInitialEventsEnd,
  type KubernetesList,
  type KubernetesObject,
} from '../../../../kubernetes/api/index.ts';
import type { WatchEvent, WatchSink } from '../../../../kubernetes/client/index.ts';
import type { UserInfo } from '../../attributes.ts';
import type { Call } from '../../call.ts';
import { newNotFound } from '../../errors.ts';
import type { Selection } from '../../watchcache/index.ts';
import type { RegistryDeps } from '../deps.ts';
import { parseRevision } from '../get-and-watch.ts';
import { compileSelection } from '../selectors.ts';

/** A resource whose objects are not stored. They are made when somebody reads them. */
export interface ComputedResource {
  /** The number of changes, for the resourceVersion of lists. 0 if changes are not counted. */
  readonly revision: number;
  /** namespace: '' if the resource has no namespaces. */
  get(name: string, namespace: string): KubernetesObject | undefined;
  /** It may leave out the objects that are not selected. */
  list(selection?: Selection): readonly KubernetesObject[];
  /** Answers a valid object that was created or applied by the server. If missing, objects can't be created. */
  create?(object: KubernetesObject, isDryRun: boolean, user: UserInfo): Promise<KubernetesObject>;
  /** Carries out a valid change, or rejects with a StatusError. If missing, objects can't be changed. */
  update?(object: KubernetesObject, isDryRun: boolean): Promise<KubernetesObject>;
  /** Lets an object that is only made on demand appear, so that it can be deleted. */
  beforeDelete?(name: string): Promise<unknown>;
  /** Removes the thing that an object stands for. If missing, objects can't be deleted. */
  delete?(name: string): Promise<void>;
  /** Calls listener for every later change, until disposed. If missing, the resource can't be watched. */
  watch?(listener: (events: readonly WatchEvent[]) => void, fieldSelector?: string): Disposable;
}

/** By resource.group, for example componentstatuses. */
export type ComputedResources = ReadonlyMap<string, ComputedResource>;

/** GET of a computed object. */
export function getComputed(resource: ComputedResource, call: Call, name: string): KubernetesObject {
  const object = resource.get(name, call.namespace);
  if (object === undefined) throw newNotFound(call.definition, name);
  return object;
}

/** DELETE of a computed object. Resolves with its last state. */
export async function deleteComputed(resource: ComputedResource, call: Call, name: string): Promise<KubernetesObject> {
  const inBody = (call.body as { readonly dryRun?: readonly string[] } | undefined)?.dryRun ?? [];
  if (call.dryRun || inBody.length > 0) return getComputed(resource, call, name);
  if (resource.beforeDelete !== undefined) await resource.beforeDelete(name);
  const object = getComputed(resource, call, name);
  await resource.delete?.(name);
  return object;
}

/** LIST of computed objects: all that the selectors match, on one page. */
export function listComputed(resource: ComputedResource, call: Call): KubernetesList {
  const { apiVersion, definition } = call.endpoint;
  const selection = compileSelection(call.endpoint, call.namespace, call.name || undefined, call.query);
  return {
    kind: definition.listKind,
    apiVersion,
    metadata: { resourceVersion: resource.revision === 0 ? '' : String(resource.revision) },
    items: resource.list(selection).filter((object) => selects(selection, object)),
  };
}

/**
 * WATCH of computed objects: first the existing ones, unless the client knows them already, then all changes. A client
 * that asks for the first events is told when they are complete.
 */
export function watchComputed(deps: RegistryDeps, resource: ComputedResource, call: Call, sink: WatchSink): Disposable {
  const selection = compileSelection(call.endpoint, '', call.name || undefined, call.query);
  const { timeoutSeconds = 0, sendInitialEvents = false, allowWatchBookmarks = false, resourceVersion } = call.query;
  const after = sendInitialEvents ? -1 : (parseRevision(resourceVersion) ?? 0);
  const offer = (events: readonly WatchEvent[]) => {
    const seen = events.filter(({ object }) => selects(selection, object));
    if (seen.length > 0) sink.onEvents(seen);
  };
  const watch = resource.watch?.(offer, call.query.fieldSelector) ?? { dispose: () => undefined };
  const first = resource.list().filter((object) => Number(object.metadata.resourceVersion ?? 0) > after);
  const end = bookmark(call, resource.revision);
  const start = deps.clock.schedule(0, () => {
    offer(first.map((object) => ({ type: 'ADDED', object })));
    if (sendInitialEvents && allowWatchBookmarks) sink.onEvents([end]);
  });
  const timeout =
    timeoutSeconds <= 0
      ? undefined
      : deps.clock.schedule(timeoutSeconds * 1000, () => {
          watch.dispose();
          sink.onClose(undefined);
        });
  return {
    dispose: () => {
      start.dispose();
      timeout?.dispose();
      watch.dispose();
    },
  };
}

/** Says that the first events are complete. */
function bookmark({ endpoint }: Call, revision: number): WatchEvent {
  const { apiVersion, definition } = endpoint;
  const metadata = { resourceVersion: String(revision), annotations: { [annotationInitialEventsEnd]: 'true' } };
  return { type: 'BOOKMARK', object: { apiVersion, kind: definition.kind, metadata } as unknown as KubernetesObject };
}

function selects({ namespace, name, matches }: Selection, object: KubernetesObject): boolean {
  return (
    (namespace === undefined || (object.metadata.namespace ?? '') === namespace) &&
    (name === undefined || object.metadata.name === name) &&
    (matches === undefined || matches(object))
  );
}
