import type { DisposableStore } from '../../base/index.ts';
import type { ComputedResource } from '../../control-plane/apiserver/index.ts';
import type { Network } from '../../nodes/network/index.ts';
import type { Clock } from '../../platform/index.ts';
import { accessReportsOf } from './access-reports.ts';
import type { Machines } from './machines.ts';
import { PolledObjects } from './polled-objects.ts';
import { StaleInputs, type UserImages } from './stale-inputs.ts';

/** The resources that show what the kubelets know of their pods' inputs and their own, by name. */
export const podInputResources = (
  store: DisposableStore,
  machineClock: Clock,
  machines: () => Machines,
  network: Network,
  images: (() => UserImages) | undefined,
): readonly (readonly [string, ComputedResource])[] => [
  ['staleinputs.lab.drydock.dev', store.add(new StaleInputs(machineClock, () => machines().podInputs(), images))],
  ['accessreports.lab.drydock.dev', store.add(accessReportsOf(machineClock, machines, network))],
  ['nodeconfigs.lab.drydock.dev', store.add(nodeConfigsOf(machineClock, machines))],
];

function nodeConfigsOf(machineClock: Clock, machines: () => Machines): PolledObjects & ComputedResource {
  const objects = new PolledObjects(machineClock, () => machines().configs.loaded?.objects() ?? []);
  return Object.assign(objects, {
    beforeDelete: (name: string) => machines().configs.openIfExists(name),
    async delete(name: string) {
      await machines().configs.get(name)?.repair();
      objects.refresh();
    },
  });
}
