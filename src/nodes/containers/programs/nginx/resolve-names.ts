import { NetworkError } from '../../../network/index.ts';
import type { Process } from '../../process/process.ts';
import { giveWay } from '../cpu-and-memory.ts';
import { type HttpUrl, parseUrl } from '../http/http-client.ts';
import { setting } from './block.ts';
import { type Config, everywhere } from './config.ts';
import { configError, type Directive } from './parse.ts';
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
        for (const found of await addressesOf(url, address, line)) lines.push({ ...line, args: [found, ...options] });
    }
    upstreams.set(upstream.args[0]?.toLowerCase() ?? '', new Upstream({ ...upstream, block: lines }));
  }
  for (const pass of everywhere(config.http.directives.get('server') ?? [], 'proxy_pass')) {
    const [text = ''] = pass.args;
    const url = /^https?:[^$]*$/i.test(text) ? namedHost(text) : undefined;
    if (url === undefined || config.upstreams.has(url.host.toLowerCase())) continue;
    const addresses = await addressesOf(url, url.host, pass);
    const block = addresses.map((address) => ({ ...pass, name: 'server', args: [address] }));
    upstreams.set(implicitUpstreamKey(url), new Upstream({ ...pass, block }));
  }
  return { ...config, upstreams };
}

/** Undefined for an IP address and for a local socket. */
function namedHost(address: string): HttpUrl | undefined {
  const url = /^(?:https?:\/\/)?unix:/i.test(address) ? undefined : parseUrl(address);
  return url === undefined || /^[\d.]+$|:/.test(url.host) ? undefined : url;
}

/** Makes a function that returns each IP:PORT of a host. It asks once for each name. */
function createLookup(process: Process) {
  const known = new Map<string, readonly string[]>();
  return async ({ host, port }: HttpUrl, shownName: string, directive: Directive): Promise<readonly string[]> => {
    await giveWay(process);
    try {
      const ips = known.get(host) ?? (await process.block(process.system.network.lookup(host)));
      known.set(host, ips);
      return ips.filter((ip) => !ip.includes(':')).map((ip) => `${ip}:${port}`);
    } catch (error) {
      if (!(error instanceof NetworkError)) throw error;
      throw configError(`host not found in upstream "${shownName}"`, directive);
    }
  };
}
