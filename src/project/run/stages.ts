/** Starts a list of stages, and joins those that always come together. */
import { jsonEqual, message, MessageError } from '../../base/index.ts';
import type { AppliedObject, RunOutcome, RunRequest, RunResult } from '../../formats/messages/index.ts';
import { describeError as describeCommandError } from '../../tools/kubectl/index.ts';
import { askConsent } from '../ask/ask-consent.ts';
import { type ChosenSources, chooseSources } from '../find/choose-sources.ts';
import type { ProjectImages } from '../images/project-images.ts';
import { isWorkloadKind } from '../logs/index.ts';
import { createQuestioner } from '../ask/ask-about-plan.ts';
import { type LiveObjects, readLiveObjects } from '../plan/live-objects.ts';
import { planRun, type RunPlan } from '../plan/plan-run.ts';
import { checkDroppedHolders, checkLostBuilds } from '../plan/takeovers.ts';
import type { Selection } from '../render/project-objects.ts';
import { appliedObjectOf, cancelRun, type Run, RunEnd, type RunOptions, type Verb } from './run.ts';
import type { RunHost } from './run-host.ts';

/** A run, with what it has read of the cluster. */
export interface StagedRun extends Run {
  /** The first call gives what was read beside the files, unless a question has come since. Later ones read again. */
  takeLiveObjects(): LiveObjects;
}

/** Connects, and runs the stages. An error that ends them is an outcome, so it never rejects. */
export async function runStages(
  setting: RunOptions & { readonly host: RunHost; readonly request: RunRequest; readonly verb: Verb },
  stages: (run: StagedRun) => Promise<RunOutcome>,
): Promise<RunResult> {
  const { host, onEvent, signal = new AbortController().signal } = setting;
  const inputs = new Set<string>();
  const found: Run['found'] = { workloads: [], unseen: [] };
  let outcome: RunOutcome;
  try {
    const cluster = await host.cluster.open((text) => onEvent({ type: 'output', text }), signal);
    const run: StagedRun = {
      ...setting,
      cluster,
      signal,
      inputs,
      found,
      onEvent: (event) =>
        onEvent(event.type === 'step' && event.command ? { ...event, command: cluster.scope(event.command) } : event),
      ask: (question) => setting.ask(question).finally(() => (live = undefined)),
      takeLiveObjects() {
        const taken = live ?? readLiveObjects(run);
        live = undefined;
        return taken;
      },
    };
    let live: LiveObjects | undefined = readLiveObjects(run);
    outcome = await stages(run).catch(async (error: unknown) => {
      // A stage may take a stopped cluster for a mistake in the project. Then this rejects with the true reason.
      if (!signal.aborted && !(error instanceof RunEnd && error.outcome.type === 'cancelled'))
        await cluster.kubectl.api.get('/version');
      throw error;
    });
  } catch (error) {
    outcome = signal.aborted ? { type: 'cancelled' } : outcomeOfError(error);
  }
  return { outcome, workloads: found.workloads, inputs: [...inputs] };
}

/** Decides the sources of a run, and gets the user's consent to its cluster. */
export async function findSources(run: Run): Promise<ChosenSources> {
  const { host, request, verb } = run;
  const { client, memory } = run.cluster;
  const sourcesHost = {
    machine: host.machine,
    client,
    memory,
    isReadOnly: !verb.writesFiles,
    earlier: host.projectFiles,
  };
  await askConsent(run);
  const chosen = (await chooseSources(sourcesHost, request, run)) ?? cancelRun();
  host.projectFiles = chosen.project.files;
  return chosen;
}

/** Plans, asks, and builds. Resolves with the plan that has the final names of the builds. */
export async function planAndBuild(
  run: StagedRun,
  { project }: ChosenSources,
  { parts, skipped }: Selection,
  images: ProjectImages,
): Promise<RunPlan> {
  const askAbout = createQuestioner(run, project);
  const decide = (names: ReadonlyMap<string, string>): Promise<RunPlan> =>
    askAbout(async (current) => {
      run.found.unseen = [];
      const plan = await planRun({ run, parts: current, skipped, images: names, live: run.takeLiveObjects() });
      run.found.workloads = workloadsOf(plan);
      await checkLostBuilds(plan, images.isPulled);
      await checkDroppedHolders(run, plan);
      return plan;
    }, parts);

  const planned = await decide(images.names);
  const built = await images.build();
  // A build that gives an earlier image keeps that name. It may take minutes, in which others write to a shared cluster.
  const isCurrent = jsonEqual([...built], [...images.names]) && !(run.cluster.isShared && built.size > 0);
  const plan = isCurrent ? planned : await decide(built);
  run.signal.throwIfAborted();
  return plan;
}

function workloadsOf({ items }: RunPlan): readonly AppliedObject[] {
  const running = items.filter(({ ref, role }) => role !== 'hook' && (ref.kind === 'Pod' || isWorkloadKind(ref.kind)));
  return running.filter(({ ref }) => ref.name !== '').map(({ ref }) => appliedObjectOf(ref));
}

function outcomeOfError(error: unknown): RunOutcome {
  if (error instanceof RunEnd) return error.outcome;
  const reason =
    error instanceof MessageError
      ? error.reason
      : message('{0}', describeCommandError(error).text.replace(/^error: /, ''));
  return { type: 'failed', reason, isUntried: true };
}
