import { selectorAt } from './shared/check-fields.ts';
import type { CheckKind } from './shared/check-kind.ts';
import { missing, passed } from './shared/check-result.ts';
import { type ClusterView, objectsOf } from './shared/cluster-view.ts';
import type { BaseCheck } from '../lesson-check.ts';

/** There is a new PacketTrace with these labels, of a pod or Service in the namespace. */
export interface PacketCheck extends BaseCheck {
  readonly labelSelector: string;
}

const packetKind = { group: 'lab.drydock.dev', resource: 'packettraces' } as const;

export const packetCheck: CheckKind<PacketCheck> = {
  fields: [],
  parse: (place) => ({ labelSelector: selectorAt(place.at('packet')) }),
  watch: () => [packetKind],
  baseline: packetUids,
  onRestart: 'reset',
  isObservation: () => true,
  evaluate(check, view, { seen }) {
    return packetUids(check, view).some((uid) => !seen.includes(uid))
      ? passed
      : missing('The network has seen no such packet yet.');
  },
};

function packetUids({ namespace, labelSelector }: PacketCheck, view: ClusterView): readonly string[] {
  const packets = { ...packetKind, name: undefined, labelSelector: `${labelSelector},namespace=${namespace}` };
  return objectsOf(view, packets, namespace).map(({ metadata }) => metadata.uid);
}
