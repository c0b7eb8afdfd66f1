import { decodeText } from '../../base/index.ts';
import type { TlsSide } from '../../platform/index.ts';
import { type Process, resolvePath, unlessFileError } from '../../linux/kernel/index.ts';
import { StartFailure } from '../../linux/lib/index.ts';
import { type Directive, isOn, named, setting } from './parse.ts';
import { readTlsVersions } from './tls-versions.ts';

/** One `<VirtualHost>`, or the main server. */
export interface VirtualHost {
  /** Empty: it serves every port. */
  readonly ports: readonly number[];
  /** In lower case. An alias may begin with `*`. */
  readonly names: readonly string[];
  readonly directives: readonly Directive[];
  readonly tls: TlsSide | undefined;
}

type HostList = { readonly hosts: readonly VirtualHost[] };

/** The virtual hosts in their order, and last the main server. Throws StartFailure if a certificate is wrong. */
export function readVirtualHosts(process: Process, root: string, main: readonly Directive[]): readonly VirtualHost[] {
  const common = main.filter(({ name }) => name.startsWith('ssl'));
  const tlsOf = (own: readonly Directive[]) => readTls(process, root, [...common, ...own]);
  const hosts = named(main, '<virtualhost').map(({ args, children }): VirtualHost => {
    const ports = args.map((address) => Number(/:(\d+)$/.exec(address)?.[1]));
    const names = named(children, 'servername', 'serveralias').flatMap((directive) => directive.args);
    return {
      ports: ports.includes(Number.NaN) ? [] : ports,
      names: names.map((name) => name.toLowerCase().replace(/^\w+:\/\/|:\d+$/g, '')),
      directives: children,
      tls: tlsOf(children),
    };
  });
  return [...hosts, { ports: [], names: [], directives: [], tls: tlsOf([]) }];
}

/** The host with this name among those of a port, or else the first of them. */
export function pickHost({ hosts }: HostList, port: number, name: string): VirtualHost | undefined {
  const ofPort = hosts.filter(({ ports }) => ports.includes(port));
  const candidates = ofPort.length > 0 ? ofPort : hosts.filter(({ ports }) => ports.length === 0);
  const fits = (each: string) => (each.startsWith('*') ? name.endsWith(each.slice(1)) : each === name);
  return candidates.find(({ names }) => names.some(fits)) ?? candidates[0];
}

/** Chooses a certificate by the name that a client asks for. Undefined if the port has no TLS. */
export function certificateChooser(config: HostList, port: number): ((name: string) => TlsSide) | undefined {
  const usual = pickHost(config, port, '')?.tls;
  return usual && ((name) => pickHost(config, port, name.toLowerCase())?.tls ?? usual);
}

function readTls({ system }: Process, root: string, directives: readonly Directive[]): TlsSide | undefined {
  if (!isOn(directives, 'sslengine')) return undefined;
  const read = (name: string): string | undefined => {
    const directive = named(directives, name).at(-1);
    if (directive === undefined) return undefined;
    const { args, line, file, writtenName } = directive;
    const path = resolvePath(root, args[0] ?? '');
    const bytes = unlessFileError(() => system.files.readFile(path));
    if (bytes?.length) return decodeText(bytes);
    throw new StartFailure(
      `AH00526: Syntax error on line ${line} of ${file}:\n${writtenName}: file '${path}' does not exist or is empty`,
    );
  };
  const certificatePem = read('sslcertificatefile') ?? '';
  const identity = { certificatePem, keyPem: read('sslcertificatekeyfile') ?? certificatePem };
  const versions = readTlsVersions(named(directives, 'sslprotocol').at(-1)?.args ?? ['all']);
  const onlyVersion = versions.length === 1 ? versions[0] : undefined;
  if (system.host.tls.checkIdentity(identity) === undefined) return { identity, onlyVersion, protocols: ['http/1.1'] };
  const name = setting(directives, 'servername') ?? system.hostname;
  throw new StartFailure(
    `[ssl:emerg] AH02572: Failed to configure at least one certificate and key for ${name}\nAH00016: Configuration Failed`,
  );
}
