import { variableLines } from '../../../base/index.ts';
import { flag } from '../../shared/index.ts';
import { dockerCommand } from '../docker-command.ts';
import { clientApiVersion } from '../engine-client.ts';
import { dockerVariables } from '../installed-docker.ts';
import { formatAnswer } from '../output/format-rows.ts';
import { binarySize } from '../output/human-units.ts';
import { loginKey, savedLogins } from '../saved-logins.ts';
import { answerFormat } from './inspect-objects.ts';

type Facts = Readonly<Record<string, unknown>>;

/** The version of the real docker whose texts this one has. */
const clientVersion = '28.2.2';
const clientHeading = "Client: Drydock's built-in docker";

/** The answer to `docker --version`. */
export const clientVersionLine = `Docker version ${clientVersion}, build drydock`;

/** The lines of `docker info`, by their fields in GET /info. */
const infoLabels = {
  Containers: 'Containers',
  ContainersRunning: ' Running',
  ContainersPaused: ' Paused',
  ContainersStopped: ' Stopped',
  Images: 'Images',
  ServerVersion: 'Server Version',
  Driver: 'Storage Driver',
  LoggingDriver: 'Logging Driver',
  KernelVersion: 'Kernel Version',
  OperatingSystem: 'Operating System',
  OSType: 'OSType',
  Architecture: 'Architecture',
  NCPU: 'CPUs',
  MemTotal: 'Total Memory',
  Name: 'Name',
  Username: 'Username',
};

export const versionCommand = dockerCommand({
  summary: 'Show the Docker version information',
  flags: { format: answerFormat },
  async run({ engine, machine, print }, { format }) {
    const client = {
      Version: clientVersion,
      APIVersion: clientApiVersion,
      Os: machine.platform.replace('win32', 'windows'),
      Arch: machine.architecture,
    };
    if (format === '')
      await print(
        clientHeading,
        ` Version:           ${client.Version}`,
        ` API version:       ${client.APIVersion}`,
        ` OS/Arch:           ${client.Os}/${client.Arch}`,
      );
    const server = await engine.get<Facts & { Platform?: { Name: string } }>('/version');
    if (format !== '')
      return print(formatAnswer(format, { Client: client, Server: { ...server, APIVersion: server['ApiVersion'] } }));
    await print(
      '',
      `Server: ${server.Platform?.Name ?? ''}`,
      ' Engine:',
      `  Version:          ${server['Version']}`,
      `  API version:      ${server['ApiVersion']} (minimum version ${server['MinAPIVersion']})`,
      `  OS/Arch:          ${server['Os']}/${server['Arch']}`,
    );
  },
});

export const infoCommand = dockerCommand({
  summary: 'Display system-wide information',
  flags: { format: answerFormat },
  async run({ engine, machine, print, warn }, { format }) {
    const info = await engine.get<Facts & { MemTotal?: number; Warnings?: string[] | null }>('/info');
    if (format !== '') return print(formatAnswer(format, info));
    const shown: Facts = {
      ...info,
      MemTotal: binarySize(info.MemTotal ?? 0),
      Username: (await savedLogins(machine))[loginKey()]?.username,
    };
    const lines = Object.entries(infoLabels).flatMap(([field, label]) =>
      shown[field] === undefined ? [] : ` ${label}: ${shown[field]}`,
    );
    await print(clientHeading, ` Version:    ${clientVersion}`, '', 'Server:', ...lines, '');
    await warn(...(info.Warnings ?? []));
  },
});

export const envCommand = dockerCommand({
  summary: 'Print the variables that point other Docker tools at the lab (only in Drydock)',
  flags: { shell: flag.text('sh (also for fish), powershell, cmd or json. Default: powershell on Windows, else sh') },
  run: async ({ machine, print }, { shell }) =>
    print(
      ...variableLines(await dockerVariables(machine), shell || (machine.platform === 'win32' ? 'powershell' : 'sh')),
    ),
});
