import { decodeText, nginxDifferences } from '../../base/index.ts';
import { NetworkError } from '../../linux/kernel/net/index.ts';
import type { Process } from '../../linux/kernel/index.ts';
import { giveWay, type HttpUrl, parseUrl } from '../../linux/lib/index.ts';
import { setting } from './block.ts';
import { type Config, everywhere } from './config.ts';
import { configError, located } from './config-error.ts';
import type { Directive } from './parse.ts';
import { readListen } from './servers.ts';
import { Upstream } from './upstream.ts';

/** Where `Config.upstreams` has the addresses of a `proxy_pass` that names a host and no `upstream` block. */
export const implicitUpstreamKey = ({ host, port }: HttpUrl): string => `${host.toLowerCase()}:${port}`;

/**
 * Replaces the names in `upstream` and `proxy_pass` by their addresses. As in nginx, this happens once, when the
 * configuration is read. Rejects with NginxConfigError if a name does not exist.
 */
export async function resolveNames(process: Process, config: Config): Promise<Config> {
  // The lab's ingress follows its Services, and one missing name must not stop all routes.
  if (setting(config.http, 'lab_check_endpoints') === 'on') return config;
  const addressesOf = createLookup(process);
  const upstreams = new Map(config.upstreams);
  for (const upstream of config.http.directives.get('upstream') ?? []) {
    const lines: Directive[] = [];
    for (const line of upstream.block ?? []) {
      const [address = '', ...options] = line.args;
      const url = line.name === 'server' && !options.includes('resolve') ? namedHost(address) : undefined;
      if (url === undefined) lines.push(line);
      else
        for (const found of await addressesOf(url, `upstream "${address}"`, line))
          lines.push({ ...line, args: [found, ...options] });
    }
    upstreams.set(upstream.args[0]?.toLowerCase() ?? '', new Upstream({ ...upstream, block: lines }));
  }
  for (const pass of everywhere(config.http.directives.get('server') ?? [], 'proxy_pass')) {
    const [text = ''] = pass.args;
    const url = /^https?:[^$]*$/i.test(text) ? namedHost(text) : undefined;
    if (url === undefined) continue;
    if (config.upstreams.has(url.host.toLowerCase())) {
      if (/^\w+:\/\/[^/]*:/.test(text)) throw configError(`upstream "${url.host}" may not have port ${url.port}`, pass);
      continue;
    }
    const addresses = await addressesOf(url, `upstream "${url.host}"`, pass);
    const block = addresses.map((address) => ({ ...pass, name: 'server', args: [address] }));
    upstreams.set(implicitUpstreamKey(url), new Upstream({ ...pass, block }));
  }
  const all = [...config.http.directives.values()].flat();
  for (const listen of everywhere(all, 'listen')) {
    const address = readListen(listen);
    if (!isLiteral(address.host)) await addressesOf(address, `"${listen.args[0]}" of the "listen" directive`, listen);
  }
  const warnings = [...config.warnings];
  for (const resolver of everywhere(all, 'resolver'))
    for (const address of resolver.args.filter((arg) => !/^(?:valid|ipv[46])=/.test(arg))) {
      const host = address.replace(/:\d+$/, '');
      if (!isLiteral(host)) await addressesOf({ host, port: 53 }, `resolver "${address}"`, resolver);
      else if (!nameServers(process).includes(host))
        warnings.push(nginxDifferences.otherResolver(host, (text) => located(text, resolver)));
    }
  return { ...config, upstreams, warnings };
}

/** The addresses in the container's /etc/resolv.conf. */
export function nameServers({ system }: Process): readonly string[] {
  return decodeText(system.files.readFile('/etc/resolv.conf')).match(/(?<=^nameserver )\S+/gm) ?? [];
}

const isLiteral = (host: string): boolean => /^[\d.]+$|:/.test(host);

/** Undefined for an IP address and for a local socket. */
function namedHost(address: string): HttpUrl | undefined {
  const url = /^(?:https?:\/\/)?unix:/i.test(address) ? undefined : parseUrl(address);
  return url === undefined || isLiteral(url.host) ? undefined : url;
}

/** Makes a function that returns each IP:PORT of a host. It asks once for each name. */
function createLookup(process: Process) {
  const known = new Map<string, readonly string[]>();
  return async (
    { host, port }: Pick<HttpUrl, 'host' | 'port'>,
    shownName: string,
    directive: Directive,
  ): Promise<readonly string[]> => {
    await giveWay(process);
    try {
      const ips = known.get(host) ?? (await process.block(process.system.network.lookup(host)));
      known.set(host, ips);
      return ips.filter((ip) => !ip.includes(':')).map((ip) => `${ip}:${port}`);
    } catch (error) {
      if (!(error instanceof NetworkError)) throw error;
      throw configError(`host not found in ${shownName}`, directive);
    }
  };
}
