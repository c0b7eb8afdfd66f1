import { concatBytes, encodeBase64, encodeHex, ownValue } from '../../../base/index.ts';
import { bytesOf, goFunction, textOf } from '../../../formats/template/index.ts';
import type { ChartHost } from '../chart/host.ts';
import { decodeBase } from './base-n.ts';
import { bcrypt } from './bcrypt.ts';
import type { Functions } from './go-types.ts';
import type { Spend } from '../chart/work-limit.ts';

/** Checksums, password hashes and AES. */
export function cryptoFunctions(host: ChartHost, spend: Spend): Functions {
  const checksum = (name: 'sha1' | 'sha256' | 'sha512') =>
    goFunction(['string'], (text) => encodeHex(host.hash(name, bytesOf(text))));
  const hashPassword = (password: string) => {
    spend(500_000);
    const bytes = bytesOf(password);
    if (bytes.length > 72) return 'failed to encrypt string with bcrypt: bcrypt: password length exceeds 72 bytes';
    return bcrypt(bytes, host.randomBytes(16));
  };
  const keyOf = (password: string) => concatBytes([bytesOf(password), new Uint8Array(32)]).subarray(0, 32);
  return {
    sha1sum: checksum('sha1'),
    sha256sum: checksum('sha256'),
    sha512sum: checksum('sha512'),
    adler32sum: goFunction(['string'], (text) => {
      let [low, high] = [1, 0];
      for (const byte of bytesOf(text)) {
        low = (low + byte) % 65_521;
        high = (high + low) % 65_521;
      }
      return String(high * 65_536 + low);
    }),
    bcrypt: goFunction(['string'], hashPassword),
    htpasswd: goFunction(['string', 'string'], (user, password) =>
      user.includes(':') ? `invalid username: ${user}` : `${user}:${hashPassword(password)}`,
    ),
    encryptAES: goFunction(['string', 'string'], (password, text) => {
      const start = host.randomBytes(16);
      return text && encodeBase64(concatBytes([start, host.aes('encrypt', keyOf(password), start, bytesOf(text))]));
    }),
    decryptAES: goFunction(['string', 'string'], (password, text) => {
      const bytes = bytesOf(decodeBase(text, 64));
      return text && textOf(host.aes('decrypt', keyOf(password), bytes.subarray(0, 16), bytes.subarray(16)));
    }),
    derivePassword: goFunction(
      ['int', 'string', 'string', 'string', 'string'],
      (counter, type, password, user, site) => {
        const patterns = ownValue(passwordPatterns, type)?.split(/\s+/);
        if (patterns === undefined) return `cannot find password template ${type}`;
        spend(1_500_000);
        const key = host.scrypt(bytesOf(password), scoped(user));
        const [choice = 0, ...seed] = host.hmacSha256(key, concatBytes([scoped(site), uint32(Number(counter))]));
        return (patterns[choice % patterns.length] as string).replace(/./g, (sign, at) => {
          const letters = passwordLetters[sign] as string;
          return letters[(seed[at] as number) % letters.length] as string;
        });
      },
    ),
  };
}

// `derivePassword` is the Master Password algorithm, version 3.

const uint32 = (value: number) => Uint8Array.of(value >> 24, value >> 16, value >> 8, value);
const scoped = (name: string) =>
  concatBytes([bytesOf('com.lyndir.masterpassword'), uint32(bytesOf(name).length), bytesOf(name)]);

const passwordPatterns: Readonly<Record<string, string>> = {
  maximum: 'anoxxxxxxxxxxxxxxxxx axxxxxxxxxxxxxxxxxno',
  long: `CvcvnoCvcvCvcv CvcvCvcvnoCvcv CvcvCvcvCvcvno CvccnoCvcvCvcv CvccCvcvnoCvcv CvccCvcvCvcvno CvcvnoCvccCvcv
    CvcvCvccnoCvcv CvcvCvccCvcvno CvcvnoCvcvCvcc CvcvCvcvnoCvcc CvcvCvcvCvccno CvccnoCvccCvcv CvccCvccnoCvcv
    CvccCvccCvcvno CvcvnoCvccCvcc CvcvCvccnoCvcc CvcvCvccCvccno CvccnoCvcvCvcc CvccCvcvnoCvcc CvccCvcvCvccno`,
  medium: 'CvcnoCvc CvcCvcno',
  short: 'Cvcn',
  basic: 'aaanaaan aannaaan aaannaaa',
  pin: 'nnnn',
};

const consonants = 'BCDFGHJKLMNPQRSTVWXYZ';
const allLetters = `AEIOUaeiou${consonants}${consonants.toLowerCase()}`;
const passwordLetters: Readonly<Record<string, string>> = {
  C: consonants,
  c: consonants.toLowerCase(),
  v: 'aeiou',
  a: allLetters,
  n: '0123456789',
  o: "@&%?,=[]_:-+*$#!'^~;()/.",
  x: `${allLetters}0123456789!@#$%^&*()`,
};
