import { toYaml } from '../../../../formats/index.ts';
import { type Application, automationOf, type Deployed, type ObjectRef } from '../../../../kubernetes/api/index.ts';
import type { ClusterSession } from '../../cluster/connection/session.ts';
import { afterAsking } from '../../cluster/other-cluster/confirm.ts';
import { t } from '../../ui/l10n.ts';
import { startSync } from '../argo-cd/start-sync.ts';
import type { History } from './history.ts';

/** The commits that an Application has synced. Argo CD stores only the commit and the source of each, not its objects. */
export async function readApplicationHistory(session: ClusterSession, ref: ObjectRef): Promise<History> {
  const { status } = (await session.get(ref)) as Application;
  const history = (status?.history ?? []).toReversed();
  return {
    title: `Application ${ref.name}`,
    command: `argocd app history ${ref.name}`,
    entries: history.map((deployed, index) => {
      const command = `argocd app rollback ${ref.name} ${deployed.id}`;
      const isLive = index === 0 && status?.sync?.status === 'Synced';
      return {
        id: deployed.id,
        name: commitName(deployed),
        summary: deployed.subject ?? '',
        note: '',
        time: deployed.deployedAt,
        rollback: isLive ? undefined : { command, run: () => rollBack(session, ref, deployed, command) },
      };
    }),
    async textsOf(ids) {
      const sides = ids.flatMap((id) => history.find((deployed) => deployed.id === id) ?? []);
      const git = ['git', sides.length > 1 ? 'diff' : 'show', ...sides.map(shortRevision)].join(' ');
      const hint = `# ${t('The manifests are in Git: {0}', git)}\n`;
      return sides.map(({ revision, subject, source }) => hint + toYaml({ revision, subject, source }));
    },
  };
}

/** An automated sync would undo a rollback at once, so it is switched off, as in Argo CD. */
async function rollBack(session: ClusterSession, ref: ObjectRef, deployed: Deployed, command: string): Promise<void> {
  const application = (await session.get(ref)) as Application;
  const { revision, source } = deployed;
  const isAutomated = automationOf(application) !== undefined;
  const action = {
    message: t('Roll {0} back to {1}?', ref.name, commitName(deployed)),
    detail: `${t('Git stays as it is. To go back for good, use git revert.')}\n\n${command}`,
    yes: isAutomated ? t('Switch off automated sync and roll back') : t('Roll back'),
  };
  const more = isAutomated ? { spec: { syncPolicy: { automated: null } } } : {};
  await afterAsking(session, action, (allowed) =>
    startSync(allowed, application, { revision, ...(source && { source }) }, more),
  );
}

/** The entry of an Application with several sources has no single revision. */
const shortRevision = ({ revision = '' }: Deployed): string => revision.slice(0, 7);
const commitName = (deployed: Deployed): string => t('commit {0}', shortRevision(deployed));
