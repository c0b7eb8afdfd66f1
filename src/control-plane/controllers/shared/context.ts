import type { Disposable, MetricsRegistry } from '../../../base/index.ts';
import type { Client, EventRecorder, InformerFactory, RunWorkersOptions } from '../../../kubernetes/client/index.ts';
import type { Clock, Random } from '../../../platform/index.ts';

/** What each controller gets. It writes with its own identity, and reads from informers that all controllers share. */
export interface ControllerContext {
  readonly client: Client;
  readonly informers: InformerFactory;
  readonly recorder: EventRecorder;
  readonly clock: Clock;
  readonly random: Random;
  readonly metrics: MetricsRegistry;
  /** If set, a pod that stops serving stays an endpoint until this calls `remove`. */
  readonly scheduleEndpointRemoval?: ((remove: () => void) => Disposable) | undefined;
  /** Works on the keys of a queue, with this controller's clock, log and metrics. */
  readonly runWorkers: <K>(options: Omit<RunWorkersOptions<K>, 'clock' | 'metrics'>) => Disposable;
  /** Called for the log after each failed pass, and for anything that a controller could not do. */
  readonly onError: (key: string, error: unknown) => void;
}

/** Starts a controller. Its informers may sync later. dispose ends it and leaves no timer. */
export type StartController = (context: ControllerContext) => Disposable;
