import { say } from '../../../../base/index.ts';
import { type Damage, describeDamage, findRepeatedCommand, type LessonState } from '../../../lessons/index.ts';
import type { DamageView } from '../../../protocol/index.ts';
import { t } from '../../ui/l10n.ts';
import type { DamagedFile, FileGuard } from '../scene/file-guard.ts';

/** What a step has lost, each with the button that brings it back. */
export function toDamageViews(
  state: LessonState,
  canReplay: boolean,
  files: Pick<FileGuard, 'damaged' | 'restored'> | undefined,
): readonly DamageView[] {
  // A lost scene is an obstacle, which has the same sentence.
  if (state.scene === 'lost' || state.progress.doneSteps.includes(state.step.id)) return [];
  const views: DamageView[] = [];
  const deleted = state.damage && sayDeleted(state.damage);
  if (deleted !== undefined)
    views.push(
      canReplay
        ? { text: deleted, button: t('Retry this step'), action: { type: 'retry' } }
        : {
            text: `${deleted} ${t('Create what is missing again, or start over.')}`,
            button: t('Start over'),
            action: { type: 'reset' },
          },
    );

  const repeated = findRepeatedCommand(state);
  if (repeated !== undefined && deleted === undefined)
    views.push({
      text: t('“{0}” has run more often than the lesson expects, so this step may not work as shown.', repeated),
      button: canReplay ? t('Retry this step') : t('Start over'),
      action: { type: canReplay ? 'retry' : 'reset' },
    });

  const { damaged = [], restored } = files ?? {};
  for (const file of damaged)
    views.push({
      text: sayFileDamage(file),
      button: t('Restore this file'),
      action: { type: 'restoreFile', path: file.path },
    });
  if (restored?.backup !== undefined && damaged.length === 0)
    views.push({
      text: t('The file {0} is back as it was when this step began.', restored.path),
      button: t('Open the backup'),
      action: { type: 'openBackup' },
    });
  return views;
}

/** The sentences about the deleted objects. */
export const sayDeleted = (damage: Damage): string =>
  describeDamage(damage)
    .map((line) => say(line, t))
    .join(' ');

function sayFileDamage({ path, damage }: DamagedFile): string {
  switch (damage) {
    case 'missing':
      return t('The file {0} was deleted.', path);
    case 'overwritten':
      return t('The file {0} has lost most of its content.', path);
    case 'invalid':
      return t('The file {0} is no longer valid YAML. Correct it, or restore it.', path);
  }
}
