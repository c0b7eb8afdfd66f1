import { resourceRefs } from '../../../../kubernetes/api/index.ts';
import type { Lesson } from '../../../lessons/index.ts';
import { needsOwnLab } from '../../../practice/index.ts';
import type { ClusterSession } from '../connection/session.ts';
import { listNodesToRepair, restoreNodes } from './lesson-nodes.ts';
import { agrees } from '../../ui/ask.ts';
import { t } from '../../ui/l10n.ts';
import { tell } from '../../ui/short-notices.ts';

type Session = Pick<ClusterSession, 'client'>;

const filesMax = 6;

/** Restores all nodes if the user agrees. It works while the API server is down. */
export async function restoreNodesAfterAsking(session: Session, isExercise: boolean): Promise<void> {
  if ((await listNodesToRepair(session)).length === 0) return tell(t('No node’s configuration was changed.'));
  const detail = isExercise
    ? t('In a puzzle or task on nodes, this does not count as a solution.') // the files' names would solve it
    : describeLoss(await listChangedFiles(session, []));
  if (!(await agreesToRestore(detail))) return;
  await restoreNodes(session);
  tell(t('The nodes’ configuration is restored.'));
}

/** The clean-up of a lesson on nodes restores them all. Asks first if files have changed, except on its own machines. */
export async function mayRestoreNodesOf(session: Session, lesson: Lesson): Promise<boolean> {
  if (lesson.nodes === undefined || needsOwnLab(lesson)) return true;
  const ownNodes = lesson.resources.flatMap(({ resource, name = [] }) => (resource === 'machines' ? name : []));
  const files = await listChangedFiles(session, ownNodes);
  return files.length === 0 || agreesToRestore(describeLoss(files));
}

async function listChangedFiles({ client }: Session, exceptNodes: readonly string[]): Promise<readonly string[]> {
  const { items } = await client.resource(resourceRefs.NodeConfig).list();
  return items
    .filter(({ metadata }) => !exceptNodes.includes(metadata.name))
    .flatMap(({ metadata, status }) => status.changedFiles.map((file) => `${metadata.name}: ${file}`));
}

function describeLoss(files: readonly string[]): string {
  return [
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
}

const agreesToRestore = (detail: string): Promise<boolean> =>
  agrees({ message: t('Restore the nodes’ configuration?'), detail, yes: t('Restore') });
