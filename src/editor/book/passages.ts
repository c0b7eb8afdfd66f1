import { isBrokenCluster, isRecalled, type Lesson, type LessonStep } from '../lessons/index.ts';
import type { Passage } from '../protocol/index.ts';
import { standInsFor } from './stand-ins.ts';

const kinds: Partial<Record<LessonStep['type'], Passage['kind']>> = { read: 'reading', predict: 'quiz', recap: 'quiz' };
const nothingTold = {
  values: [],
  commands: [],
  questions: [],
  answer: '',
  result: '',
  today: '',
  hints: [],
  notes: [],
};

/** A passage for each step, without files and pictures. That of a broken cluster has only the symptom. */
export function toPassages(lesson: Lesson, fill = standInsFor(lesson)): readonly Passage[] {
  return lesson.steps.map((onScreen) => {
    const step = { ...onScreen, ...onScreen.inBook };
    const taskAt = step.hasTask ? step.body.lastIndexOf('\n\n') : step.body.length;
    const opening = {
      id: step.id,
      kind: kinds[step.type] ?? 'work',
      ...(step.isOptional && { isOptional: true }),
      title: fill(step.title),
      body: fill(step.body.slice(0, taskAt)),
      task: fill(step.body.slice(taskAt).trim()),
    };
    if (isBrokenCluster(lesson)) return { ...opening, ...nothingTold };

    const commands = commandsInBook(lesson, step);
    const onlyCommands = commands.map(({ run }) => `\`${run}\``).join('\n\n');
    return {
      ...opening,
      values: step.asks.map(({ id, text }) => ({ name: fill(`{{${id}}}`), text: fill(text) })),
      commands: commands.map(({ run }) => fill(run)),
      questions: step.questions
        .filter((question) => !isRecalled(question))
        .map((question) => ({
          text: fill(question.text),
          options: question.options.map(({ text, isRight, reply }) => ({
            text: fill(text),
            isRight,
            reply: fill(reply),
          })),
        })),
      answer: fill(step.compare),
      result: fill(step.result),
      today: fill(step.today),
      notes: step.notes
        .filter(({ body }) => body !== '')
        .map(({ title, body }, index) => ({
          id: `${step.id}.${index + 1}`,
          title: fill(title),
          body: fill(body),
        })),
      // Hints that only lead to the commands above tell a reader nothing.
      hints: step.hints.at(-1) === onlyCommands ? [] : step.hints.map((hint) => fill(hint)),
    };
  });
}

/** The commands of a step that a reader sees. One that a milestone hides is a part of its solution. */
export function commandsInBook(lesson: Lesson, { commands }: LessonStep): LessonStep['commands'] {
  if (isBrokenCluster(lesson)) return [];
  return commands.filter(({ run, shown }) => lesson.milestone === undefined || shown === run);
}
