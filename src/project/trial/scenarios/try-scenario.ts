import { type Disposable, type Message, message, MessageError } from '../../../base/index.ts';
import {
  isSameObject,
  type ScenarioRecord,
  type ScenarioResult,
  type TrialEvent,
  type Weakness,
} from '../../../formats/messages/index.ts';
import { describeWeakness } from '../../../why/index.ts';
import type { Explain } from '../findings/explainer.ts';
import { measureCalm, restoreCalm } from './calm.ts';
import type { Target } from './choose-targets.ts';
import { type Scenario, type ScenarioOutcome, ScenarioRun } from './scenario.ts';
import type { TrialApp } from './trial-app.ts';

/** The calm app, and who hears about it. */
export interface Stage {
  readonly app: TrialApp;
  readonly targets: readonly Target[];
  readonly explain: Explain;
  onEvent(event: TrialEvent): void;
}

/** One run of a scenario. Its findings include those of its doubts. */
interface Attempt extends Pick<ScenarioResult, 'record' | 'findings'> {
  readonly outcome: ScenarioOutcome;
}

/** A doubt has to recur so often. */
const repetitions = 2;
const progressMs = 1000;
/** A record begins with the undisturbed app, so that its picture shows what the disruption changes. */
const leadMs = 500;

/**
 * Runs a scenario, and gives its verdict. What a busy computer could have caused counts only if it recurs in each
 * repetition, and a loss only if the undisturbed app then loses nothing in as long a time. Rejects if it does. Beside a
 * certain weakness, a doubt is only a note.
 */
export async function tryScenario(stage: Stage, scenario: Scenario): Promise<ScenarioResult> {
  const { app, targets } = stage;
  const first = await attempt(stage, scenario, true);
  const { weaknesses, doubts: all = [], isUntried } = first.outcome;
  let last = first;
  const isCertain = weaknesses.length > 0;
  let doubts = isCertain ? [] : all;
  for (let count = 0; count < repetitions && doubts.length > 0; count++) {
    stage.onEvent({ type: 'step', title: message('Repeating the scenario, to rule out a busy computer') });
    await restoreCalm(app, targets);
    last = await attempt(stage, scenario, false);
    const again = [...last.outcome.weaknesses, ...(last.outcome.doubts ?? [])];
    doubts = doubts.filter((doubt) => again.some((other) => isAlike(doubt, other)));
  }

  if (doubts.some(({ type }) => type === 'lost-requests')) {
    await restoreCalm(app, targets);
    const loss = await measureCalm(app, targets, first.record.durationMs);
    if (loss !== undefined) throw new MessageError(loss);
  }

  const counted = [...weaknesses, ...doubts];
  const counts = (weakness: Weakness): boolean => counted.some((other) => isAlike(weakness, other));
  const describe = isCertain ? describeUnrepeated : describeDropped;
  const hasFailed = counted.length > 0;
  const { record, outcome } = hasFailed ? first : last;
  return {
    record,
    verdict: hasFailed ? 'failed' : isUntried ? 'not-tried' : 'passed',
    findings: first.findings.filter(({ weakness }) => counts(weakness)),
    notes: [...outcome.notes, ...all.filter((doubt) => !counts(doubt)).map((doubt) => describe(record, doubt))],
  };
}

async function attempt(stage: Stage, scenario: Scenario, isExplained: boolean): Promise<Attempt> {
  const { app, targets, onEvent } = stage;
  const run = new ScenarioRun(app, targets, scenario.key);
  const report = (): Disposable => {
    onEvent({ type: 'progress', record: run.read() });
    return app.lab.clock.schedule(progressMs, () => (timer = report()));
  };
  let timer = report();
  try {
    await run.start();
    if (targets.length > 0) await run.clock.sleep(leadMs, run.signal);
    run.signal.throwIfAborted();
    const outcome = await scenario.run(run);
    const record = await run.finish();
    timer.dispose();

    const found = [...outcome.weaknesses, ...(outcome.doubts ?? [])];
    const findings = isExplained && found.length > 0 ? await stage.explain(record, found, targets) : [];
    await run.cleanUp();
    return { outcome, record, findings };
  } finally {
    timer.dispose();
    await run.stop();
  }
}

/** A finding may have only a share of its weakness. */
const isAlike = (one: Weakness, other: Weakness): boolean =>
  one.type === other.type && isSameObject(one.workload, other.workload);

const describeDropped = ({ key }: ScenarioRecord, doubt: Weakness): Message =>
  message('{0} That did not recur in a repetition, so it does not count.', describeWeakness(key, doubt));

const describeUnrepeated = ({ key }: ScenarioRecord, doubt: Weakness): Message =>
  message(
    '{0} A busy computer could have caused that, so it does not count yet. Fix the rest, and try again.',
    describeWeakness(key, doubt),
  );
