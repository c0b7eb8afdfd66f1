import { type Disposable, DisposableStore, serverText, toDisposable } from '../../base/index.ts';
import {
  controllerOf,
  daemonSets,
  deployments,
  type KubernetesObject,
  pods,
  type ResourceRef,
} from '../../kubernetes/api/index.ts';
import { type Client, createInformerFactory, type Transport } from '../../kubernetes/client/index.ts';
import type { Process, Program } from '../../linux/kernel/index.ts';
import type { RuntimeAccess } from '../../nodes/containers/index.ts';
import { type Network, type ServiceCatalog, startProxy } from '../../nodes/network/index.ts';
import type { Clock, World } from '../../platform/index.ts';
import { type Damage, lost, noDamage } from '../controllers/index.ts';
import type { ClusterLogs } from './cluster-logs.ts';
import { type ComponentLog, klogTime } from './component-log.ts';
import { type DaemonPod, NetworkDaemon } from './network-daemon.ts';

const namespace = 'kube-system';
/** How long after its start the lab stands in for the pods of an edited workload, which may never come. */
const editedStandInMs = 10_000;
const usualArguments = /^(-conf \/etc\/coredns\/Corefile|--config=\/var\/lib\/kube-proxy\/config\.conf|)$/;

interface Sources {
  readonly world: World;
  readonly machineClock: Clock;
  readonly network: Network;
  readonly catalog: ServiceCatalog;
  readonly logs: ClusterLogs;
  readonly labClient: Client;
  readonly proxyTransport: Transport;
}

/**
 * The programs in the pods of CoreDNS and kube-proxy. From a machine's boot until such a pod first runs, the lab stands
 * in for it. So an admission rule that refuses them leaves the network working.
 */
export class NetworkPods implements Disposable {
  private readonly sources: Sources;
  private readonly store = new DisposableStore();
  private readonly dns: NetworkDaemon;
  private readonly nodes = new Map<string, { readonly proxy: NetworkDaemon; readonly runtime: RuntimeAccess }>();
  private damage = noDamage;
  private isProxyExpected = true;

  constructor(sources: Sources) {
    this.sources = sources;
    const { network, catalog } = sources;
    const start = (): Disposable => {
      network.serveDns(catalog);
      return toDisposable(() => network.serveDns(undefined));
    };
    const { replacePod } = this;
    this.dns = this.store.add(new NetworkDaemon({ isNeeded: ({ isStandingIn }) => isStandingIn, start, replacePod }));
    this.dns.standIn(true);
  }

  /** The Services, as kube-proxy and the DNS know them. */
  get catalog(): ServiceCatalog {
    return this.sources.catalog;
  }

  /** Stops standing in for a workload that the user edits or deletes. Without this call, no workloads are needed. */
  followWorkloads(): void {
    this.follow(deployments, 'coredns', (isExpected) => {
      if (!isExpected) this.dns.standIn(false);
    });
    this.follow(daemonSets, 'kube-proxy', (isExpected) => {
      this.isProxyExpected = isExpected;
      if (!isExpected) for (const { proxy } of this.nodes.values()) proxy.standIn(false);
    });
  }

  /** Call this when a machine boots, and dispose the result when it is off. */
  addNode(runtime: RuntimeAccess): Disposable {
    const { nodeName } = runtime;
    const { world, network, catalog, logs, proxyTransport: transport } = this.sources;
    const proxy = new NetworkDaemon({
      isNeeded: ({ isStandingIn, processes }) =>
        (isStandingIn || processes.size > 0) && this.damage.controlDelayMs(nodeName) !== lost,
      start: () => startProxy({ transport, world, network, nodeName, catalog, log: logs.proxy.info }),
      replacePod: this.replacePod,
    });
    this.nodes.set(nodeName, { proxy, runtime });
    proxy.setStopped(this.damage.isProxyStopped(nodeName));
    proxy.standIn(this.isProxyExpected);
    return toDisposable(() => {
      if (this.nodes.get(nodeName)?.proxy === proxy) this.nodes.delete(nodeName);
      proxy.dispose();
    });
  }

  /** Call this before a machine loses its power. Like the control plane, DNS outlasts its node. */
  beforePowerOff(name: string): void {
    if ([...this.dns.processes.values()].some(({ node }) => node === name)) this.dns.standIn(true);
  }

  applyDamage(damage: Damage): void {
    this.damage = damage;
    this.dns.setStopped(damage.components.has('coredns'));
    for (const [name, { proxy }] of this.nodes) proxy.setStopped(damage.isProxyStopped(name));
  }

  /** The program with this name for the containers of a node, if it is one of the two. */
  program(node: string, name: string): Program | undefined {
    if (name !== 'coredns' && name !== 'kube-proxy') return undefined;
    return (process) => {
      const { proxy, runtime } = this.nodes.get(node) ?? {};
      const pod = [...(runtime?.sandboxes.values() ?? [])].find(({ kernel }) => kernel === process.system.spec.kernel);
      if (proxy === undefined || pod?.config.namespace !== namespace)
        return process.complain(serverText("the lab's {0} runs only in a pod of {1}", name, namespace));
      if (name === 'kube-proxy' && !pod.config.hostNetwork)
        return process.complain("kube-proxy can't write the node's rules without hostNetwork: true");
      if (!(name === 'coredns' ? this.dns : proxy).adopt(process, pod.config, node)) return 1;

      const print = (line: string): void => process.post(1, `${line}\n`);
      const { world, network, catalog, logs } = this.sources;
      print(
        serverText(
          "This is the lab's version of {0}. It follows the ConfigMap {1}/{0} without a restart.",
          name,
          namespace,
        ),
      );
      const given = process.args.slice(1).join(' ');
      if (!usualArguments.test(given)) print(`Its arguments have no effect here: ${given}`);
      if (name === 'kube-proxy') {
        print(`I${klogTime(world.clock.nowMs())}       1 ${name}] Using ${catalog.table.config.mode} Proxier`);
        return stayResident(process, logs.proxy);
      }
      const server = network.serveDnsIn(pod.network, catalog, print);
      process.onExit(() => server.dispose());
      return stayResident(process, logs.dns);
    };
  }

  dispose(): void {
    this.store.dispose();
  }

  /** Deletes a pod only if a controller makes a new one. Otherwise its container starts again after its back-off. */
  private readonly replacePod = (pod: DaemonPod): void => {
    const resource = this.sources.labClient.resource(pods);
    const options = { gracePeriodSeconds: 0, preconditions: { uid: pod.uid } };
    resource
      .get(pod)
      .then((stored) => controllerOf(stored) && resource.delete(pod, options))
      .catch(() => undefined);
  };

  private follow<T extends KubernetesObject & { readonly spec: object }>(
    ref: ResourceRef<T>,
    name: string,
    expectPods: (isExpected: boolean) => void,
  ): void {
    const { labClient: client, world, machineClock } = this.sources;
    const informers = this.store.add(createInformerFactory({ client, clock: world.clock }));
    let deadline: Disposable | undefined;
    this.store.add(toDisposable(() => deadline?.dispose()));
    const onAdd = ({ metadata, spec }: T): void => {
      deadline?.dispose();
      expectPods(!('replicas' in spec) || spec.replicas !== 0);
      if (metadata.generation !== 1) deadline = machineClock.schedule(editedStandInMs, () => expectPods(false));
    };
    informers.informer(ref, { namespace, fieldSelector: `metadata.name=${name}` }).addEventHandler({
      onAdd,
      onUpdate(old, { metadata: { generation } }) {
        if (old.metadata.generation !== generation) expectPods(generation === 1);
      },
      onDelete: () => expectPods(false),
    });
    informers.start();
  }
}

/** Prints what all instances of the program share, such as a change of their settings, until it is told to end. */
function stayResident(process: Process, shared: ComponentLog): 'resident' {
  const following = shared.onLine((line) => process.post(1, `${line}\n`));
  process.onExit(() => following.dispose());
  for (const signal of ['TERM', 'INT'] as const) process.handle(signal, () => process.finish(0));
  return 'resident';
}
