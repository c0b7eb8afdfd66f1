import { readFile } from 'node:fs/promises';
import path from 'node:path';
import type { Course } from '../../../lessons/index.ts';

/** The title of each lesson of the course, by its id. The graph needs no more, so the lessons are not parsed. */
export async function readLessonTitles(
  course: Course,
  lessonsFolder: string,
  language: 'en' | 'ko',
): Promise<ReadonlyMap<string, string>> {
  const readTitle = async (id: string): Promise<readonly [string, string]> => [
    id,
    /^# (.+)$/m.exec(await readFile(path.join(lessonsFolder, id, `${language}.md`), 'utf8'))?.[1] ?? id,
  ];
  const ids = new Set(course.chapters.flatMap(({ lessons }) => lessons).filter((id) => !course.coming.has(id)));
  return new Map(await Promise.all([...ids].map(readTitle)));
}
