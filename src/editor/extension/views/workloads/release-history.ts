import { appliedFilesPath } from '../../../../formats/messages/index.ts';
import { withoutSource } from '../../../../tools/helm/index.ts';
import { listObjects, type ReleaseName } from '../../../../project/index.ts';
import type { ClusterSession } from '../../cluster/connection/session.ts';
import { commandLine } from '../../cluster/other-cluster/command-line.ts';
import { sayDeleteLosses } from '../../editing/manifests/delete-manifests.ts';
import { readAppliedSources } from '../../editing/manifests/record-applied-files.ts';
import { whileWriting } from '../../editing/releases/chart-tools.ts';
import { agrees } from '../../ui/ask.ts';
import { t } from '../../ui/l10n.ts';
import { showWarning } from '../../ui/notifications.ts';
import { tell, withProgress } from '../../ui/short-notices.ts';
import type { History, HistoryTools } from './history.ts';

/** A rollback that the user has chosen, and the release as it was in the list. */
interface Rollback {
  readonly release: ReleaseName;
  readonly version: number;
  readonly stamp: string;
  readonly lastStatus: string;
}

/** The revisions of a release, as `helm history` and `helm rollback` have them. Helm's thread does the work. */
export async function readReleaseHistory(
  tools: HistoryTools,
  session: ClusterSession,
  release: ReleaseName,
): Promise<History> {
  const { name, namespace } = release;
  const place = { transport: session.transport, namespace };
  const { lines, stamp } = await tools.runJob({ ...place, command: 'helm history' }, 'readHistory', name);
  const last = lines.at(-1);
  return {
    title: t('Helm release {0}', name),
    command: commandLine(session, namespace, 'helm', 'history', name),
    entries: lines.toReversed().map(({ version, updated, status, chart, description }) => {
      const rollback = { release, version, stamp, lastStatus: last?.status ?? '' };
      const isLive = version === last?.version && status !== 'uninstalled';
      return {
        id: version,
        name: t('revision {0}', version),
        summary: `${status} · ${chart}`,
        note: description,
        time: updated,
        rollback: isLive
          ? undefined
          : { command: rollbackCommand(session, rollback), run: () => rollBack(tools, session, rollback) },
      };
    }),
    textsOf: (versions) => tools.runJob(place, 'compareRevisions', name, versions),
  };
}

/** Outside the lab, Drydock never writes a release, so it only names the command. */
async function rollBack(
  { runJob, language }: HistoryTools,
  session: ClusterSession,
  rollback: Rollback,
): Promise<void> {
  const { release, version, stamp, lastStatus } = rollback;
  const { name, namespace } = release;
  if (session.other !== undefined)
    return void showWarning(
      t(
        '{0} is a Helm release in {1}, so nothing was changed. Run this in an ordinary terminal: {2}',
        name,
        session.other.name,
        rollbackCommand(session, rollback),
      ),
    );

  const place = { transport: session.transport, namespace };
  const { deleted, conflicting, hasHooks } = await withProgress(t('Reading the history'), () =>
    runJob(place, 'prepareRollback', name, version),
  );
  const forcesConflicts = conflicting.length > 0;
  const command = rollbackCommand(session, rollback, ...(forcesConflicts ? ['--force-conflicts'] : []));
  const lines = [
    t('A new revision gets its objects and values. Your files stay as they are.'),
    lastStatus.startsWith('pending-') && t('The release is {0}. Go on only if no other helm is running.', lastStatus),
    deleted.length > 0 && t('Deleted: {0}', listObjects(deleted)),
    ...(await sayDeleteLosses(session, deleted)),
    forcesConflicts && t('Changes that were made without Helm are overwritten in: {0}', listObjects(conflicting)),
  ];
  const title = t('Helm release {0}', name);
  const revision = t('revision {0}', version);
  const detail = `${lines.filter(Boolean).join('\n')}\n\n${command}`;
  if (!(await agrees({ message: t('Roll {0} back to {1}?', title, revision), detail, yes: t('Roll back') }))) return;

  await whileWriting(t('Rolling back {0}', name), hasHooks, (signal) =>
    runJob({ ...place, command: 'helm rollback', signal }, 'rollBackRelease', name, {
      version,
      stamp,
      forcesConflicts,
    }),
  );
  await forgetSource(session, release);
  language.clusterChanged();
  tell(`${t('{0} rolled back to {1}', title, revision)} · ${command}`);
}

/** After a rollback it is unknown which files the objects came from, so *Why?* must name no line. Never rejects. */
async function forgetSource(lab: ClusterSession, release: ReleaseName): Promise<void> {
  const records = withoutSource(await readAppliedSources(lab), release, lab.clock.nowMs());
  if (records.length > 0) await lab.transport.post(appliedFilesPath, records).catch(() => undefined); // the lab is stopped
}

function rollbackCommand(session: ClusterSession, { release, version }: Rollback, ...flags: readonly string[]): string {
  return commandLine(session, release.namespace, 'helm', 'rollback', release.name, String(version), ...flags);
}
