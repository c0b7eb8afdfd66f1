import { mkdir, writeFile } from 'node:fs/promises';
import path from 'node:path';
import { parseUpOptions } from '../../src/lab/cli/options.ts';
import { createJq } from '../../src/lab/jq/index.ts';
import { createPackages, createRepoServer } from '../../src/platform/real/index.ts';
import type { Program } from '../../test/support/program.ts';
import { startLabInProcess } from '../../test/support/in-process-lab.ts';
import { learnerEnvironment } from './terminal.ts';
import type { LabCluster, LabOptions } from './lab.ts';

/** Starts what `drydock up` starts, in this process. Without a dataFolder, the state stays in memory. */
export async function startClusterInProcess(
  { cliPath }: Program,
  home: string,
  dataFolder: string | undefined,
  { emptyMachines = false, strictInit = false }: Pick<LabOptions, 'emptyMachines' | 'strictInit'> = {},
): Promise<LabCluster> {
  const bundles = path.dirname(cliPath);
  Object.assign(globalThis, { __dirname: bundles }); // where the product looks for the programs that it starts
  const scratchFolder = path.join(home, 'scratch');
  const folder = dataFolder ?? scratchFolder;
  for (const each of [scratchFolder, folder]) await mkdir(each, { recursive: true, mode: 0o700 });
  // The lab and its terminals must see neither the user's proxy nor the settings of their git.
  const { env } = process;
  process.env = learnerEnvironment(home);
  const { nodes, port, unknownImages } = parseUpOptions(['--memory']);
  const host = await startLabInProcess(folder, {
    ...{ nodes, port, unknownImages, folder, emptyMachines, strictInit },
    persistent: dataFolder !== undefined,
    preloadPath: path.join(bundles, 'pod-preload.js'),
    jq: createJq(),
    repoServer: createRepoServer(path.join(bundles, 'repo-server.js')),
    programsFolder: path.join(scratchFolder, 'programs'),
    packages: createPackages({ cacheFolder: scratchFolder, scratchFolder, downloads: false, environment: {} }),
  });
  const kubeconfig = path.join(home, 'kubeconfig');
  await writeFile(kubeconfig, host.kubeconfig, { mode: 0o600 });
  await host.ready;
  const kill = () => Promise.reject(new Error('only a lab in real time has a process to kill'));
  return { kubeconfig, folder, stop: () => host.stop().finally(() => (process.env = env)), kill };
}
