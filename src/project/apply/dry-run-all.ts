import { fieldsOf, mapConcurrently } from '../../base/index.ts';
import {
  apiVersionOf,
  findOverriddenFields,
  hasReason,
  type KubernetesObject,
  type ObjectRef,
  type ResourceRef,
  resourceRefs,
  splitApiVersion,
  StatusError,
} from '../../kubernetes/api/index.ts';
import { unlessGone } from '../../kubernetes/client/index.ts';
import { withoutNulls } from '../../tools/kubectl/index.ts';
import {
  type ApplyPlan,
  inWriteOrder,
  type PlanItem,
  type PlanOptions,
  refOfItem,
  requestsMax,
  type Step,
  type Verdict,
} from './plan.ts';
import { withQuotaSums } from './quota-sums.ts';
import { type ApplyCluster, readUnseen } from './send/apply-cluster.ts';
import { isMistakeInField, refusalsOf } from './send/refused-fields.ts';
import { isOwnershipConflict, sendManifest, type Target, targetIn } from './send/send-manifest.ts';
import { withSetEffects } from './set-effects.ts';

/** A manifest with its place in the API, or with the reason why it has none. */
type Placed<Item> = { readonly item: Item; readonly ref: ObjectRef } & (
  | { readonly target: Target }
  | { readonly error: unknown }
);

/** Gives each manifest its verdict, in the order of the writes. It stores nothing. */
export async function dryRunAll<Item extends PlanItem>(
  cluster: ApplyCluster,
  items: readonly Item[],
  options: PlanOptions,
): Promise<Pick<ApplyPlan<Item>, 'steps' | 'newNamespaces' | 'addOns'>> {
  const placed = await placeAll(cluster, inWriteOrder(items));
  const namespaces = [...new Set(placed.flatMap(({ ref }) => ref.namespace ?? []))];

  // A server in trouble would let each request wait for its timeout.
  let trouble: unknown;
  const absent = new Set<string>();
  await mapConcurrently(namespaces, requestsMax, (name) =>
    readUnseen(cluster, resourceRefs.Namespace, { name }).catch((error: unknown) => {
      if (hasReason(error, 'NotFound')) absent.add(name);
      else if (isServerDown(error)) trouble = error;
    }),
  );
  const alone = await mapConcurrently(placed, requestsMax, async (each): Promise<Step<Item>> => {
    const { item, ref } = each;
    if ('error' in each) return { item, ref, type: 'refused', error: each.error };
    if (trouble !== undefined) return { item, ref, type: 'unknown', error: trouble };
    const verdict = await dryRunOne(cluster, each.target, item, absent, options);
    if (verdict.type === 'unknown' && isServerDown(verdict.error)) trouble = verdict.error;
    return { item, ref, ...verdict };
  });

  const creatable = new Set<string>();
  const inSet = new Set(placed.flatMap(({ ref }) => (ref.kind === 'Namespace' ? ref.name : [])));
  for (const name of options.keepsRefusals ? [] : absent)
    if (!inSet.has(name) && (await mayCreateNamespace(cluster, name, options))) creatable.add(name);
  const unserved = new Set(placed.flatMap((each) => ('error' in each && each.item.body ? each.item : [])));
  const { steps, ...provided } = withSetEffects(alone, { absent, creatable, unserved }, options);
  return { steps: await withQuotaSums(cluster, steps), ...provided };
}

async function placeAll<Item extends PlanItem>(
  cluster: ApplyCluster,
  items: readonly Item[],
): Promise<readonly Placed<Item>[]> {
  // Each question about an unknown kind reads the server's discovery again.
  const resources = new Map<string, Promise<ResourceRef<KubernetesObject>>>();
  const placed: Placed<Item>[] = [];
  for (const item of items) {
    const ref = refOfItem(item, item.namespace ?? cluster.credentials.namespace);
    try {
      if (item.body === undefined) throw new Error(item.problem);
      const key = `${ref.apiVersion} ${ref.kind}`;
      const finding = resources.get(key) ?? cluster.resourceOf(ref);
      resources.set(key, finding);
      const target = targetIn(cluster, await finding, item.body as unknown as KubernetesObject, item.namespace);
      placed.push({ item, ref: target.resource.namespaced ? ref : refOfItem(item, undefined), target });
    } catch (error) {
      placed.push({ item, ref: isDefinedClusterWide(ref, items) ? refOfItem(item, undefined) : ref, error });
    }
  }
  return placed;
}

function isDefinedClusterWide({ apiVersion, kind }: ObjectRef, items: readonly PlanItem[]): boolean {
  return items.some(({ body }) => {
    const { group, scope, names } = fieldsOf(body, 'spec');
    return scope === 'Cluster' && group === splitApiVersion(apiVersion).group && fieldsOf(names)['kind'] === kind;
  });
}

async function dryRunOne(
  cluster: ApplyCluster,
  target: Target,
  { deletesFirst, keepsReplicas = false, serverSideManager }: PlanItem,
  absent: ReadonlySet<string | undefined>,
  options: PlanOptions,
): Promise<Verdict> {
  try {
    // With a version that the server lacks, the dry run says so.
    if (absent.has(target.namespace) && target.body.apiVersion === apiVersionOf(target.resource)) {
      await validateElsewhere(cluster, target, options);
      return { type: 'dependent', lacks: 'namespace' };
    }
    if (deletesFirst) {
      await validateElsewhere(cluster, target, options);
      return { type: 'dependent', lacks: 'room' };
    }
    if (serverSideManager !== undefined) return await dryRunOnServer(cluster, target, serverSideManager, options);
    const { command, replacesBuilds = false } = options;
    const sent = await sendManifest(
      cluster,
      target,
      { dryRun: 'All', force: true, replacesBuilds, keepsReplicas },
      command,
    );
    const conflict = sent.before && (await findOverriddenFields(sent.before, async () => sent.object));
    return { type: 'accepted', target, sent, conflict };
  } catch (error) {
    return { type: error instanceof StatusError && refusalsOf(error).length === 0 ? 'unknown' : 'refused', error };
  }
}

async function dryRunOnServer(
  cluster: ApplyCluster,
  target: Target,
  fieldManager: string,
  { command }: PlanOptions,
): Promise<Verdict> {
  const { namespace, body } = target;
  const { group, version, resource } = target.resource;
  const name = body.metadata?.name ?? '';
  const patch = (force: boolean) =>
    cluster.transport.request({
      verb: 'patch',
      group,
      version,
      resource,
      name,
      ...(namespace === undefined ? {} : { namespace }),
      ...(command === undefined ? {} : { command }),
      patchType: 'application/apply-patch+yaml',
      body,
      query: { fieldManager, force, dryRun: 'All' },
    }) as Promise<KubernetesObject>;
  const before = await unlessGone(readUnseen<KubernetesObject>(cluster, target.resource, { namespace, name }));
  let conflict: StatusError | undefined;
  const object = await patch(false).catch(async (error: unknown) => {
    // The server answers an unknown field or a wrong type with an internal error. A create names the field.
    if (error instanceof StatusError && error.code === 500)
      throw await dryRunCreate(cluster, target, { command }).then(
        () => error,
        (other: unknown) => (isMistakeInField(other) ? other : error),
      );
    if (!isOwnershipConflict(error)) throw error;
    // What the same manager has written without a server-side apply, as Helm 3 does, is its own.
    if (error.status.details?.causes?.some(({ message }) => !message?.includes(`"${fieldManager}"`))) conflict = error;
    return patch(true);
  });
  const result = before === undefined ? 'created' : 'configured';
  return { type: 'accepted', target, sent: { before, object, result, warning: undefined }, conflict };
}

/**
 * The server validates no object of a missing namespace, so this tries a create in the user's own. It rejects only for a
 * mistake that the object would have anywhere.
 */
async function validateElsewhere(cluster: ApplyCluster, target: Target, options: PlanOptions): Promise<void> {
  const { namespace } = cluster.credentials;
  const body = { ...target.body, metadata: { ...target.body.metadata, namespace } };
  try {
    await dryRunCreate(cluster, { ...target, namespace, body }, options);
  } catch (error) {
    // The resources of a pod get defaults from the LimitRanges of that other namespace.
    const isFromDefaults =
      target.resource.resource === 'pods' &&
      error instanceof StatusError &&
      refusalsOf(error).every(({ field }) => field.includes('.resources'));
    if (isServerDown(error) || (isMistakeInField(error) && !isFromDefaults)) throw error;
  }
}

function mayCreateNamespace(cluster: ApplyCluster, name: string, options: PlanOptions): Promise<boolean> {
  const body = { apiVersion: 'v1', kind: 'Namespace', metadata: { name } } as KubernetesObject;
  return dryRunCreate(cluster, { resource: resourceRefs.Namespace, namespace: undefined, body }, options).then(
    () => true,
    () => false,
  );
}

function dryRunCreate(
  { transport }: ApplyCluster,
  { resource: { group, version, resource }, namespace, body }: Target,
  { command }: PlanOptions,
): Promise<unknown> {
  return transport.request({
    verb: 'create',
    group,
    version,
    resource,
    ...(namespace === undefined ? {} : { namespace }),
    ...(command === undefined ? {} : { command }),
    body: withoutNulls(body),
    query: { dryRun: 'All', fieldValidation: 'Strict' },
  });
}

const isServerDown = (error: unknown): boolean => error instanceof StatusError && error.code > 500;
