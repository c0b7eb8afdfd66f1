// @module-tag isolated
import { connect, createServer } from 'node:net';
import { connect as connectHttp2 } from 'node:http2';
import { connect as connectTls } from 'node:tls';
import { describe, expect, it } from 'vitest';
import { WebSocket } from 'ws';
import { startHttpServer } from '../../../../src/control-plane/apiserver/http/index.ts';
import { createFakeApiServer } from './fake-api-server.ts';
import { openFakeDoor, testCertificates, version, world } from './harness.ts';

const handles = (): number =>
  process.getActiveResourcesInfo().filter((name) => /TCP|TLS|Server|Pipe/.test(name)).length;

describe('start and stop', () => {
  it('leaves no port and no handle, fifty times', async () => {
    const certificates = await testCertificates();
    const before = handles();
    for (let count = 0; count < 50; count++) {
      const server = await startHttpServer({
        apiServer: createFakeApiServer(),
        world,
        port: 0, // never the one from before: another test may have taken it meanwhile
        certificates,
        version: version,
        kubelets: { connect: () => undefined },
        dialer: { dial: () => Promise.reject(new Error('no')) },
      });
      await server.close();
    }
    await expect.poll(handles).toBe(before); // Windows closes sockets asynchronously
  });

  it('ends every kind of connection without waiting for its client', async () => {
    const door = await openFakeDoor();
    const { port } = door.server;
    const ended: Promise<unknown>[] = [];
    const raw = connect(port, '127.0.0.1');
    raw.on('error', () => undefined);
    ended.push(new Promise((resolve) => raw.once('close', resolve)));
    const idle = connectTls({ ...(door.tls() as object), port, host: '127.0.0.1' });
    idle.on('error', () => undefined);
    ended.push(new Promise((resolve) => idle.once('close', resolve)));
    const session = connectHttp2(`https://127.0.0.1:${port}`, {
      ...(door.tls() as { ca: string; cert: string; key: string }),
    });
    session.on('error', () => undefined);
    const stream = session.request({ ':path': '/api/v1/pods?watch=true' });
    stream.on('error', () => undefined);
    await new Promise((resolve) => stream.once('response', resolve));
    ended.push(new Promise((resolve) => session.once('close', resolve)));
    const webSocket = new WebSocket(
      `wss://127.0.0.1:${port}/api/v1/namespaces/default/pods/web/exec?stdin=1&stdout=1&command=cat`,
      ['v5.channel.k8s.io'],
      door.tls() as object,
    );
    webSocket.on('error', () => undefined);
    await new Promise((resolve) => webSocket.once('open', resolve));
    ended.push(new Promise((resolve) => webSocket.once('close', resolve)));

    await door.server.close();
    await Promise.all(ended);
    await expect.poll(() => door.api.watcherCount()).toBe(0);
    await expect.poll(() => door.kubelet.open).toBe(0);
  });

  it('says when the port is taken', async () => {
    const other = createServer();
    await new Promise<void>((resolve) => other.listen(0, '127.0.0.1', resolve));
    const address = other.address();
    const port = typeof address === 'object' && address !== null ? address.port : 0;
    await expect(
      startHttpServer({
        apiServer: createFakeApiServer(),
        world,
        port,
        certificates: await testCertificates(),
        version: version,
        kubelets: { connect: () => undefined },
        dialer: { dial: () => Promise.reject(new Error('no')) },
      }),
    ).rejects.toMatchObject({ name: 'SocketError', code: 'EADDRINUSE' });
    other.close();
  });

  it('sends whole answers over HTTP/2, and never resets their streams, even if a request still has a body to send', async () => {
    const door = await openFakeDoor();
    const tls = door.tls() as { ca: string; cert: string; key: string };
    const session = connectHttp2(`https://127.0.0.1:${door.server.port}`, tls);
    const ask = async (method: string, endStream: boolean): Promise<string> => {
      const stream = session.request({ ':method': method, ':path': '/nowhere' }, { endStream });
      const closed = new Promise((resolve) => stream.once('close', resolve));
      let text = '';
      for await (const chunk of stream) text += String(chunk);
      // A reset would arrive before the answer to this ping.
      await new Promise((resolve) => session.ping(resolve));
      if (stream.aborted) return `reset after: ${text}`;
      stream.end();
      await closed;
      return text;
    };
    expect([await ask('GET', true), await ask('POST', false)]).toEqual([
      '404 page not found\n',
      '404 page not found\n',
    ]);
    session.close();
    await door.server.close();
  });
});
