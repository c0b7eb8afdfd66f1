import {
  doneStepsOf,
  type DocumentSection,
  isBrokenCluster,
  type Lesson,
  type LessonProgress,
  type Term,
} from '../../../lessons/index.ts';
import type { DocumentSectionView, StepLinkView } from '../../../protocol/index.ts';
import { indexLesson } from './lesson-index.ts';

/**
 * Gives each heading of the study documents the steps that teach it. Of a lesson's Node.js and Python versions, the one
 * in `listed` is preferred.
 */
export function toDocumentViews(
  documents: readonly DocumentSection[],
  lessons: readonly Lesson[],
  listed: readonly Lesson[],
  progressOf: (lessonId: string) => LessonProgress,
  glossary: readonly Term[],
): readonly DocumentSectionView[] {
  const steps = lessons
    .filter((lesson) => !isBrokenCluster(lesson))
    .flatMap((lesson) => {
      const progress = progressOf(lesson.id);
      return indexLesson(lesson, glossary).steps.map(({ id, title }, index) => ({
        covers: lesson.steps[index]?.covers ?? [],
        isListed: listed.includes(lesson),
        link: {
          lessonId: lesson.id,
          lessonTitle: lesson.title,
          stepId: id,
          title,
          number: index + 1,
          isDone: doneStepsOf(lesson, progress).includes(id),
        },
      }));
    });
  const linksTo = (concept: string): readonly StepLinkView[] => {
    const all = steps.filter(({ covers }) => covers.includes(concept));
    const preferred = all.filter(({ isListed }) => isListed);
    return (preferred.length > 0 ? preferred : all).map(({ link }) => link);
  };
  const toView = ({ title, concepts, sections }: DocumentSection): DocumentSectionView => ({
    title,
    steps: [...new Set([...concepts.keys()].flatMap(linksTo))],
    sections: sections.map(toView),
  });
  return documents.map(toView);
}
