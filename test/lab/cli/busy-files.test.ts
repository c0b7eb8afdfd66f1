import { execFile } from 'node:child_process';
import { mkdtempSync, readFileSync, writeFileSync } from 'node:fs';
import path from 'node:path';
import { expect, it, onTestFinished } from 'vitest';
import { spawnLab } from '../../support/spawned-lab.ts';
import { buildParts } from '../../support/program.ts';
import { temporaryFolder } from '../../support/temporary-folder.ts';

const folder = temporaryFolder();
await buildParts(['cli', 'kubectl', 'docker', 'etcdctl'], folder);
const program = { cliPath: path.join(folder, 'cli.js') };
const busyLog = path.join(folder, 'busy.log');

async function start(home: string, ...args: string[]) {
  const lab = path.join(home, 'lab');
  const cluster = await spawnLab(program, home, ['--data-dir', lab, ...args], {
    DRYDOCK_DOWNLOADS: 'off',
    NODE_OPTIONS: `--require ${JSON.stringify(path.join(import.meta.dirname, 'busy-once.cjs'))}`,
    BUSY_FOLDER: home,
    BUSY_LOG: busyLog,
  });
  onTestFinished(async () => void (await cluster.stop()));
  const env = { ...process.env, XDG_CACHE_HOME: folder, DRYDOCK_LAB: lab, DRYDOCK_KUBECONFIG: cluster.kubeconfig };
  const run = (line: string) =>
    new Promise<string>((resolve) =>
      execFile(process.execPath, [program.cliPath, ...line.split(' ')], { env }, (error, out, errors) =>
        resolve(error === null ? out.trim() : `failed: ${errors}`),
      ),
    );
  return { ...cluster, run };
}

it('starts whole although each disk call fails once', { timeout: 180_000 }, async () => {
  const home = mkdtempSync(path.join(folder, 'home-'));
  let lab = await start(home);
  await lab.run('kubectl create configmap mine');
  await lab.run('docker run --name first -v data:/d busybox touch /d/file /other');
  await lab.run('ssh node-2 touch /root/file');
  for (const controlPlanes of ['3', '1']) {
    await lab.stop();
    expect(lab.log()).not.toContain('EBUSY');
    lab = await start(home, '--control-planes', controlPlanes);
    expect([
      await lab.run('docker run --rm -v data:/d busybox ls /d'),
      await lab.run('ssh node-2 ls /root'),
      await lab.run('etcdctl get /registry/configmaps/default/mine --keys-only'),
    ]).toEqual(['file', 'file', '/registry/configmaps/default/mine']);
    expect(readFileSync(busyLog, 'utf8').split('\n').length).toBeGreaterThan(50);
  }
  expect(lab.log()).not.toContain('EBUSY');
});

it('opens Docker without a restart once its files can be read', { timeout: 120_000 }, async () => {
  const home = mkdtempSync(path.join(folder, 'home-'));
  const first = await start(home);
  await first.run('docker pull busybox');
  await first.stop();
  const file = path.join(home, 'lab', 'docker', 'images.json');
  const bytes = readFileSync(file);
  writeFileSync(file, 'x');
  const { run } = await start(home);
  expect(await run('docker images')).toMatch(/^failed: .*images\.json/);
  writeFileSync(file, bytes);
  expect(await run('docker images --format {{.Repository}}')).toBe('busybox');
});
