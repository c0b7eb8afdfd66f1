import { startBundleWorker } from '../../platform/browser/bundles.ts';
import type { World } from '../../platform/index.ts';
import { createRealWorld } from '../../platform/real/index.ts';
import { untilProgramsLoadable } from './offline/downloads.ts';
import { createTabProcesses } from './processes/tab-processes.ts';

/**
 * The world of a lab in a tab: the real one, on the replaced modules of Node.js, with its disk below `folder`. The
 * build must have `node-worker/main.ts` as its entry `node-worker`.
 */
export function createLabWorld(folder: string, startWorker = () => startBundleWorker('node-worker.js')): World {
  return { ...createRealWorld(folder), processes: { ...createTabProcesses(startWorker), untilProgramsLoadable } };
}
