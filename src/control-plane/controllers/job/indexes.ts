import type { Job, Pod } from '../../../kubernetes/api/index.ts';

/** The label and the annotation that hold the index of a pod. */
export const completionIndexKey = 'batch.kubernetes.io/job-completion-index';

/** A set of indexes as ranges, sorted and apart. Its cost does not depend on how many indexes a range holds. */
export type Indexes = readonly Range[];
type Range = readonly [first: number, last: number];

/** True if each pod of the Job works on one index. */
export function isIndexed(job: Job): boolean {
  return job.spec.completionMode === 'Indexed';
}

/** The index of a pod. Undefined if it has none, or one that the Job does not have. */
export function indexOf(job: Job, pod: Pod): number | undefined {
  const text = pod.metadata.annotations?.[completionIndexKey] ?? '';
  return /^\d+$/.test(text) && Number(text) < (job.spec.completions ?? 0) ? Number(text) : undefined;
}

/** Reads a list such as 0,2-4. Leaves out what is not below completions, because a Job can shrink. */
export function parseIndexes(text: string | undefined, completions: number): Indexes {
  if (!text) return [];
  return text.split(',').flatMap((part): Indexes => {
    const [first = 0, last = first] = part.split('-').map(Number);
    return first < completions ? [[first, Math.min(last, completions - 1)]] : [];
  });
}

/** Writes a list such as 0,1,3-5. As upstream, it uses a hyphen only for three or more. */
export function formatIndexes(indexes: Indexes): string {
  return indexes
    .map(([first, last]) => (first === last ? first : `${first}${last === first + 1 ? ',' : '-'}${last}`))
    .join(',');
}

/** The union of a set and more ranges, which may come in any order. */
export function union(indexes: Indexes, more: readonly Range[]): Indexes {
  const merged: [number, number][] = [];
  for (const [first, last] of [...indexes, ...more].sort((a, b) => a[0] - b[0])) {
    const previous = merged.at(-1);
    if (previous !== undefined && first <= previous[1] + 1) previous[1] = Math.max(previous[1], last);
    else merged.push([first, last]);
  }
  return merged;
}

/** The set with the indexes of these pods added. */
export function withIndexesOf(job: Job, indexes: Indexes, pods: readonly Pod[]): Indexes {
  const numbers = pods.flatMap((pod) => indexOf(job, pod) ?? []);
  return union(
    indexes,
    numbers.map((index) => [index, index]),
  );
}

/** How many indexes the set holds. */
export function sizeOf(indexes: Indexes): number {
  return indexes.reduce((sum, [first, last]) => sum + last - first + 1, 0);
}

/** True if the set holds the index. */
export function hasIndex(indexes: Indexes, index: number): boolean {
  return indexes.some(([first, last]) => first <= index && index <= last);
}

/** The lowest indexes below completions that are not taken; at most count. */
export function firstFree(taken: Indexes, completions: number, count: number): number[] {
  const free: number[] = [];
  let next = 0;
  for (const [first, last] of [...taken, [completions, completions] as const]) {
    while (next < first && free.length < count) free.push(next++);
    next = last + 1;
  }
  return free;
}
