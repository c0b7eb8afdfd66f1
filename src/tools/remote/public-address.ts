import { BlockList, isIPv4 } from 'node:net';
import { networkInterfaces } from 'node:os';

/** IANA's special-purpose ranges. Of IPv6, everything outside 2000::/3 is special. */
const specialRanges = {
  ipv4: `0.0.0.0/8 10.0.0.0/8 100.64.0.0/10 127.0.0.0/8 169.254.0.0/16 172.16.0.0/12 192.0.0.0/24 192.0.2.0/24
    192.168.0.0/16 198.18.0.0/15 198.51.100.0/24 203.0.113.0/24 224.0.0.0/3`,
  ipv6: '::/3 4000::/2 8000::/1 2001::/23 2001:db8::/32 2002::/16',
};

/** True for an IP address of the internet. This computer's own subnets are private, whatever their addresses. */
export function isPublicAddress(address: string, ownSubnets: readonly string[] = readOwnSubnets()): boolean {
  const translated = unwrapNat64(address);
  if (translated !== undefined) return isPublicAddress(translated, ownSubnets);
  const family = familyOf(address);
  const blocked = new BlockList();
  for (const range of [...specialRanges[family].split(/\s+/), ...ownSubnets]) {
    const [network = '', bits] = range.split('/');
    if (familyOf(network) === family) blocked.addSubnet(network, Number(bits), family);
  }
  return !blocked.check(address, family);
}

/** In a network with only IPv6, DNS64 answers with the IPv4 address behind the prefix 64:ff9b::/96 (RFC 6052). */
function unwrapNat64(address: string): string | undefined {
  const url = `https://[${address}]`;
  const groups = URL.canParse(url) ? /^\[64:ff9b::(\w+):(\w+)\]$/.exec(new URL(url).host)?.slice(1) : undefined;
  return groups?.flatMap((group) => [...Buffer.from(group.padStart(4, '0'), 'hex')]).join('.');
}

const familyOf = (address: string): 'ipv4' | 'ipv6' => (isIPv4(address) ? 'ipv4' : 'ipv6');

function readOwnSubnets(): readonly string[] {
  return Object.values(networkInterfaces()).flatMap((addresses = []) => addresses.flatMap(({ cidr }) => cidr ?? []));
}
