import { jsonEqual } from '../../base/index.ts';
import {
  type AppliedFile,
  type AppliedObject,
  isRecordOf,
  parseProjectSource,
  type ProjectSource,
} from '../../formats/messages/index.ts';
import type { KubernetesObject } from '../../kubernetes/api/index.ts';
import { appliedStampOf, isInSolutions, recordOf } from '../../tools/kubectl/index.ts';
import { computerPathOf, mountedSource } from '../../tools/shared/index.ts';
import { nameOfPath } from '../files/paths.ts';
import type { RunPlan } from '../plan/plan-run.ts';
import type { Part } from '../render/part.ts';
import type { RunItem } from '../plan/run-items.ts';
import type { Run } from '../run/run.ts';
import { hasOnlyNewBuilds } from '../run/commands.ts';

/** Records where the objects came from, as Apply does, unless that is known already. Never rejects. */
export async function recordSources(
  run: Run,
  plan: RunPlan,
  parts: ReadonlySet<Part>,
  written: ReadonlyMap<RunItem, KubernetesObject>,
): Promise<void> {
  const { records, stale } = plan.leftovers;
  const changing = new Set(plan.apply.steps.map(({ item }) => item));
  const recordOfItem = (item: RunItem): AppliedObject => {
    if (item.part.chart !== undefined) return recordOf(item.ref);
    if (changing.has(item) && !written.has(item)) return { ...recordOf(item.ref), isRefused: true };
    const live = written.get(item) ?? item.live;
    return recordOf(item.ref, live && appliedStampOf(live));
  };
  try {
    const files: AppliedFile[] = [];
    for (const part of parts) {
      const source = await onComputer(run, plan.releases.get(part)?.source ?? part.source);
      // An object with a generated name would seem to have left the sources at the next run.
      const objects = plan.items.filter((item) => item.part === part && item.ref.name !== '').map(recordOfItem);
      const stored = source && parseProjectSource(source);
      const known = records.flatMap((each) =>
        JSON.stringify(each.source) === JSON.stringify(stored) ? each.objects : [],
      );
      const isKnown =
        stored === undefined
          ? !records.some((each) => each.objects.some((record) => objects.some((object) => isRecordOf(record, object))))
          : objects.every((object) => known.some((record) => jsonEqual(record, object)));
      const hasOtherText =
        part.chart === undefined && plan.apply.steps.some(({ item }) => item.part === part && !hasOnlyNewBuilds(item));
      if (!isKnown || hasOtherText) files.push(await fileOf(run, part, source, objects));
    }
    await post(run, files);
    await forgetSources(run, stale);
  } catch {
    // the cluster is stopped, and the next run asks about what it does not know
  }
}

/** Records that these objects have no source any more. */
export async function forgetSources(run: Run, objects: readonly AppliedObject[]): Promise<void> {
  if (objects.length === 0) return;
  const appliedAtMs = Math.floor(run.cluster.clock.nowMs());
  await post(run, [
    {
      id: 'drydock run',
      name: 'drydock run',
      text: '',
      namespace: 'default',
      objects,
      error: '',
      appliedAtMs,
      isSolution: false,
    },
  ]);
}

async function post({ cluster }: Run, files: readonly AppliedFile[]): Promise<void> {
  if (files.length > 0) await cluster.records.add(files);
}

async function fileOf(
  { host, cluster }: Run,
  part: Part,
  source: ProjectSource | undefined,
  objects: readonly AppliedObject[],
): Promise<AppliedFile> {
  const { machine } = host;
  const { folder, namespace } = part.source;
  // The report reads a chart itself.
  const rendering = part.chart === undefined ? await part.rendering() : undefined;
  return {
    id: part.chart === undefined ? (source?.folder ?? folder) : JSON.stringify([namespace, part.chart.source.release]),
    name: nameOfPath(folder),
    text: rendering === undefined || 'failure' in rendering ? '' : rendering.text,
    namespace,
    objects,
    error: '',
    appliedAtMs: Math.floor(cluster.clock.nowMs()),
    isSolution:
      machine.environment['DRYDOCK_SCRIPTED'] === '1' ||
      (await isInSolutions(machine, machine.files.join(folder, 'any'))),
    source,
  };
}

/** The lab's terminal has paths of its own. Undefined if the computer lacks one of the source's places. */
async function onComputer({ host }: Run, source: ProjectSource): Promise<ProjectSource | undefined> {
  const { machine } = host;
  return mountedSource({ ...machine.files, mountedPath: (path) => computerPathOf(machine, path) }, source);
}
