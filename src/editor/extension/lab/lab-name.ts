import { t } from '../ui/l10n.ts';
import { isLessonLab, isMachinesLab, projectLabId } from './lab-ids.ts';

/** What the window calls a lab. Without an id, it is the user's. */
export function labNameOf(id: string | undefined): string {
  if (id === undefined) return t('My lab');
  if (id === projectLabId) return t('Project lab');
  if (isMachinesLab(id)) return t('kubeadm lab');
  return isLessonLab(id) ? t('Lesson lab') : t('Throw-away lab');
}
