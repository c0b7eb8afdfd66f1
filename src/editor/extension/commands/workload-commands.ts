import type { ReleaseName } from '../../../project/index.ts';
import { jobKinds, rolloutKinds } from '../../protocol/index.ts';
import type { Commands } from '../command-ids.ts';
import { refOfEntry } from '../editing/manifests/command-target.ts';
import type { Parts } from '../parts.ts';

/** The commands for workloads and Helm releases. Their code is loaded at the first use. */
export function workloadCommands({ texts, charts, language, recreations, withObject, withSession }: Parts) {
  const tools = { texts, language, runJob: charts.runReleaseJob };
  return {
    'drydock.restartWorkload': (args) =>
      withObject(
        args,
        async (session, ref) => (await import('../views/workloads/change-rollout.ts')).restartWorkload(session, ref),
        ...rolloutKinds,
      ),
    'drydock.runAgain': (args) =>
      withObject(
        args,
        async (session, ref) => (await import('../views/workloads/run-again.ts')).runAgain(recreations, session, ref),
        ...jobKinds,
      ),
    'drydock.rollBackApplication': ([entry]) =>
      withSession(async (session) => {
        const { showHistory } = await import('../views/workloads/show-history.ts');
        const release = releaseOfEntry(entry);
        const ref = refOfEntry(entry);
        await showHistory(tools, session, release ? { release } : ref && { ref });
      }),
    'drydock.showValues': ([entry]) =>
      withSession(async (session) => {
        const release = releaseOfEntry(entry);
        if (release) await (await import('../views/workloads/release-values.ts')).showValues(tools, session, release);
      }),
  } satisfies Partial<Commands>;
}

const releaseOfEntry = (entry: unknown): ReleaseName | undefined =>
  (entry as { readonly release?: ReleaseName } | undefined)?.release;
