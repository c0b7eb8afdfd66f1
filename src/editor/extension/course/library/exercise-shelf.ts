import { mkdir, readdir, writeFile } from 'node:fs/promises';
import path from 'node:path';
import { createMutexByKey, lazyLoad } from '../../../../base/index.ts';
import { decodeTextFile } from '../../../../formats/index.ts';
import { openTextFolder } from '../../../../platform/real/index.ts';
import { rm } from '../../../../platform/real/systems/index.ts';
import { type Catalog, type Exercise, makeExercise, readCatalog, recipeOfLesson } from '../../../practice/index.ts';
import { currentLanguage } from '../../ui/l10n.ts';

/** Makes exercises from the ids of their lessons, and gives each a folder such as a lesson has. */
export interface ExerciseShelf {
  /** Read at the first call. */
  catalog(): Promise<Catalog>;
  /** In the user's language, with its files written. Undefined for another id, and for a code that the catalog lacks. */
  open(lessonId: string): Promise<Exercise | undefined>;
  /** The result of `open`, if that has ended. */
  opened(lessonId: string): Exercise | undefined;
  sourceOf(lessonId: string): string;
  /** The ids of all that have a folder. */
  stored(): Promise<readonly string[]>;
  remove(lessonId: string): Promise<void>;
}

/** True for the id of a puzzle's or a task's lesson. */
export const isExercise = (lessonId: string): boolean => recipeOfLesson(lessonId) !== undefined;

/** Reads nothing yet. storage: the folder below which the exercises' files are written. */
export function createExerciseShelf(catalogFolder: string, storage: string): ExerciseShelf {
  const made = new Map<string, { readonly language: string; readonly exercise: Exercise }>();
  const mutex = createMutexByKey();
  const catalog = lazyLoad(() => openTextFolder(catalogFolder, decodeTextFile).then(readCatalog));
  const sourceOf = (lessonId: string) => path.join(storage, lessonId);
  const open = async (lessonId: string) => {
    const { language } = currentLanguage();
    const known = made.get(lessonId);
    if (known?.language === language) return known.exercise;
    const recipe = recipeOfLesson(lessonId);
    const exercise = recipe && makeExercise(await catalog(), recipe, language);
    if (exercise === undefined) return undefined;
    await mkdir(sourceOf(lessonId), { recursive: true });
    for (const [name, text] of known === undefined ? exercise.files : []) {
      const file = path.join(sourceOf(lessonId), name);
      await mkdir(path.dirname(file), { recursive: true });
      await writeFile(file, text);
    }
    made.set(lessonId, { language, exercise });
    return exercise;
  };
  return {
    catalog,
    sourceOf,
    open: (lessonId) => mutex(lessonId, () => open(lessonId)),
    opened: (lessonId) => made.get(lessonId)?.exercise,
    stored: async () => (await readdir(storage).catch(() => [])).filter(isExercise), // none before the first exercise
    remove: (lessonId) =>
      mutex(lessonId, async () => {
        made.delete(lessonId);
        await rm(sourceOf(lessonId), { recursive: true, force: true });
      }),
  };
}
