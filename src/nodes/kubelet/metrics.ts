// What a kubelet tells Prometheus. Kubernetes: pkg/kubelet/metrics, and cAdvisor.
import { type Pod, quantityMilliValue, quantityValue } from '../../kubernetes/api/index.ts';
import { componentWriter, type MetricTable, tableText } from '../../base/index.ts';
import type { ContainerState, RuntimeService } from '../containers/index.ts';
import type { ContainerStats, MachineStats } from '../../linux/kernel/index.ts';
import { kubeletVersion, type NodeSettings } from './node/node-status.ts';
import type { PodDriver } from './pod/pod-driver.ts';
import { containerSpec } from './pod/pod-facts.ts';
import { probeTitles } from './probes/probe-results.ts';
import type { Prober } from './probes/prober.ts';
import { isStaticPod } from './static/mirror-pods.ts';

export interface MetricsSources {
  readonly node: NodeSettings;
  readonly runtime: RuntimeService;
  /** The pods that have not ended. */
  readonly pods: Iterable<PodDriver>;
  readonly staticPodCount: number;
}

interface Running {
  readonly pod: Pod;
  readonly state: ContainerState;
  readonly stats: ContainerStats;
}

/** The text of /metrics, or of `resource`, `cadvisor` or `probes` below it. Undefined for other paths. */
export function kubeletMetrics(path: string, sources: MetricsSources): string | undefined {
  const { node, runtime, staticPodCount } = sources;
  const pods = [...sources.pods];
  const sandboxes = pods.flatMap(({ pod, sandboxId }) => (sandboxId === undefined ? [] : { pod, sandboxId }));
  const containers = sandboxes.flatMap(({ pod, sandboxId }) =>
    runtime.listContainers(sandboxId).map((state) => ({ pod, state, stats: runtime.containerStats(state.id) })),
  );
  const running = containers.filter((container): container is Running => container.stats !== undefined);
  const podLabels = ({ metadata }: Pod) => ({ namespace: metadata.namespace, pod: metadata.name });
  switch (path.replace(/\/$/, '')) {
    case '/metrics': {
      const states = containers.map(({ state }) => state.state);
      const filePodCount = pods.filter(({ pod }) => isStaticPod(pod)).length;
      return (
        componentWriter(kubeletVersion).text() +
        tableText(ownTable, [
          { node, staticPodCount, filePodCount, podCount: pods.length, sandboxCount: sandboxes.length, states },
        ])
      );
    }
    case '/metrics/resource':
      return (
        tableText(resourceTable, running, ({ pod, state }) => ({ ...podLabels(pod), container: state.name })) +
        tableText(nodeTable, [runtime.machineStats()]) +
        tableText(podTable, groupByPod(running), ([pod]) => podLabels(pod))
      );
    case '/metrics/cadvisor': {
      const cgroupOf = (pod: Pod) => `/kubepods/pod${pod.metadata.uid}`;
      const networks = sandboxes.map(({ pod, sandboxId }) => ({
        pod,
        sandboxId,
        ...runtime.sandboxTraffic(sandboxId),
      }));
      return (
        tableText(containerTable, running, ({ pod, state: { id, name, image } }) => ({
          ...podLabels(pod),
          container: name,
          id: `${cgroupOf(pod)}/${id}`,
          image,
          name: id,
        })) +
        tableText(networkTable, networks, ({ pod, sandboxId }) => ({
          ...podLabels(pod),
          container: '',
          id: `${cgroupOf(pod)}/${sandboxId}`,
          interface: 'eth0',
          name: sandboxId,
        })) +
        tableText(machineTable, [node])
      );
    }
    case '/metrics/probes':
      return tableText(
        probeTable,
        pods.flatMap(({ pod, probers = [] }) =>
          [...probers].map(([container, { counts }]) => ({ pod, container, counts })),
        ),
        ({ pod, container }) => ({ ...podLabels(pod), container, pod_uid: pod.metadata.uid }),
      );
    default:
      return undefined;
  }
}

const groupByPod = (all: readonly Running[]) =>
  [...new Set(all.map(({ pod }) => pod))].map((pod) => [pod, all.filter((each) => each.pod === pod)] as const);

const ownTable: MetricTable<{
  readonly node: NodeSettings;
  readonly podCount: number;
  readonly filePodCount: number;
  readonly sandboxCount: number;
  readonly staticPodCount: number;
  readonly states: readonly string[];
}> = {
  kubelet_active_pods: [
    'Pods that have not ended.',
    ({ podCount, filePodCount, staticPodCount }) => [
      [{ static: '' }, podCount - filePodCount],
      [{ static: 'true' }, staticPodCount + filePodCount],
    ],
  ],
  kubelet_mirror_pods: [
    'Static pods that the API server shows.',
    ({ staticPodCount, filePodCount }) => staticPodCount + filePodCount,
  ],
  kubelet_node_name: ['The name of the node. The value is always 1.', ({ node }) => [[{ node: node.name }, 1]]],
  kubelet_running_containers: [
    'Containers, by state.',
    ({ states, staticPodCount }) =>
      ['created', 'exited', 'running'].map((name) => [
        { container_state: name },
        states.filter((state) => state === name).length + (name === 'running' ? staticPodCount : 0),
      ]),
  ],
  kubelet_running_pods: [
    'Pods whose sandbox runs.',
    ({ sandboxCount, staticPodCount }) => sandboxCount + staticPodCount,
  ],
};

const cpuHelp = 'The processor time that was used, in seconds.';
const memoryHelp = 'The memory in use, in bytes.';
const startHelp = 'When the container started, in seconds since 1970.';
const startSeconds = ({ state }: Running) => (state.startedAtMs ?? state.createdAtMs) / 1000;

const resourceTable: MetricTable<Running> = {
  container_cpu_usage_seconds_total: [cpuHelp, ({ stats }) => stats.cpuMs / 1000],
  container_memory_working_set_bytes: [memoryHelp, ({ stats }) => stats.memoryBytes],
  container_start_time_seconds: [startHelp, startSeconds],
};

const nodeTable: MetricTable<MachineStats> = {
  node_cpu_usage_seconds_total: [cpuHelp, ({ cpuMs }) => cpuMs / 1000],
  node_memory_working_set_bytes: [memoryHelp, ({ memoryBytes }) => memoryBytes],
};

const sumOf = (containers: readonly Running[], name: 'cpuMs' | 'memoryBytes') =>
  containers.reduce((sum, { stats }) => sum + stats[name], 0);

const podTable: MetricTable<readonly [Pod, readonly Running[]]> = {
  pod_cpu_usage_seconds_total: [cpuHelp, ([, containers]) => sumOf(containers, 'cpuMs') / 1000],
  pod_memory_working_set_bytes: [memoryHelp, ([, containers]) => sumOf(containers, 'memoryBytes')],
};

const limitOf = ({ pod, state }: Running, name: string) => containerSpec(pod, state.name)?.resources?.limits?.[name];

const containerTable: MetricTable<Running> = {
  container_cpu_usage_seconds_total: [cpuHelp, ({ stats }) => [[{ cpu: 'total' }, stats.cpuMs / 1000]]],
  container_fs_usage_bytes: ['The log, and the files outside of volumes, in bytes.', ({ stats }) => stats.diskBytes],
  container_memory_cache: ['Always 0: a node of the lab has no page cache.', () => 0],
  container_memory_rss: [memoryHelp, ({ stats }) => stats.memoryBytes],
  container_memory_swap: ['Always 0: the lab never swaps a container out.', () => 0],
  container_memory_usage_bytes: [memoryHelp, ({ stats }) => stats.memoryBytes],
  container_memory_working_set_bytes: [memoryHelp, ({ stats }) => stats.memoryBytes],
  container_processes: ['The processes of the container.', ({ stats }) => stats.processes],
  container_spec_cpu_period: ['The period of the CPU limit, in microseconds.', () => 100_000],
  container_spec_cpu_quota: [
    'The processor time that the container may use in a period, in microseconds.',
    (container) => quantityMilliValue(limitOf(container, 'cpu') ?? '0') * 100 || undefined,
  ],
  container_spec_memory_limit_bytes: [
    'The memory limit in bytes, or 0.',
    (container) => quantityValue(limitOf(container, 'memory') ?? '0'),
  ],
  container_start_time_seconds: [startHelp, (container) => Math.floor(startSeconds(container))],
};

const networkTable: MetricTable<{ readonly receivedBytes?: number; readonly sentBytes?: number }> = {
  container_network_receive_bytes_total: ['Bytes that the pod got over TCP.', ({ receivedBytes }) => receivedBytes],
  container_network_transmit_bytes_total: ['Bytes that the pod sent over TCP.', ({ sentBytes }) => sentBytes],
};

const probeTable: MetricTable<Pick<Prober, 'counts'>> = {
  prober_probe_total: [
    'The probes since the container started, by result.',
    ({ counts }) =>
      (['liveness', 'readiness', 'startup'] as const).flatMap((kind) =>
        (['failed', 'successful'] as const).map(
          (result) => [{ probe_type: probeTitles[kind], result }, counts[kind]?.[result] || undefined] as const,
        ),
      ),
  ],
};

const machineTable: MetricTable<NodeSettings> = {
  machine_cpu_cores: ['The processors of the node.', ({ cpu }) => cpu],
  machine_memory_bytes: ['The memory of the node, in bytes.', ({ memoryBytes }) => memoryBytes],
};
