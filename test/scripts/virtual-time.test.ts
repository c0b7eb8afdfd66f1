// @module-tag isolated
import { execFile } from 'node:child_process';
import { pbkdf2 } from 'node:crypto';
import { once } from 'node:events';
import { readFile } from 'node:fs/promises';
import { type AddressInfo, connect, createServer, type Socket } from 'node:net';
import tls from 'node:tls';
import { promisify } from 'node:util';
import { describe, expect, it } from 'vitest';
import { noteProgress, until, withProgress } from '../../scripts/lesson/until.ts';
import { inVirtualTime } from '../../scripts/lesson/virtual-time.ts';
import { realClock } from '../../src/platform/real/index.ts';

/** How much virtual time some work takes, beside a timer that is always due soon. */
function durationMsOf(work: () => Promise<unknown>): Promise<number> {
  return inVirtualTime(async () => {
    const tick = (): unknown => realClock.schedule(1000, tick);
    tick();
    const startMs = Date.now();
    await work();
    return Date.now() - startMs;
  });
}

it('skips a wait, and gives the clock back after an error too', async () => {
  const before = [Date.now, realClock.schedule];
  expect(await durationMsOf(() => realClock.sleep(600_000))).toBe(600_000);
  await expect(inVirtualTime(() => Promise.reject(new Error('failed')))).rejects.toThrow('failed');
  expect([Date.now, realClock.schedule]).toEqual(before);
});

it('stands still for files and cryptography', async () => {
  expect(await durationMsOf(() => readFile(import.meta.filename))).toBe(0);
  expect(await durationMsOf(() => promisify(pbkdf2)('a', 'b', 100_000, 32, 'sha256'))).toBe(0);
});

const deliveryMs = 20;

/** Leaves what arrives in the kernel for a while, unknown to the socket. */
function delayDelivery(socket: Socket): void {
  const handle = Reflect.get(socket, '_handle');
  handle.readStop();
  setTimeout(() => handle.readStart(), deliveryMs);
}

/** Both ends of a connection, which the server accepts late. */
async function connectLate(protocol: string): Promise<readonly [Socket, Socket]> {
  const psk = Buffer.alloc(32, 1); // needs no certificate
  const options = { ciphers: 'PSK', maxVersion: 'TLSv1.2', allowHalfOpen: true } as const;
  const isTls = protocol === 'TLS';
  const server = isTls ? tls.createServer({ ...options, pskCallback: () => psk }) : createServer(options);
  await once(server.listen(0, '127.0.0.1'), 'listening');
  const handle = Reflect.get(server, '_handle');
  const accept = handle.onconnection.bind(handle);
  handle.onconnection = (...args: unknown[]) => setTimeout(accept, deliveryMs, ...args);

  const target = { ...options, host: '127.0.0.1', port: (server.address() as AddressInfo).port };
  const credentials = { pskCallback: () => ({ psk, identity: 'test' }), checkServerIdentity: () => undefined };
  const client = isTls ? tls.connect({ ...target, ...credentials }) : connect(target);
  const [accepted] = await once(server, isTls ? 'secureConnection' : 'connection');
  server.close();
  await realClock.sleep(0);
  return [client, accepted];
}

describe.each(['TCP', 'TLS'])('with %s that is delivered late', (protocol) => {
  it.each([
    ['bytes', (socket: Socket) => socket.write('a'), 'data'],
    ['half a close', (socket: Socket) => socket.end(), 'end'],
    ['a close', (socket: Socket) => socket.destroy(), 'end'],
  ])('stands still for the connect and %s in each direction, and then goes on', async (_, send, event) => {
    const deliver = async (writer: Socket, reader: Socket): Promise<void> => {
      delayDelivery(reader.resume());
      send(writer);
      await once(reader, event);
      await realClock.sleep(5);
      for (const socket of [writer, reader]) socket.destroy();
    };
    const work = async (): Promise<void> => {
      await connectLate(protocol).then(([client, accepted]) => deliver(client, accepted));
      await connectLate(protocol).then(([client, accepted]) => deliver(accepted, client));
    };
    expect(await durationMsOf(work)).toBe(10);
  });

  it('goes on while the reader is paused', async () => {
    const work = async (): Promise<void> => {
      const [client, accepted] = await connectLate(protocol);
      client.end(Buffer.alloc(1_000_000));
      await realClock.sleep(5);
      await once(accepted.resume(), 'end');
      for (const socket of [client, accepted]) socket.destroy();
    };
    expect(await durationMsOf(work)).toBe(5);
  });
});

it('is not much faster than real time beside a program with timers of its own', async () => {
  const startMs = performance.now();
  const virtualMs = await durationMsOf(() => promisify(execFile)(process.execPath, ['-e', 'setTimeout(() => 0, 200)']));
  expect(virtualMs).toBeLessThan(2 * (performance.now() - startMs));
});

it.each([
  ['only an age changes', (count: number) => `Pending ${count}s`, 61_000],
  ['progress stops after 100 s', (count: number) => 'x'.repeat(Math.min(count, 100)), 160_000],
  ['progress never stops', (count: number) => 'x'.repeat(count), 300_000],
])('ends a wait in which %s', async (_, lineAt, endMs) => {
  let count = 0;
  const holds = (): boolean => {
    if (count > 0) noteProgress(lineAt(count));
    count++;
    return false;
  };
  const wait = () => expect(withProgress(() => until(() => 'stuck', holds, 1000))).rejects.toThrow('stuck');
  expect(await durationMsOf(wait)).toBe(endMs);
});

it('ends work whose test has timed out, so that the next test gets the clock', async () => {
  const ended: string[] = [];
  const late = inVirtualTime(async () => {
    realClock.holdFor?.(new Promise(() => undefined));
    await until(
      () => 'it never holds',
      () => false,
    ).finally(() => ended.push('late'));
  });
  const refused = expect(late).rejects.toThrow('it never holds');
  await readFile(import.meta.filename); // the work has begun, and is stuck
  await inVirtualTime(async () => ended.push('next'));
  await refused;
  expect(ended).toEqual(['late', 'next']);
});
