import { findPassage, readBookLesson } from '../../../book/index.ts';
import { type Lesson, usualVariantOf, variantsOf } from '../../../lessons/index.ts';
import type { BookLesson, ReadHostMessage } from '../../../protocol/index.ts';
import type { LessonLibrary } from '../library/lesson-library.ts';
import { isExercise } from '../library/exercise-shelf.ts';
import { currentLanguage, t } from '../../ui/l10n.ts';
import { canTake, sayMissingNeeds } from '../library/lesson-needs.ts';

/** What to read: a step, else the passage about a topic (see findPassage), else the lesson from its top. */
export interface ReadTarget {
  readonly lessonId: string;
  readonly step?: string | undefined;
  readonly topic?: string | undefined;
}

/** Reads a lesson's page in the user's language. */
export async function loadBookLesson(library: LessonLibrary, lesson: Lesson): Promise<BookLesson> {
  return readBookLesson(lesson, await library.openSource(lesson), await library.glossary(), currentLanguage().language);
}

/** What the panel needs to show a target. Undefined for an unknown lesson, and for an exercise. */
export async function loadPage(
  library: LessonLibrary,
  { lessonId, step, topic }: ReadTarget,
): Promise<ReadHostMessage | undefined> {
  const found = isExercise(lessonId) ? undefined : await library.find(lessonId);
  if (found === undefined) return undefined;
  const lesson = await loadBookLesson(library, found);
  const { path, variants, coming } = await library.course();
  const listedId = usualVariantOf(variants, lessonId);
  const order = path.flatMap((part) => part.lessons).filter((id) => !coming.has(id));
  const neighbour = async (distance: number) => {
    const other = await library.find(order[order.indexOf(listedId) + distance] ?? '');
    return other && { id: other.id, title: other.title };
  };
  const about = topic ? findPassage(lesson.passages, topic, await library.glossary()) : undefined;
  return {
    ...currentLanguage(),
    goTo: { step: step ?? about?.id },
    view: {
      lesson,
      part: path.find((part) => part.lessons.includes(listedId))?.title ?? '',
      canReplay: canTake(found) && library.canReplay(found),
      ...(!canTake(found) && { missingNeeds: sayMissingNeeds(found, t) }),
      previous: await neighbour(-1),
      next: await neighbour(1),
      variants: variantsOf(variants, lessonId).flatMap(({ id, name }) => (id === lessonId ? [] : { id, title: name })),
    },
  };
}
