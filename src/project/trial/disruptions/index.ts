export { wantedPodsOf } from '../../observe/workload-state.ts';
export { type Drain, drainNode } from './drain-node.ts';
export { setCordon, trialLabel } from './cordon.ts';
export { isRolledOut, isServing } from './rollout-state.ts';
