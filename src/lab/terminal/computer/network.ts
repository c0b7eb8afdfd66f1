import net from 'node:net';
import { serverText } from '../../../base/index.ts';
import { embeddedIpv4, showInvisible } from '../../../formats/index.ts';
import { NetworkError, notFoundError, type PodNetwork } from '../../../linux/kernel/net/index.ts';
import { resolveHost } from '../../../platform/real/outbound/index.ts';
import type { TerminalContext } from '../context.ts';
import { connectToAddress } from './route.ts';

/** A name that only the cluster's DNS knows. */
export const clusterName: RegExp = /\.(?:svc|cluster\.local)$/;

/**
 * The computer's network, for commands such as curl. It only connects. `readHosts` returns the terminal's /etc/hosts.
 * `notify` shows a line to the learner.
 */
export function createComputerNetwork(
  context: TerminalContext,
  hostname: string,
  readHosts: () => string,
  notify: (text: string) => void,
): PodNetwork {
  const addressesOf = async (host: string): Promise<readonly string[]> => {
    const name = host.toLowerCase().replace(/\.$/, '');
    const known = addressesWithoutDns(name, readHosts());
    if (known !== undefined) return known;
    const isInside = clusterName.test(name);
    if (isInside)
      notify(
        context.t(
          '{0} is inside the cluster, and this terminal is outside. Use kubectl port-forward, or kubectl exec in a pod.',
          showInvisible(host),
        ),
      );
    const found = isInside ? [] : await resolveHost(name).catch(() => []);
    if (found.length === 0) throw notFoundError(host);
    return found.map(({ address }) => address).sort((a, b) => net.isIP(a) - net.isIP(b));
  };
  const refuse = (): never => {
    throw new NetworkError('EACCES', serverText("the lab's terminal only makes TCP connections"));
  };
  return {
    ip: '127.0.0.1',
    hostname,
    lookup: addressesOf,
    async connect(host, port, onResolved) {
      const [first = '', ...others] = await addressesOf(host);
      onResolved?.();
      const dial = (address: string) => connectToAddress(context, notify, address, port);
      const second = others.find((address) => net.isIPv6(address));
      return dial(first).catch((error: unknown) =>
        second === undefined ? Promise.reject(error) : dial(second).catch(() => Promise.reject(error)),
      );
    },
    listen: refuse,
    bindUdp: refuse,
    query: async () => refuse(),
    searchNames: (name) => [name],
    ping: () => undefined,
    interfaces: () => ({ links: [], routes: [], neighbours: [] }),
    sockets: () => [],
    nameservers: [],
    resolvConf: '',
  };
}

/** The addresses that a lower-case name has by itself, or in the content of /etc/hosts. */
export function addressesWithoutDns(name: string, hosts: string): readonly string[] | undefined {
  if (net.isIP(name) !== 0) return [name];
  if (/(?:^|\.)localhost$/.test(name)) return ['127.0.0.1', '::1'];
  const lines = hosts.toLowerCase().split('\n');
  const known = lines.map((line) => line.trim().split(/\s+/)).find((words) => words.indexOf(name) > 0)?.[0];
  if (known !== undefined && net.isIP(known) !== 0) return [known];
  return net.isIPv4(embeddedIpv4(name)) ? [embeddedIpv4(name)] : undefined;
}
