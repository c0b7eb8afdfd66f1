import type { World } from '../../platform/index.ts';
import { createRealWorld } from '../../platform/real/index.ts';
import { createTabProcesses } from './processes/tab-processes.ts';
import type { NodeWorker } from './processes/worker-child.ts';

declare const Worker: new (url: string) => NodeWorker;

/**
 * The world of a lab in a tab: the real one, on the replaced modules of Node.js, with its disk below `folder`.
 * `nodeWorkerUrl` leads to the bundle of `node-worker/main.ts`, a classic script. By default it lies beside this
 * thread's script.
 */
export function createLabWorld(folder: string, nodeWorkerUrl = 'node-worker.js'): World {
  return { ...createRealWorld(folder), processes: createTabProcesses(() => new Worker(nodeWorkerUrl), nodeWorkerUrl) };
}
