import type { World } from '../../platform/index.ts';
import { createRealWorld } from '../../platform/real/index.ts';

/** The world of a lab in a tab: the real one, on the replaced modules of Node.js, with its disk below `folder`. */
export function createLabWorld(folder: string): World {
  return createRealWorld(folder);
}
