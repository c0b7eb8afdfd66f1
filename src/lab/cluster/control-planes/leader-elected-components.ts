import type { Disposable, MetricsRegistry } from '../../../base/index.ts';
import { hasReason } from '../../../kubernetes/api/index.ts';
import type { ResourceTable, UserInfo } from '../../../control-plane/apiserver/index.ts';
import type { Candidate, Transport } from '../../../kubernetes/client/index.ts';
import { type ControllersOptions, startControllers } from '../../../control-plane/controllers/index.ts';
import { type SchedulerOptions, startScheduler } from '../../../control-plane/scheduler/index.ts';
import type { ComponentLog } from '../component-log.ts';

/** The components of which each control plane has one, and of which only the holder of a Lease works. */
export const leadingNames = ['kube-controller-manager', 'kube-scheduler'] as const;
export type LeadingName = (typeof leadingNames)[number];

/** What a component gets from its control plane. */
export interface ComponentContext {
  readonly transportFor: (user: UserInfo) => Transport;
  readonly resources: ResourceTable;
  readonly candidate: Candidate;
  readonly log: ComponentLog;
  readonly metrics: MetricsRegistry;
}

/** How to start each component. */
export type LeadingComponents = Readonly<Record<LeadingName, (context: ComponentContext) => Disposable>>;

interface Options {
  readonly world: ControllersOptions['world'];
  readonly controllers: Omit<ControllersOptions, 'world' | 'transportFor' | 'resources'>;
  readonly scheduler: Pick<SchedulerOptions, 'strategy' | 'decisions'>;
}

/** The controller manager and the scheduler, with the same settings on each control plane. */
export function leadingComponents({ world, controllers, scheduler }: Options): LeadingComponents {
  return {
    'kube-controller-manager'({ log, candidate, ...context }) {
      return startControllers({
        ...controllers,
        ...context,
        candidate: announcing(candidate, () => log.info('controllers started')),
        world,
        // Another writer was quicker. This is normal: the controller tries again.
        onError: (controller, key, error) =>
          log[hasReason(error, 'Conflict') ? 'info' : 'error'](`${controller} ${key}: ${String(error)}`),
      });
    },
    'kube-scheduler'({ log, transportFor, candidate, metrics }) {
      return startScheduler({
        ...scheduler,
        transport: transportFor({ name: 'system:kube-scheduler', groups: ['system:authenticated'] }),
        candidate: announcing(candidate, () => log.info('scheduler started')),
        world,
        metrics,
        onError: (error) => log.error(String(error)),
      });
    },
  };
}

/** A component starts to work only when it has its Lease. */
const announcing = (candidate: Candidate, announce: () => void): Candidate => ({
  ...candidate,
  onLeading(isLeading) {
    candidate.onLeading?.(isLeading);
    if (isLeading) announce();
  },
});
