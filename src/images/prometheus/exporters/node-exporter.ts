import { type MetricTable, tableParts } from '../../../base/index.ts';
import { metricsResponse, textResponse } from '../api/index.ts';
import type { MachineFacts } from '../program/host.ts';
import { defineServer } from '../program/run-program.ts';

const notice =
  "This is the lab's own node_exporter. A node of the lab uses what its containers use. It has no disks and no load to show";

/** The image prom/node-exporter. */
export const nodeExporter = defineServer({
  name: 'node_exporter',
  summary: "Serve metrics of the node's CPU, memory and network",
  notice,
  flags: {
    defaults: {
      'web.listen-address': ':9100',
      'web.telemetry-path': '/metrics',
      'log.level': 'info',
      'log.format': 'logfmt',
    },
    withoutEffect:
      /^(collector\.|path\.(procfs|sysfs|rootfs|udev\.data)$|web\.(disable-exporter-metrics|max-requests)$|runtime\.gomaxprocs$)/,
  },
  start(host, { 'web.listen-address': address = '', 'web.telemetry-path': path }, log) {
    host.serve(address, async (request, run) => {
      if (request.path !== path) return textResponse(`${notice}. See ${path}\n`);
      return run(
        metricsResponse(tableParts(table, [{ ...host.machine(), nowMs: host.clock.nowMs(), version: host.version }])),
      );
    });
    log('info', 'Listening on', { address });
    return undefined;
  },
});

type Facts = MachineFacts & { readonly nowMs: number; readonly version: string };

const freeBytes = ({ memoryBytes, used }: Facts) => Math.max(0, memoryBytes - used.memoryBytes);

/** The lab does not say which processor does the work, so each has an equal share. */
function cpuSeconds({ cpus, used, nowMs, bootedAtMs }: Facts) {
  const busyMs = Math.floor(used.cpuMs / cpus);
  const modes = Object.entries({ idle: Math.max(0, Math.floor(nowMs - bootedAtMs) - busyMs), user: busyMs });
  return Array.from({ length: cpus }, (_, cpu) =>
    modes.map(([mode, ms]) => [{ cpu: String(cpu), mode }, ms / 1000] as const),
  ).flat();
}

const table: MetricTable<Facts> = {
  node_boot_time_seconds: [
    'When the node started, in seconds since 1970.',
    ({ bootedAtMs }) => Math.floor(bootedAtMs / 1000),
  ],
  node_cpu_seconds_total: ['The time of each processor in each mode, in seconds.', cpuSeconds],
  node_exporter_build_info: ['The version. The value is always 1.', ({ version }) => [[{ version }, 1]]],
  node_memory_Buffers_bytes: ['Always 0: a node of the lab has no disk buffers.', () => 0],
  node_memory_Cached_bytes: ['Always 0: a node of the lab has no page cache.', () => 0],
  node_memory_MemAvailable_bytes: ['The memory that programs can still get.', freeBytes],
  node_memory_MemFree_bytes: ['The memory that nothing uses.', freeBytes],
  node_memory_MemTotal_bytes: ['The memory of the node.', ({ memoryBytes }) => memoryBytes],
  node_network_receive_bytes_total: [
    'Bytes that came over TCP.',
    ({ traffic }) => [[{ device: 'eth0' }, traffic?.receivedBytes]],
  ],
  node_network_transmit_bytes_total: [
    'Bytes that left over TCP.',
    ({ traffic }) => [[{ device: 'eth0' }, traffic?.sentBytes]],
  ],
  node_time_seconds: ['The time of the node, in seconds since 1970.', ({ nowMs }) => nowMs / 1000],
  node_uname_info: [
    'What uname says. The value is always 1.',
    ({ hostname, kernelRelease }) => [
      [{ machine: 'x86_64', nodename: hostname, release: kernelRelease, sysname: 'Linux' }, 1],
    ],
  ],
};
