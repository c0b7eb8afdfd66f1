import { resourceRefs } from '../../../kubernetes/api/index.ts';
import type { Lesson } from '../../lessons/index.ts';
import { needsOwnLab } from '../../practice/index.ts';
import type { ClusterSession } from '../connection/session.ts';
import { listNodesToRepair, restoreNodes } from '../lessons/lesson-nodes.ts';
import { agrees } from '../ui/ask.ts';
import { t } from '../ui/l10n.ts';
import { tell } from '../ui/short-notices.ts';

const filesMax = 6;

/** Names the changed files, and restores all nodes if the user agrees. It works while the API server is down. */
export async function restoreNodesAfterAsking(session: ClusterSession): Promise<void> {
  if ((await listNodesToRepair(session)).length === 0) return tell(t('No node’s configuration was changed.'));
  if (!(await agreesToRestore(await listChangedFiles(session, [])))) return;
  await restoreNodes(session);
  tell(t('The nodes’ configuration is restored.'));
}

/** The clean-up of a lesson on nodes restores them all. Asks first if files have changed, except on its own machines. */
export async function mayRestoreNodesOf(session: Pick<ClusterSession, 'client'>, lesson: Lesson): Promise<boolean> {
  if (lesson.nodes === undefined || needsOwnLab(lesson)) return true;
  const ownNodes = lesson.resources.flatMap(({ resource, name = [] }) => (resource === 'machines' ? name : []));
  const files = await listChangedFiles(session, ownNodes);
  return files.length === 0 || agreesToRestore(files);
}

async function listChangedFiles(
  { client }: Pick<ClusterSession, 'client'>,
  exceptNodes: readonly string[],
): Promise<readonly string[]> {
  const { items } = await client.resource(resourceRefs.NodeConfig).list();
  return items
    .filter(({ metadata }) => !exceptNodes.includes(metadata.name))
    .flatMap(({ metadata, status }) => status.changedFiles.map((file) => `${metadata.name}: ${file}`));
}

function agreesToRestore(files: readonly string[]): Promise<boolean> {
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
  return agrees({ message: t('Restore the nodes’ configuration?'), detail, yes: t('Restore') });
}
