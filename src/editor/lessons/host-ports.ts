// The ports of the computer that a lesson names, and how to read which one is in use.
import { isPortClosed } from '../../base/index.ts';
import { readTypedLine } from '../../formats/index.ts';
import type { DockerContainer, KubernetesObject, Service } from '../../kubernetes/api/index.ts';
import { resourceAt } from './checks/shared/check-fields.ts';
import type { LessonResource } from './lesson-check.ts';
import { fields } from './parse/lesson-fields.ts';
import type { Place } from './place.ts';

/** A port of the computer. Texts, commands and checks contain it as `{{id}}`, which stands for the port in use. */
export interface HostPort {
  readonly id: string;
  /** What the lesson offers if it is free. */
  readonly defaultPort: number;
  /** The port of the container or pod. A mapping to another one is the learner's mistake, and is not followed. */
  readonly targetPort: number | undefined;
  /** The container or Service that opens it. A port has either this or `command`. */
  readonly owner: LessonResource | undefined;
  /** The subcommand of kubectl that opens it. */
  readonly command: string | undefined;
}

/** A port of the computer that an object or a command has asked for. */
export interface PortMapping {
  readonly hostPort: number;
  readonly targetPort?: number;
  /** The port stays closed until the user trusts the lab. */
  readonly isWaiting?: boolean;
  /** The object has not got the port. */
  readonly isClosed?: boolean;
  /** The command also runs if it gets the port on only one of 127.0.0.1 and ::1. */
  readonly mayShare?: boolean;
}

interface PortOpener<Source> {
  readonly hasTarget: boolean;
  read(source: Source): readonly PortMapping[];
}

const portMax = 65_535;
const proxyDefaultPort = 8001;

/** By `resource.group`. */
const objectOpeners: ReadonlyMap<string, PortOpener<KubernetesObject>> = new Map([
  ['dockercontainers.lab.drydock.dev', { hasTarget: true, read: readPublishedPorts }],
  ['services.', { hasTarget: false, read: readLoadBalancerPorts }],
]);

/** They read the words after the subcommand. */
const commandOpeners: ReadonlyMap<string, PortOpener<readonly string[]>> = new Map([
  ['port-forward', { hasTarget: true, read: readForwardedPorts }],
  ['proxy', { hasTarget: false, read: readProxyPort }],
]);

/** Reads a mapping in a step's `ports`. Throws LessonError. */
export function parseHostPort(place: Place): HostPort {
  place.onlyHas(fields.ports);
  if (place.has('of') === place.has('kubectl')) place.fail('write either of or kubectl, to say what opens the port');
  const owner = place.has('of') ? resourceAt(place.at('of')) : undefined;
  const command = place.at('kubectl').optionalText();

  const opener = owner === undefined ? commandOpeners.get(command ?? '') : openerOf(owner);
  if (opener === undefined)
    return owner === undefined
      ? place.at('kubectl').fail(`kubectl has to be ${[...commandOpeners.keys()].join(' or ')}`)
      : place.at('of').fail('of has to name dockercontainers.lab.drydock.dev or services');
  if (place.has('to') && !opener.hasTarget) place.at('to').fail('to is only for a container or a port-forward');
  return {
    id: place.at('id').like(/^[a-z]+$/, 'port'),
    defaultPort: parsePortNumber(place.at('default')),
    targetPort: place.has('to') ? parsePortNumber(place.at('to')) : undefined,
    owner,
    command,
  };
}

/** Reads a number in a step's `ports`. Throws LessonError. */
export function parsePortNumber(place: Place): number {
  return isPort(place.value) ? place.value : place.fail(`a port has to be a number from 1 to ${portMax}`);
}

/** True for a whole number from 1 to 65535. */
export const isPort = (value: unknown): value is number =>
  typeof value === 'number' && Number.isInteger(value) && value >= 1 && value <= portMax;

/** The port that the progress has for this id. It may come from a file, so anything but a port is ignored. */
export function storedPortOf({ id }: HostPort, values: Readonly<Record<string, string>>): number | undefined {
  const port = Number(values[id]);
  return isPort(port) ? port : undefined;
}

/** The port that a lesson shows and checks. */
export const currentPortOf = (port: HostPort, values: Readonly<Record<string, string>>): number =>
  storedPortOf(port, values) ?? port.defaultPort;

/** The ports of the computer that these objects of one kind have. */
export function mappingsOfObjects(kind: LessonResource, objects: readonly KubernetesObject[]): readonly PortMapping[] {
  return requestedMappings(kind, objects).filter(({ isClosed }) => !isClosed);
}

/** The ports of the computer that these objects of one kind ask for, also in vain. */
export function requestedMappings(kind: LessonResource, objects: readonly KubernetesObject[]): readonly PortMapping[] {
  return objects.flatMap((object) => openerOf(kind)?.read(object) ?? []);
}

/** The ports that a typed line opens with a subcommand of kubectl. The program's name may be an alias. */
export function mappingsOfLine(command: string, line: string): readonly PortMapping[] {
  return readTypedLine(line).flatMap(({ words }) => {
    const at = words.indexOf(command);
    // As in `kubectl logs proxy`, it may be a name. Only flags and their values stand before a subcommand.
    const isSubcommand = words.slice(1, at).every((word, index) => isFlag(word) || isFlag(words[index] ?? ''));
    const opensPort = at > 0 && isSubcommand && !words.includes('--help') && !words.includes('-h');
    return opensPort ? (commandOpeners.get(command)?.read(words.slice(at + 1)) ?? []) : [];
  });
}

const isFlag = (word: string): boolean => word.startsWith('-');

const openerOf = ({ resource, group }: LessonResource): PortOpener<KubernetesObject> | undefined =>
  objectOpeners.get(`${resource}.${group}`);

function readPublishedPorts(container: KubernetesObject): readonly PortMapping[] {
  const { status, report } = container as DockerContainer;
  // After a restart of the lab, a container may run while another program has its port.
  const closedPort = isPortClosed(report?.portProblem) ? report?.portProblem?.port : undefined;
  const mappings = status.state === 'running' ? status.ports.flatMap(parsePortMapping) : [];
  return mappings.map((mapping) => ({ ...mapping, isClosed: mapping.hostPort === closedPort }));
}

function readLoadBalancerPorts(service: KubernetesObject): readonly PortMapping[] {
  const ports = (service as Service).status?.loadBalancer?.ingress?.[0]?.ports ?? [];
  return ports.map(({ port, error }) => {
    const isWaiting = error === 'lab.drydock.dev/WaitingForTrust';
    return { hostPort: port, isWaiting, isClosed: error !== undefined && !isWaiting };
  });
}

function readForwardedPorts(words: readonly string[]): readonly PortMapping[] {
  return words.flatMap(parsePortMapping).map((mapping) => ({ ...mapping, mayShare: true }));
}

/** Reads `8888:8080`, or `8080` for both ports. */
function parsePortMapping(word: string): readonly PortMapping[] {
  const [hostPort, targetPort = hostPort] = /^\d+(?::\d+)?$/.test(word) ? word.split(':').map(Number) : [];
  return isPort(hostPort) && isPort(targetPort) ? [{ hostPort, targetPort }] : [];
}

/** As in `--port=8002`, `--port 8002`, `-p 8002` and `-p8002`. */
const proxyPortFlag = /(?:^| )(?:--port[= ]|-p[= ]?)(\S+)/g;

function readProxyPort(words: readonly string[]): readonly PortMapping[] {
  const hostPort = Number([...words.join(' ').matchAll(proxyPortFlag)].at(-1)?.[1] ?? proxyDefaultPort);
  return isPort(hostPort) ? [{ hostPort }] : [];
}
