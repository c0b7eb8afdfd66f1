import { execFileSync, spawn, spawnSync } from 'node:child_process';
import { once } from 'node:events';
import { writeFileSync } from 'node:fs';
import { type AddressInfo, createServer } from 'node:net';
import path from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { temporaryFolder } from '../../support/temporary-folder.ts';
import type { TestSeries } from './samples.ts';

/** The version of the `prometheus` on the PATH. Undefined: it or promtool is missing. */
export function realVersion(): string | undefined {
  if (spawnSync('promtool', ['--version']).status !== 0) return undefined;
  const { stdout, stderr } = spawnSync('prometheus', ['--version'], { encoding: 'utf8' });
  return /version (\d+\.\d+\.\d+)/.exec(`${stdout}${stderr}`)?.[1];
}

/** Starts the real Prometheus with these samples. */
export async function startRealPrometheus(all: readonly TestSeries[]): Promise<{ url: string; stop(): Promise<void> }> {
  const folder = temporaryFolder();
  writeFileSync(path.join(folder, 'samples.txt'), openMetrics(all));
  writeFileSync(path.join(folder, 'prometheus.yml'), 'global: {evaluation_interval: 1m}\n');
  execFileSync('promtool', ['tsdb', 'create-blocks-from', 'openmetrics', 'samples.txt', 'data'], { cwd: folder });
  const address = `127.0.0.1:${await freePort()}`;
  const flags = ['--config.file=prometheus.yml', '--storage.tsdb.path=data', `--web.listen-address=${address}`];
  const child = spawn('prometheus', flags, { cwd: folder, stdio: 'ignore' });
  const ended = once(child, 'exit');
  const url = `http://${address}`;
  while ((await fetch(`${url}/-/ready`).catch(() => undefined))?.ok !== true) {
    if (child.exitCode !== null) throw new Error(`prometheus ended with ${child.exitCode}`);
    await sleep(100);
  }
  const stop = async (): Promise<void> => {
    child.kill();
    await ended;
  };
  return { url, stop };
}

function openMetrics(all: readonly TestSeries[]): string {
  const lines = all.flatMap(({ labels: { __name__: name, ...labels }, samples }) => {
    const pairs = Object.entries(labels).map(([key, value]) => `${key}=${JSON.stringify(value)}`);
    // promtool cuts off what is below a millisecond, so a little more keeps the time exact
    return samples.map(
      ([timeMs, value]) =>
        `${name}{${pairs.join(',')}} ${String(value).replace('Infinity', 'Inf')} ${(timeMs + 0.25) / 1000}`,
    );
  });
  return `${lines.join('\n')}\n# EOF\n`;
}

/** A port of the loopback that nobody uses now. */
export async function freePort(): Promise<number> {
  const server = createServer().listen(0, '127.0.0.1');
  await once(server, 'listening');
  const { port } = server.address() as AddressInfo;
  await once(server.close(), 'close');
  return port;
}
