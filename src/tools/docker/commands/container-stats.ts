import { flag } from '../../shared/index.ts';
import { shortId } from '../../../formats/index.ts';
import { type Docker, dockerCommand } from '../docker-command.ts';
import { ifFound } from '../engine-client.ts';
import { listFlags, type ListRow, printRows } from '../output/format-rows.ts';
import { binarySize, decimalSize } from '../output/human-units.ts';

interface CpuSample {
  readonly cpu_usage?: { readonly total_usage: number };
  readonly system_cpu_usage?: number;
  readonly online_cpus?: number;
}

interface Sample {
  readonly id: string;
  readonly name: string;
  readonly cpu_stats?: CpuSample;
  readonly precpu_stats?: CpuSample;
  readonly memory_stats?: { readonly usage?: number; readonly limit?: number };
  readonly pids_stats?: { readonly current?: number };
  readonly networks?: Readonly<Record<string, { readonly rx_bytes: number; readonly tx_bytes: number }>>;
  readonly blkio_stats?: { readonly io_service_bytes_recursive?: readonly { op: string; value: number }[] | null };
}

const refreshMs = 1000;

const layout = {
  type: 'container.statsContext',
  columns: 'ID Name CPUPerc MemUsage MemPerc NetIO BlockIO PIDs',
  headings: {
    ID: 'CONTAINER ID',
    CPUPerc: 'CPU %',
    MemUsage: 'MEM USAGE / LIMIT',
    MemPerc: 'MEM %',
    NetIO: 'NET I/O',
    BlockIO: 'BLOCK I/O',
  },
};

export const statsCommand = dockerCommand({
  summary: 'Display a live stream of container(s) resource usage statistics',
  usage: '[CONTAINER...]',
  flags: {
    all: flag.boolean('Show all containers (default shows just running)', { short: 'a' }),
    format: listFlags.format,
    'no-stream': flag.boolean('Disable streaming stats and only pull the first result'),
    'no-trunc': listFlags['no-trunc'],
  },
  async run(docker, { 'no-trunc': noTrunc, all, 'no-stream': noStream, format }, names) {
    const measure = (name: string) => rowOf(docker, name, noTrunc);
    const measureAll = async () => {
      const containers = await docker.engine.containers({ all });
      const rows = await Promise.all(containers.map(({ Id }) => ifFound(measure(shortId(Id)))));
      return rows.filter((row) => row !== undefined);
    };
    for (;;) {
      const rows = await (names.length === 0 ? measureAll() : Promise.all(names.map(measure)));
      if (!noStream) await docker.machine.output.write('\x1b[H\x1b[J');
      await printRows(docker, layout, { format }, rows);
      if (format === '' && rows.some(({ fields }) => Object.values(fields).includes('--')))
        await docker.warn(docker.machine.errors.t('-- means that the lab does not measure this.'));
      if (noStream) return;
      await docker.machine.clock.sleep(refreshMs);
    }
  },
});

async function rowOf({ engine }: Docker, name: string, isWhole: boolean): Promise<ListRow> {
  const sample = await engine.get<Sample>(`/containers/${name}/stats`, { stream: 0 });
  const { cpu_stats: now = {}, precpu_stats: before = {}, memory_stats: { usage, limit = 0 } = {} } = sample;
  const used = Math.max(0, (now.cpu_usage?.total_usage ?? 0) - (before.cpu_usage?.total_usage ?? 0));
  const percent = (part: number, whole: number) => `${(whole > 0 ? (100 * part) / whole : 0).toFixed(2)}%`;
  const total = (sizes: readonly number[]) => decimalSize(sizes.reduce((sum, size) => sum + size, 0));
  const network = (way: 'rx_bytes' | 'tx_bytes') =>
    total(Object.values(sample.networks ?? {}).map((counts) => counts[way]));
  const disk = (way: string) =>
    total((sample.blkio_stats?.io_service_bytes_recursive ?? []).map(({ op, value }) => (op === way ? value : 0)));
  const ifMeasured = (source: unknown, text: string) => (source === undefined ? '--' : text);
  const fields = {
    Container: name,
    ID: isWhole ? sample.id : shortId(sample.id),
    Name: sample.name.slice(1),
    CPUPerc: ifMeasured(
      now.cpu_usage,
      percent(used * (now.online_cpus ?? 1), (now.system_cpu_usage ?? 0) - (before.system_cpu_usage ?? 0)),
    ),
    MemUsage: `${ifMeasured(usage, binarySize(usage ?? 0))} / ${binarySize(limit)}`,
    MemPerc: ifMeasured(usage, percent(usage ?? 0, limit)),
    NetIO: ifMeasured(sample.networks, `${network('rx_bytes')} / ${network('tx_bytes')}`),
    BlockIO: ifMeasured(sample.blkio_stats, `${disk('read')} / ${disk('write')}`),
    PIDs: String(sample.pids_stats?.current ?? 0),
  };
  return { fields };
}
