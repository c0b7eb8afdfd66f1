export { Decisions } from './decision-history.ts';
export { type Scheduler, type SchedulerOptions, startScheduler } from './scheduler.ts';
export { createSimulator, type Simulation, type Simulator } from './autoscaler-simulation.ts';
