import { readFile } from 'node:fs/promises';
import path from 'node:path';
import type { Course } from '../../../lessons/index.ts';

/** The titles of the course's lessons by their ids, and of their steps by `LESSON/STEP`. The lessons are not parsed. */
export async function readLessonTitles(
  course: Course,
  lessonsFolder: string,
  language: 'en' | 'ko',
): Promise<ReadonlyMap<string, string>> {
  const readTitles = async (id: string): Promise<readonly (readonly [string, string])[]> => {
    const text = await readFile(path.join(lessonsFolder, id, `${language}.md`), 'utf8');
    const steps = [...text.matchAll(/^## ([a-z0-9-]+): (.+)$/gm)];
    return [
      [id, /^# (.+)$/m.exec(text)?.[1] ?? id],
      ...steps.map(([, step, title = '']) => [`${id}/${step}`, title] as const),
    ];
  };
  const ids = new Set(course.chapters.flatMap(({ lessons }) => lessons).filter((id) => !course.coming.has(id)));
  return new Map((await Promise.all([...ids].map(readTitles))).flat());
}
