import { execFile } from 'node:child_process';
import { once } from 'node:events';
import { mkdtemp, rm } from 'node:fs/promises';
import { createServer } from 'node:http';
import type { AddressInfo } from 'node:net';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { afterAll, describe, expect, it, onTestFinished } from 'vitest';
import { writeStandIn } from '../electron/stand-in.ts';
import { buildProgram } from '../tools/kubectl/cluster.ts';

const program = await buildProgram();
const folder = await mkdtemp(path.join(tmpdir(), 'drydock-electron-'));
afterAll(() => Promise.all([program.remove(), rm(folder, { recursive: true, force: true, maxRetries: 3 })]));

describe.skipIf(process.platform === 'win32')('the stand-in for Electron', async () => {
  const code = await writeStandIn(path.join(folder, 'code'));
  const env = {
    PATH: process.env['PATH'],
    HOME: folder,
    ELECTRON_RUN_AS_NODE: '1',
    DRYDOCK_DOWNLOADS: 'off',
    DRYDOCK_KUBECONFIG: path.join(folder, 'kubeconfig'),
    DRYDOCK_LAB: path.join(folder, 'lab'),
  };
  const drydock = (...args: readonly string[]) =>
    new Promise<string>((resolve) => {
      execFile(code, ['--', program.cliPath, ...args], { env }, (_, output, errors) => resolve(output + errors));
    });

  it("explains BoringSSL's error for a server without TLS", async () => {
    const server = createServer().listen(0, '127.0.0.1');
    onTestFinished(() => void server.close());
    await once(server, 'listening');
    const url = `https://127.0.0.1:${(server.address() as AddressInfo).port}`;
    expect
      .soft(await drydock('kubectl', '--server', url, '--token', 'a', 'get', '--raw', '/'))
      .toBe('Unable to connect to the server: http: server gave HTTP response to HTTPS client\n');
    expect(await drydock('up', '--memory', '--etcd-servers', url)).toContain(
      `${url}: wrong version number (if it has no TLS, use http://)`,
    );
  });
});
