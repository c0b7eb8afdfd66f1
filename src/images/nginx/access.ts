import { parseIpv4 } from '../../formats/index.ts';
import { type Cidr, parseCidr, rangeContains } from '../../linux/kernel/net/index.ts';

/** One `allow` or `deny` directive. A range of IPv6 or of Unix sockets is undefined, and fits no client. */
export interface AccessRule {
  readonly allows: boolean;
  readonly range: Cidr | 'all' | undefined;
}

/** Reads `all`, an address or a CIDR. Returns undefined if the text is none of these. */
export function readAccessRule(allows: boolean, text: string): AccessRule | undefined {
  if (text === 'all') return { allows, range: 'all' };
  if (text.includes(':')) return { allows, range: undefined }; // IPv6 and Unix sockets
  const [address = '', bits = '32'] = text.split('/');
  if (parseIpv4(address) === undefined || !/^\d{1,2}$/.test(bits) || Number(bits) > 32) return undefined;
  return { allows, range: parseCidr(`${address}/${bits}`) };
}

/** The first rule that fits a client's address. */
export function findAccessRule<Rule extends Pick<AccessRule, 'range'>>(
  rules: readonly Rule[],
  clientIp: string,
): Rule | undefined {
  return rules.find(({ range }) => range === 'all' || (range !== undefined && rangeContains(range, clientIp)));
}
