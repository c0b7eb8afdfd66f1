import { fieldsOf, ownersCheck } from '../../../base/index.ts';
import {
  annotationBytesMax,
  annotationLastApplied,
  apiVersionOf,
  clientSideManager,
  editorManager,
  findOverriddenFields,
  type ForeignItem,
  hasReason,
  isJsonObject,
  type KubernetesObject,
  type ResourceRef,
  StatusError,
  withExactLists,
} from '../../../kubernetes/api/index.ts';
import { type ApiRequest, unlessGone } from '../../../kubernetes/client/index.ts';
import {
  lastAppliedOf,
  threeWayPatch,
  wasApplied,
  withLastApplied,
  withoutNulls,
} from '../../../tools/kubectl/index.ts';
import type { ApplyCluster } from './apply-cluster.ts';
import { keepBuiltImages } from './built-images.ts';
import { ClashingItems, findClashingItems } from './clashing-items.ts';

/** An object with the place in the API where it belongs. */
export interface Target {
  readonly resource: ResourceRef<KubernetesObject>;
  readonly namespace: string | undefined;
  readonly body: KubernetesObject;
}

/** The place of an object whose kind the server has. An object without a namespace gets the one of the credentials. */
export function targetIn(
  session: Pick<ApplyCluster, 'credentials'>,
  resource: ResourceRef<KubernetesObject>,
  body: KubernetesObject,
  fileNamespace?: string,
): Target {
  return {
    resource,
    namespace: resource.namespaced
      ? body.metadata?.namespace || (fileNamespace ?? session.credentials.namespace)
      : undefined,
    body,
  };
}

export interface SendOptions {
  /** Also changes fields that other managers own. Without it, they cause an error that `isOwnershipConflict` knows. */
  readonly force?: boolean;
  /** Sends the images as they are, also if the object runs builds of them from Run on a Real Cluster. */
  readonly replacesBuilds?: boolean;
  /** Leaves `spec.replicas` of a live object as it is. The last applied manifest is still recorded whole. */
  readonly keepsReplicas?: boolean;
  /** Removes these items from the live object, whoever owns them. They come from a ClashingItems error. */
  readonly removes?: readonly ForeignItem[];
  readonly dryRun?: 'All';
  /** A plan has just found the object absent, so it is not read first. */
  readonly isNew?: boolean;
  /** Gets the server's warnings. One may come several times. */
  readonly onWarning?: (warning: string) => void;
}

/** What an apply has done, or would do. */
export interface SentManifest {
  readonly before: KubernetesObject | undefined;
  readonly object: KubernetesObject;
  readonly result: 'created' | 'configured' | 'unchanged';
  /**
   * being deleted: the object will be gone all the same. never applied: fields that the file lacks have stayed.
   * too large: `kubectl apply` would refuse it.
   */
  readonly warning: 'being deleted' | 'never applied' | 'too large' | undefined;
}

/** Sends one write for the manifest's object. */
type Write = (
  request: Pick<ApiRequest, 'verb' | 'name' | 'body' | 'patchType' | 'query' | 'command'>,
) => Promise<KubernetesObject>;

/** How often a manifest is sent if somebody else changes its object at the same time. */
const triesMax = 5;

/**
 * Applies a manifest as `kubectl apply` does. Beyond that, it creates an object that has only a generateName, applies
 * one that is too large for the annotation, and tells list items with one merge key apart.
 * command: what it would be in a terminal, for the cluster's time line.
 */
export async function sendManifest(
  { transport }: Pick<ApplyCluster, 'transport'>,
  { resource, namespace, body }: Target,
  options: SendOptions,
  command?: string,
): Promise<SentManifest> {
  const place = namespace === undefined ? {} : { namespace };
  const { namespace: _, ...metadata } = { ...body.metadata };
  const manifest = { ...body, metadata: { ...metadata, ...place } };
  const { force: __, removes: ___, keepsReplicas: ____, replacesBuilds, isNew, onWarning, ...dryRun } = options;
  const where = { group: resource.group, version: resource.version, resource: resource.resource, ...place };
  const write: Write = (request) =>
    transport.request({
      ...where,
      ...(command === undefined ? {} : { command }),
      // As in kubectl, an unchanged object gets no warning.
      ...(onWarning === undefined || request.query?.dryRun ? {} : { onWarning }),
      ...request,
      query: { fieldManager: clientSideManager, fieldValidation: 'Strict', ...dryRun, ...request.query },
    }) as Promise<KubernetesObject>;
  const { name, annotations } = metadata;
  const isOtherVersion = body.apiVersion !== undefined && body.apiVersion !== apiVersionOf(resource);
  // The server either makes up a name, or says what is wrong. In a patch, it would overlook the version.
  if (isOtherVersion || !name || typeof name !== 'string' || !isJsonObject(annotations ?? {}))
    return { before: undefined, object: await create(write, manifest), result: 'created', warning: undefined };
  // The read of a dry run is marked as one too, or a lesson would take it for a request of the learner.
  const read = () => transport.request({ verb: 'get', ...where, name, query: dryRun }) as Promise<KubernetesObject>;
  for (let tries = 1; ; tries++)
    try {
      const live = isNew && tries === 1 ? undefined : await unlessGone(read());
      return await applyTo(live, replacesBuilds ? manifest : keepBuiltImages(manifest, live), write, options);
    } catch (error) {
      if (tries === triesMax || isOwnershipConflict(error) || !hasReason(error, 'Conflict', 'AlreadyExists'))
        throw error;
    }
}

/** True if this manifest is the last one that was applied to a namespaced object. */
export function wasAppliedFrom(object: KubernetesObject, body: KubernetesObject): boolean {
  const metadata = { ...body.metadata, namespace: object.metadata.namespace ?? '' };
  return lastAppliedOf(object) === lastAppliedOf(withLastApplied({ ...body, metadata }));
}

/** True if an apply was not sent because it would change fields of other managers. */
export function isOwnershipConflict(error: unknown): error is StatusError {
  return (
    hasReason(error, 'Conflict') &&
    (error.status.details?.causes ?? []).some(({ reason }) => reason === 'FieldManagerConflict')
  );
}

async function applyTo(
  before: KubernetesObject | undefined,
  manifest: KubernetesObject,
  write: Write,
  options: SendOptions,
): Promise<SentManifest> {
  const { dryRun } = options;
  const annotated = withLastApplied(manifest);
  const isTooLarge =
    Buffer.byteLength(
      Object.entries(annotated.metadata.annotations ?? {})
        .flat()
        .join(''),
    ) > annotationBytesMax;
  const whole = isTooLarge ? droppingLastApplied(manifest, before) : annotated;
  const wanted = options.keepsReplicas && before ? withReplicas(whole, fieldsOf(before, 'spec')['replicas']) : whole;
  const object =
    before === undefined
      ? await create(write, wanted)
      : await patch(write, before, wanted, options).catch((error: unknown) => throwForManifest(error, write, manifest));
  // Without the annotation, managedFields must record what the file has.
  if (isTooLarge && dryRun === undefined)
    await write({
      verb: 'patch',
      name: manifest.metadata.name,
      patchType: 'application/apply-patch+yaml',
      body: { ...manifest, metadata: { ...manifest.metadata, resourceVersion: undefined } },
      query: { fieldManager: editorManager, force: true },
    });
  const isSame = before?.metadata.resourceVersion === object.metadata.resourceVersion;
  return {
    before,
    object,
    result: before === undefined ? 'created' : isSame ? 'unchanged' : 'configured',
    warning: warningOf(before, isTooLarge),
  };
}

/** The same workload with another `spec.replicas`. Undefined removes that field. */
export function withReplicas<T extends object>(workload: T, replicas: unknown): T {
  const { replicas: _, ...spec } = fieldsOf(workload, 'spec');
  return { ...workload, spec: replicas === undefined ? spec : { replicas, ...spec } };
}

function warningOf(before: KubernetesObject | undefined, isTooLarge: boolean): SentManifest['warning'] {
  if (before?.metadata.deletionTimestamp !== undefined) return 'being deleted';
  if (isTooLarge) return 'too large';
  return before === undefined || wasApplied(before) ? undefined : 'never applied';
}

const create = (write: Write, object: KubernetesObject): Promise<KubernetesObject> =>
  write({ verb: 'create', body: withoutNulls(object) });

async function patch(
  write: Write,
  live: KubernetesObject,
  wanted: KubernetesObject,
  { force = false, removes = [] }: SendOptions,
): Promise<KubernetesObject> {
  const { request, foreign } = patchRequest(live, wanted, removes);
  const dryRun = { ...request, query: { dryRun: 'All' } } as const;
  if (request.body === '{}') {
    await write(dryRun).catch(() => undefined); // changes nothing, but a lesson may wait for the request
    return live;
  }
  try {
    const conflict =
      force || removes.length > 0
        ? undefined
        : await findOverriddenFields(live, () => write({ ...dryRun, command: ownersCheck }));
    if (conflict !== undefined) throw conflict;
    return await write(request);
  } catch (error) {
    if (!hasReason(error, 'Invalid')) throw error;
    const items = await findClashingItems(foreign, (removed) =>
      write({ ...dryRun, ...patchRequest(live, wanted, removed).request, command: ownersCheck }).then(
        () => true,
        () => false,
      ),
    );
    throw items.length === 0 ? error : new ClashingItems(error, items);
  }
}

/** The patch, and the list items of the live object that the manifest lacks. The patch keeps those that are not `removed`. */
function patchRequest(live: KubernetesObject, wanted: KubernetesObject, removed: readonly ForeignItem[]) {
  const foreign: ForeignItem[] = [];
  const keeps = (item: ForeignItem): boolean => {
    foreign.push(item);
    return !removed.some(({ field, label }) => field === item.field && label === item.label);
  };
  const { type, text } = threeWayPatch(live, wanted, true, (ways, schema) => withExactLists(ways, schema, keeps));
  return { request: { verb: 'patch', name: live.metadata.name, patchType: type, body: text } as const, foreign };
}

/** The manifest, with a null that deletes the annotation of the live object. */
function droppingLastApplied(manifest: KubernetesObject, live: KubernetesObject | undefined): KubernetesObject {
  if (live === undefined || lastAppliedOf(live) === undefined) return manifest;
  const annotations = { ...manifest.metadata.annotations, [annotationLastApplied]: null as unknown as string };
  return { ...manifest, metadata: { ...manifest.metadata, annotations } };
}

/**
 * An error about a malformed patch quotes the whole object, and names no line of the file. The dry run of a create finds
 * the same mistake in the manifest itself, so its error is thrown instead.
 */
async function throwForManifest(error: unknown, write: Write, manifest: KubernetesObject): Promise<never> {
  const isMalformed =
    error instanceof StatusError
      ? error.status.details?.causes?.some(({ field }) => field === 'patch')
      : error instanceof Error && error.message.includes('merge key');
  if (isMalformed)
    await write({ verb: 'create', body: manifest, query: { dryRun: 'All' } }).catch((other: unknown) => {
      if (hasReason(other, 'BadRequest', 'Invalid')) throw other;
    });
  throw error;
}
