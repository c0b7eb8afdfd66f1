import { decodeTextFile } from '../../../../formats/index.ts';
import { type Course, type Lesson, readTeachersLesson } from '../../../lessons/index.ts';
import { currentLanguage } from '../../ui/l10n.ts';
import type { LessonLibrary } from '../library/lesson-library.ts';
import { readPublished } from './published-files.ts';

/** The lessons as the pupils have them: one that the site has published replaces the teacher's draft. */
export async function readClassLessons(
  library: Pick<LessonLibrary, 'course' | 'lessons'>,
): Promise<{ readonly course: Course; readonly lessons: readonly Lesson[] }> {
  const [course, lessons, { published }] = await Promise.all([library.course(), library.lessons(), readPublished()]);
  const byId = new Map(lessons.map((lesson) => [lesson.id, lesson]));
  const unlisted: string[] = [];
  for (const [name, files] of published) {
    const read = async (file: string) =>
      decodeTextFile(files.find(({ path }) => path === file)?.content ?? new Uint8Array());
    const folder = { name, paths: files.map(({ path }) => path), read };
    const lesson = await readTeachersLesson(folder, currentLanguage().language).catch(() => undefined);
    if (lesson === undefined) continue; // no pupil can have taken it
    // Its draft can't be read, or it was published after this tab was loaded.
    if (!byId.has(lesson.id)) unlisted.push(lesson.id);
    byId.set(lesson.id, lesson);
  }
  return {
    course: { ...course, path: [...course.path, { title: '', lessons: unlisted }] },
    lessons: [...byId.values()],
  };
}
