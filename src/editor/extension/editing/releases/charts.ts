import { lazyLoad } from '../../../../base/index.ts';
import type { ChartSource } from '../../../../formats/messages/index.ts';
import { realClock } from '../../../../platform/real/index.ts';
import type { ClusterSession } from '../../cluster/connection/session.ts';
import type { ChartApplyOptions, ChartTools } from './chart-tools.ts';
import type { RunReleaseJob } from './release-thread.ts';

/** Apply, Diff and Delete of a chart. Each asks at most once, and tells the user how it went. */
export interface ChartActions extends Readonly<Record<'diffChart' | 'deleteChart', ChartAction<void>>> {
  applyChart(session: ClusterSession, source: ChartSource, options?: ChartApplyOptions): Promise<void>;
  /** Only reads. True if the chart renders other objects than its release has. */
  readonly hasUnappliedEdits: ChartAction<boolean>;
  readonly runReleaseJob: RunReleaseJob;
}

export type ChartActionName = 'applyChart' | 'diffChart' | 'deleteChart';
type ChartAction<Result> = (session: ClusterSession, source: ChartSource) => Promise<Result>;

/** Loads the code, and starts Helm's thread from the folder of the bundles, at the first action. */
export function createChartActions(parts: Omit<ChartTools, 'runJob'>, bundlesFolder: string): ChartActions {
  const loadTools = lazyLoad(async (): Promise<ChartTools> => {
    const { createReleaseRunner, startReleaseThread } = await import('./release-thread.ts');
    return { ...parts, runJob: createReleaseRunner(() => startReleaseThread(bundlesFolder), realClock) };
  });
  const action = (name: 'diffChart' | 'deleteChart') => async (session: ClusterSession, source: ChartSource) => {
    const actions = await import('./chart-actions.ts');
    await actions[name](await loadTools(), session, source);
  };
  return {
    applyChart: async (...args) => (await import('./chart-actions.ts')).applyChart(await loadTools(), ...args),
    runReleaseJob: (place, name, ...args) => loadTools().then(({ runJob }) => runJob(place, name, ...args)),
    diffChart: action('diffChart'),
    deleteChart: action('deleteChart'),
    hasUnappliedEdits: async (...args) =>
      (await import('./chart-actions.ts')).hasUnappliedEdits(await loadTools(), ...args),
  };
}
