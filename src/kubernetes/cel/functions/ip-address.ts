import {
  type Cidr,
  cidrContains,
  formatIp,
  type IpAddress,
  isMappedIpv4,
  networkOf,
  parseCidr,
} from '../../api/index.ts';
import { goQuote, jsonEqual } from '../../../base/index.ts';
import { opaqueType } from '../types.ts';
import { CelError, CelOpaque, noSuchOverload, type Value, type CelFunction } from '../values/value.ts';
import { AddressError, parseAddress } from './parse-address.ts';

const ipType = opaqueType('net.IP');
const cidrType = opaqueType('net.CIDR');

class CelIp extends CelOpaque {
  override readonly type = ipType;
  readonly address: IpAddress;

  constructor(address: IpAddress) {
    super();
    this.address = address;
  }

  override get size(): number {
    return this.address.bytes.length;
  }

  override equals(other: Value): Value {
    return other instanceof CelIp ? jsonEqual(this.address, other.address) : noSuchOverload;
  }
}

class CelCidr extends CelOpaque {
  override readonly type = cidrType;
  readonly cidr: Cidr;

  constructor(cidr: Cidr) {
    super();
    this.cidr = cidr;
  }

  override get size(): number {
    return Math.ceil(this.cidr.prefixBits / 8);
  }

  override equals(other: Value): Value {
    return other instanceof CelCidr ? jsonEqual(this.cidr, other.cidr) : noSuchOverload;
  }
}

const networks = (...texts: string[]) => texts.map((text) => parseCidr(text) as Cidr);
const unspecified = networks('0.0.0.0/32', '::/128');
const loopback = networks('127.0.0.0/8', '::1/128');
const linkLocal = networks('169.254.0.0/16', 'fe80::/10');
const notGlobal = [
  ...unspecified,
  ...loopback,
  ...linkLocal,
  ...networks('224.0.0.0/4', '255.255.255.255/32', 'ff00::/8'),
];

/** Functions of IP addresses and networks. Kubernetes: apiserver/pkg/cel/library/ip.go and cidr.go. */
export const addressFunctions: Readonly<Record<string, CelFunction>> = {
  ip: ([value]) => {
    if (value instanceof CelCidr) return new CelIp(value.cidr.ip);
    return typeof value === 'string' ? toIp(value) : undefined;
  },
  isIP: ([text]) => (typeof text === 'string' ? !(toIp(text) instanceof CelError) : undefined),
  'ip.isCanonical': ([text]) => {
    if (typeof text !== 'string') return undefined;
    const ip = toIp(text);
    return ip instanceof CelError ? ip : formatIp(ip.address) === text;
  },
  family: ofIp(({ family }) => BigInt(family)),
  isUnspecified: ofIp((address) => isIn(unspecified, address)),
  isLoopback: ofIp((address) => isIn(loopback, address)),
  isLinkLocalMulticast: ofIp(isLinkLocalMulticast),
  isLinkLocalUnicast: ofIp((address) => isIn(linkLocal, address)),
  isGlobalUnicast: ofIp((address) => !isIn(notGlobal, address)),
  cidr: ([text]) => (typeof text === 'string' ? toCidr(text) : undefined),
  isCIDR: ([text]) => (typeof text === 'string' ? !(toCidr(text) instanceof CelError) : undefined),
  containsIP: ([outer, other]) => {
    if (!(outer instanceof CelCidr)) return undefined;
    const ip = typeof other === 'string' ? toIp(other) : other;
    if (ip instanceof CelError) return noSuchOverload;
    return ip instanceof CelIp ? cidrContains(outer.cidr, ip.address) : undefined;
  },
  containsCIDR: ([outer, other]) => {
    if (!(outer instanceof CelCidr)) return undefined;
    const inner = typeof other === 'string' ? toCidr(other) : other;
    if (!(inner instanceof CelCidr)) return inner instanceof CelError ? inner : undefined;
    return outer.cidr.prefixBits <= inner.cidr.prefixBits && cidrContains(outer.cidr, inner.cidr.ip);
  },
  prefixLength: ([value]) => (value instanceof CelCidr ? BigInt(value.cidr.prefixBits) : undefined),
  masked: ([value]) =>
    value instanceof CelCidr ? new CelCidr({ ...value.cidr, ip: networkOf(value.cidr) }) : undefined,
  string: ([value]) => {
    if (value instanceof CelIp) return formatIp(value.address);
    return value instanceof CelCidr ? `${formatIp(value.cidr.ip)}/${value.cidr.prefixBits}` : undefined;
  },
};

function ofIp(apply: (address: IpAddress) => Value): CelFunction {
  return ([ip]) => (ip instanceof CelIp ? apply(ip.address) : undefined);
}

const isIn = (ranges: readonly Cidr[], address: IpAddress) => ranges.some((range) => cidrContains(range, address));

function isLinkLocalMulticast({ family, bytes: [first, second = 0, third] }: IpAddress): boolean {
  return family === 4 ? first === 224 && second === 0 && third === 0 : first === 255 && (second & 15) === 2;
}

function toIp(text: string): CelIp | CelError {
  try {
    const { address, zone } = parseAddress(text);
    if (zone !== '') return new CelError(`IP address ${goQuote(text)} with zone value is not allowed`);
    if (isMappedIpv4(address)) return new CelError(`IPv4-mapped IPv6 address ${goQuote(text)} is not allowed`);
    return new CelIp(address);
  } catch (error) {
    if (error instanceof AddressError)
      return new CelError(`IP Address ${goQuote(text)} parse error during conversion from string: ${error.message}`);
    throw error;
  }
}

function toCidr(text: string): CelCidr | CelError {
  const failed = (reason: string): CelError =>
    new CelError(`network address parse error during conversion from string: ${reason}`);
  const slash = text.lastIndexOf('/');
  const wrong = (reason: string): CelError =>
    failed(`network address parse error during conversion from string: netip.ParsePrefix(${goQuote(text)}): ${reason}`);
  if (slash < 0) return wrong("no '/'");
  try {
    const { address, zone } = parseAddress(text.slice(0, slash));
    if (zone !== '') return wrong('IPv6 zones cannot be present in a prefix');
    const bits = text.slice(slash + 1);
    if (!/^(?:0|[1-9]\d*)$/.test(bits)) return wrong(`bad bits after slash: ${goQuote(bits)}`);
    if (Number(bits) > address.bytes.length * 8) return wrong('prefix length out of range');
    if (isMappedIpv4(address)) return failed(`IPv4-mapped IPv6 address ${goQuote(text)} is not allowed`);
    return new CelCidr({ ip: address, prefixBits: Number(bits) });
  } catch (error) {
    if (error instanceof AddressError) return wrong(error.message);
    throw error;
  }
}
