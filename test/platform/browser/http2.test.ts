import { once } from 'node:events';
import type { ServerHttp2Stream } from 'node:http2';
import { describe, expect, it, onTestFinished } from 'vitest';
import { host, identity, listen, networks, readAll } from './network.ts';

const own = identity('etcd.test', {});

describe.each(networks)('http2 of $name', ({ http2 }) => {
  async function openStream(method = 'POST') {
    const server = http2.createSecureServer(own);
    const session = http2.connect(`https://${host}:${await listen(server)}`, { ca: own.cert });
    onTestFinished(() => session.destroy());
    const near = session.request({ ':method': method, ':path': '/a', Count: 1 });
    const [far, headers] = await once(server, 'stream');
    return { near, far: far as ServerHttp2Stream, headers };
  }

  it('carries headers, both bodies and trailers', async () => {
    const { near, far, headers } = await openStream();
    expect(headers).toMatchObject({ ':path': '/a', count: '1' });
    far.respond({ ':status': 201 }, { waitForTrailers: true });
    far.on('wantTrailers', () => far.sendTrailers({ 'grpc-status': '0' })).pipe(far);
    const text = 'x'.repeat(600_000);
    const [[response], [trailers], body] = await Promise.all([
      once(near, 'response'),
      once(near, 'trailers'),
      readAll(near.end(text)),
    ]);
    expect([response[':status'], trailers['grpc-status'], body === text]).toEqual([201, '0', true]);
  });

  it('holds a response back until the client reads', async () => {
    const { near, far } = await openStream('GET');
    for (let count = 0; count < 8; count++) far.write(Buffer.alloc(128 * 1024));
    near.setTimeout(20);
    await once(near, 'timeout');
    expect(far.writableLength).toBeGreaterThan(0);
    far.end();
    expect((await readAll(near)).length).toBe(1024 * 1024);
  });

  it('tells the server that a client has cancelled', async () => {
    const { near, far } = await openStream('GET');
    near.close(http2.constants.NGHTTP2_CANCEL);
    await once(far.resume(), 'close');
    expect(far.rstCode).toBe(http2.constants.NGHTTP2_CANCEL);
  });
});
