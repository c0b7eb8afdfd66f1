import { describe, expect, it } from 'vitest';
import { type ByteReader, createDuplexPair, decodeText, encodeText } from '../../src/base/index.ts';
import type { Tls, TlsIdentity } from '../../src/platform/index.ts';
import { createSimulatedWorld } from '../../src/platform/simulated/index.ts';

async function identityFor(tls: Tls, name: string, days = 1): Promise<TlsIdentity> {
  const keyPem = await tls.makeKey();
  const spec = { keyPem, subject: [['CN', name]] as const, alternativeNames: [name, '10.0.0.1'], days };
  return { keyPem, certificatePem: tls.makeCertificate(spec) };
}

async function readText(reader: ByteReader): Promise<string> {
  let text = '';
  for (let chunk = await reader.read(); chunk !== undefined; chunk = await reader.read()) text += decodeText(chunk);
  return text;
}

describe('TLS over a connection in memory', () => {
  const { tls, clock } = createSimulatedWorld(1);

  it('chooses the certificate by name, and both ends learn who the other is', async () => {
    const [fallback, shop, user] = await Promise.all(['other', 'shop', 'ann'].map((name) => identityFor(tls, name)));
    const [near, far] = createDuplexPair();
    const [client, server] = await Promise.all([
      tls.connect(near, {
        serverName: 'shop',
        identity: user,
        authoritiesPem: shop?.certificatePem,
        protocols: ['h2', 'http/1.1'],
      }),
      tls.accept(far, (name) => ({
        identity: name === 'shop' ? shop : fallback,
        authoritiesPem: user?.certificatePem,
        protocols: ['http/1.1'],
      })),
    ]);
    expect(client).toMatchObject({ version: 'TLSv1.3', protocol: 'http/1.1', distrust: undefined });
    expect(['shop', 'other', '10.0.0.1'].map((host) => client.peer?.nameFor(host))).toEqual([
      'shop',
      undefined,
      '10.0.0.1',
    ]);
    expect(server).toMatchObject({ serverName: 'shop', distrust: undefined, peer: { subject: ['CN=ann'] } });
  });

  it('takes no simulated time, and delivers everything that was written before a close', async () => {
    const identity = await identityFor(tls, 'shop');
    const [near, far] = createDuplexPair();
    const text = 'x'.repeat(500_000);
    void tls
      .accept(far, () => ({ identity }))
      .then(({ reader, writer }) => {
        void writer.write(encodeText(text));
        writer.end();
        reader.cancel();
      });
    let seen: unknown;
    void tls.connect(near).then(async ({ reader, distrust }) => {
      seen = [distrust, (await readText(reader)).length];
    });
    await clock.advance(0);
    expect(seen).toEqual(['DEPTH_ZERO_SELF_SIGNED_CERT', text.length]);
  });

  it('says why a handshake has failed', async () => {
    const failure = (act: (far: ReturnType<typeof createDuplexPair>[1]) => unknown) => {
      const [near, far] = createDuplexPair();
      void far.reader.read().then(() => act(far));
      return tls.connect(near).catch((error: Error) => error.message);
    };
    expect(await failure(({ writer }) => writer.write(encodeText('HTTP/1.1 400 Bad Request\r\n\r\n')))).toBe(
      'tls: wrong version number',
    );
    expect(await failure(({ writer }) => writer.end())).toBe('EOF');
    expect(await failure(({ writer }) => writer.abort(new Error('read ECONNRESET')))).toBe('read ECONNRESET');
  });

  it('finds a key that does not belong to its certificate', async () => {
    const [one, other] = [await identityFor(tls, 'one'), await identityFor(tls, 'other', 100_000)];
    const wrong = [{ keyPem: other.keyPem }, { keyPem: 'x' }, { certificatePem: '' }, {}];
    expect(wrong.map((part) => tls.checkIdentity({ ...one, ...part }))).toEqual([
      'mismatch',
      'key',
      'certificate',
      undefined,
    ]);
  });
});
