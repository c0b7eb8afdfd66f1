import type { Numbers } from '../cache/number-pool.ts';
import type { Rejection } from './interface.ts';

/** Why a pod fits on no node. */
export interface Diagnosis {
  readonly nodeCount: number;
  /** The rows that a filter has refused, and for each of them who and why. */
  readonly rows: Numbers;
  readonly rejections: readonly Rejection[];
  /** Who ruled out all other nodes without a look at them. With `reason`, it refused the pod itself. */
  readonly unseen?: { readonly plugin: string; readonly reason?: string } | undefined;
}

/** The message of a pod that fits on no node. Kubernetes: framework.FitError and ErrNoNodesAvailable. */
export function failureMessage({ nodeCount, rejections, unseen }: Diagnosis): string {
  if (nodeCount === 0) return 'no nodes available to schedule pods';
  if (unseen?.reason !== undefined) return `0/${nodeCount} nodes are available: ${unseen.reason}.`;
  return countedMessage(nodeCount, rejections, unseen && `node(s) didn't satisfy plugin(s) [${unseen.plugin}]`);
}

/**
 * `0/3 nodes are available: 1 Insufficient cpu, 2 node(s) were unschedulable.` The nodes without a rejection count for
 * `otherReason`.
 */
export function countedMessage(nodeCount: number, rejections: Iterable<Rejection>, otherReason?: string): string {
  const counts = new Map<string, number>();
  let others = nodeCount;
  for (const { reasons } of rejections) {
    others--;
    for (const reason of reasons) counts.set(reason, (counts.get(reason) ?? 0) + 1);
  }
  if (otherReason !== undefined && others > 0) counts.set(otherReason, others);
  const texts = [...counts].map(([reason, count]) => `${count} ${reason}`).sort();
  return `0/${nodeCount} nodes are available:${texts.length === 0 ? '' : ` ${texts.join(', ')}.`}`;
}

/** The rows that each plugin refused. */
export function rowsByPlugin({ rows, rejections, unseen }: Diagnosis): ReadonlyMap<string, readonly number[]> {
  const found = new Map<string, number[]>(unseen === undefined ? [] : [[unseen.plugin, []]]);
  for (const [index, row] of rows.entries()) {
    const { plugin } = rejections[index] as Rejection;
    if (found.get(plugin)?.push(row) === undefined) found.set(plugin, [row]);
  }
  return found;
}
