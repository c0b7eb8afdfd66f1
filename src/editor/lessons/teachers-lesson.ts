import { teacherLessonId } from './lesson-ids.ts';
import type { Lesson } from './lesson.ts';
import { checkDiagrams } from './pictures.ts';
import { type LessonFolder, readLesson } from './parse/read-lesson.ts';

/** The key `lab.drydock.dev/lesson`, also in a path such as `metadata.labels.lab\.drydock\.dev/lesson`. */
const labelKey = /drydock\\*\.dev\/lesson/;
const yamlComment = /(?:^|\s)#.*/g;

/** Reads a lesson that is not the course's. The window and `lesson check` both use it, so they get the same lesson. */
export async function readTeachersLesson(folder: LessonFolder, language: 'en' | 'ko'): Promise<Lesson> {
  const lesson = await readLesson(folder, language);
  checkDiagrams(lesson, language); // tests check those of the course
  const id = teacherLessonId(folder.name);
  const selectsById = lesson.namespace !== 'default' && (await hasLabelValue(folder, id));
  return { ...lesson, id, byTeacher: true, ...(selectsById && { namespaceLabel: id }) };
}

/** 0.6 labelled the namespace with the lesson's id, and all other releases with its name. A label has only one value. */
async function hasLabelValue({ paths, read }: LessonFolder, value: string): Promise<boolean> {
  for (const path of paths.filter((each) => /\.ya?ml$/.test(each))) {
    const written = await read(path).catch(() => ''); // a file for the learner may be large, or no text
    const text = written.replace(yamlComment, '');
    if (labelKey.test(text) && text.split(/[^\w.-]+/).includes(value)) return true;
  }
  return false;
}
