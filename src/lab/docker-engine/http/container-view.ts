/** A container as `docker ps` and `docker inspect` get it. */
import { humanDuration } from '../../../formats/index.ts';
import { gatewayOf, prefixLengthOf } from '../bridge-networks.ts';
import type { DockerContainer } from '../containers/docker-container.ts';
import type { Engine } from '../engine.ts';
import { timeText } from '../identifiers.ts';
import { commandOf } from '../run-config.ts';

/** A line of GET /containers/json. */
export function summaryOf(engine: Engine, container: DockerContainer): object {
  const { id, name, config, host, imageId, createdMs, state } = container.record;
  return {
    Id: id,
    Names: [`/${name}`],
    Image: engine.images.find(config.Image)?.id === imageId ? config.Image : imageId,
    ImageID: imageId,
    Command: commandOf(config)
      .map((word) => (word.includes(' ') ? `'${word}'` : word))
      .join(' '),
    Created: Math.floor(createdMs / 1000),
    Ports: Object.entries(portsOf(container)).flatMap(([port, bindings]) => {
      const inner = { PrivatePort: Number.parseInt(port, 10), Type: port.split('/')[1] ?? 'tcp' };
      return bindings?.map(({ HostIp, HostPort }) => ({ IP: HostIp, ...inner, PublicPort: Number(HostPort) })) ?? inner;
    }),
    Labels: config.Labels,
    State: state,
    DrydockPlaceholder: container.record.placeholder,
    Status: statusOf(container, engine.around.world.clock.nowMs()),
    HostConfig: { NetworkMode: host.NetworkMode },
    NetworkSettings: { Networks: networksOf(engine, container) },
    Mounts: mountsOf(container),
  };
}

/** The answer to GET /containers/…/json. */
export function detailsOf(engine: Engine, container: DockerContainer): object {
  const { record, health } = container;
  const [Path, ...Args] = commandOf(record.config);
  const Networks = networksOf(engine, container);
  return {
    Id: record.id,
    Created: timeText(record.createdMs),
    Path,
    Args,
    State: {
      Status: record.state,
      Running: container.isRunning,
      Paused: false,
      Restarting: record.state === 'restarting',
      OOMKilled: record.isOutOfMemory,
      Dead: false,
      Pid: container.task?.main?.pid ?? 0,
      ExitCode: record.exitCode,
      StartedAt: timeText(record.startedMs),
      FinishedAt: timeText(record.finishedMs),
      Health: health,
    },
    Image: record.imageId,
    Name: `/${record.name}`,
    RestartCount: record.restartCount,
    Platform: 'linux',
    DrydockPlaceholder: record.placeholder,
    HostConfig: { ...record.host, LogConfig: { Type: 'json-file', Config: {} } },
    Mounts: mountsOf(container),
    Config: record.config,
    NetworkSettings: { Ports: portsOf(container), IPAddress: Networks['bridge']?.IPAddress ?? '', Networks },
  };
}

function portsOf({ record, ports, task }: DockerContainer) {
  const all = [...Object.keys(record.config.ExposedPorts), ...ports.map(({ containerPort }) => `${containerPort}/tcp`)];
  return Object.fromEntries(
    (task === undefined ? [] : all).map((port) => {
      const own = ports.filter(({ containerPort }) => `${containerPort}/tcp` === port);
      return [
        port,
        own.length === 0 ? null : own.map(({ hostPort }) => ({ HostIp: '127.0.0.1', HostPort: `${hostPort}` })),
      ];
    }),
  );
}

function networksOf({ bridges }: Engine, { id, record }: DockerContainer) {
  return Object.fromEntries(
    Object.entries(record.networks).map(([name, Aliases]) => {
      const bridge = bridges.find(name);
      const IPAddress = bridges.members.get(id)?.endpoints.get(name)?.ip ?? '';
      const Gateway = bridge === undefined || IPAddress === '' ? '' : gatewayOf(bridge);
      return [
        name,
        {
          Aliases,
          NetworkID: bridge?.Id ?? '',
          Gateway,
          IPAddress,
          IPPrefixLen: IPAddress === '' ? 0 : prefixLengthOf(bridge?.subnet ?? ''),
        },
      ];
    }),
  );
}

const mountsOf = ({ record }: DockerContainer) =>
  record.mounts.map(({ Type, Source, Target, ReadOnly }) => ({
    Type,
    ...(Type === 'volume' ? { Name: Source, Driver: 'local' } : {}),
    Source,
    Destination: Target,
    RW: !ReadOnly,
  }));

function statusOf({ record, health }: DockerContainer, nowMs: number): string {
  if (record.state === 'created') return 'Created';
  const healthText = health === undefined ? '' : ` (${health.Status === 'starting' ? 'health: ' : ''}${health.Status})`;
  if (record.state === 'running') return `Up ${humanDuration(nowMs - record.startedMs)}${healthText}`;
  return `${record.state === 'exited' ? 'Exited' : 'Restarting'} (${record.exitCode}) ${humanDuration(nowMs - record.finishedMs)} ago`;
}
