import { connect } from 'node:net';
import { setTimeout } from 'node:timers/promises';
import { expect, it, onTestFinished } from 'vitest';
import { connectEtcd } from '../../../../src/control-plane/etcd/wire/index.ts';
import { toNodeDuplex } from '../../../../src/platform/real/index.ts';
import { serveEtcd } from './served-etcd.ts';

it("reads a response that arrives in one piece, over a stream that is not the computer's socket", async () => {
  const client = connectEtcd((await serveEtcd()).address(), (host, port) => {
    const socket = connect({ host, port, noDelay: true });
    const chunks = socket[Symbol.asyncIterator]();
    const read = () => setTimeout(20).then(async () => (await chunks.next()).value);
    const close = () => void socket.destroy();
    const write = async (chunk: Uint8Array) => void socket.write(chunk);
    return toNodeDuplex({ reader: { read, cancel: close }, writer: { write, end: close, abort: close } });
  });
  onTestFinished(client.close);
  for (let count = 0; count < 5; count++) expect((await client.status({})).version).toBe('3.4.23');
});
