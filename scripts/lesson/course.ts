import { readdirSync, readFileSync } from 'node:fs';
import path from 'node:path';
import {
  type Course,
  inPathOrder,
  type Lesson,
  type LessonSummary,
  listedIn,
  parseCourse,
  parseGlossary,
  readLesson,
  readSummary,
  readTeachersLesson,
  type Term,
  withRecall,
} from '../../src/editor/lessons/index.ts';
import { type Catalog, practiceFolder, readCatalog } from '../../src/editor/practice/index.ts';
import { decodeTextFile } from '../../src/formats/index.ts';
import { openTextFolder } from '../../src/platform/real/index.ts';
import { root } from '../root.ts';

type Language = 'en' | 'ko';

/** The folder with all lessons. */
export const lessonsFolder = path.join(root, 'lessons');

/** By language and folder. Many tests need the whole course, which takes a second to parse. */
const lessonsOfCourse = new Map<string, Promise<Lesson>>();

/** Reads a file below it. */
export const readCourseFile = (...parts: readonly string[]): string =>
  readFileSync(path.join(lessonsFolder, ...parts), 'utf8');
export const readCourse = (language: Language): Course => parseCourse(readCourseFile('course.yaml'), language);
export const readGlossary = (language: Language): readonly Term[] =>
  parseGlossary(readCourseFile('glossary.md'), language);

/** Reads a lesson of the course by its id, once for each process, or a teacher's by its absolute path. */
export async function readLessonAt(folder: string, language: Language): Promise<Lesson> {
  const source = path.resolve(lessonsFolder, folder);
  const open = () => openTextFolder(source, decodeTextFile);
  if (path.dirname(source) !== lessonsFolder) return readTeachersLesson(await open(), language);
  const key = `${language} ${source}`;
  const lesson = lessonsOfCourse.get(key) ?? open().then((files) => readLesson(files, language));
  lessonsOfCourse.set(key, lesson);
  return lesson;
}

/** Reads the summary of a lesson, if it has one. `folder` is as for readLessonAt. */
export async function readSummaryAt(folder: string, language: Language): Promise<LessonSummary | undefined> {
  return readSummary(await openTextFolder(path.resolve(lessonsFolder, folder), decodeTextFile), language);
}

/** All lessons with all their variants, in the recommended order, with the questions from earlier ones that are done. */
export async function readLessons(
  language: Language,
  isDone: (lesson: Lesson) => boolean = () => true,
): Promise<readonly Lesson[]> {
  const folders = readdirSync(lessonsFolder, { withFileTypes: true }).filter(
    (entry) => entry.isDirectory() && entry.name !== practiceFolder,
  );
  const read = ({ name }: { readonly name: string }) =>
    readLessonAt(name, language).catch((cause: unknown) => Promise.reject(new Error(`lesson ${name}`, { cause })));
  const course = readCourse(language);
  return withRecall(inPathOrder(course, await Promise.all(folders.map(read))), isDone, course);
}

/** The usual variant of each lesson. Of the project only the last milestone, which runs the manifests of all others. */
export async function usualLessonIds(): Promise<readonly string[]> {
  return listedIn(readCourse('en'), await readLessons('en'))
    .filter((lesson, _, all) => !lesson.milestone || lesson === all.findLast(({ milestone }) => milestone))
    .map(({ id }) => id);
}

/** The apps, faults and tasks from which exercises are made. */
export async function readPracticeCatalog(): Promise<Catalog> {
  return readCatalog(await openTextFolder(path.join(lessonsFolder, practiceFolder), decodeTextFile));
}
