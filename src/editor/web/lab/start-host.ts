import { mkdtemp } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { labNameVariable } from '../../../base/index.ts';
import { whenFree } from '../../../lab/cli/when-free.ts';
import { type ClusterHost, DamagedDataError, NewerDataError, startHost } from '../../../lab/cluster/index.ts';
import { createJq } from '../../../lab/jq/index.ts';
import { bundlesFolder, type WebWorker } from '../../../platform/browser/bundles.ts';
import { removeSync } from '../../../platform/real/systems/index.ts';
import { saveLabEntries } from '../../../tools/shared/index.ts';
import { type ClusterProcessOptions, DamagedLabError, NewerLabError } from '../../extension/runtime/cluster-process.ts';
import { createLabWorld } from '../lab-world.ts';
import { realNeighbours, registerRunningLab } from './running-labs.ts';

/** A trial's lab keeps its state in memory. */
export type TabLabOptions = ClusterProcessOptions & { readonly isForTrial?: boolean };

/** A lab that runs in this thread. */
export type TabHost = Pick<ClusterHost, 'ready' | 'failed' | 'setPortsReleased' | 'stop'>;

/**
 * Does what `drydock up --wait` does until its kubeconfig is written. Resolves with undefined if the signal comes while
 * the folder is in use. Rejects with the errors of startClusterProcess.
 */
export async function startTabHost(
  options: TabLabOptions,
  startNodeWorker: () => WebWorker,
  signal: AbortSignal,
): Promise<TabHost | undefined> {
  const { dataDir: folder, kubeconfigPath, onLog: log, nodes, unknownImages } = options;
  const { emptyMachines = false, binPacking = false, strictInit = true, salvage = false, isForTrial = false } = options;
  const scratchFolder = await mkdtemp(path.join(tmpdir(), 'drydock-run-'));
  const start = () =>
    startHost({
      ...{ folder, log, nodes, unknownImages, emptyMachines, binPacking, strictInit, salvage, isForTrial },
      world: createLabWorld(folder, startNodeWorker),
      persistent: !isForTrial,
      port: 0,
      preloadPath: path.join(bundlesFolder, 'pod-preload.js'),
      jq: createJq(),
      programsFolder: path.join(scratchFolder, 'programs'),
      neighbours: realNeighbours,
      register: () => registerRunningLab(folder, options.variables?.[labNameVariable] || 'Drydock'),
    });

  let host: ClusterHost | undefined;
  const stop = async () => {
    await host?.stop();
    removeSync(scratchFolder);
  };
  try {
    // Only a lab that is stopping can have the folder, so there is none to join.
    host = await whenFree(folder, start, signal, async () => undefined);
    if (host !== undefined) await saveLabEntries(kubeconfigPath, host.kubeconfig, log);
    else await stop();
    return host && { ...host, stop };
  } catch (error) {
    await stop();
    if (error instanceof DamagedDataError) throw new DamagedLabError(error.report);
    throw error instanceof NewerDataError ? new NewerLabError(error.message) : error;
  }
}
