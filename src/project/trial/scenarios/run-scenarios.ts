import { DisposableStore, type Message, message, MessageError, trialEndpointDelayMs } from '../../../base/index.ts';
import {
  type AppliedObject,
  isSameObject,
  isSameScenario,
  type ScenarioKey,
  type ScenarioResult,
  type TrialEvent,
  type TrialResult,
  type TrialTarget,
} from '../../../formats/messages/index.ts';
import type { KubernetesObject, Pod } from '../../../kubernetes/api/index.ts';
import { titleOfScenario } from '../../../why/index.ts';
import { describeError } from '../../run/run.ts';
import { findBackingServices } from '../backing/backing-services.ts';
import type { Exec } from '../backing/data.ts';
import { notTried } from '../backing/outage.ts';
import { describeDataLoss, describeSparing, needsResult, planBacking } from '../backing/plan-backing.ts';
import { describePodSecurity } from '../backing/pod-security.ts';
import { recordPods } from '../backing/record-pods.ts';
import { wantedPodsOf } from '../disruptions/index.ts';
import type { Explain, Locate } from '../findings/explainer.ts';
import { nameOfScenario, type TrialScope } from '../narrow-request.ts';
import { awaitWorkloads, establishCalm, holdAutoscalers, restoreCalm } from './calm.ts';
import { chooseTargets, type Target } from './choose-targets.ts';
import { describeDeadEnd } from './dead-ends.ts';
import { drainNodes } from './drain.ts';
import { appliedNameOf } from './find-addresses.ts';
import { rollOut, rolloutKinds } from './rollout.ts';
import type { Scenario, ScenarioOutcome, ScenarioRun } from './scenario.ts';
import { type Stage, tryScenario } from './try-scenario.ts';
import { type LabAccess, TrialApp, workloadResources } from './trial-app.ts';

/** What `runScenarios` works with. */
export interface ScenarioOptions extends LabAccess {
  /** As a run has written them. It has also waited until they were ready, and until the Jobs had ended. */
  readonly objects: readonly KubernetesObject[];
  readonly request: TrialScope;
  readonly explain: Explain;
  readonly locate: Locate;
  readonly exec: Exec;
  onEvent(event: TrialEvent): void;
}

/** Disturbs a running project under traffic, one scenario after the other. Never rejects. */
export async function runScenarios(options: ScenarioOptions): Promise<TrialResult> {
  const { client, objects, request, onEvent, signal } = options;
  const disposables = new DisposableStore();
  const workloads = objects.filter(isWorkload).map(appliedNameOf);
  const scenarios: ScenarioResult[] = [];
  const notes: Message[] = [];
  let targets: readonly Target[] = [];
  let problem: TrialResult['problem'];
  try {
    onEvent({ type: 'step', title: message('Waiting until all pods answer') });
    const app = new TrialApp(options, workloads, disposables.add(await recordPods(client, workloads)));
    await app.look();
    notes.push(...(await holdAutoscalers(app, objects)));
    await awaitWorkloads(app);
    const choice = await chooseTargets(app, objects, request.urls ?? []);
    targets = choice.targets;
    notes.push(...choice.notes);
    if (choice.deadEnd !== undefined) {
      const place = await options.locate(choice.deadEnd.reason);
      const reason = describeDeadEnd(choice.deadEnd);
      return { verdict: 'untried', problem: { reason, place }, targets: [], workloads, scenarios, notes: [] };
    }
    await establishCalm(app, targets);

    const chosen = workloads.filter(
      (workload) => request.workloads?.some((each) => isSameObject(each, workload)) ?? true,
    );
    const known: ScenarioResult[] = [];
    const all = await planScenarios(app, chosen, options.exec, known);
    const planned = pickScenarios(all, request.scenario, workloads);
    const stage: Stage = { ...options, app, targets };
    notes.push(...describeSilence(app, chosen, targets), await describePodSecurity(client, objects));
    onEvent({ type: 'planned', targets: targets.map(publish), scenarios: planned.map(({ key }) => key) });
    const tryNext = async (where: Stage, scenario: Scenario): Promise<ScenarioResult> => {
      if (known.length > 0) await restoreCalm(app, targets, describeDataLoss(known));
      const result = await tryScenario(where, scenario);
      known.push(result);
      return result;
    };

    for (const scenario of request.scenario === undefined ? [] : all) {
      if (planned.includes(scenario)) break;
      if (!planned.some(({ key }) => needsResult(key, scenario.key, known))) continue;
      onEvent({ type: 'step', title: message('First, as in a whole trial: {0}', titleOfScenario(scenario.key)) });
      await tryNext({ ...stage, onEvent: () => undefined }, scenario);
    }
    for (const scenario of planned) {
      const result = await tryNext(stage, scenario);
      scenarios.push(result);
      onEvent({ type: 'scenario', result });
    }
  } catch (error) {
    if (!signal.aborted) problem = { reason: describeError(error) };
  } finally {
    disposables.dispose();
  }

  const delay = message(
    'As in a real cluster, a stopping pod still gets requests for a moment. The trial’s lab makes that {0} s.',
    trialEndpointDelayMs / 1000,
  );
  const hasFailed = scenarios.some(({ verdict }) => verdict === 'failed');
  const verdict = signal.aborted ? 'cancelled' : hasFailed ? 'failed' : problem ? 'untried' : 'passed';
  return { verdict, problem, targets: targets.map(publish), workloads, scenarios, notes: [delay, ...notes] };
}

/** A database that loses its data may break the app for good, so what moves one comes after all else. */
async function planScenarios(
  app: TrialApp,
  chosen: readonly AppliedObject[],
  exec: Exec,
  results: readonly ScenarioResult[],
): Promise<readonly Scenario[]> {
  const services = await findBackingServices(app.lab.client, app.history);
  const scenarios = planBacking(services, exec, results);
  const backing = services.map(({ workload }) => workload);
  const withGap = backing.filter((workload) => wantedPodsOf(app.viewOf(workload).live) === 1);

  const rolloutOf = (workload: AppliedObject): Scenario => ({
    key: { kind: 'rollout', workload },
    async run(run) {
      const sparing = describeSparing(results, workload);
      return sparing ? notTried(sparing) : rollOut(run, workload, withGap.includes(workload));
    },
  });
  const drain = async (run: ScenarioRun): Promise<ScenarioOutcome> => {
    const sparings = chosen.flatMap((workload) => describeSparing(results, workload) ?? []);
    const moved = chosen.filter((workload) => describeSparing(results, workload) === undefined);
    const outcome = await drainNodes(run, moved, withGap);
    return { ...outcome, notes: [...outcome.notes, ...sparings] };
  };
  const rolling = chosen.filter(({ kind }) => rolloutKinds.includes(kind));
  return [
    ...rolling.filter((workload) => !backing.includes(workload)).map(rolloutOf),
    ...scenarios.filter(({ key }) => key.kind !== 'drain' && chosen.includes(key.workload)),
    ...rolling.filter((workload) => backing.includes(workload)).map(rolloutOf),
    { key: { kind: 'drain' }, run: drain },
  ];
}

/** Throws if the project lacks the wanted one. Only a running project shows which workloads are backing services. */
function pickScenarios(
  all: readonly Scenario[],
  wanted: ScenarioKey | undefined,
  workloads: readonly AppliedObject[],
): readonly Scenario[] {
  const picked = all.filter(({ key }) => isSameScenario(key, wanted ?? key));
  if (wanted === undefined || picked.length > 0) return picked;
  const names = all.map(({ key }) => nameOfScenario(key, workloads)).join(', ');
  throw new MessageError(
    message('This trial has no scenario {0}. Its scenarios are: {1}', nameOfScenario(wanted, workloads), names),
  );
}

/** A pod that may end is a task, like a Job. */
const isWorkload = (object: KubernetesObject): boolean =>
  workloadResources.has(object.kind ?? '') &&
  ['v1', 'apps/v1'].includes(object.apiVersion ?? '') &&
  (object.kind !== 'Pod' || (object as Pod).spec.restartPolicy === 'Always');

const publish = ({ url, object, workloads }: Target): TrialTarget => ({ url, object, workloads });

function describeSilence(
  app: TrialApp,
  chosen: readonly AppliedObject[],
  targets: readonly Target[],
): readonly Message[] {
  const names = chosen
    .filter(
      (workload) => app.podsOf(workload).length > 0 && !targets.some(({ workloads }) => workloads.includes(workload)),
    )
    .map(({ name }) => name);
  return names.length === 0
    ? []
    : [message('The trial sent no requests to {0}. A loss there shows only if a caller fails.', names.join(', '))];
}
