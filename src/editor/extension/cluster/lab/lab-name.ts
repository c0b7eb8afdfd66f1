import { t } from '../../ui/l10n.ts';
import { freeMachinesId, isLessonLab, isMachinesLab, isThrowAwayLab, projectLabId } from './lab-ids.ts';

/** What the window calls a lab. Without an id, it is the user's. */
export function labNameOf(id: string | undefined): string {
  if (id === undefined) return t('My lab');
  if (id === projectLabId) return t('Project lab');
  if (isMachinesLab(id)) return t('kubeadm lab');
  return isLessonLab(id) ? t('Lesson lab') : t('Throw-away lab');
}

/** What a terminal says of a lab that is not the user's. It names only the kind, since an exercise's title may be a clue. */
export function describeOtherLab(
  id: string | undefined,
): { readonly labLabel: string; readonly wayBack: string } | undefined {
  return id === undefined ? undefined : { labLabel: promptLabelOf(id), wayBack: wayBackFrom(id) };
}

/** Shorter than the name in Korean, because a lesson's terminal is narrow. System shells put it into their prompt as it is. */
function promptLabelOf(id: string): string {
  if (id === projectLabId) return t('[project lab]');
  if (isMachinesLab(id)) return t('[kubeadm lab]');
  return isLessonLab(id) ? t('[lesson lab]') : t('[throw-away lab]');
}

function wayBackFrom(id: string): string {
  const name = labNameOf(id);
  if (id === freeMachinesId) return t('To go back to your own lab, click “{0}” in the status bar.', name);
  return isThrowAwayLab(id)
    ? t('You are in “{0}”. To go back to your own lab, close the exercise.', name)
    : t('You are in “{0}”. To go back to your own lab, close the lesson.', name);
}
