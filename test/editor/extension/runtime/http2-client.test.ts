import { once } from 'node:events';
import { createServer, type ServerHttp2Stream } from 'node:http2';
import type { AddressInfo } from 'node:net';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { createHttp2Client } from '../../../../src/editor/extension/runtime/http2-client.ts';
import type { HttpClient } from '../../../../src/tools/shared/index.ts';

describe("the lab's HTTP/2 client", () => {
  const server = createServer().on('stream', (stream: ServerHttp2Stream, headers) => {
    stream.on('error', () => undefined).respond({ ':status': 200 });
    if (headers[':path'] === '/cut') stream.write('half', () => stream.destroy(new Error('gone')));
    else if (headers[':path'] === '/silent') stream.write('half');
    else stream.end('x'.repeat(Number(headers[':path']?.slice(1))));
  });
  let client: HttpClient;
  beforeAll(async () => {
    await once(server.listen(0, '127.0.0.1'), 'listening');
    client = createHttp2Client({ server: `http://127.0.0.1:${(server.address() as AddressInfo).port}` } as never);
  });
  afterAll(() => {
    client.dispose();
    server.close();
  });
  const bodyOf = async (path: string) => (await client.send({ method: 'GET', path, headers: {} })).body;
  const lengthOf = async (body: AsyncIterable<Uint8Array>) => {
    let length = 0;
    for await (const bytes of body) length += bytes.length;
    return length;
  };

  it.each([0, 5, 2_000_000])('gives all %i bytes of an answer that is read late', async (length) => {
    const late = await bodyOf(`/${length}`);
    await lengthOf(await bodyOf('/1')); // by now, a short answer has come whole
    expect(await lengthOf(late)).toBe(length);
  });

  it('gives up on an answer that falls silent', async () => {
    const answer = client.send({ method: 'GET', path: '/silent', headers: {}, timeoutMs: 50 });
    await expect(answer.then(({ body }) => lengthOf(body))).rejects.toThrow('closed the connection');
  });

  it('gets its answer although the process has stood still for longer than the timeout', async () => {
    const answer = client.send({ method: 'GET', path: '/5', headers: {}, timeoutMs: 1000 });
    Atomics.wait(new Int32Array(new SharedArrayBuffer(4)), 0, 0, 1100);
    expect(await lengthOf((await answer).body)).toBe(5);
  });

  it('rejects if an answer is cut', async () => {
    await expect(bodyOf('/cut').then(lengthOf)).rejects.toThrow();
  });
});
