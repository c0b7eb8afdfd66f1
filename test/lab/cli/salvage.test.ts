import { CoreV1Api, KubeConfig } from '@kubernetes/client-node';
import { mkdtemp, readdir, readFile, rm, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { expect, it } from 'vitest';
import { buildProgram, startCluster } from '../../tools/kubectl/cluster.ts';

const namespace = 'default';
const configMaps = 500;

it('refuses a log with one flipped bit, and drydock up --salvage brings back all but one write', async () => {
  const program = await buildProgram();
  const folder = await mkdtemp(path.join(tmpdir(), 'drydock-salvage-'));
  const args = ['--data-dir', folder, '--nodes', '1'];
  try {
    const first = await startCluster(program, folder, args);
    const core = coreOf(first.kubeconfig);
    for (let index = 0; index < configMaps; index += 50)
      await Promise.all(
        Array.from({ length: 50 }, (_, count) =>
          core.createNamespacedConfigMap({ namespace, body: { metadata: { name: `map-${index + count}` } } }),
        ),
      );
    first.process.kill('SIGKILL');
    await first.exited;

    const store = path.join(folder, 'etcd');
    const [name] = (await readdir(store)) as [string];
    const bytes = await readFile(path.join(store, name));
    const record = bytes.lastIndexOf('\xffDRK', bytes.indexOf('/configmaps/default/map-250'), 'latin1');
    bytes.writeUInt8(bytes.readUInt8(record + 6) ^ 4, record + 6); // a bit of its length
    await writeFile(path.join(store, name), bytes);

    const told = `etcd/${name} is damaged at byte ${record}: 1 write is lost (configmaps/default/map-250)`;
    await expect(startCluster(program, folder, args)).rejects.toThrow(
      `drydock up ended with 1: The cluster's data is damaged: ${told}. To start with everything that can be read, run the same drydock up command with --salvage\n`,
    );
    const salvaged = await startCluster(program, folder, [...args, '--salvage']);
    expect(salvaged.log()).toContain(`${told}. A copy of the damaged file is in etcd/damaged.\n`);
    const names = (await coreOf(salvaged.kubeconfig).listNamespacedConfigMap({ namespace })).items.map(
      ({ metadata }) => metadata?.name,
    );
    const missing = Array.from({ length: configMaps }, (_, index) => `map-${index}`).filter(
      (map) => !names.includes(map),
    );
    expect(missing).toEqual(['map-250']);
    expect(await readFile(path.join(store, 'damaged', name))).toEqual(bytes);
    expect(await salvaged.stop()).toBe(0);
    const again = await startCluster(program, folder, args);
    expect(await again.stop()).toBe(0);
  } finally {
    await program.remove();
    await rm(folder, { recursive: true, force: true });
  }
}, 60_000);

function coreOf(kubeconfig: string): CoreV1Api {
  const config = new KubeConfig();
  config.loadFromFile(kubeconfig);
  return config.makeApiClient(CoreV1Api);
}
