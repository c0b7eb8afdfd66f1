import type { GraphMoment } from './past.ts';

/** The changes of one command follow each other within this time. */
export const togetherMs = 1500;

/**
 * The change that tells most about the user's latest command. A file has several objects, and its last workload sets
 * off more than the others do.
 */
export function mainChangeOf(moments: readonly GraphMoment[]): GraphMoment | undefined {
  const changes = moments.filter(({ type }) => type === 'change');
  const first = changes.findLastIndex((change, at) => !isOfSameCommand(changes[at - 1], change));
  return changes.slice(first).findLast(({ makesPods }) => makesPods) ?? changes.at(-1);
}

const isOfSameCommand = (before: GraphMoment | undefined, { command, timeMs }: GraphMoment): boolean =>
  before !== undefined && command !== undefined && before.command === command && timeMs - before.timeMs <= togetherMs;
