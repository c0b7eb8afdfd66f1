import { hunksOf, stepsBetweenTexts } from '../../../../base/index.ts';
import type { SourcePlace } from '../../../../formats/index.ts';
import type { Finding, FindingFix, ScenarioRecord, ScenarioResult } from '../../../../formats/messages/index.ts';
import type { FindingView, FixView, ScenarioView } from '../../../protocol/index.ts';
import { shownPath } from '../../editing/targets/target-names.ts';
import type { ScenarioState } from './trial-state.ts';

/** What the page gets of a scenario. lessonTitles: by `LESSON` and by `LESSON/STEP`. */
export function viewOfScenario(scenario: ScenarioState, lessonTitles: ReadonlyMap<string, string>): ScenarioView {
  const { key, pending, result, targets, staleness, before, isStopped } = scenario;
  if (pending !== undefined || result === undefined) {
    const ended = isStopped ? 'stopped' : 'not-run';
    const state = pending === undefined ? ended : pending.record === undefined ? 'waiting' : 'running';
    return { key, state, targets, ...pending, findings: [], notes: [], before: measurementsOf(result) };
  }

  const findings = result.findings.map(({ weakness, measurement, cause }: Finding): FindingView => {
    return {
      weakness,
      measurement,
      sentence: cause?.sentence,
      advice: cause?.advice,
      place: cause?.place && sayPlace(cause.place),
      lessonTitle: cause?.lesson && sayStep(cause.lesson, lessonTitles),
      fix: cause?.fix && staleness === undefined ? viewOfFix(cause.fix) : undefined,
    };
  });
  const { verdict, record, notes } = result;
  const lost = before && compareLosses(before.record, record);
  return { key, state: verdict, staleness, targets, record, findings, notes, before: measurementsOf(before), lost };
}

/** `k8s/app.yaml:17` */
export const sayPlace = ({ file, line }: Pick<SourcePlace, 'file' | 'line'>): string => `${shownPath(file)}:${line}`;

/** `PID 1 and SIGTERM (Probes)`. The step comes first, because the lesson may be about something else. */
function sayStep(stepId: string, titles: ReadonlyMap<string, string>): string | undefined {
  const [lessonId = ''] = stepId.split('/');
  const [lesson, step] = [titles.get(lessonId), titles.get(stepId)];
  return step === undefined || stepId === lessonId ? lesson : `${step} (${lesson})`;
}

const measurementsOf = (result: ScenarioResult | undefined): ScenarioView['before'] =>
  result?.findings.map(({ measurement }) => measurement) ?? [];

function compareLosses(before: ScenarioRecord, after: ScenarioRecord): ScenarioView['lost'] {
  if (before.requests.length === 0 || after.requests.length === 0) return undefined;
  const lostIn = ({ requests }: ScenarioRecord): number => requests.filter(({ isLost }) => isLost).length;
  return { before: lostIn(before), after: lostIn(after) };
}

function viewOfFix({ title, edits, sideEffects }: FindingFix): FixView {
  const hunks = edits.flatMap(({ file, before, after }) =>
    Array.from(hunksOf(stepsBetweenTexts(before, after), 0), (hunk) => ({
      place: sayPlace({ file, line: hunk.after.start + 1 }),
      lines: hunk.steps,
    })),
  );
  return { title, hunks, sideEffects };
}
