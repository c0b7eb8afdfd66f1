import { isIP } from 'node:net';
import { serverText } from '../../../base/index.ts';
import { ProxyError, type ProxyRoute } from '../../../platform/index.ts';
import { realClock, toByteReader, toByteWriter } from '../../../platform/real/index.ts';
import {
  connectThroughProxy,
  findProxy,
  lowerCaseFirst,
  matchesNoProxy,
  proxyRequestParts,
  resolveHost,
  trustedAuthorities,
} from '../../../platform/real/outbound/index.ts';
import { isLabAddress } from '../address-pools.ts';
import { addressesWithoutDns, clusterName } from './network.ts';
import { mayBeInLab } from './route.ts';

/** Behind a proxy, DNS may never answer for a public name. */
const lookupMsMax = 1000;
const curlProxyPort = '1080';

/**
 * The proxy that the variables of curl or wget name for a server. A proxy can't reach the lab or this computer, so their
 * names and addresses get none. `hosts` is the terminal's /etc/hosts.
 */
export async function findTerminalProxy(
  server: URL,
  variables: NodeJS.ProcessEnv,
  hosts: string,
): Promise<ProxyRoute | undefined> {
  const proxy = findProxy(undefined, server, lowerCaseFirst(variables));
  if (proxy === undefined || (await isDirect(server.hostname.replace(/^\[|[\].]$/g, ''), hosts))) return undefined;
  return routeThrough(proxy, server);
}

/** The proxy of `curl -x`, which is for every server outside no_proxy. An empty name is none. Rejects with ProxyError. */
export async function findNamedProxy(
  server: URL,
  variables: NodeJS.ProcessEnv,
  named: string,
  labFolder: string,
): Promise<ProxyRoute | undefined> {
  if (matchesNoProxy(lowerCaseFirst(variables)['no_proxy'] ?? '', server)) return undefined;
  const proxy = findProxy(named, server, {});
  if (proxy === undefined) return undefined;
  if (proxy.protocol === 'http:' && !/:\d+(?:\/[^@]*)?$/.test(named)) proxy.port = curlProxyPort;
  const found = await resolveHost(proxy.hostname).catch(() => []);
  if (found.some(({ address }) => isLabAddress(labFolder, address)))
    throw new ProxyError(
      'unreachable',
      serverText('the proxy {0} is inside the lab. Forward its port to localhost', proxy.host),
    );
  return routeThrough(proxy, server);
}

function routeThrough(proxy: URL, server: URL): ProxyRoute {
  const options = { authorities: () => trustedAuthorities(process.env) };
  return {
    ...proxyRequestParts(proxy, server, options),
    async connect(signal) {
      const socket = await connectThroughProxy(proxy, server, options, signal);
      return { reader: toByteReader(socket), writer: toByteWriter(socket) };
    },
  };
}

async function isDirect(name: string, hosts: string): Promise<boolean> {
  if (isIP(name) !== 0) return mayBeInLab(name);
  if (!name.includes('.') || clusterName.test(name) || addressesWithoutDns(name, hosts) !== undefined) return true;
  const found = await Promise.race([resolveHost(name).catch(() => []), realClock.sleep(lookupMsMax).then(() => [])]);
  return found.some(({ address }) => mayBeInLab(address));
}
