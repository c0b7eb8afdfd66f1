import { differenceReason } from '../../../../base/index.ts';
import { resourceRefs } from '../../../../kubernetes/api/index.ts';
import { titleOfRef } from '../../apply/index.ts';
import type { Run } from '../run.ts';
import type { WorkloadState } from './workload-state.ts';

/** Prints where a real node would treat the app's pods otherwise. The API server has warned of the manifests already. */
export async function printPodDifferences({ lab, onEvent }: Run, states: readonly WorkloadState[]): Promise<void> {
  const workloads = new Map(states.flatMap(({ ref, pods }) => pods.map(({ metadata }) => [metadata.uid, ref])));
  const { items } = await lab.client.resource(resourceRefs.Event).list({ fieldSelector: `reason=${differenceReason}` });
  const lines = items.flatMap(({ involvedObject, message }) => {
    const workload = workloads.get(involvedObject.uid ?? '');
    return workload === undefined ? [] : `${titleOfRef(workload)}: ${message}\n`;
  });
  for (const text of new Set(lines)) onEvent({ type: 'output', text });
}
