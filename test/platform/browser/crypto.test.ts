// @module-tag also-long
import * as nodeCrypto from 'node:crypto';
import { promisify } from 'node:util';
import { describe, expect, it } from 'vitest';
import { encodeDer } from '../../../src/base/index.ts';
import * as ourCrypto from '../../../src/platform/browser/node/crypto.ts';
import { writeCertificate } from '../../../src/platform/real/certificates.ts';

const browserCrypto = ourCrypto as unknown as typeof nodeCrypto;
const data = Buffer.from('héllo');
const hashes = ['md5', 'sha1', 'sha224', 'sha256', 'sha384', 'sha512'];
const isLong = process.env['LONG'] === '1';
const withCode = (code: string) => expect.objectContaining({ code });
const toPem = (key: nodeCrypto.KeyObject) => String(key.export({ type: 'pkcs8', format: 'pem' }));
const newEcKey = (namedCurve = 'P-256') => nodeCrypto.generateKeyPairSync('ec', { namedCurve }).privateKey;

const rsaKey = nodeCrypto.generateKeyPairSync('rsa', { modulusLength: 1024 }).privateKey;
const ecKey = newEcKey();
const edKey = nodeCrypto.generateKeyPairSync('ed25519').privateKey;
const keys = [
  { name: 'RSA', key: rsaKey, hash: 'sha256', types: ['pkcs8', 'pkcs1'] as const },
  { name: 'P-256', key: ecKey, hash: 'sha512', types: ['pkcs8', 'sec1'] as const },
  { name: 'Ed25519', key: edKey, hash: null, types: ['pkcs8'] as const },
  // Each curve first computes a table, which is too slow for the gate.
  ...(isLong ? ['P-384', 'P-521'] : []).map((name) => ({
    name,
    key: newEcKey(name),
    hash: 'sha256',
    types: ['pkcs8', 'sec1'] as const,
  })),
];

const validity = { fromMs: Date.UTC(2026, 0, 4, 1, 2, 3), untilMs: Date.UTC(2060, 10, 24) };
const authorityOf = (key: nodeCrypto.KeyObject, name = 'ca', usage = '') =>
  writeCertificate({
    key,
    subject: [['CN', name]],
    hosts: [],
    addresses: [],
    isAuthority: true,
    extensions: Buffer.from(usage, 'hex'),
    ...validity,
  });
const authorityPem = authorityOf(ecKey);
/** CN=CA as a PrintableString, where the authority has CN=ca in UTF-8. */
const issuerName = encodeDer(0x30, encodeDer(0x31, Buffer.from('3009060355040313024341', 'hex')));
const leafPem = writeCertificate({
  key: rsaKey,
  serialNumber: '0abc',
  subject: [
    ['O', 'a, b'],
    ['O', '#한글 '],
    ['OU', 'x\ny'],
    ['CN', 'common.test'],
  ],
  hosts: ['Web.test', '*.apps.test', 'db*.data.test', '*.short', 'a, DNS:evil.test'],
  addresses: [
    [10, 0, 0, 1],
    [0xfd, ...Array(14).fill(0), 0xab],
  ],
  isAuthority: false,
  extensions: Buffer.from('30130603551d25040c300a06082b06010505070302', 'hex'),
  issuer: { raw: new nodeCrypto.X509Certificate(authorityPem).raw, name: issuerName, key: ecKey },
  ...validity,
});

describe.each([
  ['Node.js', nodeCrypto],
  ['the browser', browserCrypto],
])('crypto of %s', (_, crypto) => {
  it.each(hashes)('computes %s, its HMAC and its RSA signature', (hash) => {
    const compute = (module: typeof nodeCrypto) => [
      module.createHash(hash).update('hé').update('6c6c6f', 'hex').digest('base64url'),
      module.createHmac(hash, 'key').update(data).digest(),
      module.sign(hash, data, toPem(rsaKey)),
    ];
    expect(compute(crypto)).toEqual(compute(nodeCrypto));
  });

  it('rejects an unknown hash, and one that has ended', () => {
    expect(() => crypto.createHash('sha0')).toThrow(/digest/i);
    const hash = crypto.createHash('SHA-256');
    hash.digest();
    expect(() => hash.update('')).toThrow(withCode('ERR_CRYPTO_HASH_FINALIZED'));
  });

  it('makes random bytes and identifiers', async () => {
    expect(crypto.randomBytes(70_000).subarray(-16)).not.toEqual(Buffer.alloc(16));
    expect(await promisify(crypto.randomBytes)(3)).toHaveLength(3);
    expect(() => crypto.randomBytes(-1)).toThrow(withCode('ERR_OUT_OF_RANGE'));
    expect(crypto.randomFillSync(Buffer.alloc(18), 1, 16).toString('hex')).toMatch(/^00(?!0{32})\w{32}00$/);
    expect(crypto.randomUUID()).toMatch(/^[\da-f]{8}(-[\da-f]{4}){3}-[\da-f]{12}$/);
  });

  it('compares bytes of the same length', () => {
    expect([1, 2].map((byte) => crypto.timingSafeEqual(Buffer.of(1), Uint8Array.of(byte)))).toEqual([true, false]);
    expect(() => crypto.timingSafeEqual(data, Buffer.of())).toThrow(withCode('ERR_CRYPTO_TIMING_SAFE_EQUAL_LENGTH'));
  });

  it('derives keys', async () => {
    for (const hash of ['sha512', 'md5'])
      expect(await promisify(crypto.pbkdf2)('a', 'b', 9, 8, hash)).toEqual(nodeCrypto.pbkdf2Sync('a', 'b', 9, 8, hash));
    const cost = { N: 16, r: 8, p: 2 };
    expect(crypto.scryptSync('a', 'b', 64, cost)).toEqual(nodeCrypto.scryptSync('a', 'b', 64, cost));
  });

  it('encrypts with AES-CBC', () => {
    const run = (cipher: nodeCrypto.Cipheriv | nodeCrypto.Decipheriv, input: Buffer) =>
      Buffer.concat([cipher.update(input), cipher.final()]);
    const parameters = ['aes-256-cbc', Buffer.alloc(32, 1), Buffer.alloc(16, 2)] as const;
    const sealed = run(crypto.createCipheriv(...parameters), data);
    expect(sealed).toEqual(run(nodeCrypto.createCipheriv(...parameters), data));

    const open = (input: Buffer) => run(crypto.createDecipheriv(...parameters), input);
    expect(open(sealed)).toEqual(data);
    expect(() => open(Buffer.alloc(16))).toThrow(withCode('ERR_OSSL_BAD_DECRYPT'));
    expect(() => open(data)).toThrow(withCode('ERR_OSSL_WRONG_FINAL_BLOCK_LENGTH'));
    expect(() => crypto.createCipheriv('aes-128-cbc', parameters[1], parameters[2])).toThrow('Invalid key length');
  });

  it('encrypts and authenticates with AES-GCM', () => {
    const parameters = ['aes-192-gcm', Buffer.alloc(24, 1), Buffer.alloc(12, 2)] as const;
    const seal = (module: typeof nodeCrypto) => {
      const cipher = module.createCipheriv(...parameters).setAAD(Buffer.from('path'));
      return Buffer.concat([cipher.update(data), cipher.final(), cipher.getAuthTag()]);
    };
    const sealed = seal(crypto);
    expect(sealed).toEqual(seal(nodeCrypto));

    const open = (context: string) => {
      const cipher = crypto
        .createDecipheriv(...parameters)
        .setAAD(Buffer.from(context))
        .setAuthTag(sealed.subarray(-16));
      return Buffer.concat([cipher.update(sealed.subarray(0, -16)), cipher.final()]);
    };
    expect(open('path')).toEqual(data);
    expect(() => open('other')).toThrow('Unsupported state or unable to authenticate data');
  });

  describe.each(keys)('a key of $name', ({ key, hash, types }) => {
    it('is read and written in each format', () => {
      const jwk = key.export({ format: 'jwk' });
      expect(toPem(crypto.createPrivateKey({ key: jwk, format: 'jwk' }))).toBe(toPem(key));
      for (const type of types) {
        const pem = key.export({ type, format: 'pem' });
        const read = crypto.createPrivateKey(`${leafPem}${pem}`.replaceAll('\n', '\r\n'));
        expect(read.export({ type, format: 'pem' })).toBe(pem);
        expect(read.export({ format: 'jwk' })).toEqual(jwk);
        expect(read.asymmetricKeyDetails).toEqual(key.asymmetricKeyDetails);
        const der = key.export({ type, format: 'der' });
        expect(crypto.createPrivateKey({ key: der, type, format: 'der' }).equals(read)).toBe(true);
      }

      const spki = { type: 'spki', format: 'pem' } as const;
      const publicPem = nodeCrypto.createPublicKey(key).export(spki);
      for (const input of [publicPem, toPem(key), authorityOf(key), { key: jwk, format: 'jwk' } as const])
        expect(crypto.createPublicKey(input).export(spki)).toBe(publicPem);
      expect(() => crypto.createPrivateKey(publicPem)).toThrow(withCode('ERR_OSSL_UNSUPPORTED'));
    });

    it.each(['der', 'ieee-p1363'] as const)('signs and verifies, with ECDSA in %s', (dsaEncoding) => {
      const options = { key: toPem(key), dsaEncoding };
      expect(nodeCrypto.verify(hash, data, options, crypto.sign(hash, data, options))).toBe(true);
      const signature = nodeCrypto.sign(hash, data, options);
      expect(crypto.verify(hash, data, options, signature)).toBe(true);
      expect(crypto.verify(hash, data.subarray(1), options, signature)).toBe(false);
      expect(crypto.verify(hash, data, options, signature.subarray(1))).toBe(false);
    });

    it('has a certificate that reads as in Node.js', () => {
      const pem = authorityOf(key);
      const certificate = new crypto.X509Certificate(pem);
      expect(certificate.toLegacyObject()).toEqual(new nodeCrypto.X509Certificate(pem).toLegacyObject());
      expect(certificate.verify(certificate.publicKey)).toBe(true);
      expect(certificate.checkPrivateKey(crypto.createPrivateKey(toPem(key)))).toBe(true);
      expect(certificate.checkPrivateKey(crypto.createPrivateKey(toPem(newEcKey())))).toBe(false);
    });
  });

  it('accepts both values of s in ECDSA', () => {
    const order = 0xffffffff00000000ffffffffffffffffbce6faada7179e84f3b9cac2fc632551n;
    const options = { key: toPem(ecKey), dsaEncoding: 'ieee-p1363' } as const;
    const signature = nodeCrypto.sign('sha256', data, options);
    expect(crypto.verify('sha256', data, options, signature)).toBe(true);
    signature.write((order - BigInt(`0x${signature.toString('hex', 32)}`)).toString(16).padStart(64, '0'), 32, 'hex');
    expect(crypto.verify('sha256', data, options, signature)).toBe(true);
  });

  it('accepts a known signature with no other key, hash or encoding', () => {
    const key = toPem(ecKey);
    const signature = nodeCrypto.sign('sha256', data, key);
    expect(crypto.verify('sha256', data, key, signature)).toBe(true);
    expect(crypto.verify('sha256', data, toPem(newEcKey()), signature)).toBe(false);
    expect(crypto.verify('sha384', data, key, signature)).toBe(false);
    expect(crypto.verify('sha256', data, { key, dsaEncoding: 'ieee-p1363' }, signature)).toBe(false);
  });

  it('verifies RSA-PSS with any salt', () => {
    const options = { key: toPem(rsaKey), padding: crypto.constants.RSA_PKCS1_PSS_PADDING };
    const anySalt = { ...options, saltLength: crypto.constants.RSA_PSS_SALTLEN_AUTO };
    for (const saltLength of [0, 32]) {
      const signature = nodeCrypto.sign('sha256', data, { ...options, saltLength });
      expect(crypto.verify('sha256', data, anySalt, signature)).toBe(true);
      expect(crypto.verify('sha256', data.subarray(1), anySalt, signature)).toBe(false);
      expect(crypto.verify('sha256', data, options.key, signature)).toBe(false);
    }
  });

  it('makes keys that Node.js can use', async () => {
    const generate = promisify(crypto.generateKeyPair);
    const pairs = [
      crypto.generateKeyPairSync('rsa', { modulusLength: 513 }),
      await generate('rsa', { modulusLength: 512 }),
      await generate('ec', { namedCurve: 'P-256' }),
      await generate('ed25519'),
    ];
    const sizes = pairs.map(({ publicKey }) => publicKey.asymmetricKeyDetails?.modulusLength);
    expect(sizes).toEqual([513, 512, undefined, undefined]);
    for (const { publicKey, privateKey } of pairs) {
      const signature = nodeCrypto.sign(null, data, toPem(privateKey));
      expect(nodeCrypto.verify(null, data, publicKey.export({ type: 'spki', format: 'pem' }), signature)).toBe(true);
      expect(crypto.verify(null, data, publicKey, crypto.sign(null, data, privateKey))).toBe(true);
    }
    expect(() => crypto.generateKeyPairSync('ec', { namedCurve: 'P-1' })).toThrow(withCode('ERR_CRYPTO_INVALID_CURVE'));
  });

  it('rejects what is no key or no certificate', () => {
    const damage = (pem: string) => pem.split('\n').toSpliced(2, 1).join('\n');
    for (const text of ['', 'text', leafPem, damage(toPem(rsaKey))])
      expect(() => crypto.createPrivateKey(text)).toThrow();
    for (const text of ['', 'text', toPem(ecKey), damage(leafPem)])
      expect(() => new crypto.X509Certificate(text)).toThrow();
    const offCurve = { kty: 'EC', crv: 'P-256', x: 'AQ', y: 'AQ' };
    expect(() => crypto.createPublicKey({ key: offCurve, format: 'jwk' })).toThrow();
  });

  it('shows the fields of a certificate', () => {
    const expected = new nodeCrypto.X509Certificate(leafPem);
    for (const input of [expected.raw, `${toPem(ecKey)}${leafPem}${authorityPem}`]) {
      const certificate = new crypto.X509Certificate(input);
      for (const field of ['subject', 'issuer', 'subjectAltName', 'validFromDate', 'validToDate', 'keyUsage'] as const)
        expect(certificate[field]).toEqual(expected[field]);
      expect(certificate.toLegacyObject()).toEqual(expected.toLegacyObject());
      expect(certificate.toString()).toBe(leafPem);
    }
  });

  it('knows who has issued a certificate', () => {
    const leaf = new crypto.X509Certificate(leafPem);
    const onlySignatures = '300e0603551d0f0101ff040403020780';
    const issuers = [
      authorityPem,
      authorityOf(newEcKey()),
      authorityOf(ecKey, 'other'),
      authorityOf(ecKey, 'ca', onlySignatures),
      authorityOf(edKey),
    ].map((pem) => new crypto.X509Certificate(pem));
    expect(issuers.map((issuer) => leaf.checkIssued(issuer))).toEqual([true, false, false, false, false]);
    expect(issuers.map((issuer) => leaf.verify(issuer.publicKey))).toEqual([true, false, true, true, false]);
    expect(issuers.map((issuer) => issuer.ca)).toEqual([true, true, true, false, true]);

    const forged = Buffer.from(leaf.raw);
    forged.write('C', forged.indexOf('common.test'));
    expect(new crypto.X509Certificate(forged).verify(issuers[0]!.publicKey)).toBe(false);
  });

  it('matches hosts and addresses', () => {
    const leaf = new crypto.X509Certificate(leafPem);
    const fitting = ['WEB.test', 'a.apps.test', 'db1.data.test'];
    expect(fitting.map((host) => leaf.checkHost(host))).toEqual(['Web.test', '*.apps.test', 'db*.data.test']);
    const others = ['apps.test', 'a.b.apps.test', 'x.data.test', 'a.short', 'evil.test', 'common.test', '10.0.0.1'];
    expect(others.filter((host) => leaf.checkHost(host))).toEqual([]);
    expect(leaf.checkHost('common.test', { subject: 'always' })).toBe('common.test');
    expect(leaf.checkHost('a.apps.test', { wildcards: false })).toBeUndefined();
    expect(new crypto.X509Certificate(authorityPem).checkHost('ca')).toBe('ca');

    const addresses = ['10.0.0.1', '10.0.0.2', 'fd00::ab', '::1'];
    expect(addresses.filter((address) => leaf.checkIP(address))).toEqual(['10.0.0.1', 'fd00::ab']);
    expect(() => leaf.checkIP('web.test')).toThrow(withCode('ERR_INVALID_ARG_VALUE'));
  });
});

describe('crypto of the browser alone', () => {
  const refusal = withCode('ERR_DESKTOP_ONLY');

  it('refuses work that would freeze the tab', async () => {
    expect(() => browserCrypto.generateKeyPairSync('rsa', { modulusLength: 4097 })).toThrow(refusal);
    await expect(promisify(browserCrypto.generateKeyPair)('rsa', { modulusLength: 16_384 })).rejects.toEqual(refusal);
    expect(() => browserCrypto.scryptSync('a', 'b', 8, { p: 1000 })).toThrow(refusal);
    const huge = { ...rsaKey.export({ format: 'jwk' }), dp: '_'.repeat(4000) };
    expect(() => browserCrypto.sign('sha256', data, { key: huge, format: 'jwk' })).toThrow(refusal);
  });

  // Node.js has the same code, but leaves the error in OpenSSL's queue, where it spoils a later test.
  it('rejects invalid costs of scrypt', () => {
    for (const N of [15, 2 ** 15])
      expect(() => browserCrypto.scryptSync('a', 'b', 8, { N })).toThrow(withCode('ERR_CRYPTO_INVALID_SCRYPT_PARAMS'));
  });

  it('never ignores a pass phrase', () => {
    const key = browserCrypto.createPrivateKey(toPem(ecKey));
    expect(() => key.export({ type: 'pkcs8', format: 'pem', cipher: 'aes-256-cbc', passphrase: 'a' })).toThrow(refusal);
  });
});
