import type { Lesson, LessonExample, LessonStep } from './lesson.ts';

/** Code that the learner has seen before, as Markdown, under the name of its file or step. */
export interface ShownExample {
  readonly title: string;
  readonly body: string;
}

const codeBlock = /^(```+|~~~+).*?^\1/gms;

/**
 * The examples beside a step in which the learner writes a file. A step with a solution that declares none gets the code
 * of the earlier steps, unless it shows its own. One from a lesson that is not in `lessons` is left out.
 */
export function examplesOf(lesson: Lesson, step: LessonStep, lessons: readonly Lesson[]): readonly ShownExample[] {
  if (step.examples !== undefined) return step.examples.flatMap((example) => resolveExample(example, lesson, lessons));
  const needsExample = step.type === 'do' && step.solution.length > 0 && codeOfStep(step).length === 0;
  return needsExample ? lesson.steps.slice(0, lesson.steps.indexOf(step)).flatMap(codeOfStep) : [];
}

function resolveExample(example: LessonExample, own: Lesson, lessons: readonly Lesson[]): readonly ShownExample[] {
  if ('path' in example) {
    const language = /\.ya?ml$/.test(example.path) ? 'yaml' : '';
    const title = example.path.slice(example.path.indexOf('/') + 1);
    return [{ title, body: `~~~~${language}\n${example.text.trimEnd()}\n~~~~` }];
  }

  const lesson = example.lessonId === undefined ? own : lessons.find(({ id }) => id === example.lessonId);
  const step = lesson?.steps.find(({ id }) => id === example.stepId);
  if (lesson === undefined || step === undefined) return [];
  const code = codeOfStep(step);
  // Without the other lessons, two that name each other form no cycle.
  return code.length > 0 ? code : examplesOf(lesson, step, []);
}

function codeOfStep({ title, body }: LessonStep): readonly ShownExample[] {
  const blocks = body.match(codeBlock);
  return blocks === null ? [] : [{ title, body: blocks.join('\n\n') }];
}
