import { type ByteDuplex, type DisposableStore, serverText } from '../../../base/index.ts';
import { forwardConnection } from '../../../nodes/network/index.ts';
import { SocketError } from '../../../platform/index.ts';
import { refuse } from '../docker-error.ts';
import type { Engine } from '../engine.ts';
import type { ContainerRecord } from './container-record.ts';

const portsMax = 32;

/** A port of the machine's loopback that leads into a container. */
export interface PublishedPort {
  readonly hostPort: number;
  readonly containerPort: number;
}

/**
 * The ports that a container asks for. Each may take any port from `first` to `last`; 0 means any at all.
 * Throws DockerError.
 */
export function wantedPorts({ config, host }: Pick<ContainerRecord, 'config' | 'host'>) {
  const exposed = host.PublishAllPorts ? Object.keys(config.ExposedPorts).filter((port) => port.endsWith('/tcp')) : [];
  const bindings = { ...Object.fromEntries(exposed.map((port) => [port, [{ HostPort: '' }]])), ...host.PortBindings };
  const numberOf = (text: string) =>
    /^\d*$/.test(text) && Number(text) <= 65_535
      ? Number(text)
      : refuse(400, serverText('invalid port specification: "{0}". The lab publishes only TCP ports', text));
  const ports = Object.entries(bindings).flatMap(([port, list]) =>
    list.map(({ HostPort }) => ({
      first: numberOf(HostPort.replace(/-\d+$/, '')),
      last: numberOf(HostPort.replace(/^\d+-/, '')),
      containerPort: numberOf(port.replace(/\/tcp$/, '')),
    })),
  );
  return ports.length > portsMax
    ? refuse(400, serverText('a container may publish at most {0} ports in the lab', portsMax))
    : ports;
}

/** Opens a container's ports until `running` is disposed. */
export async function publishPorts(
  { around, bridges }: Engine,
  record: ContainerRecord,
  running: DisposableStore,
): Promise<readonly PublishedPort[]> {
  const networks = Object.keys(record.networks);
  if (networks.length > 0 && networks.every((name) => bridges.find(name)?.Internal)) return [];
  const published: PublishedPort[] = [];
  for (const { first, last, containerPort } of wantedPorts(record)) {
    const forward = (outer: ByteDuplex) =>
      void forwardConnection(outer, around.world.clock, (isCheck) => bridges.dial(record.id, containerPort, isCheck));
    const listen = (port: number): ReturnType<typeof around.world.sockets.listen> =>
      around.world.sockets
        .listen(port, forward)
        .catch((error: unknown) => (port < last ? listen(port + 1) : Promise.reject(error)));
    try {
      published.push({ hostPort: running.add(await listen(first)).port, containerPort });
    } catch (error) {
      if (!(error instanceof SocketError)) throw error;
      const why =
        error.code === 'EADDRINUSE'
          ? 'port is already allocated'
          : serverText('{0}. Take one like 8080', error.message);
      refuse(
        409,
        `driver failed programming external connectivity on endpoint ${record.name}: Bind for 127.0.0.1:${last} failed: ${why}`,
      );
    }
  }
  return published;
}
