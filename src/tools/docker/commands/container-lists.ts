import { flag } from '../../shared/index.ts';
import { shortId, TabWriter } from '../../../formats/index.ts';
import { formatText } from '../../../formats/template/index.ts';
import { type Docker, dockerCommand } from '../docker-command.ts';
import type { ListedContainer, TextMap } from '../engine-answers.ts';
import { filtersQuery, listFlags, printRows } from '../output/format-rows.ts';
import { decimalSize, ellipsis, hostAndPort, labelsText, portsText, timeAgo, utcTime } from '../output/human-units.ts';

/** The table of `docker ps`. */
export const containerLayout = {
  type: 'formatter.ContainerContext',
  columns: 'ID Image Command RunningFor Status Ports Names',
  headings: { ID: 'CONTAINER ID', RunningFor: 'CREATED' },
};

export const psCommand = dockerCommand({
  summary: 'List containers',
  flags: {
    ...listFlags,
    all: flag.boolean('Show all containers (default shows just running)', { short: 'a' }),
    last: flag.integer('Show n last created containers (includes all states)', { short: 'n', default: -1 }),
    latest: flag.boolean('Show the latest created container (includes all states)', { short: 'l' }),
    size: flag.boolean('Display total file sizes', { short: 's' }),
  },
  async run(docker, { all, last, latest, size, format, filter, 'no-trunc': noTrunc, quiet }) {
    const containers = await docker.engine.containers({
      all,
      limit: last > 0 ? last : latest,
      size: size || format.includes('.Size'),
      filters: filtersQuery(filter),
    });
    const rows = containers.map((container) => ({
      fields: containerFields(docker, container, noTrunc),
      labels: container.Labels,
    }));
    const layout = { ...containerLayout, columns: containerLayout.columns + (size ? ' Size' : '') };
    await printRows(docker, layout, { format, quiet }, rows);
  },
});

export const portCommand = dockerCommand({
  summary: 'List port mappings or a specific mapping for the container',
  usage: 'CONTAINER [PRIVATE_PORT[/PROTO]]',
  async run(docker, _flags, [name = '', wanted]) {
    const { NetworkSettings } = await docker.engine.inspect(name);
    const lines = Object.entries(NetworkSettings.Ports ?? {})
      .filter(([port]) => wanted === undefined || port === wanted || port === `${wanted}/tcp`)
      .flatMap(([port, bindings]) =>
        (bindings ?? []).map(
          ({ HostIp, HostPort }) => `${wanted === undefined ? `${port} -> ` : ''}${hostAndPort(HostIp, HostPort)}`,
        ),
      );
    if (wanted !== undefined && lines.length === 0)
      throw new Error(`Error: No public port '${wanted}' published for ${name}`);
    await docker.print(...lines.sort((a, b) => Number.parseInt(a, 10) - Number.parseInt(b, 10)));
  },
});

export const topCommand = dockerCommand({
  summary: 'Display the running processes of a container',
  usage: 'CONTAINER [ps OPTIONS]',
  count: [1, Infinity],
  flagsFirst: true,
  async run(docker, _flags, [name, ...options]) {
    if (!['', '-ef'].includes(options.join(' ')))
      await docker.warn(
        docker.machine.errors.t(
          'WARNING: The options for ps have no effect in the lab: top always shows the same columns.',
        ),
      );
    const { Titles, Processes } = await docker.engine.get<{ Titles: string[]; Processes: string[][] }>(
      `/containers/${name}/top`,
    );
    const writer = new TabWriter({ minWidth: 20, padding: 3 });
    writer.write([Titles, ...Processes].map((cells) => cells.join('\t')).join('\n'));
    await docker.print(writer.flush());
  },
});

export const diffCommand = dockerCommand({
  summary: "Inspect changes to files or directories on a container's filesystem",
  usage: 'CONTAINER',
  async run({ engine, print }, _flags, [name]) {
    const changes = await engine.get<{ Kind: number; Path: string }[] | null>(`/containers/${name}/changes`);
    for (const { Kind, Path } of changes ?? []) await print(`${'CAD'[Kind]} ${Path}`);
  },
});

/** What --format can name of a container. */
export function containerFields({ machine }: Docker, container: ListedContainer, isWhole: boolean): TextMap {
  const { Id, Image, Created, SizeRw = 0, SizeRootFs = 0 } = container;
  const mounts = container.Mounts ?? [];
  const cut = (text: string, length: number) => (isWhole ? text : ellipsis(text, length));
  const shortImage = Image.startsWith('sha256:') ? shortId(Image) : Image.replace(/^docker\.io\/(library\/)?|@.*/g, '');
  return {
    ID: isWhole ? Id : shortId(Id),
    Image: isWhole ? Image : shortImage,
    Command: formatText('%q', [cut(container.Command, 20)]),
    CreatedAt: utcTime(Created),
    RunningFor: timeAgo(Created, machine.clock.nowMs()),
    State: container.State,
    Status: container.Status,
    Ports: portsText(container.Ports ?? []),
    Names: container.Names.map((name) => name.slice(1)).join(','),
    Labels: labelsText(container.Labels),
    Mounts: mounts.map(({ Name, Source }) => cut(Name || Source, 15)).join(','),
    LocalVolumes: String(mounts.filter(({ Driver }) => Driver === 'local').length),
    Networks: Object.keys(container.NetworkSettings?.Networks ?? {}).join(','),
    Size: decimalSize(SizeRw) + (SizeRootFs > 0 ? ` (virtual ${decimalSize(SizeRootFs)})` : ''),
  };
}
