import { messageOf } from '../../../base/index.ts';
import { parseImageReference } from '../../../formats/index.ts';
import type { HostPort, TextMap } from '../engine-answers.ts';

/** Splits `name=value` at the first equals sign. The value is undefined if there is none. */
export function splitPair(text: string): readonly [name: string, value: string | undefined] {
  const [name = '', value] = text.split(/=(.*)/s);
  return [name, value];
}

/** Reads `name=value` texts. A missing value is empty. */
export function pairsToMap(texts: readonly string[]): TextMap {
  return Object.fromEntries(texts.map(splitPair).map(([name, value = '']) => [name, value]));
}

/** Reads the name of an image. `familiar` is the repository as people write it. Throws with Docker's text. */
export function readImageName(text: string) {
  try {
    const reference = parseImageReference(text);
    const familiar = reference.repository.replace(/^docker\.io\/(library\/(?=[^/]+$))?/, '');
    return { ...reference, familiar, hasDefaultTag: !/:[^/]*$/.test(text) };
  } catch (error) {
    throw new Error(messageOf(error).replace(/^.*(?=invalid reference format)/s, ''));
  }
}

/** Reads `[[ip:]host:]container[/protocol]`, with ranges. Docker: go-connections, ParsePortSpecs. */
export function readPorts(texts: readonly string[]): Readonly<Record<string, readonly HostPort[]>> {
  const bindings: Record<string, HostPort[]> = {};
  for (const text of texts) {
    const parts = text.split(':');
    const [inner = '', protocol = 'tcp'] = (parts.pop() as string).split('/');
    const outer = parts.pop() ?? '';
    const ip = parts.join(':').replace(/^\[|\]$/g, '');
    if (!/^(|\d+(\.\d+){3}|[\da-f]*:[\da-f]*:[\da-f:]*)$/i.test(ip)) throw new Error(`invalid IP address: ${ip}`);
    if (inner === '') throw new Error(`no port specified: ${text}<empty>`);
    const ports = portRange(inner, 'containerPort');
    const hostPorts = outer === '' ? [] : portRange(outer, 'hostPort');
    if (outer !== '' && ports.length > 1 && ports.length !== hostPorts.length)
      throw new Error(`invalid ranges specified for container and host Ports: ${inner} and ${outer}`);
    if (!/^(tcp|udp|sctp)$/i.test(protocol)) throw new Error(`invalid proto: ${protocol}`);
    for (const [index, port] of ports.entries()) {
      const key = `${port}/${protocol.toLowerCase()}`;
      bindings[key] = [
        ...(bindings[key] ?? []),
        { HostIp: ip, HostPort: ports.length === 1 ? outer : String(hostPorts[index] ?? '') },
      ];
    }
  }
  return bindings;
}

function portRange(text: string, what: string): readonly number[] {
  const [first = 0, last = first] = text.split('-').map(Number);
  if (!/^\d+(-\d+)?$/.test(text) || last < first || last > 65_535) throw new Error(`invalid ${what}: ${text}`);
  return Array.from({ length: last - first + 1 }, (_, index) => first + index);
}

/** Splits `[source:]target[:options]`. The colon of a Windows drive belongs to the source. */
export function splitVolume(text: string): {
  readonly source: string;
  readonly target: string;
  readonly options: string;
} {
  const drive = /^[a-z]:(?=[\\/][^:]*:\/)/i.exec(text)?.[0] ?? '';
  const [first = '', target, ...options] = text.slice(drive.length).split(':');
  return target === undefined
    ? { source: '', target: first, options: '' }
    : { source: drive + first, target, options: options.join(':') };
}

/** Reads `always` or `on-failure:3`. The engine checks the name. */
export function readRestartPolicy(text: string): object {
  const [name, count = '0'] = text.split(/:(.+)/);
  if (!/^-?\d+$/.test(count)) throw new Error('invalid restart policy format: maximum retry count must be an integer');
  return { Name: name, MaximumRetryCount: Number(count) };
}

/** Reads a size such as 512m. Its units are powers of 1,024. */
export function readMemoryBytes(text: string): number {
  const [, number, unit] = /^(\d+(?:\.\d+)?) ?(?:([kmgtp])i?)?b?$/.exec(text.toLowerCase()) ?? [];
  if (number === undefined) throw new Error(`invalid size: '${text}'`);
  return Math.floor(Number(number) * 1024 ** ' kmgtp'.indexOf(unit ?? ' '));
}

/** Reads a number of processors such as 0.5. */
export function readNanoCpus(text: string): number {
  if (!Number.isFinite(Number(text))) throw new Error(`failed to parse ${text} as a rational number`);
  return Math.round(Number(text) * 1e9);
}
