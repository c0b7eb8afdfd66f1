/** What a window knows of its trial. Each function returns a new state, and keeps the scenarios that have not changed. */
import type { Message } from '../../../../base/index.ts';
import {
  isSameScenario,
  type ScenarioKey,
  type ScenarioRecord,
  type ScenarioResult,
  type TrialEvent,
  type TrialResult,
  type TrialTarget,
} from '../../../../formats/messages/index.ts';
import type { Staleness, TrialStatus } from '../../../protocol/index.ts';

/** A whole trial, and the scenarios that were repeated since. */
export interface TrialState {
  readonly status: TrialStatus;
  readonly step?: Message | undefined;
  readonly problem?: TrialResult['problem'];
  readonly scenarios: readonly ScenarioState[];
  /** The index of the scenario that was last tried alone. */
  readonly repeated?: number | undefined;
  /** The results of the trial before this one. */
  readonly earlier: readonly ScenarioResult[];
  /** Those of the lab that runs now. */
  readonly targets: readonly TrialTarget[];
  readonly notes: readonly Message[];
}

/** One scenario. While it is repeated, it still has its last result. */
export interface ScenarioState {
  readonly key: ScenarioKey;
  /** Present until the running trial has its result. It has a record once it has begun. */
  readonly pending?: { readonly record?: ScenarioRecord; readonly targets: readonly TrialTarget[] } | undefined;
  readonly result?: ScenarioResult | undefined;
  /** The trial has ended while it ran. */
  readonly isStopped?: boolean;
  /** Those that the result's requests refer to. */
  readonly targets: readonly TrialTarget[];
  readonly staleness?: Staleness | undefined;
  /** The result before that one. */
  readonly before?: ScenarioResult | undefined;
}

/** The state at the start of a whole trial. Its scenarios are compared with those of `last`. */
export function beginTrial(last?: TrialState): TrialState {
  const earlier = last?.scenarios.flatMap(({ result }) => result ?? []) ?? [];
  return { status: 'running', scenarios: [], earlier, targets: [], notes: [] };
}

/** The state at the start of one scenario's repeat. The files may have changed, so all results are old. */
export function beginRepeat(state: TrialState, repeated: number): TrialState {
  const { scenarios } = markStale(state, 'repeat');
  return {
    ...state,
    status: 'running',
    step: undefined,
    problem: undefined,
    repeated,
    scenarios: scenarios.map((each, index) => (index === repeated ? { ...each, pending: { targets: [] } } : each)),
  };
}

/** Marks all results as old. */
export function markStale(state: TrialState, staleness: Staleness): TrialState {
  const mark = (each: ScenarioState): ScenarioState =>
    each.result === undefined || each.staleness === 'edit' ? each : { ...each, staleness };
  return { ...state, scenarios: state.scenarios.map(mark) };
}

/** Follows the running trial. */
export function takeEvent(state: TrialState, event: TrialEvent): TrialState {
  switch (event.type) {
    case 'run':
      if (event.event.type === 'step') return { ...state, step: event.event.title };
      return event.event.type === 'note' ? addNotes(state, [event.event.text]) : state;
    case 'step':
      return { ...state, step: event.title };
    case 'planned': {
      const { targets } = event;
      const planned = event.scenarios.map((key) => ({ key, targets, pending: { targets } }));
      const scenarios = state.repeated === undefined ? planned : state.scenarios;
      return { ...state, step: undefined, targets, scenarios };
    }
    case 'progress': {
      const { record } = event;
      return changeScenario(state, record.key, (each) => ({ ...each, pending: { record, targets: state.targets } }));
    }
    case 'scenario': {
      const { result } = event;
      return changeScenario(state, result.record.key, ({ key, result: last }) => ({
        key,
        result,
        targets: state.targets,
        before: last ?? state.earlier.find(({ record }) => isSameScenario(record.key, key)),
      }));
    }
  }
}

/** The state after the last event. */
export function endTrial(state: TrialState, { verdict, problem, notes }: TrialResult): TrialState {
  const scenarios = state.scenarios.map((each) =>
    each.pending ? { ...each, pending: undefined, isStopped: each.pending.record !== undefined } : each,
  );
  const isWhole = scenarios.every(({ result, staleness }) => result !== undefined && staleness === undefined);
  return {
    ...addNotes(state, notes),
    status: verdict === 'passed' && !isWhole ? 'partial' : verdict,
    step: undefined,
    problem,
    scenarios,
  };
}

/** A repeat keeps the notes of the whole trial. */
const addNotes = (state: TrialState, notes: readonly Message[]): TrialState =>
  state.repeated === undefined ? { ...state, notes: [...state.notes, ...notes] } : state;

function changeScenario(
  state: TrialState,
  key: ScenarioKey,
  change: (scenario: ScenarioState) => ScenarioState,
): TrialState {
  const scenarios = state.scenarios.map((each) => (isSameScenario(each.key, key) ? change(each) : each));
  return { ...state, step: undefined, scenarios };
}
