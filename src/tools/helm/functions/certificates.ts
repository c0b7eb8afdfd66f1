import { parseIp } from '../../../kubernetes/api/index.ts';
import { decodeBase64, decodeText, serverText } from '../../../base/index.ts';
import { GoObject, type GoValue, goFunction, printText } from '../../../formats/template/index.ts';
import type { ChartHost, KeyPair } from '../chart/host.ts';
import type { Functions } from './go-types.ts';
import type { Spend } from '../chart/work-limit.ts';

const type = 'sprig.certificate';
const dayMs = 86_400_000;
/** The work of making a key. */
const keyWork = { rsa2048: 700_000, rsa4096: 4_000_000, ecdsa: 10_000, ed25519: 10_000 } as const;

/** Keys and certificates, all in PEM. */
export function certificateFunctions(host: ChartHost, spend: Spend): Functions {
  const makeKey = (kind: keyof typeof keyWork = 'rsa2048') => {
    spend(keyWork[kind]);
    return host.makeKey(kind);
  };
  const issue = (
    name: string,
    ips: readonly GoValue[],
    hosts: readonly GoValue[],
    days: bigint,
    signer: GoObject | 'self' | 'authority',
    key?: string,
  ) => {
    spend(50_000);
    const fromMs = host.nowMs();
    const order = {
      name,
      addresses: ips.map(addressOf),
      hosts: hosts.map(hostOf),
      fromMs,
      untilMs: fromMs + Number(days) * dayMs,
    };
    const issuer =
      signer instanceof GoObject
        ? { issuer: { certificate: signer.fields.Cert as string, key: signer.fields.Key as string } }
        : {};
    return pairObject(host.issue({ ...order, ...issuer, isAuthority: signer === 'authority', key: key ?? makeKey() }));
  };
  return {
    genPrivateKey: goFunction(['string'], (kind) => {
      if (kind === 'dsa') throw new Error(serverText("the lab's helm makes no DSA keys: use rsa, ecdsa or ed25519"));
      if (kind === 'ecdsa' || kind === 'ed25519') return makeKey(kind);
      return kind === '' || kind === 'rsa' ? makeKey('rsa4096') : `Unknown type ${kind}`;
    }),
    genCA: goFunction(['string', 'int'], (name, days) => issue(name, [], [], days, 'authority')),
    genCAWithKey: goFunction(['string', 'int', 'string'], (name, days, key) =>
      issue(name, [], [], days, 'authority', key),
    ),
    genSelfSignedCert: goFunction(['string', 'list', 'list', 'int'], (...args) => issue(...args, 'self')),
    genSelfSignedCertWithKey: goFunction(['string', 'list', 'list', 'int', 'string'], (name, ips, hosts, days, key) =>
      issue(name, ips, hosts, days, 'self', key),
    ),
    genSignedCert: goFunction(['string', 'list', 'list', 'int', type], issue),
    genSignedCertWithKey: goFunction(['string', 'list', 'list', 'int', type, 'string'], issue),
    buildCustomCert: goFunction(['string', 'string'], (certificate, key) => {
      spend(10_000);
      const pair = { certificate: decoded(certificate, 'certificate'), key: decoded(key, 'private key') };
      host.checkPair(pair);
      return pairObject(pair);
    }),
  };
}

const pairObject = ({ certificate, key }: KeyPair) => new GoObject(type, 'struct', { Cert: certificate, Key: key });

function decoded(text: string, what: string): string {
  const bytes = decodeBase64(text);
  if (bytes === undefined) throw new Error(`unable to decode base64 ${what}`);
  return decodeText(bytes);
}

function addressOf(ip: GoValue): readonly number[] {
  const address = typeof ip === 'string' ? parseIp(ip) : undefined;
  if (address !== undefined) return address.bytes;
  throw new Error(`error parsing ip: ${printText([ip])}${typeof ip === 'string' ? '' : ' is not a string'}`);
}

function hostOf(name: GoValue): string {
  if (typeof name === 'string') return name;
  throw new Error(`error processing alternate dns name: ${printText([name])} is not a string`);
}
