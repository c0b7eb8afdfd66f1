import { execFileSync, spawn } from 'node:child_process';
import { once } from 'node:events';
import { type AddressInfo, createServer } from 'node:net';
import { onTestFinished, vi } from 'vitest';
import { needsPrograms } from '../support/needs.ts';

export const needsEtcd = needsPrograms('etcd', 'etcdctl');

export const etcdctl = (args: string[], input = '') =>
  execFileSync('etcdctl', args, { input, encoding: 'utf8', stdio: 'pipe', maxBuffer: 2 ** 28 });

async function freeUrl(): Promise<string> {
  const server = createServer().listen(0, '127.0.0.1');
  await once(server, 'listening');
  const { port } = server.address() as AddressInfo;
  await once(server.close(), 'close');
  return `http://127.0.0.1:${port}`;
}

/** Starts a real etcd, and returns its etcdctl with its address. */
export async function startEtcd(data: string) {
  const url = await freeUrl();
  const urls = [
    `--listen-client-urls=${url}`,
    `--advertise-client-urls=${url}`,
    `--listen-peer-urls=${await freeUrl()}`,
  ];
  const etcd = spawn('etcd', [`--data-dir=${data}`, ...urls], { stdio: 'ignore' });
  onTestFinished(async () => void (etcd.kill('SIGKILL') && (await once(etcd, 'exit'))));
  const run = (words: string, input?: string) => etcdctl([`--endpoints=${url}`, ...words.split(' ')], input);
  await vi.waitFor(() => run('endpoint health'), 60_000);
  return Object.assign(run, { url });
}
