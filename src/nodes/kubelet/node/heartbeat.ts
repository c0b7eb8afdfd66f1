import { type Disposable, toDisposable } from '../../../base/index.ts';
import type { Clock } from '../../../platform/index.ts';

/** How often a node's Lease is renewed and its status is checked. Kubernetes: nodeStatusUpdateFrequency. */
const periodMs = 10_000;
/** A node may share the timer of those that started at most this much earlier. */
const joinMs = 100;
/** The most nodes on one timer. Their beats keep the process busy for a millisecond or two. */
const nodesMax = 100;

interface Beating {
  /** Must not throw. */
  beat(): void;
}

/** The nodes with one timer. */
interface Group {
  readonly startedMs: number;
  readonly nodes: Set<Beating>;
  timer: Disposable;
}

const newestGroups = new WeakMap<Clock, Group>();

/**
 * Lets a node beat every 10 s. Nodes that start together share a timer. So the process wakes up once
 * for all of them, and watchers get their Leases in one batch.
 */
export function startHeartbeat(clock: Clock, node: Beating): Disposable {
  const newest = newestGroups.get(clock);
  const group = newest !== undefined && isOpen(newest, clock) ? newest : startGroup(clock);
  group.nodes.add(node);
  return toDisposable(() => {
    group.nodes.delete(node);
    if (group.nodes.size === 0) group.timer.dispose();
  });
}

const isOpen = ({ nodes, startedMs }: Group, clock: Clock) =>
  nodes.size > 0 && nodes.size < nodesMax && clock.elapsedMs() - startedMs <= joinMs;

function startGroup(clock: Clock): Group {
  const tick = () => {
    group.timer = clock.schedule(periodMs, tick);
    for (const node of group.nodes) node.beat();
  };
  const group: Group = { startedMs: clock.elapsedMs(), nodes: new Set(), timer: clock.schedule(periodMs, tick) };
  newestGroups.set(clock, group);
  return group;
}
