import { parseIpv4 } from '../../../../formats/index.ts';
import { nodeNumber } from '../../../../kubernetes/api/index.ts';
import type { FileSystem } from '../../../../linux/kernel/index.ts';
import { nodeSettings } from '../../node-settings.ts';
import { configLines } from './config-lines.ts';

/** The IPv4 address that /etc/hosts gives a name in lower case. */
export function addressInHosts(files: FileSystem, name: string): string | undefined {
  for (const line of configLines(files, '/etc/hosts')) {
    const [ip = '', ...names] = line.toLowerCase().replace(/#.*/, '').trim().split(/\s+/);
    if (names.includes(name) && parseIpv4(ip) !== undefined) return ip;
  }
  return undefined;
}

/** The address of a machine that exists, such as node-2. */
export const addressOfMachine = (name: string): string => nodeSettings((nodeNumber(name) ?? 1) - 1).internalIp;
