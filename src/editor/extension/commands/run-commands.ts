import { lazyLoad } from '../../../base/index.ts';
import type { Commands } from '../command-ids.ts';
import type { Parts } from '../parts.ts';

/** Run in the Lab, Run on a Real Cluster, and Run a Trial. Each takes the URI of a file or folder. */
export function runCommands(parts: Parts) {
  const loadRuns = lazyLoad(async () => parts.keep(new (await import('../views/run/lab-runs.ts')).LabRuns(parts)));
  const loadTrials = lazyLoad(async () =>
    parts.keep(new (await import('../views/trial/window-trials.ts')).WindowTrials(parts)),
  );
  return {
    'drydock.run': async ([given]) => (await loadRuns()).run(given),
    'drydock.chooseWhatToRun': async ([given]) => (await loadRuns()).run(given, { choosesAgain: true }),
    'drydock.runOnSave': async ([given, context]) =>
      (await loadRuns()).runOnSave(given, typeof context === 'string' ? context : undefined),
    async 'drydock.runOnRealCluster'([subject]) {
      const { runOnRealCluster } = await import('../views/real-cluster/run-on-real-cluster.ts');
      await runOnRealCluster({ ...parts, run: async (start, more) => (await loadRuns()).run(start, more) }, subject);
    },
    'drydock.trial': async ([given]) => (await loadTrials()).start(given),
  } satisfies Partial<Commands>;
}
