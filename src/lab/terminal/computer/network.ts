import { lookup } from 'node:dns/promises';
import net from 'node:net';
import { type ByteDuplex, codeOf } from '../../../base/index.ts';
import {
  connectError,
  NetworkError,
  notFoundError,
  parseCidr,
  type PodNetwork,
  rangeContains,
} from '../../../nodes/network/index.ts';
import { toByteReader, toByteWriter } from '../../../platform/real/index.ts';

/** The addresses of pods, also in the largest lab, and of Services. In the computer's network they may be anybody's. */
const clusterRanges = ['10.224.0.0/11', '10.96.0.0/12'].map(parseCidr);

/**
 * The computer's network, for commands such as curl. It only connects. `readHosts` returns the terminal's /etc/hosts.
 * `onInside` is told of a host that exists only inside the cluster; nothing is sent to it.
 */
export function createComputerNetwork(
  hostname: string,
  readHosts: () => string,
  onInside: (host: string) => void,
): PodNetwork {
  const addressesOf = async (host: string): Promise<readonly string[]> => {
    const name = host.toLowerCase().replace(/\.$/, '');
    if (net.isIP(name) !== 0) return [name];
    if (/(?:^|\.)localhost$/.test(name)) return ['127.0.0.1', '::1'];
    const lines = readHosts().toLowerCase().split('\n');
    const known = lines.map((line) => line.trim().split(/\s+/)).find((words) => words.indexOf(name) > 0)?.[0];
    if (known !== undefined && net.isIP(known) !== 0) return [known];
    const isInside = /\.(?:svc|cluster\.local)$/.test(name);
    if (isInside) onInside(host);
    const found = isInside ? [] : await lookup(name, { all: true }).catch(() => []);
    if (found.length === 0) throw notFoundError(host);
    return found.map(({ address }) => address).sort((a, b) => net.isIP(a) - net.isIP(b));
  };
  const refuse = (): never => {
    throw new NetworkError('EACCES', "the lab's terminal only makes TCP connections");
  };
  return {
    ip: '127.0.0.1',
    hostname,
    lookup: addressesOf,
    async connect(host, port, onResolved) {
      const [first = '', ...others] = await addressesOf(host);
      onResolved?.();
      if (clusterRanges.some((range) => rangeContains(range, first))) {
        onInside(host);
        throw connectError('EHOSTUNREACH', first, port);
      }
      const second = others.find((address) => net.isIPv6(address));
      return dial(first, port).catch((error: unknown) =>
        second === undefined ? Promise.reject(error) : dial(second, port).catch(() => Promise.reject(error)),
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

function dial(host: string, port: number): Promise<ByteDuplex> {
  return new Promise((resolve, reject) => {
    const socket = net.connect({ host, port, allowHalfOpen: true, noDelay: true });
    socket.once('connect', () => resolve({ reader: toByteReader(socket), writer: toByteWriter(socket) }));
    socket.once('error', (error) => {
      const code = codeOf(error);
      reject(connectError(code === 'ECONNREFUSED' || code === 'ETIMEDOUT' ? code : 'EHOSTUNREACH', host, port));
    });
  });
}
