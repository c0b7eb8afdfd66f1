// @module-tag core
import { readdir, readFile, writeFile } from 'node:fs/promises';
import path from 'node:path';
import { expect, it, onTestFinished } from 'vitest';
import {
  createHttpsTransport,
  type HttpsTransport,
} from '../../../src/editor/extension/cluster/connection/https-transport.ts';
import { parseCredentials } from '../../../src/editor/extension/cluster/connection/kubeconfig.ts';
import { type LabProcess, spawnLab } from '../../support/spawned-lab.ts';
import { buildProgram } from '../../support/program.ts';
import { temporaryFolder } from '../../support/temporary-folder.ts';

const target = { group: '', version: 'v1', resource: 'configmaps', namespace: 'default' } as const;
const configMaps = 500;

it('refuses a log with one flipped bit, and drydock up --salvage brings back all but one write', async () => {
  const program = await buildProgram();
  const folder = temporaryFolder();
  let last: LabProcess | undefined;
  const start = async (...flags: string[]) => {
    last = await spawnLab(program, folder, ['--data-dir', folder, '--nodes', '1', ...flags]);
    return last;
  };
  try {
    const first = await start();
    const transport = await connect(first);
    for (let index = 0; index < configMaps; index += 50)
      await Promise.all(
        Array.from({ length: 50 }, (_, count) =>
          transport.request({ ...target, verb: 'create', body: { metadata: { name: `map-${index + count}` } } }),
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
    await expect(start()).rejects.toThrow(
      `drydock up ended with 1: The cluster's data is damaged: ${told}. To start with everything that can be read, run the same drydock up command with --salvage\n`,
    );
    const salvaged = await start('--salvage');
    expect(salvaged.log()).toContain(`${told}. A copy of the damaged file is in etcd/damaged.\n`);
    const list = await (await connect(salvaged)).request({ ...target, verb: 'list' });
    const names = (list as { items: { metadata: { name: string } }[] }).items.map(({ metadata }) => metadata.name);
    const missing = Array.from({ length: configMaps }, (_, index) => `map-${index}`).filter(
      (map) => !names.includes(map),
    );
    expect(missing).toEqual(['map-250']);
    expect(await readFile(path.join(store, 'damaged', name))).toEqual(bytes);
    expect(await salvaged.stop()).toBe(0);
    const again = await start();
    expect(await again.stop()).toBe(0);
  } finally {
    await last?.stop(); // Windows can't remove the folder of a running cluster
  }
});

async function connect({ kubeconfig }: LabProcess): Promise<HttpsTransport> {
  const transport = createHttpsTransport(parseCredentials(await readFile(kubeconfig, 'utf8')));
  onTestFinished(() => transport.dispose());
  return transport;
}
