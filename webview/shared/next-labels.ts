/** The buttons with which the course map and the welcome page lead on. */
import { translate } from './translate.ts';

export const labelNextLesson = (title: string, isBegun: boolean): string =>
  isBegun ? translate('Go on with · {0}', title) : translate('Next lesson · {0}', title);

export const labelReviews = (dueCount: number): string => translate('Review with an exercise ({0} due)', dueCount);
