import { addTo } from '../../../base/index.ts';
import { UnionFind } from '../union-find.ts';
import type { Box, Line } from './diagram.ts';

/** A test pod or a Job comes and goes, so its calls move nothing, unless it is behind a Service. */
const shortLived: ReadonlySet<string> = new Set(['Pod', 'Job', 'CronJob']);
/** Each check is a search. A cycle among later calls is cut wherever the ordering enters it. */
const cycleChecksMax = 100;

/**
 * Orders apps as requests flow: first those behind an Ingress, `/` before `/api`, and a caller above what it calls.
 * Apps that talk to each other stand together. All others keep their order.
 */
export function orderTiers(
  apps: readonly string[],
  lines: readonly Line[],
  appOf: (box: Box) => string,
): readonly string[] {
  const known = new Set(apps);
  const pathLength = ({ rules = [] }: Line): number => Math.min(...rules.map(({ path }) => path.length));
  const routes = lines
    .filter(({ rules, to }) => rules !== undefined && known.has(appOf(to)))
    .sort((a, b) => a.from.order - b.from.order || pathLength(a) - pathLength(b));
  const entries = routes.map(({ to }) => appOf(to));
  const served = new Set(lines.filter(({ relation }) => relation === 'selects').map(({ to }) => appOf(to)));
  const calls = lines.filter(
    ({ relation, from }) => relation === 'calls' && (!shortLived.has(from.kind) || served.has(appOf(from))),
  );
  const callers = new Map<string, string[]>();
  for (const [index, { from, to }] of calls.entries()) {
    // Older calls come first, so a call back leaves the order as it is.
    const closesCycle = index < cycleChecksMax && postOrder([appOf(from)], callers).includes(appOf(to));
    if (!closesCycle) addTo(callers, appOf(to), appOf(from));
  }
  const systems = new UnionFind();
  for (const { from, to } of [...routes, ...calls]) systems.join(appOf(from), appOf(to));
  const bySystem = new Map<string, string[]>();
  for (const app of postOrder([...entries, ...apps], callers)) addTo(bySystem, systems.find(app), app);
  return [...bySystem.values()].flat().filter((app) => known.has(app));
}

/** Each node once, after all that it leads to. It does not recurse, because a chain can be long. */
export function postOrder(starts: readonly string[], edges: ReadonlyMap<string, readonly string[]>): readonly string[] {
  const order: string[] = [];
  const seen = new Set<string>();
  const stack = starts.map((node) => ({ node, isDone: false })).reverse();
  for (let top = stack.pop(); top !== undefined; top = stack.pop()) {
    if (top.isDone) order.push(top.node);
    if (seen.has(top.node)) continue;
    seen.add(top.node);
    stack.push({ node: top.node, isDone: true });
    for (const node of edges.get(top.node)?.toReversed() ?? []) stack.push({ node, isDone: false });
  }
  return order;
}
