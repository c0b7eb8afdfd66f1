import { toPassages, toSearchPassages } from '../../../book/index.ts';
import { type Lesson, type Term, termsIn } from '../../../lessons/index.ts';
import type { SearchPassage } from '../../../protocol/index.ts';

/** What the course map takes from a lesson's text. It does not depend on the learner's progress. */
export interface LessonIndex {
  /** The steps, with their titles as a reader sees them. */
  readonly steps: readonly { readonly id: string; readonly title: string }[];
  readonly termIds: readonly string[];
  readonly passages: readonly SearchPassage[];
}

/** The map is sent again at each change of the progress or of its tab. Indexing all lessons makes 25 MB of garbage. */
const indexes = new WeakMap<Lesson, { readonly glossary: readonly Term[]; readonly index: LessonIndex }>();

/** Indexes a lesson's text for the course map, once for each reading of the lesson. */
export function indexLesson(lesson: Lesson, glossary: readonly Term[]): LessonIndex {
  const known = indexes.get(lesson);
  if (known?.glossary === glossary) return known.index;

  const passages = toPassages(lesson);
  const index = {
    steps: passages.map(({ id, title }) => ({ id, title })),
    termIds: termsIn(passages, glossary).map((term) => term.id),
    passages: passages.flatMap((passage) => toSearchPassages(lesson.id, passage)),
  };
  indexes.set(lesson, { glossary, index });
  return index;
}
