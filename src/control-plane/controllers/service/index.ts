import {
  type Disposable,
  handovers,
  isOfLabNginx,
  type Listen,
  loadBalancerFinalizer as finalizer,
  type PortProblem,
  toDisposable,
} from '../../../base/index.ts';
import { type LoadBalancerStatus, sameValue, type Service, services } from '../../../kubernetes/api/index.ts';
import { objectReference, reconciled, type ReconcileResult, unlessGone } from '../../../kubernetes/client/index.ts';
import type { StartController } from '../shared/context.ts';
import { ControlLoop } from '../shared/control-loop.ts';
import { flagOf, type Installations, watchInstallations } from '../shared/installations.ts';
import type { ServedResources } from '../shared/served-resources.ts';
import { announcePools, type PoolRouter } from './address-pools.ts';

/** Another Service may give up a port without being deleted. */
const retryPortMs = 30_000;

/** Makes load balancers outside of the cluster. Kubernetes: cloudprovider.LoadBalancer. */
export interface LoadBalancerProvider extends PoolRouter {
  readonly address: string;
  /** Creates or updates the load balancer. Resolves with a problem or undefined for each port of the Service. */
  ensure(key: string, service: Service): Promise<readonly (BalancerProblem | undefined)[]>;
  remove(key: string): void;
  /** Why the computer does not give a load balancer this port for itself. */
  problemOf(port: number): PortProblem | undefined;
  /** Fires with the key of a Service for which `ensure` would give another answer now. */
  readonly onDidChange: Listen<string>;
}

interface BalancerProblem {
  /** Undefined if the port is open nevertheless. */
  readonly reason: string | undefined;
  readonly message: string;
}

/** True if the service controller has work with this Service. A class names another controller. */
export function involvesLoadBalancer(service: Service): boolean {
  return wantsLoadBalancer(service) || hasFinalizer(service);
}

/** Gives each Service of type LoadBalancer its address. Kubernetes: cloud-provider/controllers/service. */
export function serviceController(provider: LoadBalancerProvider): StartController {
  return (context) => {
    const { client, informers, recorder } = context;
    const loop = new ControlLoop(context);
    const informer = informers.informer(services);
    /** The Services that lack a port. */
    const incomplete = new Set<string>();
    const retryIncomplete = (): void => {
      for (const key of incomplete) loop.queue.add(key);
    };
    /** The warnings that each Service has got last. */
    const warned = new Map<string, string>();
    loop.add(provider.onDidChange((key) => loop.queue.add(key)));
    const onChange = (service: Service): void => {
      if (involvesLoadBalancer(service)) loop.enqueue(service);
    };
    loop.onChange(informer, onChange);
    const metalLb = watchInstallations(loop, handovers.metalLb, () => informer.lister.list().forEach(onChange));
    // One at a time: if two Services want one port, the first gets it.
    return loop.run(reconcile, { concurrency: 1 });

    async function reconcile(key: string): Promise<ReconcileResult> {
      await metalLb.known;
      const service = informer.lister.getByKey(key);
      incomplete.delete(key);
      if (service !== undefined && wantsLoadBalancer(service) && !isLeftToMetalLb(service, metalLb))
        return ensure(key, service);
      provider.remove(key);
      warned.delete(key);
      retryIncomplete();
      if (service === undefined || !hasFinalizer(service)) return reconciled;
      tell(service, 'Normal', 'DeletingLoadBalancer', 'Deleting load balancer');
      const finalizers = (service.metadata.finalizers ?? []).filter((each) => each !== finalizer);
      await write(service, finalizers, {});
      tell(service, 'Normal', 'DeletedLoadBalancer', 'Deleted load balancer');
      return reconciled;
    }

    async function ensure(key: string, service: Service): Promise<ReconcileResult> {
      const problems = await provider.ensure(key, service);
      const status = statusOf(service, provider.address, problems);
      const warnings = problemTexts(service, provider.address, problems);
      const isNew = !hasFinalizer(service) || !sameValue(status, service.status?.loadBalancer);
      if (isNew) {
        await write(service, [...new Set([...(service.metadata.finalizers ?? []), finalizer])], status);
        tell(service, 'Normal', 'EnsuringLoadBalancer', 'Ensuring load balancer');
      }
      if (isNew || warned.get(key) !== warnings.join())
        for (const text of warnings) tell(service, 'Warning', 'PortUnavailable', text);
      warned.set(key, warnings.join());
      if (isNew) tell(service, 'Normal', 'EnsuredLoadBalancer', 'Ensured load balancer');
      if (problems.every((problem) => problem?.reason === undefined)) return reconciled;
      incomplete.add(key);
      return { requeueAfterMs: retryPortMs };
    }

    /** The controller may write only the status, and the finalizers go along with it. */
    function write(service: Service, finalizers: readonly string[], loadBalancer: LoadBalancerStatus) {
      const next = {
        ...service,
        metadata: { ...service.metadata, finalizers },
        status: { ...service.status, loadBalancer },
      };
      return unlessGone(client.resource(services).updateStatus(next));
    }

    function tell(service: Service, type: 'Normal' | 'Warning', reason: string, message: string): void {
      recorder.event(objectReference(services, service), type, reason, message);
    }
  };
}

/** Follows MetalLB's pools while their definition is there. */
export function addressPoolController(resources: ServedResources, provider: LoadBalancerProvider): StartController {
  return (context) => {
    let running: Disposable | undefined;
    let known: string | undefined;
    const look = (): void => {
      const kinds = resources.all().flatMap(({ group, kind }) => (group === 'metallb.io' ? kind : []));
      const [hasPools, hasAdvertisements] = [kinds.includes('IPAddressPool'), kinds.includes('L2Advertisement')];
      if (known === `${hasPools} ${hasAdvertisements}`) return;
      known = `${hasPools} ${hasAdvertisements}`;
      running?.dispose();
      running = hasPools ? announcePools(context, provider, hasAdvertisements) : undefined;
      if (!hasPools) provider.setPools([], []).catch((error: unknown) => context.onError('', error));
    };
    const watching = resources.onChange(look);
    look();
    return toDisposable(() => {
      watching.dispose();
      running?.dispose();
    });
  };
}

/** The lab's own nginx stays on the user's computer, so that Ingresses and Gateways need no pool. */
function isLeftToMetalLb(service: Service, metalLb: Installations): boolean {
  return !isOfLabNginx(service) && metalLb.list().some((installation) => !flagOf(installation, 'lb-class'));
}

function wantsLoadBalancer({ metadata, spec }: Service): boolean {
  return spec.type === 'LoadBalancer' && spec.loadBalancerClass === undefined && !metadata.deletionTimestamp;
}

function hasFinalizer({ metadata }: Service): boolean {
  return metadata.finalizers?.includes(finalizer) === true;
}

function statusOf(
  { spec }: Service,
  ip: string,
  problems: readonly (BalancerProblem | undefined)[],
): LoadBalancerStatus {
  const ports = (spec.ports ?? []).map(({ port, protocol = 'TCP' }, index) => {
    const reason = problems[index]?.reason;
    return { port, protocol, ...(reason === undefined ? {} : { error: `lab.drydock.dev/${reason}` }) };
  });
  return { ingress: [{ ip, ipMode: 'Proxy', ports }] };
}

function problemTexts({ spec }: Service, ip: string, problems: readonly (BalancerProblem | undefined)[]): string[] {
  return (spec.ports ?? []).flatMap(({ port, protocol = 'TCP', nodePort }, index) => {
    const problem = problems[index];
    if (problem === undefined) return [];
    if (problem.reason === undefined) return [problem.message];
    const wayOut = protocol === 'TCP' && nodePort ? ` Use the node port instead: ${ip}:${nodePort}` : '';
    return [`The load balancer can't open port ${port}/${protocol}: ${problem.message}${wayOut}`];
  });
}
