import { formatTime, type NamespaceCondition } from '../../../kubernetes/api/index.ts';
import { messageOf } from '../../../base/index.ts';
import type { DeletionOutcome } from './content.ts';

/** The conditions that show the progress of a namespace's deletion. Kubernetes: status_condition_utils.go. */
export function deletionConditions(
  old: readonly NamespaceCondition[],
  outcome: DeletionOutcome,
  nowMs: number,
): readonly NamespaceCondition[] {
  const { remaining, finalizers, errors } = outcome;
  const failure = errors.map(messageOf).join(', ');
  const resourcesLeft = listOf(remaining, (name, count) => `${name} has ${count} resource instances`);
  const finalizersLeft = listOf(finalizers, (name, count) => `${name} in ${count} resource instances`);
  const wanted = [
    condition('NamespaceDeletionDiscoveryFailure', ['ResourcesDiscovered', 'All resources successfully discovered']),
    condition('NamespaceDeletionGroupVersionParsingFailure', [
      'ParsedGroupVersions',
      'All legacy kube types successfully parsed',
    ]),
    condition(
      'NamespaceDeletionContentFailure',
      ['ContentDeleted', 'All content successfully deleted, may be waiting on finalization'],
      errors.length > 0 && [
        'ContentDeletionFailed',
        `Failed to delete all resource types, ${errors.length} remaining: ${failure}`,
      ],
    ),
    condition(
      'NamespaceContentRemaining',
      ['ContentRemoved', 'All content successfully removed'],
      remaining.size > 0 && ['SomeResourcesRemain', `Some resources are remaining: ${resourcesLeft}`],
    ),
    condition(
      'NamespaceFinalizersRemaining',
      ['ContentHasNoFinalizers', 'All content-preserving finalizers finished'],
      finalizers.size > 0 && [
        'SomeFinalizersRemain',
        `Some content in the namespace has finalizers remaining: ${finalizersLeft}`,
      ],
    ),
  ];
  const now = formatTime(nowMs);
  return wanted.map((next) => {
    const before = old.find(({ type }) => type === next.type);
    const lastTransitionTime = before?.status === next.status ? (before.lastTransitionTime ?? now) : now;
    return before?.status === next.status && before.reason === next.reason && before.message === next.message
      ? before
      : { ...next, lastTransitionTime };
  });
}

type Text = readonly [reason: string, message: string];

/** The condition is true if there is a problem. */
function condition(type: string, allWell: Text, problem: Text | false = false): NamespaceCondition {
  const [reason, message] = problem || allWell;
  return { type, status: problem ? 'True' : 'False', reason, message };
}

const listOf = (counts: ReadonlyMap<string, number>, text: (name: string, count: number) => string) =>
  [...counts]
    .sort(([a], [b]) => (a < b ? -1 : 1))
    .map(([name, count]) => text(name, count))
    .join(', ');
