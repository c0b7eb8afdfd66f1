import { once } from 'node:events';
import { connect } from 'node:net';
import { expect, it, onTestFinished, vi } from 'vitest';
import { serveHttp } from '../../../src/tools/shared/node/http-server.ts';

const chunkCount = 100;

/** Asks for an answer that is larger than the system's buffers. The client reads nothing yet. */
async function askForLongAnswer() {
  const progress = { chunks: 0, hasEnded: false };
  async function* body() {
    try {
      for (; progress.chunks < chunkCount; progress.chunks++) yield new Uint8Array(1 << 20);
    } finally {
      progress.hasEnded = true;
    }
  }
  const server = await serveHttp('127.0.0.1', 0, async () => ({
    status: 200,
    statusText: '',
    headers: {},
    body: body(),
  }));
  onTestFinished(() => server.dispose());
  const client = connect(server.port, '127.0.0.1');
  client.write('GET / HTTP/1.0\r\n\r\n');
  await once(client, 'readable');
  return { client, progress };
}

it('waits for a slow client', async () => {
  const { client, progress } = await askForLongAnswer();
  expect(progress.chunks).toBeLessThan(chunkCount);
  await once(client.resume(), 'end');
  expect(progress).toEqual({ chunks: chunkCount, hasEnded: true });
});

it('stops reading the answer when the client has gone', async () => {
  const { client, progress } = await askForLongAnswer();
  client.resetAndDestroy();
  await vi.waitFor(() => expect(progress.hasEnded).toBe(true), 4000);
  expect(progress.chunks).toBeLessThan(chunkCount);
});
