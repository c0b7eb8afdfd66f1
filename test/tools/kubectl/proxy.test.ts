import http from 'node:http';
import net, { type AddressInfo } from 'node:net';
import { describe, expect, it } from 'vitest';
import { createHttpClient } from '../../../src/tools/shared/node/http-client.ts';
import { findProxy } from '../../../src/platform/real/outbound/index.ts';
import { startInvocationServer } from './invocation-server.ts';

const listen = (server: net.Server) =>
  new Promise<number>((resolve) =>
    server.listen(0, '127.0.0.1', () => resolve((server.address() as AddressInfo).port)),
  );

describe('kubectl behind a proxy', () => {
  it('takes the kubeconfig’s proxy, else the environment’s, and none for this computer', () => {
    const find = (url: string, environment: Record<string, string>, configured?: string) =>
      findProxy(configured, new URL(url), environment)?.href;
    const environment = { HTTPS_PROXY: 'proxy:3128', NO_PROXY: '.corp.example, other.example' };
    expect(find('https://k8s.example', environment)).toBe('http://proxy:3128/');
    expect(find('https://k8s.corp.example', environment)).toBeUndefined();
    expect(find('https://other.example:6443', environment)).toBeUndefined();
    expect(find('https://127.0.0.1:6443', environment)).toBeUndefined();
    expect(find('https://127.0.0.1:6443', {}, 'http://p:1')).toBe('http://p:1/');
  });

  it('asks through a tunnel', async () => {
    const server = await startInvocationServer();
    const tunnels: string[] = [];
    const proxy = http.createServer().on('connect', (request, client) => {
      tunnels.push(request.url ?? '');
      const [host, port] = (request.url ?? '').split(':');
      const target = net.connect(Number(port), host, () => {
        client.write('HTTP/1.1 200 OK\r\n\r\n');
        target.pipe(client).pipe(target);
      });
    });
    const port = await listen(proxy);
    const of = (field: string) => new RegExp(`${field}: "?([^"\\n]+)`).exec(server.kubeconfig)?.[1] ?? '';
    const pem = (field: string) => Buffer.from(of(field), 'base64').toString();
    const client = createHttpClient({
      url: of('server'),
      certificateAuthority: pem('certificate-authority-data'),
      clientCertificate: pem('client-certificate-data'),
      clientKey: pem('client-key-data'),
      proxyUrl: `http://127.0.0.1:${port}`,
    });
    const answer = await client.send({ method: 'GET', path: '/version', headers: {} });
    expect(answer.status).toBe(200);
    for await (const _chunk of answer.body);
    expect(tunnels).toEqual([new URL(of('server')).host]);
    client.dispose();
    proxy.close();
    await server.close();
  });
});
