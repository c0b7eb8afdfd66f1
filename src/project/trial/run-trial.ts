import { DisposableStore, type Message, message } from '../../base/index.ts';
import type { RunOutcome, RunQuestion, TrialEvent, TrialRequest, TrialResult } from '../../formats/messages/index.ts';
import type { Machine } from '../../tools/shared/index.ts';
import { createSnapshot } from '../../tools/why/index.ts';
import { refOfItem, titleOfRef } from '../apply/index.ts';
import { openSession } from '../clusters/session.ts';
import type { Part } from '../render/part.ts';
import { appliedObjectOf, describeError, joinLines, type WrittenObject } from '../run/run.ts';
import { createRunHost, type RunHost } from '../run/run-host.ts';
import { runProject } from '../run/run-project.ts';
import { readReasons } from '../observe/diagnosis.ts';
import { startCountingCalls } from './backing/backing-services.ts';
import { execWith } from './backing/data.ts';
import { checkKinds } from './check-kinds.ts';
import { createExplainer, createLocator } from './findings/explainer.ts';
import { doubtPass, excuseStart, findStandIns, type StandIns } from './lab/stand-ins.ts';
import type { StartTrialLab, TrialLab } from './lab/trial-lab.ts';
import { checkRequest, narrowRequest, TooManyWorkloadsError, type TrialScope } from './narrow-request.ts';
import { recallAnswers } from './recall-answers.ts';
import { runScenarios } from './scenarios/run-scenarios.ts';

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
  const { onEvent, signal } = options;
  const disposables = new DisposableStore();
  const runHost = disposables.add(createRunHost(lab.machine));
  let request: TrialScope = {};
  let tooMany: TrialResult['tooMany'];
  let objects: readonly WrittenObject[] = [];
  let standIns: StandIns = { all: [], unknown: [] };
  try {
    const { outcome } = await runProject(runHost, given.run, {
      signal,
      onEvent: (event) => onEvent({ type: 'run', event }),
      ask: async (question) => answerSafely(question, options) ?? options.ask(question),
      trial: {
        memory: await recallAnswers(host.machine),
        async onRendered(session, parts) {
          try {
            request = narrowRequest(given, parts.flatMap(workloadsOfPart));
          } catch (error) {
            if (error instanceof TooManyWorkloadsError) tooMany = error.tooMany;
            throw error;
          }
          await checkKinds(session, parts);
          await startCountingCalls(session.client);
        },
        async onImages(images) {
          standIns = await findStandIns(runHost.images, images);
        },
        onWritten(written) {
          objects = written;
        },
      },
    });
    if (outcome.type === 'not-ready') return excuseStart(resultOfOutcome(outcome), standIns);
    if (outcome.type !== 'ready') return { ...resultOfOutcome(outcome), ...(tooMany && { tooMany }) };
    for (const text of outcome.warnings ?? []) onEvent({ type: 'run', event: { type: 'note', text } });
    return doubtPass(await disturb(runHost, objects, request, options), standIns);
  } finally {
    disposables.dispose();
  }
}

async function disturb(
  runHost: RunHost,
  written: readonly WrittenObject[],
  request: TrialScope,
  { onEvent, signal }: Options,
): Promise<TrialResult> {
  const { client, clock, kubectl } = openSession(await runHost.connect(), () => undefined);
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

const workloadsOfPart = ({ workloads, source }: Part) =>
  workloads.map((body) => appliedObjectOf(refOfItem({ body }, source.namespace)));

/** Undefined if only the user knows the answer. */
function answerSafely(question: RunQuestion, { onEvent }: Options): number | undefined {
  if (question.type !== 'choice' || question.isList) return undefined;
  const index = question.choices.findIndex(({ flag }) => safeAnswers.has(flag));
  if (safeAnswers.get(question.choices[index]?.flag ?? ''))
    onEvent({ type: 'run', event: { type: 'note', text: joinLines(question.text, ...question.details) } });
  return index < 0 ? undefined : index;
}

/** As for `drydock run`, a project that does not build or start has a problem. */
function resultOfOutcome(outcome: Exclude<RunOutcome, { readonly type: 'ready' }>): TrialResult {
  if (outcome.type === 'cancelled') return { ...empty, verdict: 'cancelled' };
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
