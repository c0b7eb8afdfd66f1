import { readFileSync } from 'node:fs';
import { type ClientHttp2Stream, connect as connectHttp2 } from 'node:http2';
import path from 'node:path';
import { expect, it } from 'vitest';
import { etcdEndpointsFile, etcdVariables } from '../../src/base/index.ts';
import { keyToBytes as bytes, encodeMessage } from '../../src/control-plane/etcd/wire/index.ts';
import { connect, eventually, openWatch } from '../control-plane/etcd/wire/served-etcd.ts';
import { startLab } from './lab.ts';

const all = { key: bytes('big/'), rangeEnd: bytes('big0') };
const residentMebibytesMax = 1000;

function framed(message: Uint8Array, length = message.length): Buffer {
  const prefix = Buffer.alloc(5);
  prefix.writeUInt32BE(length, 1);
  return Buffer.concat([prefix, message]);
}

it("clients of etcd that never read, never finish or never stop can't fill the host or lock others out", async () => {
  const lab = await startLab();
  const [folder, read] = [path.join(lab.folder, 'data'), (file: string) => readFileSync(file, 'utf8')];
  const endpoint = await eventually(() => read(path.join(folder, etcdEndpointsFile)));
  const { ETCDCTL_CACERT, ETCDCTL_CERT, ETCDCTL_KEY } = etcdVariables(folder, endpoint);
  const tls = { ca: read(ETCDCTL_CACERT), cert: read(ETCDCTL_CERT), key: read(ETCDCTL_KEY) };
  const client = connect({ endpoint, ...tls });
  const putBig = async (count: number) => {
    for (let index = 0; index < count; index++)
      await client.put({ key: bytes(`big/${index % 20}`), value: new Uint8Array(1_000_000) });
  };
  /** Opens calls, and reads nothing. When the host has taken what it can, it must be well. */
  const attack = async (
    method: string,
    [count, takenMax]: [number, number],
    body: Buffer,
    meanwhile: () => Promise<unknown>,
  ) => {
    const sessions = Array.from({ length: 10 }, () => connectHttp2(endpoint, { ...tls, maxSessionMemory: 4000 }));
    for (const session of sessions) session.on('error', () => undefined);
    const headers = { ':method': 'POST', ':path': `/etcdserverpb.${method}`, 'content-type': 'application/grpc' };
    const streams = Array.from({ length: count }, (_, index) => sessions[index % 10]?.request(headers));
    let refusals = 0;
    for (const stream of streams as ClientHttp2Stream[]) {
      stream.on('error', () => undefined).on('response', (answer) => answer['grpc-status'] === '8' && refusals++);
      stream.write(body);
    }
    await eventually(() => expect(refusals, method).toBeGreaterThanOrEqual(count - takenMax));
    await meanwhile();
    expect(await lab.client.residentMebibytes(), method).toBeLessThan(residentMebibytesMax);
    await lab.client.send('POST', '/api/v1/namespaces/default/configmaps', { metadata: { generateName: 'well-' } });
    await client.put({ key: bytes('small') });
    for (const session of sessions) session.destroy();
    await eventually(async () => expect((await client.range(all)).count).toBe(20n));
  };
  await putBig(20);

  const small = () => client.range({ key: bytes('small') });
  await attack('KV/Range', [3000, 13], framed(encodeMessage('RangeRequest', all)), small);
  await attack('KV/Put', [3000, 134], framed(new Uint8Array(100_000), 2_000_000), small);
  const create = encodeMessage('WatchRequest', { createRequest: { ...all, prevKv: true } });
  await attack('Watch/Watch', [1500, 1000], framed(create), () => putBig(100));

  const watch = await eventually(async () => {
    const opened = openWatch(client);
    opened.send({ progressRequest: {} });
    await opened.next();
    return opened;
  });
  for (let index = 0; index <= 10_000; index++) watch.send({ createRequest: { key: bytes(`quiet/${index}`) } });
  let last = await watch.next();
  while (!last.canceled) last = await watch.next();
  expect(last.cancelReason).toBe('etcdserver: too many requests');
});
