import { isOfLabNginx, loadBalancerFinalizer, serverText } from '../../base/index.ts';
import { ControlLoop } from '../../control-plane/controllers/shared/index.ts';
import { namespaces, oldestFirst, type Service, services } from '../../kubernetes/api/index.ts';
import { ipAddressPools } from '../../kubernetes/api/metallb/index.ts';
import { objectKey, objectReference, unlessGone } from '../../kubernetes/client/index.ts';
import { controllerContext } from '../shared/controller-context.ts';
import type { AddOnContext } from '../shared/define-add-on.ts';
import type { InCluster } from '../shared/in-cluster.ts';
import { allocate, type Allocation } from './allocator.ts';
import { readPools } from './validation.ts';

const collectMs = 100;

/** Keeps the status of LoadBalancer Services in line with the pools. MetalLB: controller/service.go. */
export function assignAddresses(context: AddOnContext<'lb-class'>, cluster: InCluster): Promise<void> {
  const { flags, disposables, log } = context;
  const { client, informers, namespace } = cluster;
  const loop = disposables.add(new ControlLoop(controllerContext(context, cluster, 'metallb-controller')));
  const [serviceInformer, namespaceInformer] = [informers.informer(services), informers.informer(namespaces)];
  const poolInformer = informers.informer(ipAddressPools, { namespace });
  /** The problems of the last pass, and of this one. Each is reported once. */
  let [known, found] = [new Set<string>(), new Set<string>()];
  return loop.runOnChange([serviceInformer, namespaceInformer, poolInformer], collectMs, assignAll);

  async function assignAll(): Promise<void> {
    [known, found] = [found, new Set()];
    const pools = readPools(poolInformer.lister.list(), (problem) => isNew(problem) && log(problem));
    const own = serviceInformer.lister.list().filter(isOwn).sort(oldestFirst);
    const allocations = allocate(own, pools, (name) => namespaceInformer.lister.getByKey(name)?.metadata.labels);
    const errors: unknown[] = [];
    for (const [service, allocation] of allocations)
      await assign(service, allocation).catch((error: unknown) => errors.push(error));
    if (errors.length > 0) throw errors[0];
  }

  function isNew(problem: string): boolean {
    found.add(problem);
    return !known.has(problem);
  }

  /** The built-in load balancer removes its finalizer when it hands a Service over. */
  function isOwn(service: Service): boolean {
    const { type, loadBalancerClass = '' } = service.spec;
    const isBuiltIn = isOfLabNginx(service) || service.metadata.finalizers?.includes(loadBalancerFinalizer);
    return type === 'LoadBalancer' && loadBalancerClass === flags['lb-class'] && !isBuiltIn;
  }

  async function assign(service: Service, allocation: Allocation): Promise<void> {
    const tell = (type: 'Normal' | 'Warning', reason: string, message: string): void =>
      loop.context.recorder.event(objectReference(services, service), type, reason, message);
    if ('problem' in allocation && isNew(`${service.metadata.uid} ${allocation.problem}`)) {
      const message = `Failed to allocate IP for "${objectKey(service)}": ${allocation.problem}`;
      tell('Warning', 'AllocationFailed', message);
      log(message);
    }
    const ip = 'ip' in allocation ? allocation.ip : undefined;
    if (ip === service.status?.loadBalancer?.ingress?.[0]?.ip) return;
    const status = { ...service.status, loadBalancer: ip === undefined ? {} : { ingress: [{ ip }] } };
    await unlessGone(client.resource(services).updateStatus({ ...service, status }));
    if ('problem' in allocation) return;
    log(`Assigned ${ip} of the pool ${allocation.pool} to ${objectKey(service)}`);
    tell('Normal', 'IPAllocated', `Assigned IP ["${ip}"]`);
    tell(
      'Normal',
      'LabDifference',
      serverText("{0} exists only for the lab's terminal, nodes and pods. {1}", ip, browserAdvice(service)),
    );
  }
}

function browserAdvice({ spec }: Service): string {
  const addresses = (spec.ports ?? []).flatMap(({ port, nodePort, protocol }) =>
    protocol === 'TCP' && nodePort ? `localhost:${nodePort} for port ${port}` : [],
  );
  return serverText('In a browser, use {0}.', addresses.join(', ') || 'kubectl port-forward');
}
