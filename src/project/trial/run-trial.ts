import { type Message, message } from '../../base/index.ts';
import {
  isRunSuccess,
  parseRunAnswers,
  type RunEvent,
  type RunOutcome,
  type RunQuestion,
  type RunSuccess,
  type TrialEvent,
  type TrialRequest,
  type TrialResult,
} from '../../formats/messages/index.ts';
import type { Machine } from '../../tools/shared/index.ts';
import { createSnapshot } from '../../tools/why/index.ts';
import { titleOfRef } from '../apply/index.ts';
import { describeBlockers, skipFlagsOf } from '../ask/ask-about-blockers.ts';
import { type Blocker, findBlockers } from '../check/find-blockers.ts';
import { createLabCluster } from '../clusters/lab/lab-cluster.ts';
import { readLabAnswers } from '../clusters/lab/lab-answers.ts';
import { createRunMemory, type RunMemory } from '../clusters/run-memory.ts';
import type { Session } from '../clusters/session.ts';
import { findProjectImages, planProjectImages } from '../images/project-images.ts';
import { readReasons } from '../observe/diagnosis.ts';
import { observeApp } from '../observe/observe-app.ts';
import { awaitedKinds } from '../observe/workload-state.ts';
import { placeOfItem } from '../plan/refusals.ts';
import { type ProjectObject, selectObjects } from '../render/project-objects.ts';
import { renderParts } from '../render/render-parts.ts';
import { appliedObjectOf, describeError, joinLines, RunEnd, type Verb } from '../run/run.ts';
import { createRunHost } from '../run/run-host.ts';
import { findSources, planAndBuild, runStages } from '../run/stages.ts';
import { writeRun } from '../write/write-run.ts';
import { startCountingCalls } from './backing/backing-services.ts';
import { execWith } from './backing/data.ts';
import { createExplainer, createLocator } from './findings/explainer.ts';
import { doubtPass, excuseStart, findStandIns, type StandIns } from './lab/stand-ins.ts';
import type { StartTrialLab, TrialLab } from './lab/trial-lab.ts';
import { checkRequest, narrowRequest, TooManyWorkloadsError, type TrialScope } from './narrow-request.ts';
import { runScenarios } from './scenarios/run-scenarios.ts';
import { type WrittenObject, writtenObjectsOf } from './written-objects.ts';

/** What a trial needs of the computer. */
export interface TrialHost {
  /** The user's. Its DRYDOCK_LAB names the folder of the lab whose remembered answers count. */
  readonly machine: Machine;
  readonly startLab: StartTrialLab;
}

/** How a trial talks to its caller. */
export interface TrialOptions {
  onEvent(event: TrialEvent): void;
  /** Only about sources and images. Resolves with the answer, or with undefined for cancel. No answer is remembered. */
  ask(question: RunQuestion): Promise<unknown>;
  readonly signal?: AbortSignal | undefined;
}

type Options = TrialOptions & { readonly signal: AbortSignal };

const verb: Verb = { command: 'drydock trial', writesFiles: false, isForUse: false };

/** Of the answers to a plan's questions, those that are safe where nothing can be lost. Each tells if it is worth a note. */
const safeAnswers = new Map([
  ['--create-namespace', false],
  ['--yes', true],
  ['--force', true],
  ['--force-conflicts', true],
]);

/** Runs a project in a temporary lab, and disturbs it there under traffic. Resolves when that lab is gone. Never rejects. */
export async function runTrial(host: TrialHost, request: TrialRequest, options: TrialOptions): Promise<TrialResult> {
  const { signal = new AbortController().signal, onEvent } = options;
  const losing = new AbortController();
  let lab: TrialLab | undefined;
  let loss: Message | undefined;
  let result: TrialResult;
  try {
    checkRequest(request);
    onEvent({ type: 'step', title: message('Starting a temporary lab') });
    lab = await host.startLab(signal);
    void lab.lost?.then((reason) => {
      loss = reason;
      losing.abort();
    });
    result = await tryInLab(host, lab, request, { ...options, signal: AbortSignal.any([signal, losing.signal]) });
  } catch (error) {
    result = untried(describeError(error));
  }
  await lab?.stop();

  if (signal.aborted) return { ...result, verdict: 'cancelled', problem: undefined };
  if (loss !== undefined) return { ...result, verdict: 'untried', problem: { reason: loss } };
  const hasShownNothing = result.verdict === 'passed' && result.scenarios.every(({ verdict }) => verdict !== 'passed');
  if (!hasShownNothing) return result;
  return { ...result, verdict: 'untried', problem: { reason: message('No scenario could be tried.') } };
}

/** The result of a trial that has not come to its scenarios. */
export const untried = (reason: Message): TrialResult => ({ ...empty, verdict: 'untried', problem: { reason } });

const empty = { targets: [], scenarios: [], notes: [] } as const;

async function tryInLab(host: TrialHost, lab: TrialLab, given: TrialRequest, options: Options): Promise<TrialResult> {
  const cluster = createLabCluster(lab.machine, await recallAnswers(host.machine));
  const setting = {
    host: createRunHost(lab.machine, cluster),
    request: given.run,
    verb,
    signal: options.signal,
    onEvent: (event: RunEvent) => options.onEvent({ type: 'run', event }),
    ask: async (question: RunQuestion) => answerSafely(question, options) ?? options.ask(question),
  };
  let standIns: StandIns = { all: [], unknown: [] };
  let result: TrialResult | undefined;
  const { outcome } = await runStages(setting, async (run) => {
    const chosen = await findSources(run);
    const selection = await selectObjects(run, await renderParts(run, chosen.sources));
    const scope = narrow(given, selection.objects, (refusal) => (result = refusal));
    const own = await findProjectImages(run, chosen, selection.objects);
    await endAtBlockers(await findBlockers(run, selection, own));
    const images = await planProjectImages(run, own, selection.objects);
    standIns = await findStandIns(cluster.builder, images);
    await startCountingCalls(run.cluster.client);
    const plan = await planAndBuild(run, chosen, selection, images);
    const written = await writeRun(run, plan);
    const started = await observeApp(run, plan, written).catch(unlessWorkloadsRun);
    for (const text of started.warnings ?? []) run.onEvent({ type: 'note', text });
    result = doubtPass(await disturb(run.cluster, writtenObjectsOf(plan, written, images), scope, options), standIns);
    return started;
  }).finally(() => setting.host.dispose());

  if (result !== undefined || isRunSuccess(outcome)) return result ?? untried(message('No scenario could be tried.'));
  return outcome.type === 'not-ready' ? excuseStart(resultOfOutcome(outcome), standIns) : resultOfOutcome(outcome);
}

/** Only a workload ends the start. The scenarios judge the rest: a Service may be for another project, or `--url` avoids it. */
function unlessWorkloadsRun(error: unknown): RunSuccess {
  const outcome = error instanceof RunEnd ? error.outcome : undefined;
  if (outcome?.type !== 'not-ready' || awaitedKinds.has(outcome.object.kind)) throw error;
  return { type: 'applied', hasChanged: true, addresses: [], warnings: [] };
}

/** What Run has remembered in the user's lab. New answers last only as long as the trial. */
async function recallAnswers(machine: Machine): Promise<RunMemory> {
  const answers = [...(await readLabAnswers(machine))];
  return createRunMemory(machine.files, async (_, posted) => {
    answers.unshift(...parseRunAnswers(posted));
    return answers;
  });
}

/** `onTooMany` gets the result from which the user can choose fewer workloads. */
function narrow(
  request: TrialRequest,
  objects: readonly ProjectObject[],
  onTooMany: (result: TrialResult) => void,
): TrialScope {
  try {
    return narrowRequest(
      request,
      objects.map(({ ref }) => appliedObjectOf(ref)),
    );
  } catch (error) {
    if (error instanceof TooManyWorkloadsError) onTooMany({ ...untried(error.reason), tooMany: error.tooMany });
    throw error;
  }
}

/** A trial's lab runs a placeholder for each image that it lacks, so those don't stop it. */
async function endAtBlockers(all: readonly Blocker[]): Promise<void> {
  const blockers = all.filter(({ type }) => type !== 'image' && type !== 'placeholder');
  const [first] = blockers;
  if (first === undefined) return;
  const reason = joinLines(
    message('The lab cannot run all of this project.'),
    ...describeBlockers(blockers),
    message(
      'A trial’s lab has nothing that you have installed in yours. To leave these out, add: {0}',
      skipFlagsOf(blockers),
    ),
  );
  throw new RunEnd({ type: 'failed', reason, place: await placeOfItem(first.object), isUntried: true });
}

function disturb(
  { client, clock, kubectl }: Session,
  written: readonly WrittenObject[],
  request: TrialScope,
  { onEvent, signal }: Options,
): Promise<TrialResult> {
  return runScenarios({
    client,
    clock,
    signal,
    request,
    onEvent,
    objects: written.map(({ object }) => object),
    readReasons: (workloads) => readReasons(kubectl, workloads),
    exec: execWith(kubectl),
    locate: createLocator({ machine: kubectl.machine, objects: written }),
    explain: createExplainer({
      machine: kubectl.machine,
      objects: written,
      readCluster: () => createSnapshot(kubectl, undefined),
    }),
  });
}

/** Undefined if only the user knows the answer. */
function answerSafely(question: RunQuestion, { onEvent }: Options): number | undefined {
  if (question.type !== 'choice' || question.isList) return undefined;
  const index = question.choices.findIndex(({ flag }) => safeAnswers.has(flag));
  if (safeAnswers.get(question.choices[index]?.flag ?? ''))
    onEvent({ type: 'run', event: { type: 'note', text: joinLines(question.text, ...question.details) } });
  return index < 0 ? undefined : index;
}

/** As for `drydock run`, a project that does not build or start has a problem. */
function resultOfOutcome(outcome: Exclude<RunOutcome, RunSuccess>): TrialResult {
  if (outcome.type === 'cancelled' || outcome.type === 'outgrown') return { ...empty, verdict: 'cancelled' };
  const { place } = outcome;
  if (outcome.type === 'failed')
    return { ...empty, verdict: outcome.isUntried ? 'untried' : 'failed', problem: { reason: outcome.reason, place } };

  const reason = joinLines(message('{0} has not become ready.', titleOfRef(outcome.object)), outcome.cause);
  if (outcome.limited !== undefined) {
    const limit = message(
      'A limit of the lab keeps {0} from starting. That is no weakness of the app.',
      titleOfRef(outcome.limited),
    );
    return { ...empty, verdict: 'untried', problem: { reason, place }, notes: [limit] };
  }
  const note = message(
    'The trial had a lab of its own, without the objects and images of yours, and that lab is gone. To look into the app, start it with Run.',
  );
  return { ...empty, verdict: 'failed', problem: { reason, place }, notes: [note] };
}
