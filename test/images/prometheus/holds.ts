import type { ApiSources } from '../../../src/images/prometheus/api/index.ts';
import type { Work } from '../../../src/images/prometheus/storage/index.ts';
import { send } from './answers.ts';
import { computedMs } from '../../cpu-time.ts';

/**
 * Sends a request several times, and returns its status and the longest time between two pauses. A request always has
 * the same parts, so the quickest run of each part counts: it was not interrupted by other programs or by garbage.
 */
export async function measureHold(sources: ApiSources, target: string): Promise<{ status: number; holdMs: number }> {
  const partsMs: number[] = [];
  const run = <T>(work: Work<T>): T => {
    for (let index = 0; ; index++) {
      const startMs = computedMs();
      const part = work.next();
      partsMs[index] = Math.min(partsMs[index] ?? Infinity, computedMs() - startMs);
      if (part.done === true) return part.value;
    }
  };
  for (let runs = 1; ; runs++) {
    const { status } = await send(sources, target, 'GET', '', run);
    const holdMs = partsMs.reduce((longest, partMs) => Math.max(longest, partMs), 0);
    // A busy machine needs more runs until each part has had an undisturbed one.
    if (runs >= (holdMs < 5 ? 3 : 20)) return { status, holdMs };
  }
}
