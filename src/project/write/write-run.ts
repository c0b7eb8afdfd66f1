import { fieldsOf, gatewayApiLabel, jsonEqual, message } from '../../base/index.ts';
import { apiVersionOf, type KubernetesObject, type ObjectRef, refKey } from '../../kubernetes/api/index.ts';
import { unlessGone } from '../../kubernetes/client/index.ts';
import type { Cluster } from '../../tools/helm/index.ts';
import { awaitKind, installAddOn, type Step, titleOfRef, writePlan } from '../apply/index.ts';
import { createNamespace } from '../apply/send/index.ts';
import type { PreparedRelease } from '../release/prepare-release.ts';
import { keepRelease, writeRelease } from '../release/write-release.ts';
import { recordRelease } from '../ask/stored-release.ts';
import { takesBack } from '../plan/taken-back.ts';
import { rememberJobs } from '../plan/finished-jobs.ts';
import { noteSettled } from '../plan/live-objects.ts';
import { missingNamespacesOf, type RunPlan } from '../plan/plan-run.ts';
import { placeOfItem } from '../plan/refusals.ts';
import type { ChartState, Part } from '../render/part.ts';
import { noteDeployed } from '../render/render-parts.ts';
import type { RunItem } from '../plan/run-items.ts';
import { appliedObjectOf, describeError, type Run, RunEnd } from '../run/run.ts';
import { timeoutOf, watchHooks, type WrittenRun } from '../observe/await-app.ts';
import {
  applyCommand,
  deleteCommand,
  hasOnlyNewBuilds,
  printedName,
  buildsCommand,
  fixedBuildsOf,
  shownPath,
} from '../run/commands.ts';
import { deleteObjects } from './prune.ts';
import { recordSources } from './record-sources.ts';

/** Helm's own limit comes a little after the run's, whose end tells the cause. */
const helmMarginMs = 10_000;

interface Writing extends Pick<WrittenRun, 'objects' | 'startMs'> {
  readonly run: Run;
  readonly plan: RunPlan;
}

/** Writes a plan, source by source. A write that fails ends the run. */
export async function writeRun(run: Run, plan: RunPlan): Promise<WrittenRun> {
  const writing: Writing = { run, plan, objects: new Map(), startMs: run.cluster.kubectl.api.nowMs() };
  const begun = new Set<Part>();
  run.onWriting?.({ workloads: run.found.workloads, inputs: [...run.inputs] });
  try {
    await provideMissing(run, plan);
    const early = plan.apply.steps.filter((step) => isNeededEarlier(plan, step));
    for (const step of early) await writeSteps(writing, [step], () => announceEarly(run, step.ref));

    for (const part of plan.parts) {
      run.signal.throwIfAborted();
      begun.add(part);
      const steps = plan.apply.steps.filter((step) => step.item.part === part && !early.includes(step));
      const prepared = plan.releases.get(part);
      if (part.chart !== undefined && prepared !== undefined)
        await writeChart(writing, part, part.chart, prepared, steps);
      else if (steps.length > 0) await writeSteps(writing, steps, () => announce(writing, part, steps));
      if (plan.changed.has(part) && run.verb.isForUse) announceBuilds(writing, part, steps);
    }
    await deleteObjects(run, plan.leftovers.offered);
  } finally {
    await Promise.all([recordSources(run, plan, begun, writing.objects), rememberJobs(run, plan, writing.objects)]);
  }
  const { objects, startMs } = writing;
  const hasChanged = plan.changed.size + plan.leftovers.offered.length > 0;
  for (const { ref } of plan.apply.steps.filter(takesBack)) {
    const text = message(
      '{0} was rolled back or given another image. It now follows the project again.',
      titleOfRef(ref),
    );
    run.onEvent({ type: 'note', text });
  }
  if (!hasChanged) run.onEvent({ type: 'note', text: message('Nothing has changed.') });
  return { hasChanged, objects, startMs, lastSeen: new Map() };
}

async function provideMissing({ cluster, onEvent }: Run, plan: RunPlan): Promise<void> {
  const { mapper } = cluster.kubectl;
  for (const { name, kind, namespace } of plan.apply.addOns) {
    const command =
      namespace === undefined
        ? ['kubectl', 'label', 'namespace', 'kube-system', `${gatewayApiLabel}=on`]
        : ['kubectl', 'create', 'namespace', namespace];
    onEvent({ type: 'step', title: message('Installing {0}', name), command });
    await installAddOn(cluster, kind, () => {
      mapper.forget();
      return mapper.all();
    });
  }
  for (const name of missingNamespacesOf(plan)) {
    onEvent({
      type: 'step',
      title: message('Creating {0}', `Namespace ${name}`),
      command: ['kubectl', 'create', 'namespace', name],
    });
    await createNamespace(cluster, name);
  }
}

/** True for a new Namespace or definition of a later source, if an earlier one may wait for it. */
function isNeededEarlier({ parts, apply }: RunPlan, { ref, item }: Step<RunItem>): boolean {
  const lacks = ref.kind === 'Namespace' ? 'namespace' : ref.kind === 'CustomResourceDefinition' && 'kind';
  if (!lacks || item.live !== undefined || item.part.chart !== undefined) return false;
  const isEarlier = (part: Part): boolean => parts.indexOf(part) < parts.indexOf(item.part);
  return apply.steps.some((step) => step.type === 'dependent' && step.lacks === lacks && isEarlier(step.item.part));
}

function announceEarly({ onEvent }: Run, ref: ObjectRef): void {
  const command = ref.kind === 'Namespace' ? ['kubectl', 'create', 'namespace', ref.name] : undefined;
  onEvent({ type: 'step', title: message('Creating {0}', titleOfRef(ref)), command });
}

/** kubectl can't change these objects, so a learner would delete them first. */
function announceDeletions({ onEvent }: Run, steps: readonly Step<RunItem>[]): void {
  for (const step of steps) {
    const { ref, item } = step;
    const isRecreated =
      step.type === 'refused' ? step.remedy?.type === 'recreate' : item.deletesFirst && item.role !== 'hook';
    if (isRecreated)
      onEvent({
        type: 'step',
        title: message('Deleting {0}, to create it again', titleOfRef(ref)),
        command: deleteCommand(ref),
      });
  }
}

function announce({ run, plan }: Writing, part: Part, steps: readonly Step<RunItem>[]): void {
  announceDeletions(run, steps);
  if (steps.every(({ item }) => hasOnlyNewBuilds(item))) return;
  const command = applyCommand(
    run,
    part,
    plan.items.filter((item) => item.part === part),
    [],
  );
  run.onEvent({ type: 'step', title: message('Applying {0}', shownPath(run, part.source.folder)), command });
}

/** A run writes the builds together with the manifests. By hand, that is a second step. */
function announceBuilds({ run: { onEvent }, plan }: Writing, part: Part, steps: readonly Step<RunItem>[]): void {
  const written = steps.map(({ item }) => item);
  // A typed apply takes the builds from all workloads of its source.
  const isAfterApply = part.chart !== undefined || !written.every(hasOnlyNewBuilds);
  for (const item of isAfterApply ? plan.items.filter((each) => each.part === part) : written) {
    const name = titleOfRef(item.ref);
    const command = buildsCommand(item, isAfterApply);
    if (command !== undefined) onEvent({ type: 'step', title: message('Giving {0} the built image', name), command });
    const fixed = fixedBuildsOf(item).join(', ');
    if (fixed !== '' && written.includes(item))
      onEvent({
        type: 'note',
        text: message('{0} runs {1}. By hand, you would write that into its manifest first.', name, fixed),
      });
  }
}

async function writeSteps(writing: Writing, steps: readonly Step<RunItem>[], announceSteps: () => void): Promise<void> {
  const { run, plan } = writing;
  const isQuiet = steps.every(({ item }) => hasOnlyNewBuilds(item));
  announceSteps();
  const all = await writePlan(
    run.cluster,
    { ...plan.apply, steps, addOns: [], newNamespaces: [] },
    {
      refused: 'remedy',
      replacesBuilds: true,
      stopsAtFailure: true,
      signal: run.signal,
      commandOf: () => 'kubectl apply',
      async onWritten(written) {
        if (written.result === 'failed') return;
        const { item } = written.step;
        const object = written.object ?? (await run.cluster.get(item.ref));
        noteWritten(writing, item, object);
        const name = printedName({ ...item.ref, name: object.metadata.name });
        if (!isQuiet) run.onEvent({ type: 'output', text: `${name} ${written.result}\n` });
      },
    },
  );
  for (const written of all) if (written.result === 'failed') await failWrite(run, written.step.item, written.error);
}

/** The objects of a chart for which the plan has no step. A hook may change any object, so then none counts. */
function upToDateAmong(items: readonly RunItem[], { apply }: RunPlan): NonNullable<Cluster['isUpToDate']> {
  const changing = new Set(apply.steps.map(({ item }) => item));
  const hasHooks = [...changing].some(({ role }) => role === 'hook');
  const unchanged = hasHooks ? [] : items.filter((item) => !changing.has(item));
  const keys = new Set(unchanged.map(({ ref }) => refKey(ref)));
  return ({ mapping, namespace, name }) =>
    keys.has(refKey({ apiVersion: apiVersionOf(mapping), kind: mapping.kind, namespace, name }));
}

async function writeChart(
  writing: Writing,
  part: Part,
  chart: ChartState,
  prepared: PreparedRelease,
  steps: readonly Step<RunItem>[],
): Promise<void> {
  const { run, plan } = writing;
  const { cluster } = run;
  const { draft } = prepared;
  const { release, base } = draft;
  const { name, namespace, version } = release;
  if (!plan.changed.has(part)) {
    if (base === undefined || jsonEqual(base.values_files, release.values_files)) return;
    await keepRelease(cluster.helm(namespace), draft);
    return noteDeployed(run, chart, { ...base, values_files: release.values_files });
  }

  const own = plan.items.filter((item) => item.part === part);
  await recordRelease(run, chart.source, draft);
  await prepareForHelm(run, part, steps);
  const forcesConflicts = steps.some((step) => step.type === 'accepted' && step.conflict !== undefined);
  const takesOwnership = prepared.foreign.length > 0;
  const flags = [
    ...(prepared.values.kept.length > 0 ? ['--reset-then-reuse-values'] : []),
    ...(forcesConflicts ? ['--force-conflicts'] : []),
    ...(takesOwnership ? ['--take-ownership'] : []),
  ];
  const title = base === undefined ? message('Installing {0}', name) : message('Upgrading {0}', name);
  run.onEvent({ type: 'step', title, command: applyCommand(run, part, own, flags) });

  // Helm notes the progress of a revision in this copy.
  const hooks = release.hooks?.map((hook) => ({ ...hook }));
  const stamped = { ...release, hooks, info: { ...release.info, last_deployed: cluster.helm(namespace).now() } };
  const hookMsMax = (timeoutOf(run) || Infinity) + helmMarginMs;
  const command = base === undefined ? 'helm install' : 'helm upgrade';
  const isUpToDate = upToDateAmong(own, plan);
  await watchHooks(run, plan, writing, part, (signal) =>
    writeRelease(
      { ...cluster.helm(namespace, command, signal), isUpToDate },
      { ...draft, release: stamped },
      { forcesConflicts, takesOwnership, timeoutMs: hookMsMax },
    ),
  ).catch((error: unknown) =>
    failWrite(run, own.find(({ role }) => role === 'hook') ?? steps[0]?.item ?? own[0], error),
  );
  const text =
    base === undefined
      ? message('Release {0} installed', name)
      : message('Release {0} upgraded to revision {1}', name, version);
  run.onEvent({ type: 'note', text });

  const reading = steps
    .filter(({ item }) => item.role !== 'hook')
    .map(async ({ item }) => {
      const object = await unlessGone(cluster.get(item.ref));
      if (object !== undefined) noteWritten(writing, item, object);
    });
  await Promise.all([...reading, noteDeployed(run, chart, stamped)]);
}

/** Helm neither waits for the kinds of an earlier source nor replaces a Job. */
async function prepareForHelm(run: Run, part: Part, steps: readonly Step<RunItem>[]): Promise<void> {
  const { cluster } = run;
  const isOwnKind = ({ kind }: ObjectRef): boolean =>
    part.objects.some((object) => fieldsOf(object, 'spec', 'names')['kind'] === kind);
  for (const step of steps)
    if (step.type === 'dependent' && step.lacks === 'kind' && !isOwnKind(step.ref)) await awaitKind(cluster, step.ref);

  announceDeletions(run, steps);
  for (const { item, ref } of steps)
    if (item.deletesFirst && item.role !== 'hook')
      await unlessGone(
        cluster.client.resource(await cluster.resourceOf(ref)).delete(ref, { propagationPolicy: 'Background' }),
      );
}

function noteWritten({ run, objects }: Writing, item: RunItem, object: KubernetesObject): void {
  objects.set(item, object);
  noteSettled(run, item.ref, item.body, object);
}

/** The plan can't foresee what a webhook or a hook does. By now the cluster has changed, so the run has not `failed`. */
async function failWrite(run: Run, item: RunItem | undefined, error: unknown): Promise<never> {
  if (item === undefined || error instanceof RunEnd) throw error;
  run.signal.throwIfAborted();
  const place = await placeOfItem(item);
  throw new RunEnd({ type: 'not-ready', object: appliedObjectOf(item.ref), cause: describeError(error), place });
}
