export { trialCommand } from './command/trial-command.ts';
export { runTrial, type TrialHost, type TrialOptions } from './run-trial.ts';
