import { execFile } from 'node:child_process';
import { existsSync, mkdtempSync, readdirSync, rmSync, writeFileSync } from 'node:fs';
import { createRequire } from 'node:module';
import path from 'node:path';
import { promisify } from 'node:util';
import { CoreV1Api, KubeConfig } from '@kubernetes/client-node';
import { beforeAll, expect, it } from 'vitest';
import manifest from '../../package.json' with { type: 'json' };
import type * as Library from '../../src/lab/library/library.d.ts';
import { buildParts } from '../support/program.ts';
import { temporaryFolder } from '../support/temporary-folder.ts';

const folder = temporaryFolder();
const run = (args: readonly string[], env = process.env) =>
  promisify(execFile)(process.execPath, args, { cwd: folder, env });
let startCluster: typeof Library.startCluster;
beforeAll(async () => {
  await buildParts(['library', 'cli', 'yaml', 'kubectl'], folder);
  ({ startCluster } = createRequire(import.meta.url)(path.join(folder, 'library.js')));
});

async function nodeCount({ kubeconfig }: Library.Cluster): Promise<number> {
  const config = new KubeConfig();
  config.loadFromFile(kubeconfig);
  return (await config.makeApiClient(CoreV1Api).listNode()).items.length;
}

it('runs several clusters at once, and deletes their files', async () => {
  const clusters = await Promise.all([startCluster(), startCluster({ nodes: 1 })]);
  expect(await Promise.all(clusters.map(nodeCount))).toEqual([3, 1]);
  await Promise.all([...clusters, ...clusters].map((cluster) => cluster.stop()));
  expect(clusters.filter(({ kubeconfig }) => existsSync(path.dirname(kubeconfig)))).toEqual([]);
});

it('ends a cluster with the program that forgot it', async () => {
  const scratch = mkdtempSync(path.join(folder, 'tmp-'));
  writeFileSync(
    path.join(folder, 'forget.mjs'),
    "import { startCluster } from './library.js'; await startCluster({ nodes: 1 });",
  );
  const env = { ...process.env, TMPDIR: scratch, TEMP: scratch };
  await run(['forget.mjs'], env);
  // Windows kills the cluster, so its files stay until the next one starts.
  if (process.platform === 'win32')
    await run(['-e', "require('./library.js').startCluster({ nodes: 1 }).then((next) => next.stop())"], env);
  await expect.poll(() => readdirSync(scratch)).toEqual([]);
});

it('says why a cluster does not start', async () => {
  await expect(startCluster({ nodes: 0 })).rejects.toThrow(/^The cluster did not start: --nodes takes/);
  await expect(startCluster({ node: 1 } as object)).rejects.toThrow('startCluster has no option node');
  await expect(startCluster({ strictInit: 'no' } as object)).rejects.toThrow('strictInit has to be true or false');
  await expect(startCluster({ dataDir: null } as object)).rejects.toThrow('dataDir has to be a path');
  const dataDir = mkdtempSync(path.join(folder, 'newer-'));
  writeFileSync(path.join(dataDir, 'format-version'), '99\n');
  await expect(startCluster({ dataDir })).rejects.toThrow('made by a newer Drydock, nothing was changed');
});

it('rejects a stop that loses a file, and frees the folder', async () => {
  const dataDir = mkdtempSync(path.join(folder, 'broken-'));
  const cluster = await startCluster({ nodes: 1, dataDir });
  const env = { ...process.env, DRYDOCK_LAB: dataDir, DRYDOCK_KUBECONFIG: cluster.kubeconfig };
  const ssh = (line: string) => run(['--', 'cli.js', 'ssh', 'node-1', line], env);
  await ssh('touch old');
  rmSync(path.join(dataDir, 'volumes'), { recursive: true });
  writeFileSync(path.join(dataDir, 'volumes'), '');
  await expect(ssh('touch new; sync; echo $?')).rejects.toMatchObject({ stdout: '1\n' });
  await expect(cluster.stop()).rejects.toThrow(
    'did not stop cleanly: the latest changes to files are lost (node node-1): E',
  );
  expect(readdirSync(dataDir)).not.toContain('lock');
});

it("prints package.json's version", async () => {
  expect((await run(['--', 'cli.js', '--version'])).stdout).toBe(`drydock ${manifest.version}\n`);
});
