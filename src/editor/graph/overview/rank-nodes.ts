import { addTo } from '../../../base/index.ts';
import { postOrder } from '../objects/order-tiers.ts';
import type { OverviewEdge } from './overview.ts';

/**
 * Gives each box with a line its tier, by its key: a caller's is lower than that of what it calls. A cycle is cut where
 * requests from outside come back, or else at its oldest box.
 */
export function rankNodes(keys: readonly string[], edges: readonly OverviewEdge[]): ReadonlyMap<string, number> {
  const callees = new Map<string, string[]>();
  for (const { from, to } of edges) addTo(callees, from.key, to.key);
  const called = new Set(edges.map(({ to }) => to.key));
  const linked = keys.filter((key) => callees.has(key) || called.has(key));
  const order = postOrder([...linked.filter((key) => !called.has(key)), ...linked], callees).toReversed();

  const positions = new Map(order.map((key, index) => [key, index]));
  const calleesAfter = (key: string): readonly string[] =>
    callees.get(key)?.filter((other) => (positions.get(other) ?? 0) > (positions.get(key) ?? 0)) ?? [];
  const ranks = new Map(order.map((key) => [key, 0]));
  const rankOf = (key: string): number => ranks.get(key) ?? 0;
  for (const key of order)
    for (const next of calleesAfter(key)) ranks.set(next, Math.max(rankOf(next), rankOf(key) + 1));

  // What nobody calls stands next to what it calls, so that its lines are short.
  for (const key of linked) if (!called.has(key)) ranks.set(key, Math.min(...calleesAfter(key).map(rankOf)) - 1);
  return ranks;
}
