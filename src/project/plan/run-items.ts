/** Turns a part into the objects that a run wants: with built images, and without what is an autoscaler's to set. */
import { fieldsOf, jsonEqual, textOf } from '../../base/index.ts';
import { type JsonObject, type KubernetesObject, type ObjectRef, refKey } from '../../kubernetes/api/index.ts';
import { lastAppliedOf } from '../../tools/kubectl/index.ts';
import { type PlanItem, refOfItem } from '../apply/index.ts';
import { withBuiltImages, withReplicas } from '../apply/send/index.ts';
import { objectsOfDefinitions, withKindsOf } from '../release/draft-release.ts';
import { editObjects, editWorkloads, workloadsOf } from '../release/edit-objects.ts';
import { prepareDraft, type PreparedRelease } from '../release/prepare-release.ts';
import type { ReleaseObject } from '../release/release-objects.ts';
import { textOfRelease } from '../release/same-rendering.ts';
import { startOf } from '../sources/rendering.ts';
import { describeError, failRun, type Run } from '../run/run.ts';
import { foreseenCluster } from '../render/foreseen-cluster.ts';
import { isAmong, type ProjectObject } from '../render/project-objects.ts';
import type { LiveObjects } from './live-objects.ts';
import type { ChartState, Part } from '../render/part.ts';

/** One object of a run. */
export interface RunItem extends PlanItem {
  readonly body: JsonObject;
  readonly ref: ObjectRef;
  readonly part: Part;
  readonly role: ReleaseObject['role'];
  /** Before the run. */
  readonly live: KubernetesObject | undefined;
  /** The manifest that was last applied, if that is known. */
  readonly applied: JsonObject | undefined;
}

/** What the items of all parts depend on. */
export interface ItemSetting {
  readonly run: Run;
  readonly parts: readonly Part[];
  readonly skipped: readonly ProjectObject[];
  readonly live: LiveObjects;
  /** The build of each own image. */
  readonly images: ReadonlyMap<string, string>;
}

/** The items of a source that is applied as `kubectl apply` does. */
export function itemsOfManifests(setting: ItemSetting, part: Part): Promise<readonly RunItem[]> {
  const { namespace } = part.source;
  const isSkipped = isAmong(setting.skipped);
  return Promise.all(
    part.objects
      .filter((object) => !isSkipped(object))
      .map(async (object): Promise<RunItem> => {
        const body = withBuiltImages(object, setting.images);
        const ref = await placeObject(setting, body, namespace);
        const live = await setting.live.get(ref);
        const applied = live && parseLastApplied(live);
        const keepsReplicas = await isAutoscaled(setting, ref, body);
        const deletesFirst = isChangedJob(ref, body, applied);
        return { body, ref, part, role: 'manifest', live, applied, namespace, keepsReplicas, deletesFirst };
      }),
  );
}

/** A chart's next revision, and its objects and hooks as items. */
export async function itemsOfChart(
  setting: ItemSetting,
  part: Part,
  chart: ChartState,
): Promise<{ readonly prepared: PreparedRelease; readonly items: readonly RunItem[] }> {
  const { namespace } = part.source;
  const { base } = chart.drafted;
  const keyOf = (object: JsonObject): string => refKey(refOfItem({ body: object }, namespace));
  const deployed = new Map((base === undefined ? [] : workloadsOf(base)).map((object) => [keyOf(object), object]));

  const replicas = new Map<string, unknown>();
  for (const workload of part.workloads) {
    const ref = refOfItem({ body: workload }, namespace);
    if (!(await isAutoscaled(setting, ref, workload))) continue;
    // Helm owns the field until the autoscaler changes it. To drop it before that would reset it to 1.
    const before = replicasOf(deployed.get(refKey(ref)));
    replicas.set(refKey(ref), before === replicasOf(await setting.live.get(ref)) ? before : undefined);
  }
  const isSkipped = isAmong(setting.skipped);
  const edit = setting.skipped.some((object) => object.part.source === part.source) ? editObjects : editWorkloads;
  const release = edit(chart.drafted.release, (object) => {
    const adapted = isSkipped(object) ? undefined : setting.run.cluster.adapt(object);
    const built = adapted && withBuiltImages(adapted, setting.images);
    return built && replicas.has(keyOf(object)) ? withReplicas(built, replicas.get(keyOf(object))) : built;
  });

  const isKnown = chart.prepared?.isSame && textOfRelease(chart.prepared.draft.release) === textOfRelease(release);
  const prepared = isKnown && chart.prepared ? chart.prepared : await prepare(setting, part, chart, release);
  chart.prepared = prepared;
  const items = prepared.objects.map(async ({ role, ref, body: object }): Promise<RunItem> => {
    const body = object as unknown as JsonObject;
    const live = await setting.live.get(ref);
    const applied = live && deployed.get(refKey(ref));
    const deletesFirst = role === 'hook' || isChangedJob(ref, body, applied);
    return { body, ref, part, role, live, applied, namespace, deletesFirst, serverSideManager: 'helm' };
  });
  return { prepared, items: await Promise.all(items) };
}

function prepare(
  { run, parts }: ItemSetting,
  part: Part,
  { drafted, source }: ChartState,
  release: ChartState['drafted']['release'],
): Promise<PreparedRelease> {
  const foreseen = foreseenCluster(run, source.namespace, parts.slice(0, parts.indexOf(part)));
  const cluster = withKindsOf(objectsOfDefinitions(drafted.definitions), foreseen);
  return prepareDraft({ ...drafted, release, cluster }, source).catch((error: unknown) =>
    failRun(describeError(error), startOf(run.host.machine.files.join(source.folder, 'Chart.yaml'))),
  );
}

/** An unknown kind counts as namespaced, unless a source defines it otherwise. */
async function placeObject({ run, parts }: ItemSetting, body: JsonObject, namespace: string): Promise<ObjectRef> {
  const ref = refOfItem({ body }, namespace);
  const find = ({ mapper }: Pick<Run['cluster']['kubectl'], 'mapper'>) => mapper.ofKind(ref.apiVersion, ref.kind);
  const mapping = await find(run.cluster.kubectl)
    .catch(() => find(foreseenCluster(run, namespace, parts)))
    .catch(() => undefined);
  return mapping?.namespaced === false ? refOfItem({ body }, undefined) : ref;
}

/** An autoscaler does not scale from zero or to zero, so there the manifest counts. */
async function isAutoscaled({ parts, live }: ItemSetting, ref: ObjectRef, workload: JsonObject): Promise<boolean> {
  if (
    !('template' in fieldsOf(workload, 'spec') || replicasOf(workload)) ||
    ref.kind === 'Job' ||
    ref.namespace === undefined
  )
    return false;
  const kind = 'HorizontalPodAutoscaler';
  const own = parts.flatMap(({ source, workloads }) =>
    workloads.filter(
      (body) => body['kind'] === kind && refOfItem({ body }, source.namespace).namespace === ref.namespace,
    ),
  );
  const all = [...own, ...(await live.list({ apiVersion: 'autoscaling/v2', kind, namespace: ref.namespace }))];
  const isTarget = (autoscaler: unknown): boolean => {
    const target = fieldsOf(autoscaler, 'spec', 'scaleTargetRef');
    return textOf(target['kind']) === ref.kind && textOf(target['name']) === ref.name;
  };
  return all.some(isTarget) && replicasOf(workload) !== 0 && replicasOf(await live.get(ref)) !== 0;
}

const replicasOf = (workload: unknown): unknown => fieldsOf(workload, 'spec')['replicas'];

/** To suspend a Job, or to let it go on, is no reason to start it again. */
function isChangedJob({ apiVersion, kind }: ObjectRef, body: JsonObject, applied: JsonObject | undefined): boolean {
  const workOf = (job: JsonObject): JsonObject => ({ ...fieldsOf(job, 'spec'), suspend: false });
  return (
    apiVersion === 'batch/v1' && kind === 'Job' && applied !== undefined && !jsonEqual(workOf(applied), workOf(body))
  );
}

function parseLastApplied(live: KubernetesObject): JsonObject | undefined {
  try {
    return fieldsOf(JSON.parse(lastAppliedOf(live) ?? ''));
  } catch {
    return undefined; // it was never applied, or somebody has edited the annotation
  }
}
