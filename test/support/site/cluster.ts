import { mkdir, writeFile } from 'node:fs/promises';
import path from 'node:path';
import type { LabCluster, LabOptions } from '../../../scripts/lesson/lab.ts';
import { createLabWorld } from '../../../src/editor/web/lab-world.ts';
import { parseUpOptions } from '../../../src/lab/cli/options.ts';
import { createJq } from '../../../src/lab/jq/index.ts';
import { startLabInProcess } from '../in-process-lab.ts';
import type { Program } from '../program.ts';

/** Like the function of scripts/lesson/cluster-in-process.ts, in the world of a tab, without packages and git. */
export async function startClusterInProcess(
  { cliPath }: Program,
  home: string,
  dataFolder: string | undefined,
  { emptyMachines = false, strictInit = false }: Pick<LabOptions, 'emptyMachines' | 'strictInit'> = {},
): Promise<LabCluster> {
  const scratchFolder = path.join(home, 'scratch');
  const folder = dataFolder ?? scratchFolder;
  for (const each of [scratchFolder, folder]) await mkdir(each, { recursive: true, mode: 0o700 });
  const { nodes, port, unknownImages } = parseUpOptions(['--memory']);
  const host = await startLabInProcess(folder, {
    ...{ nodes, port, unknownImages, folder, emptyMachines, strictInit },
    world: createLabWorld(folder),
    persistent: dataFolder !== undefined,
    preloadPath: path.join(path.dirname(cliPath), 'pod-preload.js'),
    jq: createJq(),
    programsFolder: path.join(scratchFolder, 'programs'),
  });
  const kubeconfig = path.join(home, 'kubeconfig');
  await writeFile(kubeconfig, host.kubeconfig, { mode: 0o600 });
  await host.ready;
  // A tab has no process to kill, so the lab ends in order.
  return { kubeconfig, folder, stop: () => host.stop(), kill: () => host.stop() };
}
