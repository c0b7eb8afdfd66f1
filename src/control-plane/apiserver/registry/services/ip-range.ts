import { parseSloppyIpv4 } from '../../../../formats/index.ts';

/** A range of IPv4 addresses for Services. */
export interface IpRange {
  /** For example 10.96.0.0/12. */
  readonly cidr: string;
  /** The network's address as a number. */
  readonly base: number;
  /** The number of addresses, including network and broadcast. */
  readonly size: number;
}

/** Reads a text such as 10.96.0.0/12. It must be valid. */
export function parseIpRange(cidr: string): IpRange {
  const [address = '', bits = '32'] = cidr.split('/');
  const size = 2 ** (32 - Number(bits));
  const number = parseSloppyIpv4(address) ?? 0;
  return { cidr, base: number - (number % size), size };
}
