import { formatTime, hasReason, type Node, type Taint } from '../../../kubernetes/api/index.ts';
import type { ResourceClient } from '../../../kubernetes/client/index.ts';

export const isSameTaint = (a: Taint, b: Taint) => a.key === b.key && a.effect === b.effect;

/** Kubernetes: UpdateTaintBackoff. */
const triesMax = 5;

/**
 * Adds and removes taints in one write, if that changes anything, and returns the resulting node. If somebody else has
 * just written the node, tries again with its new state. Kubernetes: SwapNodeControllerTaint.
 */
export async function swapTaints(
  nodes: ResourceClient<Node>,
  node: Node,
  add: readonly Taint[],
  remove: readonly Taint[],
  nowMs: number,
): Promise<Node> {
  for (let current = node, tries = 1; ; tries++) {
    try {
      const taints = swapped(current.spec.taints ?? [], add, remove, nowMs);
      if (taints === undefined) return current;
      // The patch replaces the whole list. With the resourceVersion, it can't overwrite another writer's change.
      const { name, resourceVersion } = current.metadata;
      const spec = { taints: taints.length === 0 ? null : taints };
      return await nodes.patch({ name }, { metadata: { resourceVersion }, spec });
    } catch (error) {
      if (tries === triesMax || !hasReason(error, 'Conflict')) throw error;
      current = await nodes.get({ name: node.metadata.name });
    }
  }
}

/** Undefined if nothing changes. */
function swapped(old: readonly Taint[], add: readonly Taint[], remove: readonly Taint[], nowMs: number) {
  const missing = add.filter((taint) => !old.some((other) => isSameTaint(other, taint)));
  const kept = old.filter((taint) => !remove.some((other) => isSameTaint(other, taint)));
  if (missing.length === 0 && kept.length === old.length) return undefined;
  const timeAdded = formatTime(nowMs);
  return [...kept, ...missing.map((taint) => ({ ...taint, timeAdded }))];
}
