import { inEnglish } from '../../../src/base/index.ts';
import { readCourse, readCourseFile, readGlossary, readLessons } from '../../../scripts/lesson/course.ts';
import { type CourseSources, toCourseView } from '../../../src/editor/extension/course/map/course-view.ts';
import { noProgress, parseDocuments, parseTopics, withOwnVariants } from '../../../src/editor/lessons/index.ts';
import type { CourseView } from '../../../src/editor/protocol/index.ts';

/** Reads all files of the course in one language. */
export async function readSources(language: 'en' | 'ko'): Promise<CourseSources> {
  return {
    course: readCourse(language),
    lessons: await readLessons(language),
    glossary: readGlossary(language),
    topics: parseTopics(readCourseFile('topics.yaml')),
    documents: parseDocuments(readCourseFile('concepts.yaml'), language),
  };
}

/** The course map of a learner who has done these steps, by lesson id. */
export function mapOf(sources: CourseSources, done: Readonly<Record<string, readonly string[]>> = {}): CourseView {
  const progressOf = (id: string) => ({ ...noProgress, doneSteps: done[id] ?? [] });
  return toCourseView(
    { ...sources, course: withOwnVariants(sources.course, sources.lessons, progressOf) },
    progressOf,
    inEnglish,
  );
}
