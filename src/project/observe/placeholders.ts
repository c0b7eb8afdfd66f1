import { type Message, message } from '../../base/index.ts';
import { placeholderDiagnosis, placeholdersOf } from '../../why/index.ts';
import { titleOfRef } from '../apply/index.ts';
import type { WorkloadState } from './workload-state.ts';

/** Names the workloads that run a placeholder, since those are ready and do nothing. */
export function describePlaceholders(states: readonly WorkloadState[]): readonly Message[] {
  const lines = states.flatMap(({ ref, pods }) =>
    Array.from(new Set(pods.flatMap(placeholdersOf).map(({ program }) => program)), (program) =>
      message('{0}: {1}', titleOfRef(ref), placeholderDiagnosis(program).sentence),
    ),
  );
  if (lines.length === 0) return [];
  return [
    ...lines,
    message('What needs a placeholder cannot work here. To use it, run the project on a real cluster.'),
  ];
}
