import type { Place } from './place.ts';

/** The experiments that judge the course's project. */
const trialNames = ['page', 'entry', 'ingress', 'data', 'release', 'isolation', 'load', 'drain'] as const;
export type TrialName = (typeof trialNames)[number];

/** Reads the name of a trial. Throws LessonError. */
export function parseTrialName(place: Place): TrialName {
  return trialNames.find((name) => name === place.value) ?? place.fail(`a trial is one of ${trialNames.join(', ')}`);
}
