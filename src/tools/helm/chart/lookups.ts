import type { Lookup } from '../functions/chart-functions.ts';
import { ChartError } from './chart-error.ts';

const lookupRoundsMax = 50;
const lookupsMax = 1000;

/**
 * Renders with a `lookup` that has to wait for a cluster. Templates can't wait. So this renders, asks what they wanted
 * to know, and renders again, until no question is new. Warnings may come several times.
 */
export async function withLookups<T>(
  ask: (...question: Parameters<Lookup>) => Promise<ReturnType<Lookup>>,
  render: (lookup: Lookup) => T,
): Promise<T> {
  const answers = new Map<string, PromiseSettledResult<ReturnType<Lookup>>>();
  for (let round = 0; round < lookupRoundsMax; round++) {
    const open = new Map<string, Parameters<Lookup>>();
    try {
      const result = render((...question) => {
        const key = JSON.stringify(question);
        const answer = answers.get(key);
        if (answer?.status === 'rejected') throw answer.reason;
        if (answer === undefined) open.set(key, question);
        return answer?.value;
      });
      if (open.size === 0) return result;
    } catch (error) {
      if (open.size === 0) throw error; // otherwise a missing answer may be the cause
    }
    if (answers.size + open.size > lookupsMax) break;
    for (const [key, question] of open) answers.set(key, (await Promise.allSettled([ask(...question)]))[0]);
  }
  throw new ChartError('the chart calls lookup with too many different arguments');
}
