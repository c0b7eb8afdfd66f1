import { type ByteReader, encodeText } from '../../../base/index.ts';
import { UsageError } from '../../../linux/lib/index.ts';
import { sha256 } from '../../../platform/index.ts';
import type { ContainerConfig, ContainerLogOptions, ContainerState } from '../cri.ts';
import { commandLine } from '../run-command.ts';
import type { NodeAccess, StaticContainer } from './node-access.ts';

/** A pod sandbox as crictl shows it. */
export interface ListedPod {
  readonly id: string;
  readonly name: string;
  readonly namespace: string;
  readonly uid: string;
  readonly labels: Labels;
  /** Empty in the node's network. */
  readonly ip: string;
  /** Only if it is built into the lab. */
  readonly component?: StaticContainer;
  readonly createdAtMs: number;
  readonly isReady: boolean;
  readonly containers: readonly ListedContainer[];
}

interface ListedContainer extends Omit<ContainerState, 'sandboxId'> {
  readonly command: readonly string[];
  readonly config?: ContainerConfig;
  /** Of its first process, on the node. 0 if it does not run. */
  readonly pid: number;
  readLog(options: ContainerLogOptions): ByteReader;
}

/** A container as crictl shows it. */
export type PodContainer = ListedContainer & { readonly pod: ListedPod; readonly labels: Labels };

type Labels = Readonly<Record<string, string>>;

/** Kubernetes: ContainerGCPeriod. */
const stoppedListedMs = 60_000;
const stoppedByRuntime = new WeakMap<object, Map<string, ListedPod>>();

/** The built-in components that crictl has stopped, by pod ID. Like containers, they are listed for a while. */
export function stoppedBuiltIns({ runtime, host }: NodeAccess): Map<string, ListedPod> {
  const stopped = stoppedByRuntime.get(runtime) ?? new Map<string, ListedPod>();
  stoppedByRuntime.set(runtime, stopped);
  for (const { id, containers } of stopped.values())
    if (host.clock.nowMs() - (containers[0]?.finishedAtMs ?? 0) > stoppedListedMs) stopped.delete(id);
  return stopped;
}

/** The node's sandboxes and static pods, the newest first. */
export function listPods(node: NodeAccess): readonly ListedPod[] {
  const sandboxes = [...node.sandboxes.values()].map(
    ({
      id,
      config: { name, namespace, uid, labels, hostNetwork },
      network,
      createdAtMs,
      isStopped,
      containers,
    }): ListedPod => ({
      id,
      name,
      namespace,
      uid,
      labels,
      ip: hostNetwork || isStopped ? '' : network.ip,
      createdAtMs,
      isReady: !isStopped,
      containers: containers.map(({ state, log, image, config, system }) => ({
        ...state,
        config,
        command: commandLine(image, config),
        pid: state.state === 'running' ? (system.main?.nodePid ?? 0) : 0,
        readLog: (options) => log.read(options),
      })),
    }),
  );
  const builtIn = new Map(stoppedBuiltIns(node));
  for (const pod of node.staticContainers().map((container) => staticPod(node, container))) builtIn.set(pod.id, pod);
  const all = [...builtIn.values(), ...sandboxes];
  return newestFirst(all.map((pod) => ({ ...pod, labels: { ...pod.labels, ...kubeletLabels(pod) } })));
}

/** The containers of all pods, the newest first. */
export function listContainers(node: NodeAccess): readonly PodContainer[] {
  const containersOf = (pod: ListedPod): PodContainer[] =>
    pod.containers.map((container) => ({
      ...container,
      pod,
      labels: { 'io.kubernetes.container.name': container.name, ...kubeletLabels(pod) },
    }));
  return newestFirst(listPods(node).flatMap(containersOf));
}

/** The only item whose ID begins like this. Throws UsageError. */
export function findById<T extends { readonly id: string }>(
  items: readonly T[],
  prefix: string,
  kind: 'container' | 'pod',
): T {
  if (prefix === '') throw new UsageError('ID cannot be empty');
  const [found, other] = items.filter(({ id }) => id.startsWith(prefix));
  if (found === undefined)
    throw new UsageError(
      `${kind} "${prefix}" not found. Take its ID from: crictl ${kind === 'pod' ? 'pods' : 'ps -a'}`,
    );
  if (other !== undefined) throw new UsageError(`several ${kind} IDs begin with "${prefix}"`);
  return found;
}

const kubeletLabels = ({ name, namespace, uid }: ListedPod): Labels => ({
  'io.kubernetes.pod.name': name,
  'io.kubernetes.pod.namespace': namespace,
  'io.kubernetes.pod.uid': uid,
});

const newestFirst = <T extends { readonly createdAtMs: number; readonly attempt?: number }>(items: T[]) =>
  items.sort((a, b) => b.createdAtMs - a.createdAtMs || (b.attempt ?? 0) - (a.attempt ?? 0));

function staticPod(node: NodeAccess, component: StaticContainer): ListedPod {
  const { id, name, image, command, labels = {}, readLog } = component;
  const { startedAtMs: createdAtMs = 0, pid = 0 } = node.processes.daemons.get(name) ?? {};
  const container: ListedContainer = {
    id,
    name,
    createdAtMs,
    startedAtMs: createdAtMs,
    image,
    command,
    pid,
    attempt: 0,
    imageId: sha256(encodeText(image)),
    state: 'running',
    readLog: ({ sinceMs = 0, ...options }) => readLog({ ...options, sinceTime: new Date(sinceMs).toISOString() }),
  };
  const pod = { id: sha256(encodeText(id)), name: `${name}-${node.nodeName}`, namespace: 'kube-system' };
  return { ...pod, uid: id, labels, ip: '', component, createdAtMs, isReady: true, containers: [container] };
}
