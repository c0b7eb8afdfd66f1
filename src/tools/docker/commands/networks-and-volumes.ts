import { dockerDifferences } from '../../../base/index.ts';
import { flag } from '../../shared/index.ts';
import { shortId } from '../../../formats/index.ts';
import { type DockerCommand, dockerCommand, forEachName } from '../docker-command.ts';
import type { TextMap } from '../engine-answers.ts';
import { ifFound } from '../engine-client.ts';
import { pairsToMap } from '../input/parse-flag-values.ts';
import { filtersQuery, listFlags, printRows } from '../output/format-rows.ts';
import { labelsText } from '../output/human-units.ts';
import { inspectOf } from './inspect-objects.ts';
import { pruneCommands } from './prune-unused.ts';

interface Listed {
  readonly Name: string;
  readonly Driver: string;
  readonly Scope: string;
  readonly Labels: TextMap | null;
}

const creatingFlags = {
  label: flag.texts('Set metadata'),
  opt: flag.notSimulated(flag.texts('its drivers have no options', { short: 'o' })),
};

const listNetworks = dockerCommand({
  summary: 'List networks',
  flags: listFlags,
  async run(docker, { filter, 'no-trunc': noTrunc, format, quiet }) {
    const networks = await docker.engine.get<(Listed & { Id: string; Internal?: boolean })[]>('/networks', {
      filters: filtersQuery(filter),
    });
    const rows = rowsOf(networks, ({ Id, Internal = false }) => ({
      ID: noTrunc ? Id : shortId(Id),
      Internal: String(Internal),
    }));
    const layout = { type: 'network.networkContext', columns: 'ID Name Driver Scope', headings: { ID: 'NETWORK ID' } };
    await printRows(docker, layout, { format, quiet }, rows);
  },
});

const removeNetworks = dockerCommand({
  summary: 'Remove one or more networks',
  usage: 'NETWORK [NETWORK...]',
  flags: { force: flag.boolean('Do not error if the network does not exist', { short: 'f' }) },
  run: (docker, { force }, names) =>
    forEachName(
      names,
      (name) => {
        const removal = docker.engine.delete(`/networks/${name}`).then(() => docker.print(name));
        return force ? ifFound(removal) : removal;
      },
      () => 'exit status 1',
    ),
});

export const networkCommands: DockerCommand = {
  summary: 'Manage networks',
  commands: {
    connect: dockerCommand({
      summary: 'Connect a container to a network',
      usage: 'NETWORK CONTAINER',
      flags: { alias: flag.list('Add network-scoped alias for the container') },
      run: ({ engine }, { alias }, [network, container]) =>
        engine.post(`/networks/${network}/connect`, {}, { Container: container, EndpointConfig: { Aliases: alias } }),
    }),
    create: dockerCommand({
      summary: 'Create a network',
      usage: 'NETWORK',
      flags: {
        ...creatingFlags,
        driver: flag.text('Driver to manage the Network', { short: 'd', default: 'bridge' }),
        internal: flag.boolean('Restrict external access to the network'),
        subnet: flag.list('Subnet in CIDR format that represents a network segment'),
      },
      async run(docker, { driver, internal, subnet: subnets, label }, [name]) {
        const body = {
          Name: name,
          CheckDuplicate: true,
          Driver: driver,
          Internal: internal,
          IPAM: { Driver: 'default', Config: subnets.map((subnet) => ({ Subnet: subnet })) },
          Labels: pairsToMap(label),
        };
        const { Id, Warning } = await docker.engine.post<{ Id: string; Warning: string }>('/networks/create', {}, body);
        if (Warning) await docker.warn(`WARNING: ${Warning}`);
        await docker.print(Id);
        if (internal) await docker.warn(dockerDifferences.internalNetwork().text);
      },
    }),
    disconnect: dockerCommand({
      summary: 'Disconnect a container from a network',
      usage: 'NETWORK CONTAINER',
      flags: { force: flag.noEffect(flag.boolean('a container can always be disconnected', { short: 'f' })) },
      run: ({ engine }, _flags, [network, container]) =>
        engine.post(`/networks/${network}/disconnect`, {}, { Container: container }),
    }),
    inspect: inspectOf('network'),
    ls: listNetworks,
    list: listNetworks,
    prune: pruneCommands.network,
    rm: removeNetworks,
    remove: removeNetworks,
  },
};

const listVolumes = dockerCommand({
  summary: 'List volumes',
  flags: {
    filter: listFlags.filter,
    format: listFlags.format,
    quiet: flag.boolean('Only display volume names', { short: 'q' }),
  },
  async run(docker, { filter, format, quiet }) {
    const { Volumes } = await docker.engine.get<{ Volumes: (Listed & { Mountpoint: string })[] | null }>('/volumes', {
      filters: filtersQuery(filter),
    });
    const rows = rowsOf(Volumes ?? [], ({ Mountpoint }) => ({ Mountpoint }));
    const headings = { Name: 'VOLUME NAME' };
    await printRows(
      docker,
      { type: 'formatter.volumeContext', columns: 'Driver Name', headings, key: 'Name' },
      { format, quiet },
      rows,
    );
  },
});

const removeVolumes = dockerCommand({
  summary: 'Remove one or more volumes',
  usage: 'VOLUME [VOLUME...]',
  flags: { force: flag.boolean('Force the removal of one or more volumes', { short: 'f' }) },
  run: (docker, { force }, names) =>
    forEachName(names, (name) => docker.engine.delete(`/volumes/${name}`, { force }).then(() => docker.print(name))),
});

export const volumeCommands: DockerCommand = {
  summary: 'Manage volumes',
  commands: {
    create: dockerCommand({
      summary: 'Create a volume',
      usage: '[VOLUME]',
      flags: {
        ...creatingFlags,
        driver: flag.text('Specify volume driver name', { short: 'd', default: 'local' }),
        name: flag.text('Specify volume name', { hidden: true }),
      },
      async run(docker, { name: givenName, driver, label }, [name = givenName]) {
        if (givenName !== '' && name !== givenName)
          throw new Error(
            'conflicting options: cannot specify a volume-name through both --name and as a positional arg',
          );
        const body = {
          Name: name,
          Driver: driver,
          Labels: pairsToMap(label),
        };
        await docker.print((await docker.engine.post<Listed>('/volumes/create', {}, body)).Name);
      },
    }),
    inspect: inspectOf('volume'),
    ls: listVolumes,
    list: listVolumes,
    prune: pruneCommands.volume,
    rm: removeVolumes,
    remove: removeVolumes,
  },
};

function rowsOf<T extends Listed>(items: readonly T[], ownFields: (item: T) => TextMap) {
  return items
    .toSorted((a, b) => (a.Name < b.Name ? -1 : 1))
    .map((item) => {
      const { Name, Driver, Scope, Labels } = item;
      return { fields: { Name, Driver, Scope, Labels: labelsText(Labels), ...ownFields(item) }, labels: Labels };
    });
}
