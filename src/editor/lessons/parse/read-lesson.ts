import { NewerLessonError } from './format-version.ts';
import type { Lesson, LessonExample, LessonStep } from '../lesson.ts';
import { parseLesson } from './parse-lesson.ts';
import { isPicturePath } from './parse-pictures.ts';
import { LessonError } from '../place.ts';
import { toShownText } from './shown-text.ts';

/** The folder of a lesson. Paths are relative to it, and have `/` on every system. */
export interface LessonFolder {
  readonly name: string;
  readonly paths: readonly string[];
  read(path: string): Promise<string>;
}

/** Reads a lesson in a language, or in the other one if it has only that. Throws LessonError. */
export async function readLesson({ name, paths, read }: LessonFolder, language: 'en' | 'ko'): Promise<Lesson> {
  const texts = [`${language}.md`, 'en.md', 'ko.md'].find((path) => paths.includes(path));
  if (!paths.includes('lesson.yaml') || texts === undefined)
    throw new LessonError('lesson.yaml', 1, 'a lesson needs lesson.yaml, and its texts in en.md or ko.md');
  const files = new Map<string, string>();
  for (const path of paths)
    files.set(path, isPicturePath(path) || /^solutions\/.*\.ya?ml$/.test(path) ? await read(path) : '');
  try {
    const [structure, words] = [await read('lesson.yaml'), await read(texts)];
    const parse = (repository: boolean) => parseLesson(structure, toShownText(words, { repository }), files);
    const lesson = parse(false);
    if (lesson.id !== name) throw new LessonError('lesson.yaml', 1, `id has to be the name of the folder, "${name}"`);
    const shown = lesson.repository || lesson.milestone ? parse(true) : lesson;
    return { ...shown, steps: await Promise.all(shown.steps.map((step) => withExampleTexts(step, read))) };
  } catch (error) {
    if (!(error instanceof LessonError) || error instanceof NewerLessonError) throw error;
    // The parser does not know which file has the texts.
    throw new LessonError(
      error.file === 'lesson.yaml' ? error.file : texts,
      error.line,
      error.problem.replace('the texts', `the texts (${texts})`),
    );
  }
}

async function withExampleTexts(step: LessonStep, read: LessonFolder['read']): Promise<LessonStep> {
  if (step.examples === undefined) return step;
  const withText = async (example: LessonExample): Promise<LessonExample> =>
    'path' in example ? { ...example, text: await read(example.path) } : example;
  return { ...step, examples: await Promise.all(step.examples.map(withText)) };
}
