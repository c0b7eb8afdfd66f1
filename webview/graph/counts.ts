import {
  type App,
  type AppCount,
  type IsLost,
  type PlannedRow,
  reportedReadyOf,
} from '../../src/editor/graph/index.ts';
import { translate } from '../shared/translate.ts';
import type { Announcer } from './announcer.ts';
import { progressText } from './state-words.ts';

/** How many pods some apps have on each node. Those that have finished, well or not, are counted apart. */
export function podsByNode(apps: Iterable<App>, which: 'living' | 'finished' = 'living'): (node: string) => number {
  const counts = new Map<string, number>();
  for (const app of apps)
    for (const { pods } of app.sets)
      for (const [node, { count, leaving, done, failedTries }] of pods.cells) {
        const finished = done + failedTries;
        counts.set(node, (counts.get(node) ?? 0) + (which === 'finished' ? finished : count - leaving - finished));
      }
  return (node) => counts.get(node) ?? 0;
}

/** Adds up all pods that are shown. */
export function countAll(rows: readonly Pick<PlannedRow, 'count'>[]): Pick<AppCount, 'pods' | 'ready'> {
  const sumOf = (what: 'pods' | 'ready') => rows.reduce((sum, { count }) => sum + count[what], 0);
  return { pods: sumOf('pods'), ready: sumOf('ready') };
}

/** How many pods of these rows have completed, or are the failed attempts of a Job. */
export function countFinished(rows: readonly Pick<PlannedRow, 'app'>[]): number {
  const cells = rows.flatMap(({ app }) => app.sets.flatMap(({ pods }) => [...pods.cells.values()]));
  return cells.reduce((sum, { done, failedTries }) => sum + done + failedTries, 0);
}

/** Speaks of apps that have gained or lost ready pods. readyByApp is what was known before, and is updated. */
export function speakOfChanges(
  rows: readonly Pick<PlannedRow, 'app' | 'count'>[],
  readyByApp: Map<string, number>,
  isLost: IsLost,
  announcer: Announcer,
): void {
  const summary = () => {
    const { ready, pods } = countAll(rows);
    return translate('{0} of {1} pods ready', ready, pods);
  };
  for (const { app } of rows) {
    const before = readyByApp.get(app.id);
    const ready = reportedReadyOf(app, isLost);
    if (before === ready) continue;
    readyByApp.set(app.id, ready);
    if (before !== undefined) announcer.say(app.id, `${app.name}: ${progressText(app, isLost)}`, summary);
  }
}
