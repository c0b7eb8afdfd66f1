export { type Drain, drainNode } from './drain-node.ts';
export { setCordon, trialLabel } from './cordon.ts';
export { isRolledOut, isServing, wantedPodsOf } from './rollout-state.ts';
