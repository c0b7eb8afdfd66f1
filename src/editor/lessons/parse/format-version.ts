import { LessonError, type Place } from '../place.ts';

/** The format of lesson.yaml. Raise it if an earlier release would misread a lesson that uses something new. */
const lessonFormatVersion = 1;

/** The error for a lesson.yaml in a format that this Drydock does not know. */
export class NewerLessonError extends LessonError {}

/** Throws a LessonError unless this Drydock reads the format that a lesson.yaml states. A missing one is 1. */
export function checkLessonFormat(structure: Place): void {
  const place = structure.at('formatVersion');
  const { value = 1 } = place;
  if (typeof value !== 'number' || !Number.isInteger(value) || value < 1)
    place.fail(`formatVersion has to be a whole number, such as ${lessonFormatVersion}`);
  else if (value > lessonFormatVersion)
    throw new NewerLessonError(
      'lesson.yaml',
      place.line(),
      `this lesson was made by a newer Drydock, nothing was changed. It has format ${value}, and this Drydock reads up to format ${lessonFormatVersion}. Update Drydock`,
    );
}
