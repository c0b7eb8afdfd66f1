import { once } from 'node:events';
import { chmodSync, symlinkSync } from 'node:fs';
import http from 'node:http';
import https from 'node:https';
import net, { type AddressInfo } from 'node:net';
import path from 'node:path';
import type { TLSSocket } from 'node:tls';
import { beforeEach, describe, expect, it, onTestFinished } from 'vitest';
import {
  createAuthority,
  issueClientCertificate,
  issueServerCertificate,
} from '../../../../../src/control-plane/apiserver/http/crypto/certificates.ts';
import { transportOver } from '../../../../../src/editor/extension/cluster/connection/https-transport.ts';
import { readUserKubeconfig } from '../../../../../src/project/clusters/computer/contexts.ts';
import { createLoginClient } from '../../../../../src/editor/extension/cluster/other-cluster/login-client.ts';
import { createLogin, type LoginOptions } from '../../../../../src/editor/extension/cluster/other-cluster/login.ts';
import { createRealWorld } from '../../../../../src/platform/real/index.ts';
import { isWindows, skipWithoutLinks } from '../../../../support/portable.ts';
import { base64, createHome, kubeconfigOf } from './home.ts';

const world = createRealWorld('/nonexistent');
const authority = await createAuthority('test', world);
const serving = await issueServerCertificate(authority, 'api', ['api.example'], [], world);

let home: ReturnType<typeof createHome>;
beforeEach(() => void (home = createHome()));

async function listen(server: http.Server): Promise<number> {
  await once(server.listen(0, '127.0.0.1'), 'listening');
  onTestFinished(() => server.close().closeAllConnections());
  return (server.address() as AddressInfo).port;
}

/** A server without HTTP/2 that says who asks for which path. It refuses tokens that begin with "old". */
async function connect(user: object, more: { cluster?: object; path?: string; options?: Partial<LoginOptions> } = {}) {
  const tls = { key: serving.keyPem, cert: serving.certificatePem, ca: authority.certificatePem };
  const server = https.createServer({ ...tls, requestCert: true, rejectUnauthorized: false }, (request, answer) => {
    const who = request.headers.authorization ?? (request.socket as TLSSocket).getPeerCertificate().subject?.CN;
    answer.writeHead(who?.includes(' old') ? 401 : 200).end(`${who} ${request.url}`);
  });
  const cluster = {
    server: `https://127.0.0.1:${await listen(server)}${more.path ?? ''}`,
    'certificate-authority-data': base64(authority.certificatePem),
    'tls-server-name': 'api.example',
    ...more.cluster,
  };
  home.setContexts({ prod: { cluster, user } });
  const transport = transportOver(createLoginClient(createLogin('prod', { ...home.options, ...more.options })));
  onTestFinished(() => transport.dispose());
  return () =>
    transport.get('/api').catch((error: { code: number; message: string }) => `${error.code}: ${error.message}`);
}
const running = (script: string) => ({ exec: { command: process.execPath, args: ['-e', script] } });

describe('the contexts', () => {
  const file = (name: string, server: string) => kubeconfigOf({ [name]: { cluster: { server }, user: {} } });
  const read = async (KUBECONFIG: string, more: Partial<LoginOptions> = {}) => {
    const { contexts, leftOut } = await readUserKubeconfig({ ...home.options, environment: { KUBECONFIG }, ...more });
    return { found: contexts.map(({ name, server }) => `${name} ${server}`), leftOut };
  };

  it('come from all files of KUBECONFIG, with the separator of the system, and the first file wins', async () => {
    const files = [
      home.write('a', file('one', 'a')),
      home.write('b', file('one', 'b')),
      home.write('c', file('two', 'c')),
    ];
    const found = ['one a', 'two c'];
    expect(await read([...files, '/missing'].join(path.delimiter))).toEqual({ found, leftOut: [] });
    expect(await read(files.join(';'), { platform: 'win32' })).toEqual({ found, leftOut: [] });
  });

  it.for(['a path', 'a link'])('never come from a workspace, if KUBECONFIG leads there by %s', async (by, { skip }) => {
    const theirs = home.write('project/config', file('theirs', 'x'));
    const link = path.join(home.folder, 'link');
    if (by === 'a link') {
      skipWithoutLinks(skip);
      symlinkSync(theirs, link);
    }
    const own = home.write('.kube/own', file('own', 'y'));
    const leftOut = by === 'a link' ? [link] : [theirs, path.relative(process.cwd(), theirs)];
    const list = [...leftOut, own].join(path.delimiter);
    expect(await read(list, { workspaceFolders: [path.dirname(theirs)] })).toEqual({ found: ['own y'], leftOut });
    expect(await read(list, { workspaceFolders: [home.folder] })).toEqual({ found: ['own y'], leftOut });
  });
});

describe('the way to the server', () => {
  it('has a path, a name for TLS, and certificate files beside the kubeconfig', async () => {
    const { certificatePem, keyPem } = await issueClientCertificate(authority, 'mina', [], world);
    home.write('.kube/mina.crt', certificatePem);
    home.write('.kube/mina.key', keyPem);
    const get = await connect({ 'client-certificate': 'mina.crt', 'client-key': 'mina.key' }, { path: '/k8s/c-1/' });
    expect(await get()).toBe('mina /k8s/c-1/api');
  });

  it('ends if the certificate has another name', async () => {
    const get = await connect({ token: 't' }, { cluster: { 'tls-server-name': 'other.example' } });
    expect(await get()).toMatch(/^503: Hostname\/IP does not match/);
  });

  it('goes through an HTTP proxy, and refuses other proxies by name', async () => {
    let tunnelCount = 0;
    const proxy = http.createServer().on('connect', ({ url = '' }, client) => {
      tunnelCount++;
      client.write('HTTP/1.1 200 OK\r\n\r\n');
      const target = net.connect(Number(url.split(':')[1]), '127.0.0.1');
      for (const socket of [client, target]) socket.on('error', () => undefined);
      client.pipe(target).pipe(client);
    });
    const get = await connect({ token: 't' }, { cluster: { 'proxy-url': `http://127.0.0.1:${await listen(proxy)}` } });
    expect([await get(), tunnelCount]).toEqual(['Bearer t /api', 1]);
    const socks = await connect({ token: 't' }, { cluster: { 'proxy-url': 'socks5://127.0.0.1:1' } });
    expect(await socks()).toBe(
      '503: proxyconnect tcp: the proxy 127.0.0.1:1 uses socks5://, but only http:// and https:// proxies are supported',
    );
  });
});

describe('credentials', () => {
  it('are read again from a token file after a minute, and at once after a 401', async () => {
    const get = await connect({ tokenFile: home.write('token', 'a\n') });
    expect(await get()).toBe('Bearer a /api');
    home.write('token', 'old');
    expect(await get()).toBe('Bearer a /api');
    home.time.nowMs += 60_000;
    expect(await get()).toBe('401: Bearer old /api');
    home.write('token', 'b');
    home.time.nowMs += 10_000;
    expect(await get()).toBe('Bearer b /api');
  });

  it('come from one run of a plugin until they expire or are refused', async () => {
    const get = await connect(home.pluginUser);
    const threeAtOnce = async () => [...new Set(await Promise.all([get(), get(), get()])), home.pluginRuns()];
    home.grant({ token: 'a', expirationTimestamp: new Date(900_000).toISOString() });
    home.time.nowMs = 1000;
    expect(await threeAtOnce()).toEqual(['Bearer a /api', 1]);
    home.grant({ token: 'old' });
    home.time.nowMs = 899_000;
    expect(await threeAtOnce()).toEqual(['Bearer a /api', 1]);
    home.time.nowMs = 900_000;
    expect(await threeAtOnce()).toEqual(['401: Bearer old /api', 3]); // expired, and then refused
    expect(await threeAtOnce()).toEqual(['401: Bearer old /api', 3]);
    home.grant({ token: 'b' });
    home.time.nowMs += 10_000;
    expect(await threeAtOnce()).toEqual(['Bearer b /api', 4]);
  });

  it('can be a certificate from a plugin', async () => {
    const { certificatePem, keyPem } = await issueClientCertificate(authority, 'jun', [], world);
    home.grant({ clientCertificateData: certificatePem, clientKeyData: keyPem });
    expect(await (await connect(home.pluginUser))()).toBe('jun /api');
  });

  it('come from a plugin beside the kubeconfig, or from the program with its ending on Windows', async () => {
    const program = (name: string, token: string) => {
      const json = JSON.stringify({ status: { token } });
      chmodSync(home.write(name, isWindows ? `@echo ${json}\r\n` : `#!/bin/sh\necho '${json}'`), 0o755);
    };
    program(`.kube/bin/login${isWindows ? '.cmd' : ''}`, 'beside');
    expect(await (await connect({ exec: { command: './bin/login' } }))()).toBe('Bearer beside /api');
    program('tools/az', 'for Git Bash');
    program('tools/az.cmd', 'cmd');
    const options = { platform: 'win32', environment: { Path: path.join(home.folder, 'tools') } };
    expect(await (await connect({ exec: { command: 'az' } }, { options }))()).toBe('Bearer cmd /api');
    const relative = { environment: { PATH: 'tools' } };
    expect(await (await connect({ exec: { command: 'az' } }, { options: relative }))()).toMatch(/az not found$/);
  });

  it('are not sent to a server that the context gets later', async () => {
    const get = await connect({ token: 'a' });
    await get();
    home.setContexts({ prod: { cluster: { server: 'https://other.example' }, user: { token: 'a' } } });
    home.time.nowMs += 60_000;
    expect(await get()).toBe('401: the context now leads to another server, https://other.example');
  });

  const failed = (code: number) =>
    `401: getting credentials: exec: executable ${process.execPath} failed with exit code ${code}`;
  it.each([
    [
      'is not installed',
      { exec: { command: 'no-such-plugin', installHint: 'Install it with your package manager.' } },
      '401: getting credentials: exec: executable no-such-plugin not found\n\nInstall it with your package manager.',
    ],
    [
      'fails',
      running('console.error("The session has expired."); process.exit(3)'),
      `${failed(3)}\nThe session has expired.`,
    ],
    [
      'needs a terminal',
      { exec: { command: 'x', interactiveMode: 'Always' } },
      '401: getting credentials: exec plugin cannot support interactive mode: standard input is not a terminal',
    ],
    [
      'is an auth-provider',
      { 'auth-provider': { name: 'oidc' } },
      '401: the auth-provider "oidc" is not supported: use an exec plugin in its place',
    ],
  ])('are missing if the plugin %s', async (_, user, text) => expect(await (await connect(user))()).toBe(text));

  it('are not waited for if the plugin hangs, or if the user chooses another cluster', async () => {
    const hanging = running('setInterval(() => {}, 1000)');
    const get = await connect(hanging, { options: { pluginMsMax: 10 } });
    expect(await get()).toBe(`${failed(137)}\nIt did not answer within 0.01s.`);
    const stop = new AbortController();
    const talking = running('console.error("Open the browser."); setInterval(() => {}, 1000)');
    const stopped = await connect(talking, {
      options: { signal: stop.signal, onPluginText: () => queueMicrotask(() => stop.abort()) },
    });
    expect(await stopped()).toBe(`${failed(137)}\nOpen the browser.\n\nIt was stopped.`);
  });
});
