import { readManifestDocuments, readTypedLine } from '../../../formats/index.ts';
import type { Lesson, LessonStep } from '../lesson.ts';

/** overwritten: most of its words are gone. invalid: it is no longer YAML. */
export type FileDamage = 'missing' | 'overwritten' | 'invalid';

/** An ordinary edit may replace most words of a shorter file. */
const wordsMin = 6;

/** Compares a file with its text at the start of the step. What the learner writes from nothing can only be missing. */
export function findFileDamage(path: string, before: string, now: string | undefined): FileDamage | undefined {
  if (now === undefined) return 'missing';
  const oldWords = [...wordsWithoutComments(before)];
  if (now === before || oldWords.length === 0) return undefined;

  const words = wordsWithoutComments(now);
  const hasLostMost = oldWords.filter((word) => words.has(word)).length < oldWords.length / 3;
  if (words.size === 0 || (hasLostMost && oldWords.length >= wordsMin)) return 'overwritten';
  const mustBeYaml = /\.ya?ml$/.test(path) && !now.includes('{{'); // a template is none
  return mustBeYaml && !isYaml(now) && isYaml(before) ? 'invalid' : undefined;
}

/** Those of a lesson's files that a step opens or that its commands name, unless the lesson removes them. */
export function filesNeededBy(lesson: Lesson, step: LessonStep, shipped: readonly string[]): readonly string[] {
  const commandsOf = ({ commands }: LessonStep): readonly (readonly string[])[] =>
    commands.flatMap(({ run }) => readTypedLine(run).map(({ words }) => words));
  const isIn = (words: readonly string[], file: string): boolean =>
    words
      .map((word) => word.replace(/^(?:.*[=@])?(?:\.\/)?/, '').replace(/\/$/, ''))
      .some((path) => `${file}/`.startsWith(`${path}/`) || file === `files/${path}`);
  const removals = lesson.steps.flatMap(commandsOf).filter((words) => words.includes('rm') || words.includes('mv'));
  const named = commandsOf(step).flat();
  return shipped.filter((file) => (step.files.includes(file) || isIn(named, file)) && !isIn(removals.flat(), file));
}

const wordsWithoutComments = (text: string): ReadonlySet<string> =>
  new Set(text.replaceAll(/^[ \t]*(?:#|\/\/).*$/gm, '').match(/[\p{L}\p{N}]+/gu));

function isYaml(text: string): boolean {
  try {
    Array.from(readManifestDocuments(text));
    return true;
  } catch {
    return false;
  }
}
