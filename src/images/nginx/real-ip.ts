// The client's address, as a trusted proxy names it. nginx: ngx_http_realip_module.
import { parseIpv4 } from '../../formats/index.ts';
import { findAccessRule } from './access.ts';
import { setting } from './block.ts';
import type { Exchange } from './exchange.ts';

/** Follows `set_real_ip_from` of the current block, unless the address has been replaced already. */
export function takeRealIp(exchange: Exchange): void {
  const { block, request } = exchange;
  if (block.trustedProxies.length === 0 || exchange.clientIp !== request.remoteIp) return;
  const hops = request.header(setting(block, 'real_ip_header')?.toLowerCase() ?? 'x-real-ip')?.match(/[^ ,]+/g) ?? [];
  for (const hop of hops.toReversed()) {
    const address = readAddress(hop);
    if (address === undefined || findAccessRule(block.trustedProxies, exchange.clientIp) === undefined) return;
    exchange.clientIp = address;
    if (setting(block, 'real_ip_recursive') !== 'on') return;
  }
}

/** An address without its port. Undefined if the text is none. */
function readAddress(text: string): string | undefined {
  const ipv4 = text.replace(/:\d+$/, '');
  if (parseIpv4(ipv4) !== undefined) return ipv4;
  const ipv6 = /^\[(.*)\]:\d+$/.exec(text)?.[1] ?? text;
  return /^[\da-f:.]+$/i.test(ipv6) && URL.canParse(`http://[${ipv6}]`) ? ipv6 : undefined;
}
