import type { App, Workload } from './app.ts';
import type { Cell } from './pod-set.ts';

/** Says whether nobody hears from a node. */
export type IsLost = (node: string) => boolean;

export interface AppCount {
  /** Pods that are there or on their way, without those that end. */
  readonly pods: number;
  readonly ready: number;
  readonly broken: number;
  /** Pods that have finished their work. They are not among the others. */
  readonly done: number;
}

/** Counts an app's pods from the counts of its cells. */
export function countApp(app: App, isLost: IsLost): AppCount {
  let pods = 0;
  let ready = 0;
  let broken = 0;
  let done = 0;
  for (const set of app.sets) {
    for (const [node, cell] of set.pods.cells) {
      done += cell.done;
      pods += cell.count - cell.leaving - cell.done - cell.failedTries;
      if (isLost(node)) continue;
      ready += cell.ready;
      broken += cell.broken;
    }
  }
  return { pods, ready, broken, done };
}

/** How many of an app's pods are ready, as `kubectl get` says it of their workloads. Other pods are counted. */
export function reportedReadyOf(app: App, isLost: IsLost): number {
  const unreported = app.workloads.filter(({ reported }) => reported === undefined);
  const counted = unreported.length === 0 ? 0 : countApp(narrowApp(app, unreported), isLost).ready;
  return app.workloads.reduce((sum, { reported }) => sum + (reported?.ready ?? 0), counted);
}

/** How many pods an app should have now. A pod without a controller that has finished is not missing. */
export function wantedOf({ wanted, sets }: App): number | undefined {
  if (wanted === undefined) return undefined;
  const cells = sets.flatMap(({ workload, pods }) => (workload.kind === 'Pod' ? [...pods.cells.values()] : []));
  return cells.reduce((rest, { done }) => rest - done, wanted);
}

/** The part of an app that belongs to some of its workloads, so that it can be counted alone. */
export function narrowApp(app: App, workloads: readonly Workload[]): App {
  const isWantedKnown = workloads.every(({ wanted }) => wanted !== undefined);
  const kept = new Set(workloads);
  return {
    ...app,
    workloads,
    wanted: isWantedKnown ? workloads.reduce((sum, { wanted = 0 }) => sum + wanted, 0) : undefined,
    sets: app.sets.filter(({ workload }) => kept.has(workload)),
  };
}

/** Counts an app's pods on some nodes, and those of them that are broken. Nobody knows of pods on lost nodes. */
export function countOn(app: App, nodes: readonly string[], isLost: IsLost): Pick<AppCount, 'pods' | 'broken'> {
  let pods = 0;
  let broken = 0;
  for (const node of nodes) {
    if (isLost(node)) continue;
    for (const set of app.sets) {
      const cell = set.pods.cells.get(node);
      if (cell === undefined) continue;
      pods += cell.count - cell.leaving - cell.done;
      broken += cell.broken;
    }
  }
  return { pods, broken };
}

/** An app's pods on some nodes, of all its sets. */
export function cellsOn(app: App, nodes: readonly string[]): readonly Cell[] {
  return app.sets.flatMap(({ pods }) =>
    nodes.flatMap((node) => {
      const cell = pods.cells.get(node);
      return cell === undefined || cell.count === 0 ? [] : [cell];
    }),
  );
}
