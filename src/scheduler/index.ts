export { Decisions } from './decisions.ts';
export { type Scheduler, type SchedulerOptions, startScheduler } from './scheduler.ts';
export { createSimulator, type Simulation, type Simulator } from './simulation.ts';
