import type { Pod, Service } from '../../../kubernetes/api/index.ts';
import { messageOf, portProblemMessage, say } from '../../../base/index.ts';
import { command } from '../command-line/command.ts';
import { list, type Listener } from '../../shared/index.ts';
import { parseInteger } from '../command-line/go-numbers.ts';
import { fail, usageError } from '../errors.ts';
import type { Kubectl } from '../kubectl.ts';
import { containersOf, podPath, podTimeoutFlag, podToAttach, readObject, readPodTimeout } from '../resources/pods.ts';
import { connectToPod, type PodConnections } from '../server/pod-connections.ts';
import { logPrefix } from '../server/request-log.ts';

export const portForward = command({
  name: 'port-forward',
  summary: 'Open a port on this computer that leads to a pod',
  usage: 'TYPE/NAME [options] [LOCAL_PORT:]REMOTE_PORT [...[LOCAL_PORT_N:]REMOTE_PORT_N]',
  completes: 'pod',
  examples: [
    ['Open http://localhost:8080 to reach port 80 of the pod web', 'kubectl port-forward pod/web 8080:80'],
    ['The same port on both sides', 'kubectl port-forward deployment/web 8080'],
    ['One of the pods behind a Service', 'kubectl port-forward service/web 8080:80'],
    ['Any free port', 'kubectl port-forward pod/web :80'],
  ],
  flags: {
    ...podTimeoutFlag(60_000),
    address: list('Addresses of this computer to listen on; by default localhost'),
  },
  async run({ kubectl, args, path }, { 'pod-running-timeout': podRunningTimeout, address }) {
    const [name = '', ...wanted] = args;
    if (wanted.length === 0) throw usageError(path, 'TYPE/NAME and list of ports are required for port-forward');
    const timeoutMs = readPodTimeout(podRunningTimeout, path);
    const target = await readObject(kubectl, [name]);
    const pod = await podToAttach(kubectl, target, timeoutMs);
    const isService = target.mapping.resource === 'services';
    const ports = wanted.map((port) => findPort(port, pod, isService ? (target.object as Service) : undefined));
    if (pod.status?.phase !== 'Running')
      fail(`unable to forward port because pod is not running. Current status=${pod.status?.phase ?? ''}`);
    await forward(kubectl, pod, addressesOf(address), ports.map(readPorts));
  },
});

interface Ports {
  readonly local: number;
  readonly remote: number;
}

/** Listens until Ctrl-C. Throws when the connection to the pod breaks. Kubernetes: client-go/tools/portforward. */
async function forward(
  kubectl: Kubectl,
  pod: Pod,
  addresses: readonly string[],
  ports: readonly Ports[],
): Promise<void> {
  const { machine } = kubectl;
  const connections = await connectToPod(kubectl.api, podPath(pod, 'portforward'));
  const interrupted = new Promise<'interrupted'>((resolve) => machine.onInterrupt(() => resolve('interrupted')));
  const listeners: Listener[] = [];
  try {
    for (const { local, remote } of ports) {
      const problems: string[] = [];
      const conflict = local !== 0 && addresses.includes('127.0.0.1') ? await machine.checkPort?.(local) : undefined;
      let port = local;
      for (const address of addresses) {
        try {
          const listener = await listen(kubectl, connections, address, { local: port, remote });
          listeners.push(listener);
          port = listener.port;
          if (kubectl.config.isLab) connections.announce(port, remote, conflict);
          await kubectl.print(
            `Forwarding from ${address.includes(':') ? `[${address}]` : address}:${port} -> ${remote}`,
          );
        } catch (error) {
          problems.push(`unable to create listener: Error ${messageOf(error)}`);
        }
      }
      // localhost has two addresses. It is enough to listen on one of them.
      const isLocal = addresses.every((address) => address === '127.0.0.1' || address === '::1');
      if (problems.length > 0 && (!isLocal || problems.length === addresses.length))
        await kubectl.tell(
          `Unable to listen on port ${local}: Listeners failed to create with the following errors: [${problems.join(' ')}]`,
        );
      if (conflict !== undefined) await kubectl.tell(`hint: ${say(portProblemMessage(conflict), machine.errors.t)}`);
    }
    if (listeners.length === 0)
      fail(
        `unable to listen on any of the requested ports: [${ports.map(({ local, remote }) => `{${local} ${remote}}`).join(' ')}]`,
      );
    const end = await Promise.race([interrupted, connections.lost]);
    if (end !== 'interrupted') fail('lost connection to pod');
  } finally {
    for (const listener of listeners) listener.dispose();
    connections.close();
  }
}

function listen(
  kubectl: Kubectl,
  connections: PodConnections,
  address: string,
  { local, remote }: Ports,
): Promise<Listener> {
  let port = local;
  const listener = kubectl.machine.listen(address, local, (connection) => {
    void kubectl.print(`Handling connection for ${port}`);
    connections.forward(connection, remote).catch(async (error: unknown) => {
      const text = `an error occurred forwarding ${port} -> ${remote}: ${messageOf(error)}`;
      await kubectl.tell(
        `${logPrefix(kubectl.machine, 'E')} portforward.go:424] "Unhandled Error" err=${JSON.stringify(text)}`,
      );
      connections.close();
    });
  });
  return listener.then((open) => {
    port = open.port;
    return open;
  });
}

/** The addresses to listen on. localhost stands for 127.0.0.1 and ::1. */
function addressesOf(wanted: readonly string[]): readonly string[] {
  const all = (wanted.length === 0 ? ['localhost'] : wanted).flatMap((address) => {
    if (address === 'localhost') return ['127.0.0.1', '::1'];
    if (!/^(\d{1,3}\.){3}\d{1,3}$|^[0-9a-fA-F.]*:[0-9a-fA-F:.]*$/.test(address))
      throw new Error(`${address} is not a valid IP`);
    return [address];
  });
  return [...new Set(all)].sort();
}

/** Replaces a port's name by its number in a pod: `8080:http` → `8080:80`. A Service's port becomes its pods' port. */
function findPort(text: string, pod: Pod, service: Service | undefined): string {
  const [first = '', second, ...more] = text.split(':');
  const isPair = second !== undefined && more.length === 0;
  const wanted = isPair ? second : first;
  const isNumber = /^[+-]?\d+$/.test(wanted);
  if (service !== undefined) {
    const { name } = service.metadata;
    const ports = service.spec.ports ?? [];
    const port = ports.find((item) => (isNumber ? item.port === Number(wanted) : item.name === wanted));
    if (port === undefined)
      throw new Error(
        isNumber
          ? `Service ${name} does not have a service port ${Number(wanted)}`
          : `Service '${name}' does not have a named port '${wanted}'`,
      );
    refuseUdp(
      ports.filter((item) => item.port === port.port),
      wanted,
    );
    const { targetPort } = port;
    const number =
      service.spec.clusterIP === 'None' || !targetPort
        ? port.port
        : typeof targetPort === 'number'
          ? targetPort
          : portOfPod(pod, targetPort);
    return `${isPair ? first : port.port}:${number}`;
  }
  const number = isNumber ? wanted : portOfPod(pod, wanted);
  const declared = containersOf(pod)
    .filter((item) => item.list === 'containers')
    .flatMap(({ container }) => container.ports ?? []);
  refuseUdp(
    declared.filter(({ containerPort }) => containerPort === Number(number)),
    wanted,
  );
  return isPair || isNumber ? text.replace(/[^:]*$/, String(number)) : String(number);
}

function refuseUdp(ports: readonly { readonly protocol?: string }[], wanted: string): void {
  if (ports.length > 0 && ports.every(({ protocol }) => protocol === 'UDP'))
    fail(`UDP protocol is not supported for ${wanted}`);
}

function portOfPod(pod: Pod, name: string): number {
  const ports = containersOf(pod).flatMap(({ container }) => container.ports ?? []);
  const port = ports.find((item) => item.name === name);
  if (port === undefined) fail(`Pod '${pod.metadata.name}' does not have a named port '${name}'`);
  return port.containerPort;
}

/** Kubernetes: client-go/tools/portforward, parsePorts. */
function readPorts(text: string): Ports {
  const parts = text.split(':');
  if (parts.length > 2) fail(`invalid port format '${text}'`);
  const [first = '', second = first] = parts;
  const number = (value: string, side: 'local' | 'remote') => {
    try {
      return parseInteger(value, 'uint16');
    } catch (error) {
      fail(`error parsing ${side} port '${value}': ${messageOf(error)}`);
    }
  };
  const local = number(parts.length === 2 && first === '' ? '0' : first, 'local');
  const remote = number(second, 'remote');
  if (remote === 0) fail('remote port must be > 0');
  return { local, remote };
}
