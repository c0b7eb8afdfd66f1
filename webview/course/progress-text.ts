import type { CourseLessonView } from '../../src/editor/protocol/index.ts';
import { translate } from '../shared/translate.ts';

type Entry = Pick<CourseLessonView, 'state' | 'minutes' | 'isBrokenCluster'>;

/** A longer time is given in hours. */
const minutesMax = 90;

/** Says how many lessons and broken clusters are done. */
export function describeDone(entries: readonly Entry[]): string {
  const doneAndTotal = (isBrokenCluster: boolean) => {
    const all = entries.filter((entry) => entry.isBrokenCluster === isBrokenCluster);
    return [all.filter(({ state }) => state === 'done').length, all.length];
  };
  return translate(
    '{0} of {1} lessons and {2} of {3} broken clusters done.',
    ...doneAndTotal(false),
    ...doneAndTotal(true),
  );
}

/** Says how long the rest takes. Undefined if all is done. */
export function describeTimeLeft(entries: readonly Entry[]): string | undefined {
  const minutes = entries.reduce((sum, entry) => sum + (entry.state === 'done' ? 0 : entry.minutes), 0);
  if (minutes === 0) return undefined;
  return minutes > minutesMax
    ? translate('About {0} hours to go.', Math.round(minutes / 60))
    : translate('About {0} minutes to go.', minutes);
}

/** Says how long the core path is, and how much of it is done. */
export function describeCorePath(entries: readonly Entry[]): string {
  const halfHours = Math.round(entries.reduce((sum, { minutes }) => sum + minutes, 0) / 30);
  const doneCount = entries.filter(({ state }) => state === 'done').length;
  return translate(
    'The core path has what a beginner needs, in about {0} hours. {1} of {2} done.',
    halfHours / 2,
    doneCount,
    entries.length,
  );
}
