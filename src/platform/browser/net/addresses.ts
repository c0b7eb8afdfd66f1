import { codedError } from './driver.ts';

const ipv4 = /^(?:(?:25[0-5]|2[0-4]\d|1\d\d|[1-9]?\d)\.){3}(?:25[0-5]|2[0-4]\d|1\d\d|[1-9]?\d)$/;
const ipv6Characters = /^([\da-f:.]+)(?:%[\da-z.:-]+)?$/i;
/** IPv6 writes an IPv4 address as ::ffff:a.b.c.d. */
const mappedPrefix = 0xffffn << 32n;

/** Whether the text is four decimal numbers without leading zeros. */
export function isIPv4(text: string): boolean {
  return ipv4.test(text);
}

/** Whether the text is an IPv6 address, with or without a zone. */
export function isIPv6(text: string): boolean {
  return ipv6Groups(text) !== undefined;
}

/** The version of an address, or 0 for any other text. */
export function isIP(text: string): 0 | 4 | 6 {
  if (isIPv4(text)) return 4;
  return isIPv6(text) ? 6 : 0;
}

/** The address of a name. Only the computer itself has one. */
export function resolveName(name: string): string {
  if (isIP(name) !== 0) return name;
  if (/(^|\.)localhost\.?$/i.test(name)) return '127.0.0.1';
  throw Object.assign(codedError('ENOTFOUND', `getaddrinfo ENOTFOUND ${name}`), {
    syscall: 'getaddrinfo',
    hostname: name,
  });
}

/** An address as its 128 bits, so that two spellings compare equal. Undefined for any other text. */
export function addressBits(text: string): bigint | undefined {
  if (isIPv4(text)) return mappedPrefix | text.split('.').reduce((bits, part) => (bits << 8n) | BigInt(part), 0n);
  return ipv6Groups(text)?.reduce((bits, group) => (bits << 16n) | BigInt(`0x${group}`), 0n);
}

function ipv6Groups(text: string): string[] | undefined {
  const url = `http://[${ipv6Characters.exec(text)?.[1]}]`;
  if (!URL.canParse(url)) return undefined;
  const halves = new URL(url).hostname.slice(1, -1).split('::');
  const [left = [], right = []] = halves.map((half) => (half === '' ? [] : half.split(':')));
  return [...left, ...Array<string>(8 - left.length - right.length).fill('0'), ...right];
}

/** A set of subnets. */
export class BlockList {
  private readonly subnets: { readonly network: bigint; readonly hostBits: bigint }[] = [];

  addAddress(address: string, family = 'ipv4'): void {
    this.addSubnet(address, family === 'ipv4' ? 32 : 128, family);
  }

  addSubnet(address: string, prefix: number, family = 'ipv4'): void {
    const network = bitsIn(family, address);
    if (network === undefined) throw codedError('ERR_INVALID_ADDRESS', 'Invalid socket address');
    const hostBits = (family === 'ipv4' ? 32 : 128) - prefix;
    if (!(prefix >= 0 && hostBits >= 0))
      throw codedError('ERR_OUT_OF_RANGE', 'The value of "prefix" is out of range.', RangeError);
    this.subnets.push({ network, hostBits: BigInt(hostBits) });
  }

  check(address: string, family = 'ipv4'): boolean {
    const bits = bitsIn(family, address);
    return bits !== undefined && this.subnets.some(({ network, hostBits }) => (network ^ bits) >> hostBits === 0n);
  }
}

function bitsIn(family: string, address: string): bigint | undefined {
  return `ipv${isIP(address)}` === family ? addressBits(address) : undefined;
}
