import { type Disposable, trialEndpointDelayMs } from '../../base/index.ts';
import { ComputerPorts, createStallFreeClock, type Sockets, type World } from '../../platform/index.ts';
import type { ClusterSpec } from './cluster-spec.ts';

/** The removal starts so much earlier, so that it always beats a preStop hook that is exactly as long as the delay. */
const headStartMs = 250;

/** How the temporary lab of a trial differs from the user's lab. */
export interface TrialConditions extends Disposable {
  readonly world: World;
  /** They all seem to open, and none does. So the lab's objects are the same whatever else runs on the computer. */
  readonly computerPorts: ComputerPorts;
  readonly spec: Pick<ClusterSpec, 'scheduleEndpointRemoval' | 'arpTimeoutMs'>;
}

/**
 * The lab's timers leave out the time in which its process stands still, so preStop hooks, grace periods and probes get
 * their full time. Only the removal of endpoints counts real time, as the timers of a pod's own program do. So a stall
 * never moves it behind any of them.
 */
export function createTrialConditions(world: World): TrialConditions {
  const clock = createStallFreeClock(world.clock);
  const sockets: Sockets = {
    ...world.sockets,
    listen: async (port) => ({ port, dispose: () => undefined }),
    isListening: async () => false,
  };
  return {
    world: { ...world, clock },
    computerPorts: new ComputerPorts({ clock, sockets }),
    spec: {
      scheduleEndpointRemoval: (remove) => world.clock.schedule(trialEndpointDelayMs - headStartMs, remove),
      arpTimeoutMs: 0, // a request for a pod that is gone must not look like one for a slow pod
    },
    dispose: () => clock.dispose(),
  };
}
