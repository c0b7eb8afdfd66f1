import { fieldsOf, jsonEqual, message } from '../../base/index.ts';
import { type KubernetesObject, refKey, StatusError } from '../../kubernetes/api/index.ts';
import { type ApplyPlan, planApply, type Step, titleOfRef } from '../apply/index.ts';
import type { PreparedRelease } from '../release/prepare-release.ts';
import { isUnchanged, refusalOfRelease } from '../release/release-concerns.ts';
import { describeError, failRun, type Run } from '../run/run.ts';
import { findStartedJobs } from './finished-jobs.ts';
import { findLeftovers, type Leftovers } from './leftovers.ts';
import { isSettled, noteSettled } from './live-objects.ts';
import { failForRefusals, placeOfItem } from './refusals.ts';
import type { Part } from '../render/part.ts';
import { type ItemSetting, itemsOfChart, itemsOfManifests, type RunItem } from './run-items.ts';

/** All that a run will write. */
export interface RunPlan {
  readonly parts: readonly Part[];
  /** Each object of the project once, changed or not. */
  readonly items: readonly RunItem[];
  /** Has steps only for objects that change, and for the hooks of their releases. */
  readonly apply: ApplyPlan<RunItem>;
  /** The next revision of each chart. */
  readonly releases: ReadonlyMap<Part, PreparedRelease>;
  /** The parts that have something to write. */
  readonly changed: ReadonlySet<Part>;
  /** Changing objects whose earlier definitions are dropped. */
  readonly duplicates: readonly RunItem[];
  readonly leftovers: Leftovers;
  /** What an earlier run has started and this one leaves out, with the object if it has a generated name and is left. */
  readonly earlier: ReadonlyMap<RunItem, KubernetesObject | undefined>;
  /** The objects of the sources that the user has left out. */
  readonly skipped: ItemSetting['skipped'];
}

/** Plans all parts as one set. It only reads and sends dry runs. Ends the run if the plan can't be written whole. */
export async function planRun(setting: ItemSetting): Promise<RunPlan> {
  const { run, parts, skipped, live } = setting;
  const ofParts = await Promise.all(
    parts.map(async (part) => ({
      part,
      ...(part.chart
        ? await itemsOfChart(setting, part, part.chart)
        : { prepared: undefined, items: await itemsOfManifests(setting, part) }),
    })),
  );
  const releases = new Map(ofParts.flatMap(({ part, prepared }) => (prepared ? [[part, prepared] as const] : [])));
  const { items, overriding } = await withoutDuplicates(ofParts.flatMap((each) => each.items));
  for (const prepared of releases.values()) await checkOwnership(run, prepared, items);
  const keys = new Set(items.map(({ ref }) => refKey(ref)));
  for (const key of run.host.settled.keys()) if (!keys.has(key)) run.host.settled.delete(key);

  // An upgrade creates all objects of its release.
  const earlier = await findStartedJobs(
    run,
    items.filter(({ part }) => releases.get(part)?.isSame !== false),
  );
  const wanted = items.filter((item) => !earlier.has(item));
  const [apply, leftovers] = await Promise.all([
    planChanges(run, wanted, releases),
    findLeftovers(setting, items, await live.records),
  ]);
  await failForRefusals(apply, items.length);
  await checkOrder(apply, parts);
  const changing = apply.steps.map(({ item }) => item);
  const changed = parts.filter(
    (part) => releases.get(part)?.isSame === false || changing.some((item) => item.part === part),
  );
  const duplicates = changing.filter((item) => overriding.has(item));
  return { parts, items, apply, releases, changed: new Set(changed), duplicates, leftovers, earlier, skipped };
}

/** Keeps the last definition of each object. `overriding` are those that differ from an earlier one. */
async function withoutDuplicates(
  all: readonly RunItem[],
): Promise<{ readonly items: readonly RunItem[]; readonly overriding: ReadonlySet<RunItem> }> {
  const last = new Map<unknown, RunItem>();
  const overriding = new Set<RunItem>();
  for (const item of all) {
    const key = item.ref.name === '' || item.role !== 'manifest' ? item : refKey(item.ref);
    const earlier = last.get(key);
    if (earlier !== undefined && earlier.part !== item.part && (earlier.part.chart ?? item.part.chart))
      failRun(
        message('{0} is in a chart and in another source. A release can’t share an object.', titleOfRef(item.ref)),
        await placeOfItem(item),
      );
    if (earlier !== undefined && (overriding.has(earlier) || !jsonEqual(earlier.body, item.body))) overriding.add(item);
    last.set(key, item);
  }
  return { items: [...last.values()], overriding };
}

async function checkOwnership({ cluster }: Run, prepared: PreparedRelease, items: readonly RunItem[]): Promise<void> {
  // In a shared cluster, the user is asked about all objects that the project has not written.
  const foreign = prepared.foreign.filter(({ owner }) => owner !== undefined || !cluster.isShared);
  const refusal = refusalOfRelease({ ...prepared, foreign });
  if (refusal === undefined) return;
  const item = items.find(({ ref }) => foreign.some((each) => refKey(each.ref) === refKey(ref)));
  failRun(refusal, item && (await placeOfItem(item)));
}

async function planChanges(
  run: Run,
  items: readonly RunItem[],
  releases: RunPlan['releases'],
): Promise<ApplyPlan<RunItem>> {
  const { cluster } = run;
  const isDoubtful = ({ role, part, ref, body, live }: RunItem): boolean =>
    role === 'hook' ? releases.get(part)?.isSame === false : !isSettled(run, ref, body, live);
  const doubtful = items.filter(isDoubtful);

  const finding = doubtful.map(({ ref }) => cluster.kubectl.mapper.ofKind(ref.apiVersion, ref.kind));
  const lacksKinds = (await Promise.allSettled(finding)).some(({ status }) => status === 'rejected');
  if (lacksKinds) cluster.kubectl.mapper.forget();
  const served = lacksKinds ? await cluster.kubectl.mapper.all() : undefined;
  const plan = await planApply(cluster, doubtful, {
    replacesBuilds: true,
    addOnOf: (kind) => served && cluster.addOnOf(served, kind),
    readOpenPorts: cluster.readOpenPorts,
  });

  for (const step of plan.steps) {
    if (step.type === 'accepted' && step.sent.before && isUnchanged(step))
      noteSettled(run, step.item.ref, step.item.body, step.sent.before);
    if (step.type === 'unknown') await checkVerdict(step);
  }
  return { ...plan, steps: plan.steps.filter((step) => !isUnchanged(step)) };
}

/** A run is written whole or not at all, so a server error stops it. A webhook with side effects only skips dry runs. */
async function checkVerdict({ error, ref, item }: Step<RunItem> & { readonly type: 'unknown' }): Promise<void> {
  if (error instanceof StatusError && error.code < 500) return;
  failRun(
    message('The dry run of {0} has failed: {1}', titleOfRef(ref), describeError(error)),
    await placeOfItem(item),
  );
}

/** The plan counts on Namespaces and definitions coming first, but those of a chart come only with its release. */
async function checkOrder({ steps }: ApplyPlan<RunItem>, parts: readonly Part[]): Promise<void> {
  for (const { item: provider } of steps.filter(
    ({ item }) => item.part.chart !== undefined && item.live === undefined,
  )) {
    const { ref, body, part } = provider;
    const needs = (step: Step<RunItem>): boolean =>
      ref.kind === 'Namespace'
        ? step.ref.namespace === ref.name
        : ref.kind === 'CustomResourceDefinition' && fieldsOf(body, 'spec', 'names')['kind'] === step.ref.kind;
    const early = steps.find(
      (step) => step.type === 'dependent' && needs(step) && parts.indexOf(step.item.part) < parts.indexOf(part),
    );
    if (early === undefined) continue;
    const reason = message(
      '{0} needs {1}, which a later chart brings. Put that chart first.',
      titleOfRef(early.ref),
      titleOfRef(ref),
    );
    failRun(reason, await placeOfItem(early.item));
  }
}

/** The namespaces that neither the cluster nor a source has. A release needs its own for its revisions. */
export function missingNamespacesOf({ apply, releases, items }: RunPlan): readonly string[] {
  const isInSources = (name: string): boolean => items.some(({ ref }) => ref.kind === 'Namespace' && ref.name === name);
  const ofReleases = [...releases.values()].flatMap(({ isNamespaceMissing, draft: { release } }) =>
    isNamespaceMissing && !isInSources(release.namespace) ? release.namespace : [],
  );
  return [...new Set([...apply.newNamespaces, ...ofReleases])];
}
