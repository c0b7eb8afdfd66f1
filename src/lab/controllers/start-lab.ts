import { type Disposable, DisposableStore } from '../../base/index.ts';
import { type Client, createInformerFactory } from '../../kubernetes/client/index.ts';
import { type AutoscalerRunnerOptions, runAutoscaler } from './autoscaler/index.ts';
import { type ClockRunnerOptions, runClock } from './clock.ts';
import { type FaultRunnerOptions, runFaults } from './faults.ts';
import { type MachineRunnerOptions, runMachines } from './follow-machines.ts';

type Options = Omit<
  AutoscalerRunnerOptions & ClockRunnerOptions & FaultRunnerOptions & MachineRunnerOptions,
  'informers'
> & {
  readonly client: Client;
};

/** Carries out the objects with which users change the lab itself: Machine, Fault, Clock and ClusterAutoscaler. */
export function startLab(options: Options): Disposable {
  const { client, clock, onError } = options;
  const parts = new DisposableStore();
  const informers = parts.add(createInformerFactory({ client, clock, onError: (_ref, error) => onError(error) }));
  for (const run of [runMachines, runFaults, runClock, runAutoscaler]) parts.add(run({ ...options, informers }));
  informers.start();
  return parts;
}
