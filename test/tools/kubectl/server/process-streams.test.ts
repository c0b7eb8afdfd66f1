import type { AddressInfo } from 'node:net';
import { afterEach, expect, it, vi } from 'vitest';
import { type WebSocket, WebSocketServer } from 'ws';
import type { Kubectl } from '../../../../src/tools/kubectl/kubectl.ts';
import { openWebSocket } from '../../../../src/tools/shared/node/web-socket.ts';
import { joinProcess } from '../../../../src/tools/kubectl/server/process-streams.ts';

let server: WebSocketServer | undefined;
afterEach(() => {
  for (const client of server?.clients ?? []) client.terminate();
  server?.close();
});

/** Sends input without an end to a process whose server does this once the unread input has filled its buffer. */
async function upload(serve: (webSocket: WebSocket) => void): Promise<void> {
  const listening = new WebSocketServer({ port: 0, host: '127.0.0.1' });
  server = listening;
  listening.on('connection', async (webSocket, { socket }) => {
    webSocket.pause();
    await vi.waitUntil(() => socket.readableLength >= socket.readableHighWaterMark, 40_000);
    serve(webSocket);
  });
  await new Promise((resolve) => listening.once('listening', resolve));
  const { port } = listening.address() as AddressInfo;
  const socket = (path: string, protocols: readonly string[]) =>
    openWebSocket({ host: '127.0.0.1', port }, path, protocols, {});
  const kubectl = { api: { socket }, machine: {} } as unknown as Kubectl;
  async function* chunks() {
    for (;;) yield new Uint8Array(1_000_000);
  }
  return joinProcess(kubectl, '/exec', {}, { stdin: { chunks } });
}

const success = Buffer.concat([Buffer.of(3), Buffer.from('{"status":"Success"}')]);

it('ends with a process that does not read its input', async () => {
  await upload((webSocket) => {
    webSocket.send(success);
    webSocket.close(1000);
  });
});

it('ends where the server goes in the middle of an upload', async () => {
  const uploaded = upload((webSocket) => webSocket.terminate());
  await expect(uploaded).rejects.toThrow('the connection to the container broke off');
});
