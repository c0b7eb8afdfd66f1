import path from 'node:path';
import { type ClusterHost, type HostOptions, startHost } from '../../src/lab/cluster/index.ts';
import { createRealWorld } from '../../src/platform/real/index.ts';

/** Starts a lab in this process, with real files and sockets. By default it has one node and the quick end, in memory. The caller stops it. */
export function startLabInProcess(folder: string, options: Partial<HostOptions> = {}): Promise<ClusterHost> {
  return startHost({
    world: options.world ?? createRealWorld(folder),
    persistent: false,
    port: 0,
    nodes: 1,
    strictInit: false,
    unknownImages: 'error',
    preloadPath: '',
    programsFolder: path.join(folder, 'programs'),
    log: () => undefined,
    ...options,
  });
}
