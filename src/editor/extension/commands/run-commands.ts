import { lazyLoad } from '../../../base/index.ts';
import type { Commands } from '../command-ids.ts';
import type { Parts } from '../parts.ts';

/** Run in the Lab, and Run a Trial. The argument of each command is the URI of a file or folder. */
export function runCommands(parts: Parts) {
  const loadRuns = lazyLoad(async () => parts.keep(new (await import('../views/run/lab-runs.ts')).LabRuns(parts)));
  const loadTrials = lazyLoad(async () =>
    parts.keep(new (await import('../views/trial/window-trials.ts')).WindowTrials(parts)),
  );
  return {
    'drydock.run': async ([given]) => (await loadRuns()).run(given),
    'drydock.chooseWhatToRun': async ([given]) => (await loadRuns()).run(given, true),
    'drydock.runOnSave': async ([given]) => (await loadRuns()).runOnSave(given),
    'drydock.trial': async ([given]) => (await loadTrials()).start(given),
  } satisfies Partial<Commands>;
}
