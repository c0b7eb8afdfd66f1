export { trialCommand } from './command/trial-command.ts';
export { createTrialLabStarter } from './lab/trial-lab.ts';
export { runTrial, type TrialHost, type TrialOptions } from './run-trial.ts';
