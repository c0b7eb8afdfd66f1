import { agrees } from '../../ui/ask.ts';
import { t } from '../../ui/l10n.ts';
import { withProgress } from '../../ui/short-notices.ts';
import { labNameOf } from './lab-name.ts';
import type { WindowLabs } from './window-labs.ts';

/** Resets the lab if the user agrees. Resolves with their answer. */
export async function resetAfterAsking(cluster: WindowLabs): Promise<boolean> {
  const detail = t(
    'This deletes every object and volume in the cluster, and the images, containers and volumes of the built-in Docker. The files of your workspace stay.',
  );
  if (
    !(await agrees({
      message: t('Reset the cluster?'),
      detail: `${t('This changes “{0}”.', labNameOf(cluster.exerciseId))}\n${detail}`,
      yes: t('Reset'),
    }))
  )
    return false;
  await withProgress(t('Resetting the cluster'), cluster.reset);
  return true;
}
