import { mapConcurrently } from '../../base/index.ts';
import {
  hasReason,
  type KubernetesObject,
  type ObjectRef,
  refKey,
  type ResourceRef,
} from '../../kubernetes/api/index.ts';
import { unlessGone } from '../../kubernetes/client/index.ts';
import { type ApplyPlan, type NeededAddOn, type PlanItem, requestsMax, type Step } from './plan.ts';
import type { ApplyCluster } from './send/apply-cluster.ts';
import { createNamespace } from './send/create-namespace.ts';
import { recreate, type Recreation } from './send/recreate.ts';
import { sendManifest, type SentManifest, targetIn } from './send/send-manifest.ts';

export interface WriteOptions<Item extends PlanItem> {
  /** What the write would be in a terminal, for the cluster's timeline. */
  commandOf(item: Item): string;
  /**
   * What becomes of the refused steps. send: they are sent as kubectl would, so that a lesson sees the request. remedy:
   * needs a plan with `afterRemedies`, and stops if a remedy fails.
   */
  readonly refused: 'skip' | 'send' | 'remedy';
  readonly replacesBuilds?: boolean | undefined;
  readonly stopsAtFailure?: boolean | undefined;
  /** Rejects before the next write. */
  readonly signal?: AbortSignal | undefined;
  /** Needed if the plan has add-ons. */
  installAddOn?(addOn: NeededAddOn): Promise<void>;
  /** Takes the place of a plain recreation, for example to keep a copy on disk. */
  recreate?(recreation: Recreation): Promise<void>;
  /** Called in the order of the steps. */
  onWritten?(written: Written<Item>): unknown;
}

/** What has become of one step. */
export type Written<Item extends PlanItem = PlanItem> = { readonly step: Step<Item> } & (
  | Success
  | { readonly result: 'failed'; readonly error: unknown }
);

interface Success extends Pick<SentManifest, 'result' | 'warning'> {
  readonly serverWarnings: readonly string[];
  /** As the server has stored it. A recreation does not tell. */
  readonly object?: KubernetesObject;
}

/** How long a write waits for the kind that an earlier one has defined. */
const newKindMsMax = 5000;
const newKindPeriodMs = 50;

/** The first pod gets the last room on a node, and the first claim gets the volume. */
const orderedKinds: ReadonlySet<string> = new Set(['Pod', 'PersistentVolumeClaim']);

/** Writes a plan, and asks nothing. A step that fails is a result. The steps after a stop have none. */
export async function writePlan<Item extends PlanItem>(
  cluster: ApplyCluster,
  plan: ApplyPlan<Item>,
  options: WriteOptions<Item>,
): Promise<readonly Written<Item>[]> {
  await provideMissing(cluster, plan, options);

  const kinds = new Map<string, Promise<ResourceRef<KubernetesObject>>>();
  const resourceOf = (step: Step): Promise<ResourceRef<KubernetesObject>> => {
    const key = `${step.ref.apiVersion} ${step.ref.kind}`;
    const isNew = step.type === 'dependent' && step.lacks === 'kind';
    const finding = kinds.get(key) ?? (isNew ? awaitKind(cluster, step.ref) : cluster.resourceOf(step.ref));
    kinds.set(key, finding);
    return finding;
  };
  const sentBefore = new Set<string>();
  const all: Written<Item>[] = [];
  for (const batch of batchesOf(plan.steps)) {
    const written = await mapConcurrently(batch, requestsMax, async (step): Promise<Written<Item>> => {
      options.signal?.throwIfAborted();
      if (step.type === 'refused' && (options.refused === 'skip' || step.item.body === undefined))
        return { step, result: 'failed', error: step.error };
      const isRepeated = sentBefore.has(refKey(step.ref));
      sentBefore.add(refKey(step.ref));
      try {
        return { step, ...(await writeStep(cluster, step, await resourceOf(step), isRepeated, options)) };
      } catch (error) {
        // If its namespace was not created, the server has not looked at the object's own mistake.
        return {
          step,
          result: 'failed',
          error: step.type === 'refused' && hasReason(error, 'NotFound') ? step.error : error,
        };
      }
    });
    for (const each of written) await options.onWritten?.(each);
    all.push(...written);
    const isFatal = ({ step, result }: Written): boolean =>
      result === 'failed' && (step.type === 'refused' ? options.refused === 'remedy' : options.stopsAtFailure === true);
    if (written.some(isFatal)) break;
  }
  return all;
}

/** Installs the add-ons of a plan, and creates its namespaces. `writePlan` begins with this. */
export async function provideMissing(
  cluster: ApplyCluster,
  { addOns, newNamespaces }: ApplyPlan,
  { installAddOn, signal }: Pick<WriteOptions<PlanItem>, 'installAddOn' | 'signal'>,
): Promise<void> {
  signal?.throwIfAborted();
  for (const addOn of addOns) await installAddOn?.(addOn);
  for (const name of newNamespaces) await createNamespace(cluster, name);
}

/** Groups the neighbours of one kind whose order can't matter. */
function batchesOf<Own extends Step>(steps: readonly Own[]): readonly (readonly Own[])[] {
  const isFree = (step: Step): boolean =>
    !orderedKinds.has(step.ref.kind) &&
    (step.type === 'accepted' || (step.type === 'dependent' && step.lacks !== 'room'));
  const batches: Own[][] = [];
  const seen = new Set<string>();
  for (const step of steps) {
    const batch = batches.at(-1);
    const first = batch?.[0];
    const isAlike = first?.ref.kind === step.ref.kind && isFree(first) && isFree(step);
    if (isAlike && !seen.has(refKey(step.ref))) batch?.push(step);
    else batches.push([step]);
    seen.add(refKey(step.ref));
  }
  return batches;
}

async function writeStep<Item extends PlanItem>(
  cluster: ApplyCluster,
  step: Step<Item>,
  resource: ResourceRef<KubernetesObject>,
  isRepeated: boolean,
  options: WriteOptions<Item>,
): Promise<Success> {
  const { item, ref } = step;
  const remedy = step.type === 'refused' && options.refused === 'remedy' ? step.remedy : undefined;
  if (remedy?.type === 'recreate') {
    await (options.recreate?.(remedy.recreation) ?? recreate(cluster, remedy.recreation));
    return { result: 'created', warning: undefined, serverWarnings: [] };
  }
  if (item.deletesFirst && step.type !== 'refused')
    await unlessGone(cluster.client.resource(resource).delete(ref, { propagationPolicy: 'Background' }));

  const serverWarnings = new Set<string>();
  const isAbsent =
    step.type === 'accepted' ? step.sent.before === undefined : step.type === 'dependent' && step.lacks === 'namespace';
  const { result, warning, object } = await sendManifest(
    cluster,
    targetIn(cluster, resource, item.body as unknown as KubernetesObject, item.namespace),
    {
      force: step.type === 'accepted' && step.conflict !== undefined,
      isNew: isAbsent && !isRepeated,
      replacesBuilds: options.replacesBuilds ?? false,
      keepsReplicas: item.keepsReplicas ?? false,
      removes: remedy?.type === 'remove' ? remedy.items : [],
      onWarning: (text) => serverWarnings.add(text),
    },
    options.commandOf(item),
  );
  return { result, warning, object, serverWarnings: [...serverWarnings] };
}

/** Finds the resource of a kind that a write has just defined. */
export async function awaitKind(cluster: ApplyCluster, kind: ObjectRef): Promise<ResourceRef<KubernetesObject>> {
  for (let waitedMs = 0; ; waitedMs += newKindPeriodMs)
    try {
      return await cluster.resourceOf(kind);
    } catch (error) {
      if (waitedMs >= newKindMsMax) throw error;
      await cluster.clock.sleep(newKindPeriodMs);
    }
}
