import { addTo, differenceReason } from '../../base/index.ts';
import { type Pod, resourceRefs } from '../../kubernetes/api/index.ts';
import { containerDifferences } from '../../kubernetes/portability/index.ts';
import { titleOfRef } from '../apply/index.ts';
import type { Run } from '../run/run.ts';
import type { WorkloadState } from './workload-state.ts';

/** Prints where a real node would treat the app's pods otherwise. The API server has warned of the manifests already. */
export async function printPodDifferences({ cluster, onEvent }: Run, states: readonly WorkloadState[]): Promise<void> {
  const { items } = await cluster.client
    .resource(resourceRefs.Event)
    .list({ fieldSelector: `reason=${differenceReason}` });
  const eventsByPod = new Map<string, string[]>();
  for (const { involvedObject, message = '' } of items) addTo(eventsByPod, involvedObject.uid ?? '', message);

  // A pod is often ready before its events are written, so what its spec shows is read there.
  const notesOf = (pod: Pod): readonly string[] => [
    ...pod.spec.containers
      .flatMap((container) => containerDifferences(pod, container, undefined))
      .map(({ text }) => text),
    ...(eventsByPod.get(pod.metadata.uid) ?? []),
  ];
  const lines = states.flatMap(({ ref, pods }) => pods.flatMap(notesOf).map((text) => `${titleOfRef(ref)}: ${text}\n`));
  for (const text of new Set(lines)) onEvent({ type: 'output', text });
}
