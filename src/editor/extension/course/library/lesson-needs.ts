import type { Translate } from '../../../../base/index.ts';
import { type Lesson, missingNeedsOf } from '../../../lessons/index.ts';
import { runtime } from '../../runtime/runtime.ts';

/** False for a lesson that can only be read, because the runtime lacks what it needs. */
export const canTake = (lesson: Pick<Lesson, 'needs'>): boolean =>
  missingNeedsOf(lesson, runtime().available).length === 0;

/** The sentence that says why a lesson can only be read. Undefined if it can be taken. */
export function sayMissingNeeds(lesson: Pick<Lesson, 'needs'>, text: Translate): string | undefined {
  if (canTake(lesson)) return undefined;
  const names = missingNeedsOf(lesson, runtime().available).join(', ');
  return text('This lesson needs {0}, so read it here, or take it with Drydock on the desktop.', names);
}
