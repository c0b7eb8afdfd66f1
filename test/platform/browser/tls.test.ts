import { once } from 'node:events';
import type { ConnectionOptions, TLSSocket, TlsOptions } from 'node:tls';
import { describe, expect, it, onTestFinished } from 'vitest';
import { errorCode, host, identity, listen, networks, readAll } from './network.ts';

const authority = identity('authority', { isAuthority: true });
const between = identity('between', { issuer: authority, isAuthority: true });
const web = identity('web.test', { issuer: authority });
const deep = identity('deep.test', { issuer: between });
const stranger = identity('stranger.test', {});
const ca = authority.cert;

describe.each(networks)('tls of $name', ({ tls, http, https }) => {
  async function connect(serving: TlsOptions, asking: ConnectionOptions) {
    const server = tls.createServer(serving, (socket) => socket.on('error', () => undefined).pipe(socket));
    const client = tls.connect({ host, port: await listen(server), ...asking });
    onTestFinished(() => void client.destroy());
    return { server, client };
  }

  it('agrees on a protocol and a name, and shows both certificates', async () => {
    const { server, client } = await connect(
      {
        ...stranger,
        ca,
        requestCert: true,
        ALPNProtocols: ['b', 'a'],
        SNICallback: (_name, done) => done(null, tls.createSecureContext({ ...web, ca })),
      },
      { ...web, ca, servername: 'web.test', ALPNProtocols: ['a', 'b'] },
    );
    const [far] = (await once(server, 'secureConnection')) as [TLSSocket];
    expect([far.authorized, far.servername, far.getPeerCertificate().subject.CN]).toEqual([
      true,
      'web.test',
      'web.test',
    ]);
    expect([client.authorized, client.alpnProtocol]).toEqual([true, 'b']);
    const text = 'x'.repeat(200_000);
    expect(await readAll(client.end(text))).toBe(text);
  });

  it('follows a chain to the authority', async () => {
    const { client } = await connect({ ...deep, cert: deep.cert + between.cert }, { ca });
    expect(await readAll(client.end('hello'))).toBe('hello');
  });

  it.each<[string, TlsOptions, ConnectionOptions]>([
    ['DEPTH_ZERO_SELF_SIGNED_CERT', stranger, { ca }],
    ['UNABLE_TO_VERIFY_LEAF_SIGNATURE', deep, { ca }],
    ['UNABLE_TO_GET_ISSUER_CERT_LOCALLY', { ...deep, cert: deep.cert + between.cert }, { ca: stranger.cert }],
    ['SELF_SIGNED_CERT_IN_CHAIN', { ...web, ca }, { ca: stranger.cert }],
    ['CERT_HAS_EXPIRED', identity('old.test', { issuer: authority, days: -1 }), { ca }],
    ['ERR_TLS_CERT_ALTNAME_INVALID', web, { ca, servername: 'other.test' }],
    ['ERR_SSL_TLSV13_ALERT_CERTIFICATE_REQUIRED', { ...web, ca, requestCert: true }, { ca }],
    ['ERR_SSL_TLSV1_ALERT_NO_APPLICATION_PROTOCOL', { ...web, ALPNProtocols: ['a'] }, { ca, ALPNProtocols: ['b'] }],
  ])('fails with %s', async (code, serving, asking) => {
    expect(await errorCode((await connect(serving, asking)).client)).toBe(code);
  });

  it("refuses a certificate with another's key", () => {
    expect(() => tls.createSecureContext({ cert: web.cert, key: deep.key })).toThrow(/key values mismatch/);
  });

  it('serves HTTPS only to a client of its authority', async () => {
    const server = https.createServer({ ...web, ca, requestCert: true }, (_request, response) => response.end('in'));
    const port = await listen(server);
    const [response] = await once(https.get({ host, port, ca, ...web }), 'response');
    expect(await readAll(response)).toBe('in');
    expect(await errorCode(https.get({ host, port, ca, ...stranger }))).toBe('ECONNRESET');
  });

  it('tells TLS from plain HTTP', async () => {
    expect(await errorCode(https.get({ host, port: await listen(http.createServer()) }))).toBe('EPROTO');
    expect(await errorCode(http.get({ host, port: await listen(https.createServer(web)) }))).toBe('ECONNRESET');
  });
});
