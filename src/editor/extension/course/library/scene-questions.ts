import { isBegunInUsersLab, type Lesson, type LessonProgress } from '../../../lessons/index.ts';
import { agrees, ask } from '../../ui/ask.ts';
import { t } from '../../ui/l10n.ts';
import type { SceneOwnership } from '../scene/lesson-scene.ts';

/** Asks the user before a lesson changes or deletes what may be theirs. */
export function askingOwnership({ title }: Lesson, progress: LessonProgress): SceneOwnership {
  return {
    wasBegun: isBegunInUsersLab(progress),
    mayChange: (titles) =>
      agrees({
        message: t('May the lesson “{0}” change these objects?', title),
        detail: [t('They were there before the lesson, and it needs their names.'), '', ...titles].join('\n'),
        yes: t('Change Them'),
      }),
    async mayDelete(titles) {
      const answer = await ask({
        message: t('Delete these too?'),
        detail: [
          t('The lesson “{0}” uses these names, but they may be your own work. If you are not sure, keep them.', title),
          '',
          ...titles,
        ].join('\n'),
        choices: [t('Keep Them'), t('Delete Them')], // Enter chooses the first
      });
      return answer === t('Delete Them');
    },
  };
}
