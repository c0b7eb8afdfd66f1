import type { RunRequest, RunResult } from '../../formats/messages/index.ts';
import { askAboutBlockers } from '../ask/ask-about-blockers.ts';
import { findBlockers } from '../check/find-blockers.ts';
import { findProjectImages, planProjectImages, type ProjectImages } from '../images/project-images.ts';
import { observeApp } from '../observe/observe-app.ts';
import type { RunPlan } from '../plan/plan-run.ts';
import { selectObjects } from '../render/project-objects.ts';
import { renderParts } from '../render/render-parts.ts';
import { removeSuperseded } from '../write/prune.ts';
import { writeRun } from '../write/write-run.ts';
import type { Run, RunOptions, Verb } from './run.ts';
import type { RunHost } from './run-host.ts';
import { findSources, planAndBuild, runStages } from './stages.ts';

const verb: Verb = { command: 'drydock run', writesFiles: true, isForUse: true };

/** An outdated run leaves its clean-up to the next one, but not for ever. */
const postponedCleanUpsMax = 10;

/**
 * Builds a project's images, applies its sources to the host's cluster, and waits until the app is ready. It writes
 * nothing before all renderings, checks, plans, questions and builds have succeeded. Never rejects.
 */
export function runProject(host: RunHost, request: RunRequest, options: RunOptions): Promise<RunResult> {
  return runStages({ ...options, host, request, verb }, async (run) => {
    const chosen = await findSources(run);
    const wanted = await selectObjects(run, await renderParts(run, chosen.sources));
    const own = await findProjectImages(run, chosen, wanted.objects);
    const selection = await askAboutBlockers(run, wanted, await findBlockers(run, wanted, own));
    const images = await planProjectImages(run, own, selection.objects);
    const plan = await planAndBuild(run, chosen, selection, images);
    const written = await writeRun(run, plan);
    return observeApp(run, plan, written).finally(() => cleanUp(run, plan, images, written.hasChanged));
  });
}

/** After a failure, a later run tries again. */
async function cleanUp(run: Run, plan: RunPlan, images: ProjectImages, hasChanged: boolean): Promise<void> {
  const { host, signal, outdated } = run;
  if (!hasChanged && host.postponedCleanUps === 0) return;
  const isPostponed = signal.aborted || (outdated?.aborted && host.postponedCleanUps < postponedCleanUpsMax);
  host.postponedCleanUps = isPostponed ? host.postponedCleanUps + 1 : 0;
  if (!isPostponed) await Promise.allSettled([removeSuperseded(run, plan), images.removeOld()]);
}
