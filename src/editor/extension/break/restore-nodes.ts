import { resourceRefs } from '../../../kubernetes/api/index.ts';
import type { ClusterSession } from '../connection/session.ts';
import { listNodesToRepair, restoreNodes } from '../lessons/lesson-nodes.ts';
import { agrees } from '../ui/ask.ts';
import { t } from '../ui/l10n.ts';
import { tell } from '../ui/short-notices.ts';

const filesMax = 6;

/** Names the changed files, and restores all nodes if the user agrees. It works while the API server is down. */
export async function restoreNodesAfterAsking(session: ClusterSession): Promise<void> {
  if ((await listNodesToRepair(session)).length === 0) return tell(t('No node’s configuration was changed.'));
  const { items } = await session.client.resource(resourceRefs.NodeConfig).list();
  const files = items.flatMap(({ metadata, status }) => status.changedFiles.map((file) => `${metadata.name}: ${file}`));
  const detail = [
    t(
      'Objects, volumes and your own static pods stay. Changed files are moved to {0} on their node.',
      '/var/backups/drydock',
    ),
    ...(files.some((file) => file.endsWith('/kube-apiserver.yaml'))
      ? [t('If the API server’s manifest set up encryption or an audit log, they end.')]
      : []),
    ...files.slice(0, filesMax),
    ...(files.length > filesMax ? ['…'] : []),
  ].join('\n');
  if (!(await agrees({ message: t('Restore the nodes’ configuration?'), detail, yes: t('Restore') }))) return;
  await restoreNodes(session);
  tell(t('The nodes’ configuration is restored.'));
}
