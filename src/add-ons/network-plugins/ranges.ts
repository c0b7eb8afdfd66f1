import { parseIpv4 } from '../../formats/index.ts';
import { parseCidr } from '../../linux/kernel/net/index.ts';

/** True if both are IPv4 CIDRs, and `outer` has every address of `inner`. */
export function containsRange(outer: string, inner: string): boolean {
  if (!isCidr(outer) || !isCidr(inner)) return false;
  const [wide, narrow] = [parseCidr(outer), parseCidr(inner)];
  return wide.first <= narrow.first && narrow.last <= wide.last;
}

const isCidr = (text: string): boolean => parseIpv4(/^(.*)\/(?:[12]?\d|3[0-2])$/.exec(text)?.[1] ?? '') !== undefined;
