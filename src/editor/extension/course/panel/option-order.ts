import type { LessonOption, LessonQuestion } from '../../../lessons/index.ts';
import { hashOf } from '../../../practice/index.ts';

/** Shuffles a question's options. The order depends only on the seed and the ids, so it is the same in each language. */
export function shuffleOptions(question: LessonQuestion, seed: string): LessonQuestion {
  const rankOf = ({ id }: LessonOption): number => hashOf(`${seed} ${question.id} ${id}`);
  return { ...question, options: question.options.toSorted((a, b) => rankOf(a) - rankOf(b)) };
}
