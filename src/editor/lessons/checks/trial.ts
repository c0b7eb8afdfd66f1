import type { CheckKind } from './shared/check-kind.ts';
import { missing } from './shared/check-result.ts';
import { coreObject, podKind } from './shared/cluster-view.ts';
import type { BaseCheck } from '../lesson-check.ts';
import { parseTrialName, type TrialName } from '../trial-names.ts';

/** The latest run of this trial of the project has passed. */
export interface TrialCheck extends BaseCheck {
  readonly trial: TrialName;
}

export const trialCheck: CheckKind<TrialCheck> = {
  fields: [],
  parse: (place) => ({ trial: parseTrialName(place.at('trial')) }),
  watch: () => [podKind],
  needs: () => ['web', 'api', 'db'].map((name) => coreObject('services', name)), // the project's three tiers
  evaluate({ trial }, view) {
    const phase = view.project?.state.reports.get(trial)?.phase;
    if (phase === 'failed') return missing('The trial has failed. Fix the cause, and run it again.');
    return { passed: phase === 'passed' };
  },
  describeUnmet: ({ trial }, view) =>
    view.project?.state.reports.get(trial)?.phase === 'running'
      ? undefined
      : { ...missing('The trial has no result yet.'), isWaiting: true },
};
