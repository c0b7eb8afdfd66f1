import { jsonEqual } from '../../base/index.ts';
import { type Deployment, hasReason, type KubernetesObject, type StatefulSet } from '../../kubernetes/api/index.ts';
import { lastAppliedOf } from '../../tools/kubectl/index.ts';
import type { PlanOptions, RefusedStep, Remedy, TemplateChange } from './plan.ts';
import { type ApplyCluster, readUnseen } from './send/apply-cluster.ts';
import { keepBuiltImages, podTemplateOf } from './send/built-images.ts';
import { ClashingItems } from './send/clashing-items.ts';
import { checkReplacement, type Recreation, recreationFrom } from './send/recreate.ts';
import { problemsIn } from './send/refused-fields.ts';

/** Only these and Jobs are recreated. They hold no data, unlike a claim, a volume, a definition or a namespace. */
export const workloadKinds: ReadonlySet<string> = new Set(['Deployment', 'StatefulSet', 'DaemonSet', 'ReplicaSet']);

/** Finds the remedy for one refusal, if there is one. */
export async function findRemedy(
  cluster: ApplyCluster,
  { item, ref, error }: RefusedStep,
  { command, replacesBuilds }: PlanOptions,
): Promise<Remedy | undefined> {
  if (error instanceof ClashingItems) return { type: 'remove', items: error.items };
  const isJob = ref.apiVersion === 'batch/v1' && ref.kind === 'Job';
  const isWorkload = ref.apiVersion === 'apps/v1' && workloadKinds.has(ref.kind);
  if (!(isJob || isWorkload) || !hasReason(error, 'Invalid')) return undefined;
  const live = await readUnseen<Deployment>(cluster, await cluster.resourceOf(ref), ref).catch(() => undefined);
  const wanted = item.body as unknown as Deployment;
  if (live?.spec === undefined || !isSafeToDelete(live)) return undefined;
  const hasOtherTemplate = problemsIn(error).some(({ field }) => field === 'spec.template');
  if (!(isJob ? hasOtherTemplate : hasOtherSelector(wanted, live))) return undefined;

  const recreation = recreationFrom(ref, live, replacesBuilds ? wanted : keepBuiltImages(wanted, live));
  try {
    await checkReplacement(cluster, recreation, command === undefined);
  } catch (other) {
    return { type: 'blocked', error: other };
  }
  return { type: 'recreate', recreation, ...(isJob && { templateChanges: templateChangesOf(recreation, live) }) };
}

/** Without the last applied manifest, a field that only the live object has may be a default, and is left out. */
function templateChangesOf({ replacement }: Recreation, live: KubernetesObject): readonly TemplateChange[] {
  const applied = lastAppliedOf(live);
  const before = podTemplateOf(applied === undefined ? live : JSON.parse(applied));
  const changes = changesBetween(before, podTemplateOf(replacement), '');
  return changes.filter(({ after }) => applied !== undefined || after !== undefined);
}

function changesBetween(before: unknown, after: unknown, field: string): readonly TemplateChange[] {
  if (jsonEqual(before ?? null, after ?? null)) return [];
  if (!before || !after || typeof before !== 'object' || typeof after !== 'object') return [{ field, before, after }];
  return Object.keys({ ...before, ...after }).flatMap((key) => {
    const inner = Array.isArray(after) ? `${field}[${key}]` : `${field}${field && '.'}${key}`;
    return changesBetween(Reflect.get(before, key), Reflect.get(after, key), inner);
  });
}

function hasOtherSelector({ spec }: Deployment, live: Deployment): boolean {
  const partsOf = (selector: Deployment['spec']['selector']) => [
    selector.matchLabels ?? {},
    selector.matchExpressions ?? [],
  ];
  return Boolean(spec?.selector) && !jsonEqual(partsOf(spec.selector), partsOf(live.spec.selector));
}

/** An owner would create the old object again, and a StatefulSet can take its claims with it. */
function isSafeToDelete(live: KubernetesObject): boolean {
  const deletesClaims = (live as StatefulSet).spec.persistentVolumeClaimRetentionPolicy?.whenDeleted === 'Delete';
  return !deletesClaims && !live.metadata.ownerReferences?.some(({ controller }) => controller);
}
