import { once } from 'node:events';
import type { Socket } from 'node:net';
import { describe, expect, it, onTestFinished } from 'vitest';
import { createLoopback } from '../../../src/platform/browser/net/loopback.ts';
import { promises as dns } from '../../../src/platform/browser/node/dns.ts';
import { errorCode, host, listen, networks, readAll } from './network.ts';

describe.each(networks)('net of $name', ({ net }) => {
  async function connectPair(allowHalfOpen = false) {
    const server = net.createServer({ allowHalfOpen });
    const client = net.connect({ host, port: await listen(server), allowHalfOpen });
    onTestFinished(() => void client.destroy());
    const [[far]] = await Promise.all([once(server, 'connection'), once(client, 'connect')]);
    return { server, client, far: far as Socket };
  }

  it('answers after the client has ended its half', async () => {
    const { client, far } = await connectPair(true);
    expect([far.remoteAddress, far.remotePort]).toEqual([host, client.localPort]);
    client.end('question');
    far.end(`${await readAll(far)}?`);
    expect(await readAll(client)).toBe('question?');
  });

  it('closes both ends after one has ended, and then the server', async () => {
    const { server, client, far } = await connectPair();
    client.end();
    expect(await Promise.all([client, far, server.close()].map((one) => once(one, 'close')))).toEqual([
      [false],
      [false],
      [],
    ]);
  });

  it('reports a reset', async () => {
    const { client, far } = await connectPair();
    far.resetAndDestroy();
    expect(await errorCode(client)).toBe('ECONNRESET');
  });

  it('refuses a port that is taken, and a connection to one that is closed', async () => {
    const server = net.createServer();
    const port = await listen(server);
    expect(await errorCode(net.createServer().listen(port, host))).toBe('EADDRINUSE');
    server.close();
    const [error] = await once(net.connect(port, host), 'error');
    expect(error.message).toBe(`connect ECONNREFUSED ${host}:${port}`);
  });

  it('holds a writer back until the other end reads', async () => {
    const { client, far } = await connectPair();
    const chunk = Buffer.alloc(1024 * 1024);
    for (let count = 0; count < 16; count++) client.write(chunk);
    await once(client.end().setTimeout(20), 'timeout');
    expect(client.writableLength).toBeGreaterThan(0);
    await once(far.resume(), 'end');
    expect(far.bytesRead).toBe(16 * chunk.length);
  });

  it('knows addresses and subnets', () => {
    const texts = ['1.2.3.4', '1.2.3.04', '256.1.1.1', '::', 'fe80::1%eth0', '::ffff:1.2.3.4', '1::2::3', '::1]/', ''];
    expect(texts.map(net.isIP)).toEqual([4, 0, 0, 6, 6, 6, 0, 0, 0]);
    const list = new net.BlockList();
    list.addSubnet('172.16.0.0', 12);
    list.addSubnet('2001:db8::', 32, 'ipv6');
    expect(['172.31.0.1', '172.32.0.1', 'x'].map((one) => list.check(one))).toEqual([true, false, false]);
    expect(['2001:db8::1', '2001:db9::'].map((one) => list.check(one, 'ipv6'))).toEqual([true, false]);
  });
});

describe('the loopback in memory', () => {
  it('has no other host', async () => {
    const loopback = createLoopback();
    await loopback.listen({ address: '::', port: 80 }, () => undefined);
    await expect(loopback.connect({ address: '192.0.2.1', port: 80 })).rejects.toMatchObject({ code: 'ENETUNREACH' });
    await expect(dns.lookup('example.test')).rejects.toMatchObject({ code: 'ENOTFOUND' });
    expect((await loopback.connect({ address: 'app.localhost', port: 80 })).remote?.address).toBe(host);
  });

  it('tells 127.0.0.1 from ::1', async () => {
    const loopback = createLoopback();
    await loopback.listen({ address: '::1', port: 80 }, () => undefined);
    await expect(loopback.connect({ address: host, port: 80 })).rejects.toMatchObject({ code: 'ECONNREFUSED' });
    expect((await loopback.connect({ address: 'localhost', port: 80 })).remote?.address).toBe('::1');
  });
});
