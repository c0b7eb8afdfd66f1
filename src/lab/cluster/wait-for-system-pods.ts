import { createDeferred, DisposableStore } from '../../base/index.ts';
import {
  type DaemonSet,
  daemonSets,
  type Deployment,
  deployments,
  isPodReady,
  type Pod,
  pods,
} from '../../kubernetes/api/index.ts';
import { createInformerFactory, onEveryChange } from '../../kubernetes/client/index.ts';
import type { BootedMachine } from './boot-machine.ts';
import type { Machines } from './machines.ts';
import type { ClusterAccess } from './node-config/types.ts';

const namespace = 'kube-system';
/** A stall is counted in ticks, so that time in which the process could not work does not count. */
const tickMs = 100;
/** While more are missing, counting all pods after each change would slow the start down. */
const followedPodsMax = 20;
/** Users have many ways to keep these pods from running, and each cure needs a lab that has started. */
const storedLabStallMsMax = 2000;
/** Only a slow disk can stall a lab that nobody has changed. */
const newLabStallMsMax = 30_000;

/**
 * Resolves when the API shows that the pods of the control plane, CoreDNS and kube-proxy run. If the missing ones
 * make no progress, it logs their names and resolves too. Disposing `components` ends the wait.
 */
export async function waitForSystemPods(
  components: DisposableStore,
  cluster: ClusterAccess,
  machines: Machines,
): Promise<void> {
  const { labClient: client, machineClock: clock, spec, planes } = cluster;
  if (spec.systemPods === false || planes.holds.missing !== undefined) return;
  const store = components.add(new DisposableStore());
  const informers = store.add(createInformerFactory({ client, clock }));
  const podInformer = informers.informer(pods, { namespace });
  const dnsInformer = informers.informer(deployments, { namespace });
  const proxyInformer = informers.informer(daemonSets, { namespace });

  let changed = createDeferred<void>();
  let stalledMs = 0;
  let fewestMissing = Number.POSITIVE_INFINITY;
  const wake = (): void => changed.resolve();
  const tick = (): void => {
    stalledMs += tickMs;
    store.add(clock.schedule(tickMs, tick));
    wake();
  };
  store.add(clock.schedule(tickMs, tick));
  store.add({ dispose: wake });
  onEveryChange(podInformer, () => fewestMissing <= followedPodsMax && wake());
  onEveryChange(dnsInformer, wake);
  onEveryChange(proxyInformer, wake);
  informers.start();

  const stallMsMax = spec.isNew ? newLabStallMsMax : storedLabStallMsMax;
  while (!store.isDisposed) {
    changed = createDeferred();
    const running = machines.running();
    const systemPods = podInformer.lister.list();
    const missing = [
      ...missingMirrorPods(systemPods, running),
      ...missingDnsPods(dnsInformer.lister.get(namespace, 'coredns'), systemPods, running),
      ...missingProxyPods(proxyInformer.lister.get(namespace, 'kube-proxy'), systemPods, running),
    ];
    if (missing.length === 0) break;
    if (missing.length < fewestMissing) stalledMs = 0;
    fewestMissing = Math.min(fewestMissing, missing.length);
    if (stalledMs >= stallMsMax) {
      spec.log?.(`Not all system pods run: ${[...new Set(missing)].join(', ')}. See: drydock why -n ${namespace}`);
      break;
    }
    await changed.promise;
  }
  store.dispose();
}

type RunningMachines = ReadonlyMap<string, BootedMachine>;

function missingMirrorPods(all: readonly Pod[], machines: RunningMachines): readonly string[] {
  return [...machines]
    .flatMap(([node, { service }]) => service.staticPods.map(({ name }) => `${name}-${node}`))
    .filter((name) => !all.some((pod) => pod.metadata.name === name && isPodReady(pod)));
}

function missingDnsPods(
  dns: Deployment | undefined,
  all: readonly Pod[],
  machines: RunningMachines,
): readonly string[] {
  const ready = Math.min(countRunning('kube-dns', all, machines), dns?.status?.readyReplicas ?? 0);
  return ready < (dns?.spec.replicas ?? 1) ? ['coredns'] : [];
}

/** One entry for each pod, so that the progress of a large lab shows. */
function missingProxyPods(
  proxy: DaemonSet | undefined,
  all: readonly Pod[],
  machines: RunningMachines,
): readonly string[] {
  const { desiredNumberScheduled = 0, numberReady = 0 } = proxy?.status ?? {};
  const isEdited = (proxy?.metadata.generation ?? 1) > 1;
  const wanted = isEdited ? Math.min(desiredNumberScheduled, machines.size) : machines.size;
  const isStatusBehind = numberReady < wanted;
  const length = Math.max(wanted - countRunning('kube-proxy', all, machines), isStatusBehind ? 1 : 0);
  return Array.from({ length }, () => 'kube-proxy');
}

/** After a restart, the stored status says Ready about containers that are gone. So this asks the runtime too. */
function countRunning(app: string, all: readonly Pod[], machines: RunningMachines): number {
  return all.filter((pod) => {
    if (pod.metadata.labels?.['k8s-app'] !== app || !isPodReady(pod)) return false;
    const id = pod.status?.containerStatuses?.[0]?.containerID?.replace('drydock://', '') ?? '';
    return machines.get(pod.spec.nodeName ?? '')?.runtimeAccess.runtime.containerStatus(id) !== undefined;
  }).length;
}
