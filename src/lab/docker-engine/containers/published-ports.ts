import {
  type ByteDuplex,
  type DisposableStore,
  isPortClosed,
  type PortProblem,
  portProblemText,
  serverText,
} from '../../../base/index.ts';
import { forwardConnection } from '../../../nodes/network/index.ts';
import type { PortClaim } from '../../../platform/index.ts';
import { refuse } from '../docker-error.ts';
import type { Engine } from '../engine.ts';
import type { ContainerRecord } from './container-record.ts';
import type { RunObserver } from './run-observer.ts';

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

/**
 * Opens a container's ports until `running` is disposed. Throws DockerError if one is taken, unless `waitsForPorts`: then
 * it opens once it is free.
 */
export async function publishPorts(
  { around, bridges }: Engine,
  { record, run }: { readonly record: ContainerRecord; readonly run: RunObserver },
  running: DisposableStore,
  waitsForPorts: boolean,
): Promise<readonly PublishedPort[]> {
  const networks = Object.keys(record.networks);
  if (networks.length > 0 && networks.every((name) => bridges.find(name)?.Internal)) return [];
  const published: PublishedPort[] = [];
  const claims: PortClaim[] = [];
  const noteProblem = (): void => {
    run.portProblem = claims.findLast(({ problem }) => problem !== undefined)?.problem;
    run.changed();
  };
  for (const { first, last, containerPort } of wantedPorts(record)) {
    const forward = (outer: ByteDuplex) =>
      void forwardConnection(outer, around.world.clock, (isCheck) => bridges.dial(record.id, containerPort, isCheck));
    let claim = await around.computerPorts.claim(first, forward, noteProblem);
    while (isPortClosed(claim.problem) && claim.port < last) {
      claim.dispose();
      claim = await around.computerPorts.claim(claim.port + 1, forward, noteProblem);
    }
    claims.push(running.add(claim));
    const { port, problem } = claim;
    if (problem !== undefined) noteProblem();
    if (problem !== undefined && isPortClosed(problem) && !waitsForPorts) refusePort(record, problem);
    published.push({ hostPort: port, containerPort });
  }
  return published;
}

/** Warns of the ports that a new container will share with another program. The answer to a start has no warnings. */
export async function sharedPortWarnings({ around }: Engine, record: ContainerRecord): Promise<readonly string[]> {
  const ports = wantedPorts(record).filter(({ first, last }) => first === last && first !== 0);
  const problems = await Promise.all(ports.map(({ first }) => around.computerPorts.predictProblem(first)));
  return problems.flatMap((problem) =>
    problem === undefined || isPortClosed(problem) ? [] : portProblemText(problem),
  );
}

function refusePort({ name }: ContainerRecord, problem: PortProblem): never {
  const isForbidden = problem.cause === 'Reserved' || problem.cause === 'Privileged';
  const why = isForbidden ? 'permission denied' : 'port is already allocated';
  const hint = `\n${portProblemText(problem)} ${serverText('Choose another host port: the number before the colon.')}`;
  refuse(
    409,
    `driver failed programming external connectivity on endpoint ${name}: Bind for 127.0.0.1:${problem.port} failed: ${why}${problem.cause === 'SameLab' ? '' : hint}`,
  );
}
