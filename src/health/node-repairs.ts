import type { Fault } from '../api/index.ts';
import { type Message, message } from './message.ts';
import type { Fix } from './reason.ts';
import type { HealthView } from './viewed-objects.ts';

/** A reason has three fixes at most, and one of them describes the node. */
const repairsMax = 2;

/** Buttons that end the lab's active Faults of these types on a node, in this order. Other clusters have none. */
export function nodeRepairs(node: string, types: readonly string[], view: HealthView): readonly Fix[] {
  if (view.isOtherCluster === true) return [];
  const active = [...(view.list('Fault') ?? [])].filter(
    ({ spec, status }) => spec.node === node && status?.phase === 'Active' && titleOf(spec) !== undefined,
  );
  return types
    .flatMap((type): Fix[] => {
      const alike = active.filter(({ spec }) => spec.type === type);
      const title = alike[0] && titleOf(alike[0].spec);
      return title ? [{ kind: 'endFaults', title, names: alike.map(({ metadata }) => metadata.name) }] : [];
    })
    .slice(0, repairsMax);
}

/** Undefined if the fault does not change the node's conditions. */
function titleOf({ type, node = '', peer, component }: Fault['spec']): Message | undefined {
  switch (type) {
    case 'NodeStopped':
      return message('Switch {0} on again', node);
    case 'NetworkCut':
      return peer === undefined ? message('Connect {0} to the control plane again', node) : undefined;
    case 'ComponentStopped':
      return component === 'kubelet' ? message('Manage the containers of {0} again (kubelet)', node) : undefined;
    case 'MemoryPressure':
      return message('Free the memory of {0}', node);
    case 'DiskPressure':
      return message('Free the disk of {0}', node);
    case 'PIDPressure':
      return message('Free the process numbers (PIDs) of {0}', node);
    default:
      return undefined;
  }
}
