// Differences from the original, beyond those in the manual:
// - A Parallel StatefulSet creates no more pods while 500 of its pods, or of their claims, wait for a node.
// - A StatefulSet whose Service has been missing for 5 s gets an extra `MissingService` warning. Its pods are still
//   created.
// - A CronJob always reports MissSchedule after `startingDeadlineSeconds`. Upstream usually skips silently.
// - Upstream can briefly exceed `maxSurge` or a quota while its caches lag. The lab waits for its caches.
// - The EndpointSlices of a Service with a selector have only IPv4 addresses. Mirrored slices leave out a subset's
//   addresses beyond 1,000, without an Event.
// - Type errors in a ValidatingAdmissionPolicy are found only for built-in kinds.
// - A leader that loses its Lease stops its work and becomes a candidate again. Upstream ends the process.
import { type Disposable, DisposableStore, MetricsRegistry } from '../../base/index.ts';
import {
  type Candidate,
  createClient,
  createEventRecorder,
  createInformerFactory,
  runLeaderElection,
  runWorkers,
  type Transport,
} from '../../kubernetes/client/index.ts';
import { controllerList, type ControllerNeeds } from './controller-list.ts';
import type { ControllerContext } from './shared/context.ts';

export type { ControllerContext, StartController } from './shared/context.ts';
export { swapTaints } from './shared/taints.ts';
export * from './bootstrap/tokens.ts';
export type { CertificateSigner } from './certificates/index.ts';
export type { ServedResource, ServedResources } from './shared/served-resources.ts';

/** The user that a controller is for the API server. */
export interface ControllerUser {
  readonly name: string;
  readonly groups: readonly string[];
}

export interface ControllersOptions extends ControllerNeeds, Pick<ControllerContext, 'scheduleEndpointRemoval'> {
  /** Returns a connection to the API server with the identity of user. */
  readonly transportFor: (user: ControllerUser) => Transport;
  /** The controllers work only while this candidate leads in the Lease kube-system/kube-controller-manager. */
  readonly candidate?: Candidate;
  /** Where the controllers count what they do. */
  readonly metrics?: MetricsRegistry;
  /** The names of the controllers that run, for example deployment. Default: all. */
  readonly only?: readonly string[];
  /** Kubernetes: --controllers. Default: all are. */
  readonly isEnabled?: (name: string) => boolean;
  /** Called after each failed pass. The controllers try again on their own. */
  readonly onError?: (controller: string, key: string, error: unknown) => void;
}

/** Runs the controllers with one set of informers. Each writes as itself. Kubernetes: kube-controller-manager. */
export function startControllers(options: ControllersOptions): Disposable {
  const { world, candidate } = options;
  if (candidate === undefined) return runControllers(options);
  return runLeaderElection({
    client: createClient(options.transportFor(managerUser)),
    clock: world.clock,
    random: world.random,
    namespace: 'kube-system',
    name: 'kube-controller-manager',
    ...candidate,
    lead: () => runControllers(options),
  });
}

/** Upstream's names of the queues in /metrics, where they differ from the controller's name. */
const queueNames: Readonly<Record<string, string>> = {
  endpoints: 'endpoint',
  endpointslice: 'endpoint_slice',
  endpointslicemirroring: 'endpoint_slice_mirroring',
  'horizontal-pod-autoscaler': 'horizontalpodautoscaler',
  replicationcontroller: 'replicationmanager',
  'service-lb': 'service',
  'ttl-after-finished': 'ttl_jobs_to_delete',
};

const managerUser: ControllerUser = { name: 'system:kube-controller-manager', groups: ['system:authenticated'] };

function serviceAccountUser(account: string): ControllerUser {
  return {
    name: `system:serviceaccount:kube-system:${account}`,
    groups: ['system:serviceaccounts', 'system:serviceaccounts:kube-system', 'system:authenticated'],
  };
}

function runControllers(options: ControllersOptions): Disposable {
  const { clock, random } = options.world;
  const { onError = () => undefined, metrics = new MetricsRegistry(), scheduleEndpointRemoval } = options;
  const disposables = new DisposableStore();
  const informers = disposables.add(
    createInformerFactory({
      client: createClient(options.transportFor(managerUser)),
      clock,
      onError: (ref, error) => onError('informer', ref.resource, error),
    }),
  );
  for (const entry of controllerList(options)) {
    const { name, account = `${name}-controller`, component = account, asManager, start } = entry;
    if (start === undefined || options.only?.includes(name) === false || options.isEnabled?.(name) === false) continue;
    const client = createClient(options.transportFor(asManager === true ? managerUser : serviceAccountUser(account)));
    const recorder = disposables.add(createEventRecorder({ client, clock, component }));
    const log = (key: unknown, error: unknown) => onError(name, String(key), error);
    const defaults = {
      clock,
      onError: log,
      metrics: { registry: metrics, name: queueNames[name] ?? name.replaceAll('-', '_') },
    };
    const tools = { client, informers, recorder, clock, random, metrics, scheduleEndpointRemoval, onError: log };
    disposables.add(start({ ...tools, runWorkers: (workers) => runWorkers({ ...defaults, ...workers }) }));
  }
  informers.start();
  return disposables;
}
