import type { Language } from '../../../base/index.ts';
import type { Link } from './page-commands.ts';

/** The form of a step's id. Example: `inside`. */
const idPattern = /^[a-z0-9][a-z0-9-]{0,63}$/;
/** The form of a lesson's id. Examples: `first-app`, `teacher.week-1`. */
const lessonPattern = /^(?:teacher\.|course\.)?[a-z0-9][a-z0-9-]{0,63}$/;
/** The form of an exercise's or an exam's code. Example: `7K3M-Q9XA`. */
const codePattern = /^[A-Za-z0-9][A-Za-z0-9 -]{0,99}$/;

/**
 * Reads `?lesson=ID&step=ID&lang=ko` and `?code=CODE`. It ignores other parameters, and a code beside a lesson. A step
 * without a lesson is a malformed lesson.
 */
export function parseLink(query: string): Link {
  const parameters = new URLSearchParams(query);
  const matchAt = (name: string, pattern: RegExp) => pattern.exec(parameters.get(name) ?? '')?.[0];
  const language = chooseLanguage([parameters.get('lang')]);
  const hasStep = parameters.has('step');
  if (!hasStep && !parameters.has('lesson')) {
    const code = matchAt('code', codePattern);
    return { code, language, malformed: parameters.has('code') && code === undefined ? 'code' : undefined };
  }

  const lesson = matchAt('lesson', lessonPattern);
  if (lesson === undefined) return { language, malformed: 'lesson' };
  const step = matchAt('step', idPattern);
  return { lesson, step, language, malformed: hasStep && step === undefined ? 'step' : undefined };
}

/** The first of some language tags, such as `ko-KR`, that Drydock speaks. */
export function chooseLanguage(tags: readonly (string | null | undefined)[]): Language | undefined {
  return tags.map((tag) => tag?.toLowerCase().split('-')[0]).find((name) => name === 'en' || name === 'ko');
}
