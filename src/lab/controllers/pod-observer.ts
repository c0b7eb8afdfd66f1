import { type Disposable, DisposableStore } from '../../base/index.ts';
import {
  controllerOf,
  isPodReady,
  type KubernetesObject,
  type Pod,
  type PodChange,
  resourceRefs,
  selectorOfMap,
} from '../../kubernetes/api/index.ts';
import { type Client, createInformerFactory, type Informer } from '../../kubernetes/client/index.ts';
import type { ContainerChange } from '../../nodes/kubelet/index.ts';
import { type Network, routedPods, type ServiceCatalog } from '../../nodes/network/index.ts';
import type { Clock } from '../../platform/index.ts';

/** The parts of the lab in which things happen to pods. */
export interface PodSources {
  readonly client: Client;
  readonly clock: Clock;
  readonly network: Network;
  readonly catalog: ServiceCatalog;
}

type Change = PodChange['spec'];

/** What has been reported of a pod. */
interface Observed {
  pod: Pod;
  readonly workload: Change['workload'];
  readonly flags: Set<'ready' | 'routed' | 'deleting'>;
  ports: readonly number[];
  isGone?: true;
  /** By container: how far the kubelet is with stopping it. */
  readonly stops: Map<string, ContainerChange['type']>;
  /** The containers whose PID 1 has had no handler for its stop signal. */
  ignoring?: readonly string[];
}

/** Reports what holds for each pod, and then each change at the moment when the API, a kubelet or the network makes it. */
export class PodObserver implements Disposable {
  private readonly sources: PodSources;
  private readonly onChange: (change: Change) => void;
  private readonly store = new DisposableStore();
  /** By kind: what stands between a pod and its workload. */
  private readonly owners: ReadonlyMap<string, Informer<KubernetesObject>>;
  /** By uid. */
  private readonly observed = new Map<string, Observed>();

  constructor(sources: PodSources, onChange: (change: Change) => void) {
    const { client, clock, network, catalog } = sources;
    this.sources = sources;
    this.onChange = onChange;
    const informers = this.store.add(createInformerFactory({ client, clock }));
    const pods = informers.informer(resourceRefs.Pod);
    this.owners = new Map(
      [resourceRefs.ReplicaSet, resourceRefs.Job].map((ref) => [ref.kind, informers.informer<KubernetesObject>(ref)]),
    );
    informers.start();

    void informers.waitForSync().then(() => {
      if (this.store.isDisposed) return;
      for (const pod of pods.lister.list()) this.notePod(pod);
      this.noteRoutes();
      const onAdd = (pod: Pod): void => this.notePod(pod);
      const onDelete = (pod: Pod): void => this.noteGone(pod);
      this.store.add(pods.addEventHandler({ onAdd, onUpdate: (_, pod) => onAdd(pod), onDelete }));
      this.store.add(catalog.onChange(() => this.noteRoutes()));
      this.store.add(network.onPortChange(({ pod, openPorts }) => this.notePorts(pod?.uid ?? '', openPorts)));
    });
  }

  noteContainer({ pod, container, type, exitCode }: ContainerChange): void {
    const known = this.observed.get(pod.metadata.uid);
    if (known === undefined) return;
    // The kubelet may have heard of the deletion first.
    if (pod.metadata.deletionTimestamp !== undefined) this.setFlag(known, 'deleting', true);

    if (type === 'ignoredStop') {
      known.ignoring = [...(known.ignoring ?? []), container];
      return;
    }

    const stop = known.stops.get(container);
    if (type === 'started' || type === 'exited') known.stops.delete(container);
    else if (stop !== 'probeFailed') known.stops.set(container, type);

    if (type === 'probeFailed') this.report(known, 'probe-restart', { container });
    else if (type === 'started' || (type === 'signalled' && stop !== type)) this.report(known, type, { container });
    else if (type === 'exited' && stop === 'graceOver')
      this.report(known, 'killed', { container, exitCode, isSignalIgnored: known.ignoring?.includes(container) });
    else if (type === 'exited' && stop !== 'probeFailed') this.report(known, 'exited', { container, exitCode });
  }

  dispose(): void {
    this.store.dispose();
  }

  private notePod(pod: Pod): void {
    const known = this.observed.get(pod.metadata.uid) ?? this.add(pod);
    known.pod = pod;
    if (pod.metadata.deletionTimestamp !== undefined) this.setFlag(known, 'deleting', true);
    this.setFlag(known, 'ready', isPodReady(pod));
  }

  private add(pod: Pod): Observed {
    const { metadata, status } = pod;
    const owner = controllerOf(pod);
    const between = owner && this.owners.get(owner.kind)?.lister.get(metadata.namespace, owner.name);
    const { kind, name } = (between && controllerOf(between)) ?? owner ?? { kind: 'Pod', name: metadata.name };
    const known: Observed = { pod, workload: { kind, name }, flags: new Set(), ports: [], stops: new Map() };
    this.observed.set(metadata.uid, known);

    this.report(known, 'created');
    for (const each of [...(status?.initContainerStatuses ?? []), ...(status?.containerStatuses ?? [])])
      if (each.state?.running !== undefined) this.report(known, 'started', { container: each.name });
    const { network } = this.sources;
    const ip = status?.podIP ?? '';
    if (network.ownerOf(ip)?.pod?.uid === metadata.uid) this.notePorts(metadata.uid, network.openPortsOf(ip));
    return known;
  }

  private noteGone(pod: Pod): void {
    const known = this.observed.get(pod.metadata.uid);
    if (known === undefined) return;
    this.setFlag(known, 'deleting', true);
    this.report(known, 'gone');
    known.isGone = true;
    this.forgetIfOver(known);
  }

  private notePorts(uid: string, open: readonly number[]): void {
    const known = this.observed.get(uid);
    if (known === undefined) return;
    const before = known.ports;
    known.ports = open.filter((port) => before.includes(port) || this.isServicePort(known.pod, port));
    for (const port of known.ports) if (!before.includes(port)) this.report(known, 'listening', { port });
    for (const port of before) if (!known.ports.includes(port)) this.report(known, 'closed', { port });
  }

  private isServicePort({ metadata, spec }: Pod, port: number): boolean {
    const declared = [...spec.containers, ...(spec.initContainers ?? [])].flatMap(({ ports }) => ports ?? []);
    const names = [port, ...declared.flatMap(({ name, containerPort }) => (containerPort === port && name) || [])];
    return [...this.sources.catalog.services()]
      .filter((service) => service.metadata.namespace === metadata.namespace)
      .filter(({ spec: { selector } }) => selector !== undefined && selectorOfMap(selector).matches(metadata.labels))
      .some((service) => service.spec.ports?.some((each) => names.includes(each.targetPort || each.port)));
  }

  private noteRoutes(): void {
    const routed = routedPods(this.sources.catalog);
    for (const [uid, known] of this.observed) {
      this.setFlag(known, 'routed', routed.has(uid));
      this.forgetIfOver(known);
    }
  }

  /** The network may send requests to a pod that is gone. */
  private forgetIfOver(known: Observed): void {
    if (known.isGone && !known.flags.has('routed')) this.observed.delete(known.pod.metadata.uid);
  }

  private setFlag(known: Observed, flag: 'ready' | 'routed' | 'deleting', isSet: boolean): void {
    if (known.flags.has(flag) === isSet) return;
    if (isSet) known.flags.add(flag);
    else known.flags.delete(flag);
    this.report(known, isSet ? flag : flag === 'ready' ? 'unready' : 'unrouted');
  }

  private report({ pod, workload }: Observed, type: Change['type'], details: Partial<Change> = {}): void {
    const { namespace = '', name, uid } = pod.metadata;
    const atMs = Math.floor(this.sources.clock.nowMs());
    this.onChange({ type, atMs, pod: { namespace, name, uid }, workload, node: pod.spec.nodeName, ...details });
  }
}
