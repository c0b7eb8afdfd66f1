import type { ReconcileResult } from '../../../kubernetes/client/index.ts';
import type { ControllerContext, ServedResources } from '../../../control-plane/controllers/shared/index.ts';
import type { LiveObjects } from './live-objects.ts';
import type { Memory } from './memory.ts';

/** What a pass works with. */
export interface Tools {
  readonly context: ControllerContext;
  readonly served: ServedResources;
  readonly live: LiveObjects;
  readonly memory: Memory;
}

/** How a pass ends while the caches are behind. */
export const waitForCaches: ReconcileResult = { requeueAfterMs: 50 };
