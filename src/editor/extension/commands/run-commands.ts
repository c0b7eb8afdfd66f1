import { lazyLoad } from '../../../base/index.ts';
import type { Commands } from '../command-ids.ts';
import type { Parts } from '../parts.ts';

/** Run in the Lab. The argument of each command is the URI of a file or folder. */
export function runCommands(parts: Parts) {
  const loadRuns = lazyLoad(async () => parts.keep(new (await import('../views/run/lab-runs.ts')).LabRuns(parts)));
  return {
    'drydock.run': async ([given]) => (await loadRuns()).run(given),
    'drydock.chooseWhatToRun': async ([given]) => (await loadRuns()).run(given, true),
    'drydock.runOnSave': async ([given]) => (await loadRuns()).runOnSave(given),
  } satisfies Partial<Commands>;
}
