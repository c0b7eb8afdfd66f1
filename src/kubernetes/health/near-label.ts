import type { Pod } from '../api/index.ts';
import { closestName } from '../../base/index.ts';
import { type Message, message } from './message.ts';
import { markWrong } from './proofs.ts';
import type { Proof } from './reason.ts';
import type { PodGroup } from './viewed-objects.ts';

/** A label that pods have almost as a selector wants it. */
export interface NearLabel {
  readonly key: string;
  /** What the selector looks for. */
  readonly value: string;
  /** What the pods have. */
  readonly has: string;
  /** How many pods have it. */
  readonly count: number;
}

/** Finds pods that miss the selector by one value only, and this value by a few letters. */
export function nearestLabel(
  selector: Readonly<Record<string, string>>,
  groups: readonly PodGroup[],
): NearLabel | undefined {
  for (const [key, value] of Object.entries(selector)) {
    const counts = new Map<string, number>();
    for (const { first, count } of groups) {
      const has = first.metadata.labels?.[key];
      if (has !== undefined && hasAllBut(first, selector, key)) counts.set(has, (counts.get(has) ?? 0) + count);
    }
    const has = closestName(value, counts.keys());
    if (has !== undefined) return { key, value, has, count: counts.get(has) ?? 0 };
  }
  return undefined;
}

/** Shows both labels, with the letters that differ. */
export function nearProof(label: Message, { key, value, has, count }: NearLabel): Proof {
  return {
    label,
    parts: [{ text: `${key}=` }, ...markWrong(value, has)],
    but: {
      label: count === 1 ? message('but 1 pod has') : message('but {0} pods have', count),
      parts: [{ text: `${key}=` }, ...markWrong(has, value)],
    },
  };
}

const hasAllBut = (pod: Pod, selector: Readonly<Record<string, string>>, but: string) =>
  Object.entries(selector).every(([key, value]) => key === but || pod.metadata.labels?.[key] === value);
