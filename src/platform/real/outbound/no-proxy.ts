/**
 * True if a NO_PROXY list exempts a server from the proxy. An entry is `*`, a CIDR, or an address or domain with an
 * optional port. A domain covers its subdomains; with a leading dot, only them. Other entries are ignored. Go:
 * x/net/http/httpproxy.
 */
export function matchesNoProxy(list: string, server: URL): boolean {
  const host = server.hostname.replace(/^\[|\]$/g, '');
  const port = server.port || (server.protocol === 'https:' ? '443' : '80');
  return list.split(',').some((written) => {
    const entry = written.trim().toLowerCase();
    if (entry === '*') return true;
    const [, network, bits] = /^(.+)\/(\d+)$/.exec(entry) ?? [];
    if (network !== undefined) return isInSubnet(host, network, Number(bits));
    const [, name = entry, onlyPort = port] =
      /^\[(.+)\](?::(\d+))?$/.exec(entry) ?? /^([^:]+):(\d+)$/.exec(entry) ?? [];
    if (name === '' || onlyPort !== port) return false;
    if (familyOf(host) !== undefined) return isInSubnet(host, name, familyOf(name) === 'ipv4' ? 32 : 128);
    const domain = name.replace(/^\*\./, '.');
    return domain.startsWith('.') ? host.endsWith(domain) : host === domain || host.endsWith(`.${domain}`);
  });
}

function familyOf(address: string): 'ipv4' | 'ipv6' | undefined {
  const version = process.getBuiltinModule('node:net').isIP(address);
  return version === 0 ? undefined : version === 4 ? 'ipv4' : 'ipv6';
}

function isInSubnet(address: string, network: string, prefixBits: number): boolean {
  const family = familyOf(network);
  if (family === undefined || family !== familyOf(address) || prefixBits > (family === 'ipv4' ? 32 : 128)) return false;
  const subnets = new (process.getBuiltinModule('node:net').BlockList)();
  subnets.addSubnet(network, prefixBits, family);
  return subnets.check(address, family);
}
