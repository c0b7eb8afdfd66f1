import { jsonEqual, message, MessageError } from '../../base/index.ts';
import type { AppliedObject, RunOutcome, RunRequest, RunResult } from '../../formats/messages/index.ts';
import { describeError as describeCommandError } from '../../tools/kubectl/index.ts';
import { titleOfRef } from '../apply/index.ts';
import { containerImagesOf } from '../apply/send/index.ts';
import { isWorkloadKind } from '../logs/index.ts';
import { chooseSources } from '../find/choose-sources.ts';
import { openSession } from '../clusters/session.ts';
import { createQuestioner } from '../plan/ask-about-plan.ts';
import { rememberJobs } from '../plan/finished-jobs.ts';
import { type LiveObjects, readLiveObjects } from '../plan/live-objects.ts';
import { planRun, type RunPlan } from '../plan/plan-run.ts';
import { renderParts } from '../render/render-parts.ts';
import { checkDroppedHolders, checkLostBuilds } from '../plan/takeovers.ts';
import { takesBack } from '../plan/taken-back.ts';
import { planProjectImages, type ProjectImages } from '../images/project-images.ts';
import { appliedObjectOf, cancelRun, type Run, RunEnd, type RunOptions, type WrittenObject } from './run.ts';
import type { RunHost } from './run-host.ts';
import { createRunMemory } from '../clusters/run-memory.ts';
import { findAddresses } from '../observe/addresses.ts';
import { awaitApp, type WrittenRun } from '../observe/await-app.ts';
import { awaitPorts } from '../observe/await-ports.ts';
import { printPodDifferences } from '../observe/pod-differences.ts';
import { describePlaceholders } from '../observe/placeholders.ts';
import { removeSuperseded } from '../write/prune.ts';
import { writeRun } from '../write/write-run.ts';

/** An outdated run leaves its clean-up to the next one, but not for ever. */
const postponedCleanUpsMax = 10;

/**
 * Builds a project's images, applies its sources to the lab, and waits until the app is ready. It writes nothing
 * before all renderings, plans, questions and builds have succeeded. Never rejects.
 */
export async function runProject(host: RunHost, request: RunRequest, options: RunOptions): Promise<RunResult> {
  const { signal = new AbortController().signal, onEvent } = options;
  const inputs = new Set<string>();
  let workloads: readonly AppliedObject[] = [];
  let outcome: RunOutcome;
  try {
    const lab = openSession(await host.connect(), (text) => onEvent({ type: 'output', text }));
    const steps = runSteps({ ...options, host, request, lab, signal, inputs }, (plan) => {
      workloads = workloadsOf(plan);
    });
    outcome = await steps.catch(async (error: unknown) => {
      // A step may take a stopped lab for a mistake in the project. Then this rejects with the true reason.
      if (!signal.aborted && !(error instanceof RunEnd && error.outcome.type === 'cancelled'))
        await lab.kubectl.api.get('/version');
      throw error;
    });
  } catch (error) {
    outcome = signal.aborted ? { type: 'cancelled' } : outcomeOfError(error);
  }
  return { outcome, workloads, inputs: [...inputs] };
}

async function runSteps(given: Run, onPlan: (plan: RunPlan) => void): Promise<RunOutcome> {
  // The lab is read beside the files. After a question, that is out of date.
  let live: LiveObjects | undefined = readLiveObjects(given);
  const run: Run = { ...given, ask: (question) => given.ask(question).finally(() => (live = undefined)) };
  const { host, lab, signal, trial } = run;
  const { machine } = host;
  const { api } = lab.kubectl;
  const memory =
    trial?.memory ??
    createRunMemory(machine.files, (path, body) => (body ? api.text('POST', path, { body }) : api.get(path)));
  const sourcesHost = {
    machine,
    client: lab.client,
    memory,
    isReadOnly: trial !== undefined,
    earlier: host.projectFiles,
  };
  const chosen = (await chooseSources(sourcesHost, run.request, run)) ?? cancelRun();
  host.projectFiles = chosen.project.files;

  const parts = await renderParts(run, chosen.sources);
  await trial?.onRendered(lab, parts);
  const images = await planProjectImages(run, chosen, parts, memory);
  await trial?.onImages(images);
  const jobMemory = { memory, folder: chosen.project.root };
  const askAbout = createQuestioner(run, chosen.project);
  const decide = (names: ReadonlyMap<string, string>): Promise<RunPlan> =>
    askAbout(async (current) => {
      const plan = await planRun(run, current, names, live ?? readLiveObjects(run), jobMemory);
      live = undefined;
      onPlan(plan);
      await checkLostBuilds(plan, images.isPulled);
      await checkDroppedHolders(run, plan);
      return plan;
    }, parts);
  let plan = await decide(images.names);

  const built = await images.build();
  // A build that gives an earlier image keeps that name.
  if (!jsonEqual([...built], [...images.names])) plan = await decide(built);
  signal.throwIfAborted();

  run.onWriting?.({ workloads: workloadsOf(plan), inputs: [...run.inputs] });
  const written = await writeRun(run, plan);
  trial?.onWritten(writtenObjectsOf(plan, written, images));
  for (const { ref } of plan.apply.steps.filter(takesBack)) {
    const text = message(
      '{0} was rolled back or given another image. It now follows the project again.',
      titleOfRef(ref),
    );
    run.onEvent({ type: 'note', text });
  }
  if (!written.hasChanged) run.onEvent({ type: 'note', text: message('Nothing has changed.') });
  try {
    const states = await awaitApp(run, plan, written).finally(() => rememberJobs(run, plan, written.lastSeen));
    const warnings = [...describePlaceholders(states), ...(await awaitPorts(run, plan, states))];
    if (written.hasChanged) await printPodDifferences(run, states);
    return { type: 'ready', hasChanged: written.hasChanged, addresses: await findAddresses(run, plan), warnings };
  } finally {
    if (written.hasChanged || host.postponedCleanUps > 0) await cleanUp(run, plan, images);
  }
}

/** After a failure, a later run tries again. */
async function cleanUp(run: Run, plan: RunPlan, images: ProjectImages): Promise<void> {
  const { host, signal, outdated } = run;
  const isPostponed = signal.aborted || (outdated?.aborted && host.postponedCleanUps < postponedCleanUpsMax);
  host.postponedCleanUps = isPostponed ? host.postponedCleanUps + 1 : 0;
  if (!isPostponed) await Promise.allSettled([removeSuperseded(run, plan), images.removeOld()]);
}

function workloadsOf({ items }: RunPlan): readonly AppliedObject[] {
  const running = items.filter(({ ref, role }) => role !== 'hook' && (ref.kind === 'Pod' || isWorkloadKind(ref.kind)));
  return running.filter(({ ref }) => ref.name !== '').map(({ ref }) => appliedObjectOf(ref));
}

function writtenObjectsOf(
  { items }: RunPlan,
  { objects }: WrittenRun,
  images: ProjectImages,
): readonly WrittenObject[] {
  return items.flatMap((item) => {
    const object = objects.get(item) ?? item.live;
    if (object === undefined || item.role === 'hook') return [];
    const builds = containerImagesOf(object).flatMap((image) => {
      const recipe = images.recipeOf(image);
      return recipe === undefined ? [] : { ...recipe, image };
    });
    return { ref: { ...item.ref, name: object.metadata.name }, object, source: item.part.source, builds };
  });
}

function outcomeOfError(error: unknown): RunOutcome {
  if (error instanceof RunEnd) return error.outcome;
  const reason =
    error instanceof MessageError
      ? error.reason
      : message('{0}', describeCommandError(error).text.replace(/^error: /, ''));
  return { type: 'failed', reason, isUntried: true };
}
