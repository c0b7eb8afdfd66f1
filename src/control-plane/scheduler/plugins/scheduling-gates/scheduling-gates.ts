import { serverText } from '../../../../base/index.ts';
import type { SchedulerPlugin } from '../../framework/interface.ts';

/** Keeps a pod out of the queue until all its gates are removed. Kubernetes: plugins/schedulinggates. */
export const schedulingGates: SchedulerPlugin = {
  name: 'SchedulingGates',
  retryOn: [],
  preEnqueue({ pod: { spec } }) {
    const gates = spec.schedulingGates;
    if (gates === undefined || gates.length === 0) return undefined;
    return serverText("Remove {0} from the pod's spec.schedulingGates.", gates.map(({ name }) => name).join(' and '));
  },
};
