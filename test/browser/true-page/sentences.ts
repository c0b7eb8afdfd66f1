import type { Id, WorkloadClaim } from '../../../scripts/lesson/true-graph/claims.ts';

/** The same facts from the screen and from the oracle, in any order. */
export interface Sentences {
  readonly seen: readonly string[];
  readonly claimed: readonly string[];
}

/** What only one side says. A sentence that is said twice counts twice. */
export function compareSentences({ seen, claimed }: Sentences): readonly string[] {
  const missing = [...claimed];
  const extra = seen.filter((sentence) => !missing.includes(sentence) || !missing.splice(missing.indexOf(sentence), 1));
  return [...missing.map((sentence) => `missing: ${sentence}`), ...extra.map((sentence) => `extra: ${sentence}`)];
}

/** `web-0` of `Pod shop/web-0`. */
export const nameIn = (id: Id): string => id.replace(/^.*[ /]/, '');

/** `1/2` of `READY 1/2`. */
export const ratioIn = (text: string): string => /\d+\/\d+( of \d+)?/.exec(text)?.[0] ?? '';

/** The count of a workload as kubectl prints it. '' for a CronJob. */
export const ratioOf = ({ ready, desired, completions }: Omit<WorkloadClaim, 'id'>): string =>
  completions ?? (ready === undefined ? '' : `${ready}/${desired}`);
