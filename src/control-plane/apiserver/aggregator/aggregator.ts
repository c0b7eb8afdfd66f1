import { type Disposable, DisposableStore, type Listen } from '../../../base/index.ts';
import type { ApiRequest, Transport } from '../../../kubernetes/client/index.ts';
import type { Clock } from '../../../platform/index.ts';
import type { UserInfo } from '../attributes.ts';
import type { Outbound } from '../outbound-types.ts';
import type { ResourceTable } from '../served-resources.ts';
import type { ResourceCache } from '../watchcache/index.ts';
import { startAutoRegistration } from './auto-registration.ts';
import { startAvailability } from './availability.ts';
import { type BuiltInServer, readRemote } from './read-remote.ts';
import { RemoteApiServices, type RemoteGroupVersion } from './remote-api-services.ts';
import { type RemoteTarget, targetOf } from './remote-caller.ts';

/** Where a request for another server's API goes: to that server, or nowhere if it can't be reached. */
export type AggregatedRoute =
  { readonly type: 'proxy'; readonly target: RemoteTarget } | { readonly type: 'unavailable' };

/** The group versions that other servers serve. */
export interface Aggregator {
  /** False if no other server serves anything. */
  readonly isUsed: boolean;
  /** Returns undefined if this server serves the group version itself. */
  route(group: string, version: string): AggregatedRoute | undefined;
  /** Ask `route` first: an APIService replaces a built-in server. */
  builtIn(group: string, version: string): BuiltInServer | undefined;
  /** How a component in this process reads a metrics API. Undefined for resources that this server serves itself. */
  metricsReader(request: ApiRequest): ((user: UserInfo) => Promise<object>) | undefined;
  all(): readonly RemoteGroupVersion[];
  readonly onChange: Listen<void>;
}

export interface AggregatorOptions {
  readonly clock: Clock;
  readonly outbound: Outbound;
  readonly resources: ResourceTable;
  readonly transport: () => Transport;
  /** By group/version. */
  readonly builtIn: ReadonlyMap<string, BuiltInServer>;
  cacheOf(group: string, resource: string): ResourceCache;
  /** Waits until this server serves all that other servers on its store do. */
  readonly catchUp: () => Promise<void> | undefined;
}

/** An aggregator that starts to watch its APIServices with start(). Kubernetes: kube-aggregator, APIAggregator. */
export interface RunningAggregator extends Aggregator {
  start(checksAvailability: boolean): Disposable;
}

/** Makes the aggregator, which knows all APIServices. Kubernetes: kube-aggregator/pkg/apiserver. */
export function createAggregator(options: AggregatorOptions): RunningAggregator {
  const { clock, outbound, catchUp, resources, transport, builtIn, cacheOf } = options;
  const apiServices = cacheOf('apiregistration.k8s.io', 'apiservices');
  const services = cacheOf('', 'services');
  const endpointSlices = cacheOf('discovery.k8s.io', 'endpointslices');
  const remotes = new RemoteApiServices(apiServices);
  return {
    get isUsed() {
      return remotes.isUsed;
    },
    route(group, version) {
      const remote = remotes.find(group, version);
      if (remote === undefined) return undefined;
      if (!remote.isAvailable) return { type: 'unavailable' };
      const target = targetOf(remote.apiService, services);
      return 'message' in target ? { type: 'unavailable' } : { type: 'proxy', target };
    },
    builtIn: (group, version) => builtIn.get(`${group}/${version}`),
    metricsReader(request) {
      const { group, version } = request;
      if (!group.endsWith('metrics.k8s.io')) return undefined;
      const route = this.route(group, version);
      if (route !== undefined)
        return (user) => readRemote(outbound, route.type === 'proxy' ? route.target : undefined, user, request);
      const server = this.builtIn(group, version);
      return server && (() => server.read(request));
    },
    all: () => remotes.all(),
    onChange: remotes.onChange,
    start(checksAvailability) {
      const running = new DisposableStore();
      running.add(startAutoRegistration(resources, apiServices, transport(), catchUp));
      if (checksAvailability)
        running.add(
          startAvailability({
            clock,
            outbound,
            transport: transport(),
            apiServices,
            services,
            endpointSlices,
            remotes,
          }),
        );
      return running;
    },
  };
}
