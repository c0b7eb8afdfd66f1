// @module-tag cpu-bound
import { createPrivateKey, X509Certificate } from 'node:crypto';
import { describe, expect, it } from 'vitest';
import { encodeText } from '../../../../src/base/index.ts';
import { bcrypt } from '../../../../src/tools/helm/functions/bcrypt.ts';
import { nodeChartHost } from '../../../../src/tools/helm/index.ts';
import { outputOf } from './small-chart.ts';

/** A host with a clock that stands, and with "random" bytes that are the same in each run. */
function steadyHost() {
  let calls = 0;
  const randomBytes = (count: number) => nodeChartHost.hash('sha512', encodeText(String(calls++))).subarray(0, count);
  return { ...nodeChartHost, nowMs: () => Date.UTC(2026, 0, 31, 20), timeZone: () => 'Asia/Seoul', randomBytes };
}
const run = (template: string) => outputOf(template, { host: steadyHost() });

describe('functions of chance and time', () => {
  it.each([
    ['randAlphaNum', 62],
    ['randAlpha', 52],
    ['randNumeric', 10],
    ['randAscii', 95],
  ])('%s uses all of its %i characters', (name, count) => {
    expect(new Set(run(`{{ ${name} 1500 }}`)).size).toBe(count);
  });

  it('randInt includes its first number and not its second', () => {
    expect([...new Set(run('{{ range 50 }}{{ randInt 3 6 }}{{ end }}'))].sort()).toEqual(['3', '4', '5']);
  });

  it('shuffle reaches every order', () => {
    expect(new Set(run('{{ range 60 }}{{ shuffle "abc" }} {{ end }}').trim().split(' ')).size).toBe(6);
  });

  it.each(['uuidv4', 'randBytes 8', 'encryptAES "key" "text"'])('%s is new each time', (call) => {
    expect(run(`{{ eq (${call}) (${call}) }}`)).toBe('false');
  });

  it('now is the time of the host, in its zone', () => {
    expect(run('{{ now }} {{ now | htmlDate }} {{ ago 1769889000 }}')).toBe(
      '2026-02-01 05:00:00 +0900 KST 2026-02-01 10m0s',
    );
  });

  it('bcrypt refuses a password that is not UTF-8, and does not hash other bytes', () => {
    expect(() => bcrypt(Uint8Array.of(0xff), new Uint8Array(16))).toThrow('valid UTF-8');
  });

  it('bcrypt makes the hash that the real Helm made with the same salt', () => {
    const real = '$2a$10$7x5s0J2IoAVTSu/4zVfhBuO58dt7TKWbMYS0dhLlqZHP7vwocaU2e';
    const letters = './ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz0123456789';
    const salt = real
      .slice(7, 29)
      .replace(/./g, (letter) => `${letters.slice(2)}+/`[letters.indexOf(letter)] as string);
    expect(bcrypt(encodeText('open 참깨'), Buffer.from(salt, 'base64'))).toBe(real);
  });

  it('a certificate is signed by its authority, and has its names, its days and its key', () => {
    const template = `{{ $ca := genCAWithKey "my ca" 10 (genPrivateKey "ed25519") }}
      {{ list $ca (genSignedCert "web" (list "10.0.0.1" "::1") (list "web.shop") 2 $ca) | toJson }}`;
    const [authority, server] = JSON.parse(run(template));
    const [ca, own] = [new X509Certificate(authority.Cert), new X509Certificate(server.Cert)];
    expect([ca.ca, ca.verify(ca.publicKey), own.ca, own.checkIssued(ca), own.verify(ca.publicKey)]).toEqual([
      true,
      true,
      false,
      true,
      true,
    ]);
    expect(own.checkPrivateKey(createPrivateKey(server.Key))).toBe(true);
    expect([own.subject, own.subjectAltName, own.validFrom, own.validTo, own.keyUsage]).toEqual([
      'CN=web',
      'DNS:web.shop, IP Address:10.0.0.1, IP Address:0:0:0:0:0:0:0:1',
      'Jan 31 20:00:00 2026 GMT',
      'Feb  2 20:00:00 2026 GMT',
      ['1.3.6.1.5.5.7.3.1', '1.3.6.1.5.5.7.3.2'],
    ]);
  });
});
